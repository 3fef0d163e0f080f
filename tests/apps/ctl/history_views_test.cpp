#include "apps/ctl/history_views.hpp"
#include "tests/apps/ctl/json_of.hpp"

#include <doctest/doctest.h>

using cafnode::test::json_of;
using namespace cafnode;

TEST_CASE("a day spans until the next, a moment has no length, and what is neither is refused") {
  constexpr std::int64_t midnight_ms = 1'799'020'800'000; // 2027-01-04
  const auto span_of = [](std::string_view text) {
    const auto span = ctl::parse_day_or_moment(text, midnight_ms + 5).value();
    return std::pair{static_cast<int>(span.start_ms - midnight_ms), static_cast<int>(span.end_ms - midnight_ms)};
  };
  CHECK(span_of("2027-01-04") == std::pair{0, 86'400'000});
  CHECK(span_of("Yesterday") == std::pair{-86'400'000, 0});
  CHECK(span_of("2027-01-04 00:01") == std::pair{60'000, 60'000});
  CHECK(span_of("2027-01-04T01:00:02.003Z") == std::pair{3'602'003, 3'602'003});
  CHECK(span_of("2027-01-04T09:00:01+09:00") == std::pair{1'000, 1'000});
  CHECK(span_of("2027-01-03 18:30:00.25-0530") == std::pair{250, 250});
  CHECK(span_of("2027-01-04T00:00:00.123456+00") == std::pair{123, 123});
  CHECK(span_of("2027-01-04-01:00") == std::pair{3'600'000, 90'000'000});
  for (const auto* text : {"", "2027-1-4", "2027-02-29", "2027-01-04T24:00", "1969-12-31", "2027-01-04T09:30+24:00",
                           "2027-01-04T09:30+9", "2027-01-04T09:30Z+01:00", "2027-01-04T09:30:00."})
    CHECK_FALSE(ctl::parse_day_or_moment(text, midnight_ms));
}

TEST_CASE("in the history's CSV a loss stays a number, and a user's text is never a formula") {
  const auto day = json_of(R"({"at_ms":1799020800000,"key":"-a+b","pool":"","instrument":"=1;2","profit":"-1.5",
    "currency":null,"as_of_ms":1799020800001})");
  CHECK(ctl::history_csv_line("days", day) == "2027-01-04,'-a+b,,\"'=1;2\",-1.5,,2027-01-04 00:00:00.001Z\r\n");
}
