#include "control/failovers/failover_book.hpp"

#include <doctest/doctest.h>

#include <ranges>

using namespace cafnode;
using namespace cafnode::control;
using namespace std::chrono_literals;
using cluster::member_state;

namespace {

using names = std::vector<std::string>;

/// Three books around one log. The node a is master.
struct three_books {
  std::map<std::string, failover_book> books;
  std::vector<failover> log;
  base::moment now{base::time_point{} + 1h, base::wall_time{} + 1h};

  three_books() {
    for (const auto* node : {"a", "b", "c"})
      start(node);
    elect("a", {"a", "b", "c"}, false);
    pass(1min);
  }

  void start(const std::string& node, const names& heard = {"a", "b", "c"}) {
    auto& book = books.insert_or_assign(node, failover_book{node}).first->second;
    for (const auto& other : heard)
      book.see_node(other, 1, member_state::up, now);
    book.read(log);
  }

  void see(const names& witnesses, const std::string& node, member_state state, std::uint64_t life_id = 1) {
    for (const auto& witness : witnesses)
      books.at(witness).see_node(node, life_id, state, now);
  }

  void elect(const std::string& master, const names& witnesses, bool is_takeover = true) {
    const auto at = now.steady;
    const consensus::election won{.asked = {},
                                  .steps = {at - 90ms, at - 50ms, at - 50ms, at - 30ms, at - 10ms, {}, at}};
    for (const auto& witness : witnesses)
      books.at(witness).see_master(master, witness == master && is_takeover ? &won : nullptr, now);
  }

  void tell(const std::string& kind, const std::string& node, std::int64_t orders = 0) {
    for (auto& book : books | std::views::values)
      book.see_pool_event({0, now, kind, "q-1", "it is silent", {}, {{"node", node}, {"orders", orders}}});
  }

  void pass(base::duration span) {
    for (const auto end = now.steady + span; now.steady < end;) {
      now = {now.steady + 50ms, now.wall + 50ms};
      for (auto& book : books | std::views::values)
        if (const auto wanted = book.decide(now.steady)) {
          log = decode_failovers(encode_failovers(*wanted));
          for (auto& reader : books | std::views::values)
            reader.read(log);
        }
    }
  }

  [[nodiscard]] names failed_nodes() const {
    return log | std::views::transform(&failover::node) | std::ranges::to<names>();
  }
};

names steps_of(const failover_lane& lane) {
  return lane.steps | std::views::transform([](const failover_step& step) {
           return step.name + " " + std::to_string(step.end_us / 1000);
         }) |
         std::ranges::to<names>();
}

} // namespace

TEST_CASE_FIXTURE(three_books, "a lost master is recorded once, with each step, and a later loss leaves that alone") {
  books.erase("a");
  see({"b", "c"}, "a", member_state::down);
  elect("b", {"b", "c"});
  pass(100ms);
  tell("connection_lost", "a", 2);
  tell("connection_assigned", "c");
  pass(100ms);
  tell("connection_lost", "c", 2);
  tell("connection_assigned", "b");
  pass(100ms);
  tell("replaced", "");
  pass(100ms);
  CHECK_FALSE(log.at(0).is_over);
  for (auto& book : books | std::views::values)
    book.see_restored("q-1", 0, now.steady);
  pass(1min);
  REQUIRE(failed_nodes() == names{"a"});
  CHECK(log[0].is_over);
  CHECK(log[0].why.starts_with("no node could reach it"));
  CHECK(steps_of(log[0].lanes.at(0)) ==
        names{"miss the master 40", "win the vote 60", "commit a first entry 80", "begin to act 90"});
  CHECK(steps_of(log[0].lanes.at(1)) ==
        names{"declare it lost 190", "fail at c 290", "log in and reconcile 390", "restore 2 orders 490"});
  const auto first = log[0];
  tell("connection_lost", "b");
  pass(1min);
  CHECK(failed_nodes() == names{"a", "b"});
  CHECK(log[0] == first);
  CHECK_FALSE(log[1].is_node_lost);
}

TEST_CASE_FIXTURE(three_books, "a node that has missed all others blames none, also when it is master again") {
  see({"a"}, "b", member_state::down);
  see({"a"}, "c", member_state::down);
  elect("", {"a"}, false);
  see({"b", "c"}, "a", member_state::unreachable);
  elect("b", {"b", "c"});
  pass(8s);
  CHECK(books.at("a").shown().at(0).number == 0);
  see({"a"}, "b", member_state::up);
  see({"a"}, "c", member_state::up);
  see({"b", "c"}, "a", member_state::up);
  elect("a", {"a", "b", "c"}, false);
  pass(1min);
  CHECK(failed_nodes() == names{"a"});
}

