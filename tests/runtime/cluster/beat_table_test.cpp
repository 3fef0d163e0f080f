#include "runtime/cluster/beats/beat_table.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <functional>
#include <memory>
#include <vector>

using namespace cafnode::cluster;
using namespace std::chrono_literals;

namespace {

constexpr beat_timing punctual{true, 8ms};

/// Nodes that hear each other over ways of one length.
struct cluster_of {
  explicit cluster_of(std::size_t count, std::chrono::microseconds one_way = 0us) : way{one_way} {
    for (std::size_t i = 0; i < count; ++i)
      nodes.push_back(std::make_unique<beat_table>(i, punctual));
    for (std::size_t i = 0; i < count; ++i)
      for (std::size_t j = 0; j < count; ++j)
        if (i != j)
          seats.push_back({i, *nodes[i]->begin(j + 1, j, {}), j});
    news.resize(count);
  }

  void turn() {
    now_us += 1'000;
    const auto due =
        std::stable_partition(on_way.begin(), on_way.end(), [&](const auto& each) { return each.at_us > now_us; });
    std::for_each(due, on_way.end(), [&](const auto& each) { nodes[each.to]->hear(each.datagram, each.at_us); });
    on_way.erase(due, on_way.end());
    for (std::size_t i = 0; i < nodes.size(); ++i)
      turn(i);
  }

  void turn(std::size_t from, std::chrono::microseconds span = 1ms) {
    nodes[from]->turn(now_us, span, false);
    for (const auto& each : nodes[from]->to_tell())
      news[from].push_back(each);
    for (const auto& each : nodes[from]->to_send())
      for (const auto& there : seats)
        if (there.of == from && there.number == each.seat && !(is_down && (from == 0 || there.leads_to == 0)))
          on_way.push_back({now_us + static_cast<std::uint64_t>(way.count()), there.leads_to, each.datagram});
  }

  void turns(int count) {
    while (count-- > 0)
      turn();
  }

  struct flying {
    std::uint64_t at_us = 0;
    std::size_t to = 0;
    beat_datagram datagram;
  };

  struct seat {
    std::size_t of = 0;
    std::size_t number = 0;
    std::size_t leads_to = 0;
  };

  std::chrono::microseconds way;
  std::uint64_t now_us = 1'000'000;
  bool is_down = false; // the first node
  std::vector<std::unique_ptr<beat_table>> nodes;
  std::vector<seat> seats;
  std::vector<flying> on_way;
  std::vector<std::vector<beat_news>> news;
};

/// Two near nodes, each of which takes its turns at the pace that it asks for.
struct paced_pair {
  static constexpr std::uint64_t step_us = 100;

  explicit paced_pair(std::uint64_t phase_us, const beat_timing& sender = punctual) {
    due_us[1] += phase_us;
    two.nodes[0]->promise(sender);
    run(100ms);
  }

  void run(std::chrono::microseconds span) {
    for (const auto until = two.now_us + span.count(); two.now_us < until; two.now_us += step_us)
      for (std::size_t i = is_sender_stalled ? 1 : 0; i < 2; ++i)
        if (two.now_us >= due_us[i])
          turn(i);
  }

  void turn(std::size_t i) {
    for (const auto& each : two.on_way)
      if (each.to == i && (i == 0 || !loses()))
        two.nodes[i]->hear(each.datagram, each.at_us);
    std::erase_if(two.on_way, [i](const auto& each) { return each.to == i; });
    two.turn(i, two.nodes[i]->pace());
    due_us[i] = two.now_us + two.nodes[i]->pace().count();
  }

  [[nodiscard]] bool has_suspected() const { return std::ranges::any_of(two.news[1], &beat_news::is_silent); }

  cluster_of two{2};
  std::array<std::uint64_t, 2> due_us{two.now_us, two.now_us};
  bool is_sender_stalled = false;
  std::function<bool()> loses = [] { return false; };
};

} // namespace

