#include "runtime/cluster/beats/alarm_tally.hpp"
#include "runtime/cluster/beats/punctuality.hpp"

#include <doctest/doctest.h>

using namespace cafnode::cluster;
using namespace std::chrono_literals;

namespace {

/// One whole test, in which the thread is so often so late.
beat_timing tested(punctuality& host, int times, std::chrono::microseconds late) {
  while (!host.woke(1ms, times-- > 0 ? late : 50us))
    continue;
  return host.timing();
}

} // namespace

SCENARIO("a host promises milliseconds only once it has kept them") {
  punctuality host{true};
  CHECK_FALSE(host.timing().is_punctual);
  CHECK(tested(host, 0, {}).least == 8ms);
  CHECK(host.timing().is_punctual);
  WHEN("its process is stopped once") {
    CHECK(tested(host, 1, 3s).least == 8ms);
    CHECK(host.worst() == 3s);
  }
  WHEN("it is stopped again and again") {
    CHECK(tested(host, 5, 300ms).least == 8ms);
  }
  WHEN("it stumbles again and again") {
    CHECK(tested(host, 3, 12ms).least == 24ms);
    CHECK_FALSE(tested(host, 3, 60ms).is_punctual);
    THEN("it promises more again when that is over") {
      CHECK(tested(host, 0, {}).least == 8ms);
    }
  }
}

SCENARIO("an ordinary thread promises no milliseconds, however well its test went") {
  punctuality host{false};
  CHECK(tested(host, 0, {}).least == 150ms);
  CHECK_FALSE(host.timing().is_punctual);
}

SCENARIO("false alarms are counted for ever, and for the last hour") {
  constexpr std::uint64_t minute = 60'000'000;
  alarm_tally tally;
  tally.add(minute, minute + 300);
  tally.add(30 * minute, 30 * minute + 100);
  CHECK(tally.at(31 * minute).last_hour == 2);
  CHECK(tally.at(61 * minute).last_hour == 1);
  tally.add(61 * minute, 61 * minute + 5);
  const auto all = tally.at(62 * minute);
  CHECK(all.last_hour == 2);
  CHECK(all.count == 3);
  CHECK(all.total_us == 405);
  CHECK(all.longest_us == 300);
}
