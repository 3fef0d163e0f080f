#include "actors/pool/plan/shares.hpp"
#include "tests/actors/pool/strategy_rig.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

namespace {

const risk::reserve makers_buys{"key:maker", "BTC", risk::reserve_kind::buy};

/// The key may hold 1,000, and the home has a block for it.
struct home_rig : strategy_rig {
  home_rig() {
    rule(risk::command::set_limits{"key:maker", {}, {.position = whole(1'000)}});
    report_block();
  }

  void report_block() {
    command::connection_report report{"q-1", row("q-1").epoch, true, true, true};
    report.block = {0, 3'000, {"BTC"}, {"maker"}, {makers_buys}, 1'000};
    report.block.asked.front().amount = whole(1'000);
    say(row("q-1").node, report);
  }

  void report_standing_reserve() {
    command::connection_report report{"q-1", row("q-1").epoch, true, true, true};
    const risk::reserve standing{"key:maker", {}, risk::reserve_kind::standing, whole(1'000)};
    report.block = {0, 3'000, {"B-1"}, {"maker"}, {standing}, 1'000, 0, {"B"}, {{"maker", 7}}};
    say(row("q-1").node, report);
  }

  pool_news send_ahead(std::string_view id, std::int64_t amount) {
    auto order = keyed(id, amount);
    order.block = {true, whole(amount)};
    return write("q-1", orders::command::place_ahead{order});
  }

  [[nodiscard]] bool passes_elsewhere(std::string_view id, std::int64_t amount) {
    auto order = keyed(id, amount);
    order.is_first = true;
    write("q-2", order);
    return intent_of(id).is_wanted;
  }

  void lose_home() {
    const auto lost = row("q-1").node;
    starts = false;
    up.erase(lost);
    pass(4s);
    REQUIRE(row("q-1").node != lost);
  }

  [[nodiscard]] std::string why_no_position_is_set() {
    const risk::command::set_position wanted{"key:maker", "q", "BTC", whole(5), whole(0), "ann", "why", 1};
    return say(row("q-1").node, command::rule{7, risk::written(wanted)}).ruled.at(0).second;
  }

  [[nodiscard]] base::numeric reserved() const { return state.tables().reserved("q", makers_buys); }
};

struct demand_rig : pool_rig {
  demand_rig() {
    spec.count = 3;
    join({"a1", "b1", "c1"});
    deal();
  }

  void deal() {
    for (int round = 0; round < 10; ++round) {
      pass(200ms);
      for (auto& each : next_order_grants(state.tables(), seen, spec.account, 0))
        decree(std::move(each));
      CHECK(share_at("a1") + share_at("b1") + share_at("c1") <= 1'000);
    }
  }

  [[nodiscard]] std::uint32_t share_at(const std::string& node) const {
    return state.tables().order_share_of(state.tables().nodes.at(node), spec.account);
  }
};

} // namespace

TEST_CASE_FIXTURE(home_rig, "a home gets half of the free room, and other connections only the rest") {
  CHECK(reserved() == whole(500));
  CHECK_FALSE(passes_elsewhere("large", 501));
  CHECK(passes_elsewhere("fitting", 500));
}

TEST_CASE_FIXTURE(home_rig, "the commit of an order that went ahead fills the reserve up from what is left") {
  send_ahead("bid", 400);
  CHECK(intent_of("bid").is_wanted);
  CHECK(reserved() == whole(300));
  restart_from_checkpoint();
  CHECK(reserved() == whole(300));
}

TEST_CASE_FIXTURE(home_rig, "a standing reserve keeps a quarter of the limit from others, in each instrument") {
  report_standing_reserve();
  send_ahead("bid", 100);
  restart_from_checkpoint();
  CHECK(reserved() == whole(250));
  CHECK(state.tables().reserved("q", {"key:maker", "B-2", risk::reserve_kind::sell}) == whole(250));
  CHECK_FALSE(passes_elsewhere("large", 651));
  CHECK(passes_elsewhere("fitting", 650));
  auto last = keyed("last", 250);
  last.block = {false, whole(250)};
  write("q-1", last);
  CHECK(intent_of("last").is_wanted); // the home itself can use all of the limit
}

TEST_CASE_FIXTURE(home_rig, "an instrument that gets a limit of its own keeps what was reserved, until a report") {
  report_standing_reserve();
  bool is_lost = false;
  SUBCASE("of a home") {}
  SUBCASE("of a lost home") {
    lose_home();
    is_lost = true;
  }
  rule(risk::command::set_limits{"key:maker", "BTC", {.position = whole(100)}});
  CHECK(reserved() == whole(250));
  if (!is_lost) {
    report_standing_reserve();
    CHECK(reserved().is_zero());
  }
}

TEST_CASE_FIXTURE(home_rig, "a lost home's families, codes and standing reserve stay until the sweep") {
  report_standing_reserve();
  rest("q-1", "old");
  lose_home();
  restart_from_checkpoint();
  CHECK(row("q-1").unswept.covers("maker", "B-2"));
  CHECK(row("q-1").unswept.code_of("maker") == 7);
  CHECK(reserved() == whole(250));
  CHECK(intent_of("old").latest().has_unknown_edit());
}

TEST_CASE_FIXTURE(home_rig, "a cluster keeps hundreds of keys over a checkpoint") {
  constexpr std::size_t keys = 512;
  for (std::size_t number = 0; number < keys; ++number) {
    if (number == keys / 2)
      restart_from_checkpoint();
    rule(risk::command::create_key{{.name = "k" + std::to_string(number), .secret = base::secret{"0123456789abcdef"}}});
  }
  CHECK(state.tables().rules.keys().size() >= keys);
}

TEST_CASE_FIXTURE(home_rig, "while a block names a key, another connection takes only an ID that is vouched for") {
  CHECK_FALSE(write("q-2", keyed("repeated")).kept.at(0).refused.empty());
  CHECK_FALSE(state.order("q", orders::keyed_id("repeated", "maker")));
  CHECK(passes_elsewhere("new", 10));
}

TEST_CASE_FIXTURE(home_rig, "an order that went ahead of a halt is recorded, and cancelled") {
  rule(risk::command::halt{"key:maker"});
  CHECK(send_ahead("late", 10).cancelled.size() == 1);
  CHECK_FALSE(intent_of("late").is_wanted);
}

TEST_CASE_FIXTURE(home_rig, "a lost home's reserve stays counted, and its orders are in doubt") {
  rest("q-1", "old");
  lose_home();
  CHECK(row("q-1").unswept.names("maker"));
  CHECK(reserved() == whole(500));
  CHECK(intent_of("old").latest().has_unknown_edit());
}

TEST_CASE_FIXTURE(home_rig, "a sweep that a halt has left without its marker outlives the next takeover") {
  lose_home();
  command::connection_report swept{"q-1", row("q-1").epoch, true, true, true};
  swept.awaits_marker = true;
  say(row("q-1").node, swept);
  REQUIRE_FALSE(row("q-1").unswept.names("maker"));
  bool is_proven = false;
  SUBCASE("without the marker") {}
  SUBCASE("after the marker") {
    swept.awaits_marker = false;
    say(row("q-1").node, swept);
    is_proven = true;
  }
  restart_from_checkpoint();
  lose_home();
  CHECK(row("q-1").unswept.names("maker") == !is_proven);
}

TEST_CASE_FIXTURE(home_rig, "a position is not set while the orders of a lost home are looked for") {
  spec.rules.durability = conf::pool_durability::direct;
  ++spec.version;
  for (const auto& [node, report] : up)
    say(node, command::offer{{spec}});
  pass(1s);
  REQUIRE(is_direct(*state.tables().spec_named("q")));
  report_block();
  SUBCASE("with a home") {
    CHECK(why_no_position_is_set().empty());
  }
  SUBCASE("after its loss") {
    lose_home();
    CHECK(why_no_position_is_set().starts_with("the pool is looking for orders"));
  }
}

TEST_CASE_FIXTURE(pool_rig, "the home of a direct pool goes to the node that is clearly nearer to the exchange") {
  spec.rules.durability = conf::pool_durability::direct;
  join({"a1", "b1", "c1"});
  for (const auto& [node, report] : up)
    say(node, command::offer{{spec}});
  for (auto& [node, report] : up)
    report.reaches = {{"deribit", node == "c1" ? 2'000U : 160'000U, 100}};
  pass(15s);
  CHECK(state.tables().home_node_of("q") == "c1");
  up["b1"].reaches = {{"deribit", 1'500, 100}};
  pass(15s);
  CHECK(state.tables().home_node_of("q") == "c1");
}

TEST_CASE_FIXTURE(demand_rig, "a busy node gets the order rate that the others leave unused, and gives it back") {
  CHECK(share_at("a1") == 333);
  up["a1"].demands = {{spec.account, 1'000}};
  deal();
  CHECK(share_at("a1") >= 860);
  CHECK(share_at("b1") >= 66);
  up["b1"].demands = {{spec.account, 1'000}};
  deal();
  CHECK(share_at("a1") == share_at("b1"));
  up["a1"].demands = up["b1"].demands = {};
  deal();
  CHECK(share_at("c1") == 333);
}

TEST_CASE_FIXTURE(demand_rig, "only a wait starts lending, and use keeps it up") {
  for (const auto& [demand, is_lent] :
       {std::pair{950U, false}, {1'000U, true}, {600U, true}, {300U, false}, {600U, false}}) {
    up["a1"].demands = {{spec.account, demand}};
    deal();
    CHECK((share_at("b1") < 330) == is_lent);
  }
}

} // namespace cafnode::pool
