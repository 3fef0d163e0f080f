#include "actors/orders/order_records.hpp"
#include "actors/risk/risk_board.hpp"
#include "actors/risk/rule_codec.hpp"
#include "actors/session/board.hpp"
#include "trading/own_rules.hpp"

#include <doctest/doctest.h>

namespace cafnode::trading {

namespace {

struct stopped_clock final : base::clock_source {
  [[nodiscard]] base::moment now() const override { return {}; }
};

} // namespace

SCENARIO("a node whose stored rules cannot be read starts halted") {
  const stopped_clock clock;
  const own_rules_inputs inputs{"a", &clock, std::make_shared<session::board>(), std::make_shared<risk::risk_board>(),
                                std::make_shared<orders::order_records>(std::make_unique<orders::ledger_archive>())};
  inputs.records->write_note("risk rules", "?");
  const own_rules rules{inputs};
  CHECK(inputs.risk->rules()->halts().at("all").keeps_orders);
  CHECK(inputs.records->note("set aside risk rules") == "?");
}

SCENARIO("each row of limits has a note of its own, also if the journal had all in one") {
  const auto records = std::make_shared<orders::order_records>(std::make_unique<orders::ledger_archive>());
  risk::rule_book rules;
  const auto limit = [&rules](const std::string& scope, const std::string& instrument, std::int64_t position) {
    risk::command::set_limits wanted{.scope = scope, .instrument = instrument, .clears = position == 0};
    if (position != 0)
      wanted.limits.position = base::numeric::whole(position);
    REQUIRE(rules.apply(wanted, "a").refusal.empty());
  };
  const auto is_stored = [&] {
    return risk::written(rule_notes{records, false}.read().value()) == risk::written(rules);
  };
  for (int option = 0; option < 300; ++option)
    limit("pool:chain", "BTC-" + std::to_string(option), option + 1);
  limit("pool:other", "", 7);
  records->write_note("risk rules", risk::written(rules));
  rule_notes notes{records, false};
  rules = notes.read().value();
  notes.write(rules);
  CHECK(records->notes_under("limit ").size() == 301);
  CHECK(records->note("risk rules").size() < 200);
  CHECK(is_stored());
  limit("pool:chain", "BTC-5", 99);
  limit("pool:chain", "BTC-6", 0);
  limit("pool:other", "", 0);
  notes.write(rules);
  CHECK(records->notes_under("limit ").size() == 299);
  CHECK(is_stored());
  records->write_note("limit pool:chain BTC-5", "?");
  CHECK(!rule_notes{records, false}.read());
  CHECK(records->note("set aside limit pool:chain BTC-5") == "?");
}

SCENARIO("a single node keeps every position of a chain that expires at once, to notify its strategies") {
  const stopped_clock clock;
  const own_rules_inputs inputs{"a", &clock, std::make_shared<session::board>(), std::make_shared<risk::risk_board>(),
                                std::make_shared<orders::order_records>(std::make_unique<orders::ledger_archive>())};
  inputs.records->open("deribit/alpha", {"alpha", "desk", 64, "._-", 1000});
  own_rules rules{inputs};
  constexpr std::size_t options = 500;
  for (std::size_t option = 0; option < options; ++option) {
    risk::command::position_moved expiry;
    expiry.account = "deribit/main";
    expiry.instrument = expiry.id = "BTC-1JAN27-" + std::to_string(option) + "-C";
    expiry.cause = risk::position_cause::expiry;
    expiry.pools = {"alpha"};
    expiry.holders = {{risk::pool_scope("alpha"), "alpha"}};
    inputs.risk->report_position(expiry);
  }
  rules.tick();
  CHECK(inputs.risk->rules()->positions().rows().size() < options); // no step takes all
  while (!inputs.risk->position_reports().empty())
    rules.tick();
  CHECK(inputs.risk->rules()->positions().rows().size() == options);
}

SCENARIO("a halt that the log does not have is still to be written after a restart, and one that it has is not") {
  const stopped_clock clock;
  own_rules_inputs inputs{"a",
                          &clock,
                          std::make_shared<session::board>(),
                          std::make_shared<risk::risk_board>(),
                          std::make_shared<orders::order_records>(std::make_unique<orders::ledger_archive>()),
                          true};
  own_rules before{inputs};
  risk::rule_book logged;
  logged.apply(risk::command::halt{"pool:q"}, "b");
  inputs.risk->publish(logged);
  inputs.risk->halt_here("all", {});
  before.follow();
  inputs.risk = std::make_shared<risk::risk_board>();
  const own_rules after{inputs};
  CHECK(inputs.risk->rules()->halts().size() == 2);
  CHECK(inputs.risk->local_halts().size() == 1);
  CHECK(inputs.risk->local_halts().contains("all"));
}

} // namespace cafnode::trading
