#include "actors/pool/forecast/forecaster.hpp"
#include "runtime/base/rng.hpp"

#include <doctest/doctest.h>

#include <functional>

namespace cafnode::pool {

namespace {

using series_of = std::function<std::optional<double>(int second)>;

/// The first second at which it is due, with a limit of 1000; 0: none within `seconds`.
int first_due(const series_of& value_at, int seconds) {
  trend history{1000, 0};
  for (int second = 0; second < seconds; ++second) {
    history.add(value_at(second));
    if (history.latest() && history.latest()->is_due)
      return second;
  }
  return 0;
}

} // namespace

TEST_CASE("a rise is due before its limit, whether it takes a minute or a day") {
  for (const int lasts : {60, 600, 7'200, 86'400}) {
    base::rng noise{7};
    const auto due = first_due(
        [&](int second) { return 500 + 500 * std::max(0, second - 40'000) / lasts + noise.between(-3, 3); }, 200'000);
    CAPTURE(lasts);
    CHECK(due > 40'000 + std::max(lasts / 3, lasts - 1'500));
    CHECK(due < 40'000 + lasts - 5);
  }
}

TEST_CASE("the time left is that of the line, in spite of wild values") {
  trend history{1000, 0};
  for (int second = 0; second <= 400; ++second)
    history.add(second % 17 == 3 ? 1e9 : 400.0 + second);
  CHECK(history.latest().value_or(trend::estimate{}).seconds_left == doctest::Approx(200).epsilon(0.05));
}

TEST_CASE("what is frozen, missing, wild or a step is never due") {
  base::rng noise{3};
  CHECK(first_due([](int) { return 995; }, 50'000) == 0);
  CHECK(first_due([](int second) { return std::min(100 + second / 4, 850); }, 50'000) == 0);
  CHECK(first_due([](int second) { return second % 60 < 45 ? std::nullopt : std::optional{second * 1.0}; }, 5'000) ==
        0);
  CHECK(first_due([&](int) { return noise.chance(1, 5) ? 4e9 : 300; }, 50'000) == 0);
  CHECK(first_due([](int second) { return second < 10'000 ? 100 : 5'000; }, 50'000) == 0);
}

TEST_CASE("a forecast ends with its measurement, and after a pause of the node") {
  forecaster trends;
  base::time_point now{};
  const auto rise = [&] {
    for (std::uint32_t value = 500; value < 950; value += 10)
      trends.add(std::array{measurement{trend_kind::disk, {}, value}}, now += std::chrono::seconds{1});
    REQUIRE(trends.forecasts().at(0).is_due);
    CHECK(text_of(trends.forecasts().at(0)) == "disk use is at 92.5 % and reaches 99 % in 7 s");
  };
  rise();
  for (int second = 0; second <= trend::missing_max; ++second)
    trends.add({}, now += std::chrono::seconds{1});
  CHECK(trends.forecasts().empty());
  rise();
  trends.add(std::array{measurement{trend_kind::disk, {}, 960}}, now + std::chrono::minutes{1});
  CHECK(trends.forecasts().empty());
}

} // namespace cafnode::pool
