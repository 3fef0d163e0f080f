#include "runtime/cluster/master/log_desk.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace std::chrono_literals;

namespace {

/// The only node of its cluster, whose keeper, clock and detector the test is.
struct lone_desk final : base::clock_source, cluster::detector {
  lone_desk() {
    cluster::cluster_view alone;
    alone.rows.emplace_back().is_self = true;
    nodes->show(std::move(alone));
    desk.open(1, *this, [] {});
    work_for(1s);
  }

  void work_for(base::duration span) {
    for (const auto end = at + span; at < end; at += 5ms)
      static_cast<void>(desk.work());
  }

  base::moment now() const override { return {at}; }

  void begin(cluster::beat_partner) override {}

  void end(cluster::link_number) override {}

  void fall_back_on(cluster::link_number, carrier) override {}

  void carried(std::span<const unsigned char>) override {}

  void rate(cluster::link_number, cluster::beat_rate) override {}

  void say(const cluster::beat_role& role) override { said = role; }

  cluster::beat_figures figures() const override { return {}; }

  base::time_point at{1s};
  cluster::beat_role said;
  std::shared_ptr<cluster::cluster_board> nodes = std::make_shared<cluster::cluster_board>();
  std::shared_ptr<cluster::master_board> board = std::make_shared<cluster::master_board>(*this);
  cluster::log_desk desk{{{"test", "a", "here", {1}}, false, nullptr, {}, nodes, board, [](auto&&...) {}, {}, {}, {}}};
};

} // namespace

SCENARIO("a node is master no longer than its keeper works") {
  lone_desk node;
  REQUIRE(node.board->latest().role == consensus::node_role::master);
  node.desk.close(2); // one that was given up long ago
  REQUIRE(node.said.leads);
  WHEN("it stands still") {
    node.at += 50ms;
  }
  WHEN("it ends") {
    node.desk.close(1);
    CHECK_FALSE(node.said.leads);
  }
  CHECK(node.board->latest().role == consensus::node_role::standby);
}

SCENARIO("what waits for a keeper is bounded, and is not done once nobody waits for it") {
  lone_desk node;
  std::size_t refused = 0;
  for (std::size_t each = 0; each <= cluster::log_desk::errands_max; ++each)
    node.desk.ask({consensus::act::write, {}, {0, "a", "1"}},
                  [&refused](const auto& answer) { refused += answer.was == consensus::fate::unavailable; });
  CHECK(refused == 1);
  node.at += 3s;
  node.work_for(1s);
  CHECK(refused == cluster::log_desk::errands_max + 1);
  CHECK(node.board->latest().keys == 0);
}

SCENARIO("so are those who watch, and each of them hears of the next change") {
  lone_desk node;
  std::size_t refused = 0, told = 0;
  for (std::size_t each = 0; each <= cluster::log_desk::watches_max; ++each)
    node.desk.watch({0, "a", 10s, [&](const auto& page) { ++(page->values.empty() ? refused : told); }});
  node.work_for(1s);
  node.desk.ask({consensus::act::write, {}, {0, "a", "1"}}, [](const auto&) {});
  node.work_for(1s);
  CHECK(refused == 1);
  CHECK(told == cluster::log_desk::watches_max);
}

SCENARIO("a watcher that has read everything does not wake the keeper, and misses no change") {
  lone_desk node;
  int wakes = 0;
  node.desk.open(1, node, [&wakes] { ++wakes; });
  consensus::log_index read = 0;
  const auto watch = [&](consensus::log_index after) {
    node.desk.watch({after, "a", 10s, [&read](const auto& page) { read = page->resume; }});
  };
  const auto write = [&node] {
    node.desk.ask({consensus::act::write, {}, {0, "a", "1"}}, [](const auto&) {});
    node.work_for(20ms);
  };
  watch(0);
  write();
  const auto first = read;
  REQUIRE(first != 0);
  wakes = 0;
  watch(first);
  CHECK(wakes == 0);
  write();
  CHECK(read > first);
  wakes = 0;
  watch(first);
  CHECK(wakes == 1);
}