TEST_CASE_FIXTURE(three_books, "a short silence and a clean stop are no failover, and a quick restart is one") {
  see({"a", "b"}, "c", member_state::suspect);
  pass(1s);
  see({"a", "b"}, "c", member_state::up);
  pass(1min);
  see({"a", "b"}, "c", member_state::left);
  pass(1min);
  see({"a", "b"}, "c", member_state::up, 2);
  pass(1min);
  CHECK(log.empty());
  see({"a", "b"}, "c", member_state::up, 3);
  pass(1min);
  CHECK(failed_nodes() == names{"c"});
}

TEST_CASE_FIXTURE(three_books, "a stall before a loss is no part of it") {
  see({"a", "b"}, "c", member_state::suspect);
  pass(700ms);
  see({"a", "b"}, "c", member_state::up);
  pass(2s);
  const auto lost_at = base::to_unix_ms(now.wall);
  see({"a", "b"}, "c", member_state::down);
  pass(1min);
  CHECK(log.at(0).at_ms == lost_at);
}

TEST_CASE_FIXTURE(three_books, "a stall without a master and a stall after it do not add up to a loss") {
  elect("", {"a"}, false);
  see({"a"}, "c", member_state::suspect);
  see({"a"}, "c", member_state::up);
  elect("a", {"a"}, false);
  pass(2500ms);
  see({"a"}, "c", member_state::unreachable);
  pass(200ms);
  see({"a"}, "c", member_state::up);
  pass(1min);
  CHECK(log.empty());
}

TEST_CASE_FIXTURE(three_books, "the survivor of three writes what no master has seen") {
  books.erase("a");
  books.erase("b");
  see({"c"}, "a", member_state::down);
  see({"c"}, "b", member_state::down);
  elect("", {"c"}, false);
  pass(1min);
  CHECK(books.at("c").shown().size() == 2);
  start("a", {"c"});
  see({"c"}, "a", member_state::up, 2);
  elect("a", {"a", "c"});
  pass(1min);
  CHECK(failed_nodes() == names{"a", "b"});
}

TEST_CASE_FIXTURE(three_books, "after all nodes were down, a record says that its times leave that out") {
  books.clear();
  start("a", {"a", "b"});
  elect("a", {"a"}, false);
  bool is_new = false;
  SUBCASE("the connection is from before") {}
  SUBCASE("the connection is new") {
    tell("connection_assigned", "c");
    is_new = true;
  }
  pass(1s);
  tell("connection_lost", "c");
  pass(1min);
  REQUIRE(failed_nodes() == names{"c"});
  CHECK(log[0].is_node_lost != is_new);
  CHECK(log[0].why.ends_with("leave out the outage") != is_new);
}

TEST_CASE_FIXTURE(three_books, "the next master finishes a record, or says that it was not finished") {
  see({"a", "b"}, "c", member_state::down);
  tell("connection_lost", "c");
  pass(100ms);
  books.erase("a");
  bool has_seen_it = true;
  SUBCASE("it has seen the beginning") {}
  SUBCASE("it has not") {
    start("b", {});
    has_seen_it = false;
  }
  books.erase("c");
  elect("b", {"b"}, false);
  tell("replaced", "");
  pass(1min);
  REQUIRE(failed_nodes() == names{"c"});
  CHECK(log[0].is_over);
  CHECK(log[0].lanes.at(0).is_done == has_seen_it);
}

TEST_CASE("the record is bounded, and format 1 is read") {
  const failover record{7, "a", 5, true, "why", 1'000, "b", true, {{"q-1", "b", 2, {{"step", 300}}, true}}, 0};
  CHECK(decode_failovers(encode_failovers(std::vector(30, record))).size() == 20);
  CHECK(decode_failovers("no record").empty());
  constexpr auto format_1 =
      std::to_array<unsigned char>({1, 1,   7,  1,  97, 5,  1, 3, 119, 104, 121, 208, 15,  1,   98, 1, 1,
                                    3, 113, 45, 49, 1,  98, 2, 1, 4,   115, 116, 101, 112, 216, 4,  1, 0});
  CHECK(decode_failovers(std::string(format_1.begin(), format_1.end())) == std::vector{record});
}
