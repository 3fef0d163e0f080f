#include "actors/risk/risk_board.hpp"
#include "actors/risk/rule_codec.hpp"
#include "tests/actors/risk/risk_samples.hpp"

namespace cafnode::risk {

namespace {

/// As a node writes it that has read `rules`, and as the log reads it.
command::any asked_at(const rule_book& rules, command::any what) {
  set_read_version(what, rules.version());
  return read_command(written(what)).value();
}

command::set_limits amount_of(std::string instrument, std::string_view amount) {
  return {"pool:q", std::move(instrument), {dec(amount)}};
}

} // namespace

TEST_CASE("a resume lifts only the halt that its node had read") {
  rule_book rules;
  accept(rules, command::halt{"all"});
  const auto resume = asked_at(rules, command::resume{"all"});
  SUBCASE("another scope has changed") {
    accept(rules, command::halt{"pool:q"});
    accept(rules, resume);
    CHECK_FALSE(rules.halts().contains("all"));
  }
  SUBCASE("the same halt was given again, and the rules were stored") {
    accept(rules, command::halt{"all"});
    rules = read_rules(written(rules)).value();
    CHECK(rules.apply(resume, "a").refusal == crossed_text("all"));
    CHECK(rules.halts().contains("all"));
    accept(rules, asked_at(rules, command::resume{"all"}));
  }
  SUBCASE("another resume came first") {
    accept(rules, command::resume{"all"});
    accept(rules, resume);
  }
}

TEST_CASE("a late change of limits is refused if it allows more, and is taken if it does not") {
  rule_book rules;
  const auto empty = rules;
  accept(rules, command::set_limits{"pool:q", "", {dec("10")}, 5});
  accept(rules, amount_of("BTC", "3"));
  for (const auto& each :
       {amount_of("", "11"), amount_of("", "0"), amount_of("BTC", "4"), amount_of("ETH", "11"), amount_of("ETH", "0"),
        command::set_limits{.scope = "pool:q", .rate = 6}, command::set_limits{.scope = "pool:q", .rate = 0},
        command::set_limits{.scope = "pool:q", .instrument = "BTC", .clears = true},
        command::set_limits{.scope = "pool:q", .clears = true}})
    CHECK(is_refused(rules, asked_at(empty, each)));
  for (const auto& each : {amount_of("", "9"), amount_of("ETH", "9"), command::set_limits{.scope = "pool:q", .rate = 4},
                           command::set_limits{"pool:q", "", {.position = dec("100")}}})
    accept(rules, asked_at(empty, each));
  accept(rules, asked_at(rules, amount_of("", "11")));
}

TEST_CASE("a late creation does not bring a revoked key back") {
  auto rules = book_with_lease();
  accept(rules, command::revoke_key{"maker"});
  const auto creation = asked_at(rules, command::create_key{{"maker"}});
  accept(rules, command::revoke_key{"maker"});
  CHECK(is_refused(rules, creation));
}

TEST_CASE("a late halt is taken, and weakens none that its node had not read") {
  rule_book rules;
  const command::halt weaker{"all", {halt_mode::reduce_only, true}};
  const auto late = asked_at(rules, weaker);
  accept(rules, command::halt{"all"});
  accept(rules, late);
  CHECK(covers(rules.halts().at("all"), halt_rule{}));
  accept(rules, asked_at(rules, weaker));
  CHECK(rules.halts().at("all").mode == halt_mode::reduce_only);
}

TEST_CASE("a scope whose change is forgotten counts as changed") {
  rule_book rules;
  accept(rules, command::halt{"all"});
  const auto resume = asked_at(rules, command::resume{"all"});
  accept(rules, command::halt{"all"});
  const auto change_many = [&rules](const std::string& prefix) {
    for (std::size_t each = 0; each < rule_book::scopes_max; ++each)
      accept(rules, command::resume{prefix + std::to_string(1'000 + each)});
    return written(rules).size();
  };
  const auto size = change_many("pool:a");
  CHECK(is_refused(rules, resume));
  CHECK(change_many("pool:b") < size + rule_book::scopes_max);
  accept(rules, asked_at(rules, command::resume{"all"}));
}

TEST_CASE("a local halt acts beside the published rules until it is dropped") {
  risk_board board;
  rule_book logged;
  accept(logged, command::halt{"all", {halt_mode::reduce_only}});
  board.halt_here("all", {halt_mode::halted, true});
  board.publish(logged);
  CHECK(covers(board.rules()->halts().at("all"), halt_rule{}));
  CHECK(board.rules()->halts().at("all").is_local);
  CHECK(board.rules()->version() == logged.version());
  board.drop_local_halt("all");
  CHECK(board.rules()->halts().at("all").mode == halt_mode::reduce_only);
  CHECK_FALSE(board.rules()->halts().at("all").is_local);
}

TEST_CASE("local halts are bounded, and that of all trading always has room") {
  risk_board board;
  for (std::size_t each = 0; each <= rule_book::scopes_max; ++each)
    board.halt_here(pool_scope(std::to_string(each)), {});
  CHECK(board.local_halts().size() == rule_book::scopes_max);
  board.halt_here("all", {});
  CHECK(board.rules()->halts().contains("all"));
}

} // namespace cafnode::risk
