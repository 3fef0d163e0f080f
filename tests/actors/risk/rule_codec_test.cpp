#include "actors/orders/written.hpp"
#include "actors/risk/rule_codec.hpp"
#include "actors/risk/rule_fields.hpp"
#include "tests/actors/risk/risk_samples.hpp"

#include <ranges>
#include <set>

namespace cafnode::risk {

namespace {

std::vector<command::any> every_command() {
  const command::set_limits limits{"key:maker", "BTC", {dec("1"), dec("2"), dec("3"), dec("4")}, 5, true};
  return {
      command::create_key{{"maker", base::secret{"hush"}, {"q"}, false, 1, 2, true, 3}, limits},
      limits,
      command::halt{"all", {halt_mode::reduce_only, true, "why", 6}},
      command::resume{"pool:q"},
      command::hold_lease{"maker", "s", 7'000},
      command::release_lease{8},
      command::revoke_key{"other"},
      command::position_moved{"a", "BTC", position_cause::deleveraging, "t", dec("-1"), 1, 2, {"q"}, {{"pool:q", "q"}}},
      command::set_position{"key:maker", "q", "BTC", dec("9"), {}, "ann", "why", 3},
      command::flatten{"pool:r", dec("1"), "why", 4},
      command::flatten_progress{1, 5, true, {{"r", "BTC", dec("2"), "why"}}},
      command::loss_reached{"pool:r", {dec("3"), "USD", dec("1")}, dec("4"), 6},
      command::book_profit{"r", "BTC", 7, dec("5"), {{"maker", dec("6")}}, "USD", true},
      command::book_values{
          "r", {{{"BTC", {"future", dec("1")}}}, {{"BTC", {dec("2"), 3, true}}}, {{{"BTC", "USD"}, {dec("4"), 5}}}}},
      command::outside_changed{
          "a", {"r"}, true, {{"BTC", "t", dec("1"), dec("2"), 3}}, {{"BTC", dec("4"), 5, 6, true, true}}},
      command::pool_replaced{"a", "p", "r", 7},
      command::bind_pools{{"q", "r"}},
      command::bind_units{"maker", "q", "BTC", {"USD", dec("10")}, {"BTC", dec("1")}},
      command::close_for_stop{{"s@maker", "q", "maker", "BTC", venues::side::buy, dec("3"), dec("2"), 4}, dec("1")},
      command::create_key{{.name = "sole", .secret = base::secret{"hush"}, .is_exclusive = true}},
      command::hold_lease{"sole", "s~c", 1'000},
      command::offer_program{"sole", "c", "v"},
      command::pass_key{"sole", "s~c", 0},
      command::save_value{"sole", {std::make_shared<const std::string>("kept"), 3, 4, 5}},
      command::recall_holder{"sole", 3, "why"},
      command::clear_value{"other"},
      command::leave_key{"sole", "t~d", true},
      command::end_key_lease{"sole", 2, {"a"}, "why"},
      command::desert_key{"sole", 2},
      command::end_program{"sole", "d", {"exit code 3", 6}, true, true, 7, 8}};
}

template<class Read>
void check_only_whole(const std::string& bytes, Read read) {
  CHECK(written(read(bytes).value()) == bytes);
  CHECK_FALSE(read(bytes + "x"));
  for (std::size_t size = 0; size < bytes.size(); ++size)
    CHECK_FALSE(read(bytes.substr(0, size)));
}

} // namespace

TEST_CASE("each rule command is read as it was written, whole or not at all") {
  const auto kinds = every_command() | std::views::transform(&command::any::index) | std::ranges::to<std::set>();
  REQUIRE(kinds.size() == std::variant_size_v<command::any>);
  for (const auto& each : every_command())
    check_only_whole(written(each), read_command);
  CHECK_FALSE(read_command("\x07"));
}

TEST_CASE("a rule book is read as it was written, whole or not at all") {
  rule_book rules;
  for (const auto& each : every_command())
    static_cast<void>(rules.apply(read_command(written(each)).value(), "a"));
  static_cast<void>(rules.lose_node("a", "b"));
  check_only_whole(written(rules), read_rules);
  const auto read = read_rules(written(rules)).value();
  const auto& key = read.keys().at("maker");
  CHECK(key.secret.reveal() == "hush");
  CHECK((key.pools.size() == 1 && !key.may_trade && key.label_is_id));
  CHECK((key.lease_ms == 1 && key.restore_within_ms == 2 && key.created_ms == 3));
  CHECK(read.limits().at("key:maker").of("BTC").position == dec("4"));
  CHECK(read.limits().at("key:maker").rate == 5);
  CHECK((read.halts().at("all").mode == halt_mode::reduce_only && read.halts().at("all").keeps_orders));
  CHECK((read.leases().at(1).is_orphan && read.leases().at(1).timeout_ms == 7'000));
  CHECK(read.positions().correction("key:maker", "q", "BTC") == dec("9"));
  CHECK_FALSE(read.positions().find("pool:q", "q", "BTC")->is_certain);
  CHECK(read.flattens().at("pool:r").left.at(0).size == dec("2"));
  CHECK((read.version() == rules.version() && read.last_lease() == 3));
  CHECK((read.lines().at("sole").last_holder == 3 && *read.saved().at("sole").text == "kept"));
}

TEST_CASE("rate meters are read as they were written, whole or not at all") {
  rate_meters rates;
  rates.count("key:maker", 2, 1'000);
  const auto bytes = orders::record_of(rates);
  rate_meters read;
  for (std::size_t size = 0; size < bytes.size(); ++size)
    CHECK_FALSE(orders::read_record(bytes.substr(0, size), read));
  REQUIRE(orders::read_record(bytes, read));
  CHECK(read.left("key:maker", 2, 1'000) == 1);
}

} // namespace cafnode::risk