SCENARIO("whenever a stall begins, 7 ms of it raise no alarm, and 10.6 ms do") {
  constexpr beat_timing each_millisecond{.is_punctual = true, .least = 8ms, .interval = 1ms}; // as release 0.2.0 sends
  for (const auto& sender : {punctual, each_millisecond})
    for (std::uint64_t phase_us = 0; phase_us < 3'000; phase_us += 400)
      for (auto offset = 0us; offset < 3ms; offset += 300us) {
        paced_pair pair{phase_us, sender};
        pair.run(offset);
        pair.is_sender_stalled = true;
        pair.run(7ms);
        CHECK_FALSE(pair.has_suspected());
        pair.run(3600us);
        CHECK(pair.has_suspected());
      }
}

SCENARIO("after a lost heartbeat they go every millisecond for a second, so that seven more may be lost in a row") {
  paced_pair pair{1'500};
  int to_lose = 1;
  pair.loses = [&to_lose] { return to_lose-- > 0; };
  CHECK(pair.two.nodes[0]->pace() == beat_table::fast);
  pair.run(900ms);
  CHECK(pair.two.nodes[0]->pace() == beat_table::fastest);
  to_lose = 7;
  pair.run(1100ms);
  CHECK_FALSE(pair.has_suspected());
  CHECK(pair.two.nodes[0]->pace() == beat_table::fast);
}

SCENARIO("heartbeats go every 3 ms between nodes that are near, and every ten between others") {
  cluster_of near{2, 1ms};
  near.turns(100);
  CHECK(near.nodes[0]->pace() == beat_table::fast);
  cluster_of far{2, 3ms};
  far.turns(100);
  CHECK(far.nodes[0]->pace() == beat_table::slow);
}

SCENARIO("once there are elections, only voters hear of each other every 3 ms") {
  cluster_of three{3};
  three.turns(50);
  beat_role voter{.term = 1, .is_voter = true};
  three.nodes[0]->say(voter);
  three.nodes[1]->say(voter);
  three.nodes[2]->say({.term = 1});
  three.turns(50);
  CHECK(three.nodes[0]->pace() == beat_table::fast);
  CHECK(three.nodes[2]->pace() == beat_table::slow);
}

SCENARIO("how often a partner gets heartbeats can be said while they go") {
  cluster_of two{2};
  two.turns(50);
  two.nodes[0]->rate(2, beat_rate::slow);
  two.turns(1);
  CHECK(two.nodes[0]->pace() == beat_table::slow);
  two.nodes[0]->rate(2, beat_rate::fast);
  two.turns(1);
  CHECK(two.nodes[0]->pace() == beat_table::fast);
}

SCENARIO("while nobody votes, only a cluster of up to five has heartbeats every 3 ms") {
  cluster_of five{5}, six{6};
  five.turns(100);
  six.turns(100);
  CHECK(five.nodes[0]->pace() == beat_table::fast);
  CHECK(six.nodes[0]->pace() == beat_table::slow);
}

SCENARIO("a node whose host promises less is given as long, and a silence that ends is a false alarm") {
  cluster_of two{2};
  two.nodes[0]->promise({true, 30ms});
  two.turns(50);
  two.news[1].clear();
  two.is_down = true;
  two.turns(28);
  CHECK(two.news[1].empty());
  two.turns(12);
  CHECK(two.news[1].size() == 1);
  two.is_down = false;
  two.turns(5);
  CHECK(two.nodes[1]->alarms(two.now_us).count == 1);
  CHECK(two.nodes[1]->alarms(two.now_us).total_us == 11'000); // 41 ms without one, and 30 were allowed
}

SCENARIO("what a node becomes is heard at once, and told at once") {
  cluster_of two{2};
  two.turns(50);
  two.news[1].clear();
  GIVEN("a node that leads from now on") {
    const beat_role leader{.term = 3, .log_index = 12, .is_voter = true, .leads = true, .has_quorum = true};
    CHECK(two.nodes[0]->say(leader));
    two.turn(0, 0us); // before its next tick
    REQUIRE(two.on_way.size() >= 1);
    two.turn();
    REQUIRE(two.news[1].size() == 1);
    CHECK(two.news[1][0].role == leader);
    WHEN("its log grows") {
      auto later = leader;
      later.log_index = 13;
      CHECK_FALSE(two.nodes[0]->say(later));
      two.turns(20);
      CHECK(two.news[1].size() == 1);
    }
  }
}

SCENARIO("a node that ends is noticed ten milliseconds after its last heartbeat, however slow the heartbeats began") {
  cluster_of two{2};
  two.turns(50);
  two.news[1].clear();
  two.is_down = true;
  two.turns(10);
  CHECK(two.news[1].empty());
  two.turns(2);
  REQUIRE(two.news[1].size() == 1);
  CHECK(two.news[1][0].is_silent);
}

SCENARIO("no more partners are taken than there are seats, and a seat is free again after its link") {
  beat_table one{1, punctual};
  for (std::uint64_t i = 1; i <= beat_table::partners_max; ++i)
    CHECK(one.begin(i, 100 + i, {}));
  CHECK_FALSE(one.begin(999, 999, {}));
  one.end(5);
  CHECK(one.begin(999, 999, {}) == 4);
}

SCENARIO("with a configured interval, heartbeats go at that rate and the configured timeout counts") {
  cluster_of two{2};
  two.nodes[0]->promise({.is_punctual = true, .least = 300ms, .interval = 95ms});
  std::size_t sent = 0;
  for (int turn = 0; turn < 950; ++turn) {
    two.turn();
    sent += two.nodes[0]->to_send().size();
  }
  CHECK(sent == 10);
  CHECK(two.nodes[0]->pace() == 9500us);
  two.is_down = true;
  two.turns(200); // the last heartbeat left 95 ms before
  CHECK_FALSE(two.news[1].back().is_silent);
  two.turns(10);
  CHECK(two.news[1].back().is_silent);
  CHECK(two.news[1].back().limit_us == 300'000);
}
