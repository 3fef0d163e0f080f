#include "history/day_profits.hpp"
#include "history/gaps.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using history::day_ms;

namespace {

constexpr std::int64_t midnight_ms = 20'000 * day_ms;

history::batch valuation_rows(std::int64_t at_ms, std::int64_t written_ms, bool has_earlier_fills = false) {
  const risk::position_view position{.key = "maker",
                                     .pool = "quotes",
                                     .instrument = "BTC-PERPETUAL",
                                     .currency = "BTC",
                                     .profit = {.day = base::numeric::scaled(-25, 3)}};
  const risk::account_view valued{.currency = "USD",
                                  .profit = {.day = base::numeric::whole(-1'500)},
                                  .keys = {{"idle"}, {"maker", {position}, {.day = std::nullopt}}}};
  const history::cursor written{history::row_kind::days, "pools", {}, 0, {}, written_ms};
  return history::rows_of_valuation(valued, at_ms, "pools", written_ms != 0 ? &written : nullptr, has_earlier_fills);
}

} // namespace

TEST_CASE("a valuation gives a row for each position, each holder of one, and the whole") {
  const auto at_ms = midnight_ms + 61'000;
  const auto rows = valuation_rows(at_ms, at_ms - 15'000);
  CHECK(rows.days == std::vector<history::day_row>{
                         {midnight_ms, "pools", "maker", "", "", std::nullopt, "USD", at_ms},
                         {midnight_ms, "pools", "maker", "quotes", "BTC-PERPETUAL", "-0.025", "BTC", at_ms},
                         {midnight_ms, "pools", "", "", "", "-1500", "USD", at_ms}});
  CHECK(rows.points == std::vector<history::profit_point>{{at_ms, "-1500", "USD"}});
  CHECK(valuation_rows(at_ms + 15'000, at_ms).points.empty());
}

TEST_CASE("in the last seconds of a day every valuation is taken") {
  CHECK_FALSE(history::is_valuation_due(midnight_ms - 21'000, midnight_ms - 20'000));
  CHECK(history::is_valuation_due(midnight_ms - 35'000, midnight_ms - 20'000));
  CHECK(history::is_valuation_due(midnight_ms - 2'000, midnight_ms - 1'900));
}

TEST_CASE("a day without a valuation at its end is a gap, as are the days before a new history") {
  const auto missed_from = [](std::int64_t from_ms) {
    return std::vector{
        history::gap{history::row_kind::days, "pools", history::gap_reason::missed, from_ms, midnight_ms}};
  };
  const auto gaps_after = [](std::int64_t written_ms, bool has_earlier_fills = false) {
    history::coverage covered;
    if (written_ms != 0)
      covered.spans = valuation_rows(written_ms, 0).spans;
    const auto rows = valuation_rows(midnight_ms + 500, written_ms, has_earlier_fills);
    for (const auto& span : rows.spans)
      history::add_span(covered.spans, span);
    return history::gaps_of(covered);
  };
  CHECK(gaps_after(midnight_ms - 500).empty());
  CHECK(gaps_after(midnight_ms - 60'000) == missed_from(midnight_ms - day_ms));
  CHECK(gaps_after(midnight_ms - 2 * day_ms - 500) == missed_from(midnight_ms - 2 * day_ms));
  CHECK(gaps_after(0).empty());
  CHECK(gaps_after(0, true) == missed_from(0));
}
