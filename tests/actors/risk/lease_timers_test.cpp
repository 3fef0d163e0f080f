#include "actors/risk/lease_timers.hpp"
#include "tests/actors/risk/risk_samples.hpp"

namespace cafnode::risk {

namespace {

struct timer_fixture {
  rule_book rules = book_with_lease();
  lease_timers timers;
  base::time_point start{1h};

  /// What `node` has to write, so long after the start.
  std::string due(base::duration after, const std::string& node = "a") {
    std::string words;
    for (const auto& each : timers.due(rules, node, start + after))
      words += std::holds_alternative<command::release_lease>(each) ? "release"
               : std::get<command::hold_lease>(each).may_create     ? "create"
                                                                    : "hold";
    return words;
  }
};

} // namespace

TEST_CASE_FIXTURE(timer_fixture, "a lease is released one timeout after its last renewal, until the book has that") {
  timers.start("maker", "s", 1s, start);
  CHECK(timers.renew("maker", "s", start + 999ms));
  CHECK(due(1'998ms) == "");
  CHECK(due(1'999ms) == "release");
  CHECK_FALSE(timers.renew("maker", "s", start + 1'999ms));
  CHECK(due(3s) == "release");
  accept(rules, command::release_lease{1});
  CHECK(due(3s) == "");
}

TEST_CASE_FIXTURE(timer_fixture, "a node confirms no renewal before the log knows that it holds the lease") {
  timers.start_ahead("maker", "s", 1s, start);
  CHECK(timers.is_running("maker", "s", start));
  CHECK_FALSE(timers.renew("maker", "s", start));
  CHECK(due(0s, "b") == "hold");
}

TEST_CASE_FIXTURE(timer_fixture, "a lease counts as moved until it is renewed here again") {
  timers.start("maker", "s", 1s, start);
  timers.note_moved("maker", "s");
  CHECK(timers.has_moved("maker", "s"));
  CHECK(timers.renew("maker", "s", start + 500ms));
  CHECK_FALSE(timers.has_moved("maker", "s"));
}

TEST_CASE_FIXTURE(timer_fixture, "a countdown that is stopped runs out at once, and can be started again") {
  CHECK_FALSE(timers.renew("maker", "s", start));
  timers.start("maker", "s", 1s, start);
  timers.stop("maker", "s");
  CHECK(due(0s) == "release");
  timers.start("maker", "s", 1s, start);
  CHECK(due(0s) == "");
}

TEST_CASE_FIXTURE(timer_fixture, "a node that was taken for lost holds a lease again that its strategy renews") {
  timers.start("maker", "s", 1s, start);
  CHECK(due(0s, "b") == "hold");
  static_cast<void>(rules.lose_node("a", "a"));
  CHECK(due(0s) == "hold");
}

TEST_CASE_FIXTURE(timer_fixture, "the master gives a lost node's lease the rest of its timeout, and no more") {
  for (const auto rest : {200ms, 7'000ms}) {
    rules = book_with_lease((node_loss_grace + rest).count());
    CHECK(due(0s, "master") == "");
    static_cast<void>(rules.lose_node("a", "master"));
    CHECK(due(0s, "master") == "");
    CHECK_FALSE(timers.renew("maker", "s", start));
    CHECK(due(rest - 1ms, "master") == "");
    CHECK(due(rest, "master") == "release");
  }
}

TEST_CASE_FIXTURE(timer_fixture, "a node that has restarted waits at least a second for its strategies") {
  rules = book_with_lease(3'200);
  static_cast<void>(rules.lose_node("a", "a"));
  CHECK(due(0s) == "");
  CHECK(due(999ms) == "");
  CHECK(due(1s) == "release");
}

TEST_CASE_FIXTURE(timer_fixture, "a countdown without a lease is dropped once it has run out") {
  timers.start("maker", "refused", 1s, start);
  CHECK(due(2s, "b") == "");
  CHECK_FALSE(timers.renew("maker", "refused", start));
}

} // namespace cafnode::risk
