#include "actors/orders/exchange_clock.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace std::chrono_literals;

namespace {

constexpr base::moment begin{base::time_point{} + 1h, base::wall_time{100s}};

} // namespace

SCENARIO("the exchange's clock is known by its answers, whatever ours shows") {
  orders::exchange_clock clock;
  CHECK(clock.ms(begin) == 100'000);
  clock.heard(500'000, begin.steady);
  CHECK(clock.ms(begin + 10s) == 510'000);
  auto set_back = begin + 20s;
  set_back.wall -= 90s;
  CHECK(clock.ms(set_back) == 520'000);
}

SCENARIO("an answer that lay unread does not set the exchange's clock back, and none is trusted for ever") {
  orders::exchange_clock clock;
  clock.heard(500'000, begin.steady);
  clock.heard(506'000, begin.steady + 10s);
  CHECK(clock.ms(begin + 10s) == 510'000);
  clock.heard(511'500, begin.steady + 11s); // this one was faster than the first
  CHECK(clock.ms(begin + 11s) == 511'500);
  clock.heard(571'300, begin.steady + 71s);
  CHECK(clock.ms(begin + 71s) == 571'300);
}

SCENARIO("an exchange whose clock was ahead for a while is believed as soon as it is right again") {
  orders::exchange_clock clock;
  clock.heard(500'000, begin.steady);
  clock.heard(4'101'000, begin.steady + 1s);
  CHECK(clock.ms(begin + 1s) == 4'101'000);
  clock.heard(502'000, begin.steady + 2s);
  CHECK(clock.ms(begin + 2s) == 502'000);
}

SCENARIO("a time from before its request was sent shows that the exchange's clock was set back") {
  orders::exchange_clock clock;
  clock.heard(500'000, begin.steady);
  clock.heard(501'000, begin.steady + 4s, begin.steady + 1s); // only slow
  CHECK(clock.ms(begin + 4s) == 504'000);
  clock.heard(502'000, begin.steady + 5s, begin.steady + 4980ms);
  CHECK(clock.ms(begin + 5s) == 502'000);
}

SCENARIO("an answer from before a step back does not undo it") {
  orders::exchange_clock clock;
  clock.heard(500'000, begin.steady);
  clock.heard(502'000, begin.steady + 5s, begin.steady + 4980ms);
  clock.heard(504'950, begin.steady + 5010ms, begin.steady + 4900ms);
  CHECK(clock.ms(begin + 6s) == 503'000);
  clock.heard(507'000, begin.steady + 7s, begin.steady + 6980ms);
  CHECK(clock.ms(begin + 7s) == 507'000);
}

SCENARIO("among the answers of all connections, only the first shows a step back") {
  orders::clock_step_finder finder;
  const auto shows = [&finder](std::int64_t exchange_ms, base::duration asked, base::duration read) {
    return finder.shows_step_back({exchange_ms, begin.steady + asked, begin.steady + read});
  };
  CHECK_FALSE(shows(500'000, 0ms, 10ms));
  CHECK_FALSE(shows(501'000, 1s, 4s));     // only slow
  CHECK_FALSE(shows(508'000, 5s, 5010ms)); // a step forward
  CHECK_FALSE(shows(504'950, 4900ms, 5020ms));
  CHECK(shows(506'000, 6s, 6010ms));
  CHECK_FALSE(shows(508'950, 5900ms, 6020ms));
  CHECK_FALSE(shows(507'000, 7s, 7010ms));
}
