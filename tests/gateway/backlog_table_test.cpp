#include "gateway/backlog_table.hpp"

#include <doctest/doctest.h>

#include <vector>

using namespace cafnode;
using namespace std::chrono_literals;
using gateway::backlog_table;

namespace {

/// Takes nothing until its test says so.
struct unread_session final : net::ws_session {
  void send(std::string text) override { queued += text.size(); }

  [[nodiscard]] std::size_t queued_bytes() const noexcept override { return queued; }

  [[nodiscard]] bool is_open() const noexcept override { return !is_dropped; }

  void close(std::uint16_t, std::string) override {}

  void drop() override { is_dropped = true; }

  std::size_t queued = 0;
  bool is_dropped = false;
};

struct backlog_rig final : base::clock_source {
  [[nodiscard]] base::moment now() const noexcept override { return moment; }

  /// A new socket that has been sent so many messages of that size.
  std::shared_ptr<unread_session> add(std::size_t size, int count = 1) {
    auto made = sessions.emplace_back(std::make_shared<unread_session>());
    for (; count > 0; --count)
      table.send(made, std::string(size, 'x'));
    moment.steady += 1ms;
    return made;
  }

  [[nodiscard]] std::size_t unread() const {
    std::size_t sum = 0;
    for (const auto& each : sessions)
      sum += each->is_dropped ? 0 : each->queued;
    return sum;
  }

  base::moment moment{};
  backlog_table table{*this};
  std::vector<std::shared_ptr<unread_session>> sessions;
};

constexpr std::size_t long_list = 4 * backlog_table::large_from;

} // namespace

SCENARIO("sockets that go on asking without reading are dropped at the bound, and not those that read") {
  backlog_rig rig;
  const auto with_lists = rig.add(long_list, 2), with_snapshot = rig.add(500'000), with_tickers = rig.add(200, 80);
  for (int each = 0; each < 1'000; ++each) {
    rig.add(20'000, 5);
    REQUIRE(rig.unread() <= backlog_table::bytes_max);
  }
  CHECK(rig.table.bytes() == rig.unread());
  CHECK(rig.table.dropped() > 500);
  CHECK((with_lists->is_open() && with_snapshot->is_open() && with_tickers->is_open()));
}

SCENARIO("a socket that has stalled is dropped before one that reads a pile") {
  backlog_rig rig;
  const auto stalled = rig.add(900'000), reading = rig.add(500'000, 20);
  rig.moment.steady += backlog_table::stalled_after;
  reading->queued -= 500'000;
  while (rig.table.dropped() == 0)
    rig.add(500'000);
  CHECK((!stalled->is_open() && reading->is_open()));
}

SCENARIO("what sockets have taken, or had when they closed, does not count") {
  backlog_rig rig;
  for (int each = 0; each < 200; ++each) {
    rig.add(500'000)->queued = 0;
    rig.add(500'000);
    rig.sessions.pop_back();
  }
  rig.table.recount();
  CHECK((rig.table.dropped() == 0 && rig.table.bytes() == 0));
}

SCENARIO("a long list is refused while others read theirs, and takes the place of one that has stalled") {
  backlog_rig rig;
  while (rig.table.admits(long_list))
    rig.add(long_list);
  CHECK((rig.unread() == backlog_table::large_bytes_max && rig.table.dropped() == 0));
  CHECK(rig.table.admits(backlog_table::large_from - 1));
  rig.moment.steady += backlog_table::stalled_after;
  CHECK(rig.table.admits(long_list));
  CHECK((rig.table.dropped() == 1 && !rig.sessions.front()->is_open()));
}
