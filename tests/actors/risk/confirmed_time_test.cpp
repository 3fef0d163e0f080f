#include "actors/risk/confirmed_time.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace std::chrono_literals;

namespace {

constexpr std::int64_t true_start_ms = 1'800'000'000'000;
constexpr std::int64_t test_day_ms = 86'400'000;

/// A host whose wall clock can be wrong, in a world that has the true time.
struct timed_host {
  [[nodiscard]] base::moment now() const {
    return orders::dated({base::time_point{1h + passed}, {}}, true_ms() + host_ahead_ms);
  }

  [[nodiscard]] std::int64_t true_ms() const { return true_start_ms + passed.count(); }

  void hear(const std::string& exchange, std::int64_t ahead_ms = 0) {
    time.hear_exchange(exchange, {true_ms() + ahead_ms, now().steady, now().steady}, now());
  }

  [[nodiscard]] std::int64_t error_ms() const { return time.ms(now()).value() - true_ms(); }

  risk::confirmed_time time;
  std::chrono::milliseconds passed{};
  std::int64_t host_ahead_ms = 0;
};

} // namespace

TEST_CASE("no time is confirmed until a witness is heard") {
  const timed_host host;
  CHECK_FALSE(host.time.ms(host.now()));
  CHECK(risk::clock_error_text(std::nullopt, host.now()).empty());
}

TEST_CASE("the steady clock carries the exchange's time on, whatever the host's clock does") {
  timed_host host;
  host.hear("deribit");
  host.passed += 5h;
  CHECK(risk::clock_error_text(host.time.ms(host.now()), host.now()).empty());
  host.host_ahead_ms = 60 * test_day_ms;
  CHECK(host.error_ms() == 0);
  CHECK(risk::clock_error_text(host.time.ms(host.now()), host.now()) == "60 days ahead of");
  host.host_ahead_ms = -600'000;
  CHECK(host.error_ms() == 0);
  CHECK(risk::clock_error_text(host.time.ms(host.now()), host.now()) == "10 min behind");
}

TEST_CASE("a jump of the exchange's clock alone counts only when it has lasted") {
  timed_host host;
  host.hear("deribit");
  host.hear("deribit", test_day_ms);
  CHECK(host.error_ms() == 0);
  host.passed += 30s;
  host.hear("deribit");
  host.passed += 40s;
  host.hear("deribit", test_day_ms);
  CHECK(host.error_ms() == 0);
  host.passed += risk::confirmed_time::jump_doubted_for;
  host.hear("deribit", test_day_ms);
  CHECK(host.error_ms() == test_day_ms);
}

TEST_CASE("a jump that the host's clock shares counts at once, as after a suspend") {
  timed_host host;
  host.hear("deribit");
  host.host_ahead_ms = test_day_ms;
  host.hear("deribit", test_day_ms);
  CHECK(host.error_ms() == test_day_ms);
}

TEST_CASE("the host's clock chooses between exchanges that differ, while both are heard") {
  timed_host host;
  host.hear("bybit", test_day_ms);
  host.hear("deribit");
  CHECK(host.error_ms() == 0);
  host.passed += risk::confirmed_time::witness_kept_for + 1s;
  host.hear("bybit", test_day_ms);
  CHECK(host.error_ms() == test_day_ms);
}

TEST_CASE("another node confirms the time, which is not passed on again") {
  timed_host host;
  host.host_ahead_ms = -60 * test_day_ms;
  host.time.hear_node("tokyo", host.true_ms(), host.now());
  CHECK(host.error_ms() == 0);
  CHECK_FALSE(host.time.first_hand_ms(host.now()));
  host.hear("deribit");
  CHECK(host.time.first_hand_ms(host.now()) == host.true_ms());
}

TEST_CASE("an order is dated by the exchange's clock only if the host's is wrong") {
  CHECK(orders::checked_ms(true_start_ms + 3'000, true_start_ms) == true_start_ms + 3'000);
  CHECK(orders::checked_ms(true_start_ms + test_day_ms, true_start_ms) == true_start_ms);
  CHECK(orders::checked_ms(true_start_ms - test_day_ms, true_start_ms) == true_start_ms);
}
