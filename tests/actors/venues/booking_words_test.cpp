#include "actors/venues/booking_words.hpp"
#include "actors/venues/deribit/position_move.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <set>
#include <span>

namespace cafnode::test {

namespace {

/// A folder with each exchange's own list of bookings: see docs/internals/testing.md.
const char* booking_lists() {
  return std::getenv("CAFNODE_BOOKING_LISTS");
}

std::set<std::string, std::less<>> published_words(const std::string& file) {
  std::ifstream lines{std::string{booking_lists()} + "/" + file};
  std::set<std::string, std::less<>> words;
  for (std::string word; std::getline(lines, word);)
    words.insert(word);
  REQUIRE_MESSAGE(words.size() > 5, "too few words were read from ", file);
  return words;
}

std::optional<venues::fill_report> move_of(const std::string& state) {
  return deribit::position_move_in(R"({"state":")" + state +
                                   R"(","instrument_name":"X","direction":"sell","amount":2,"price":50.5,)"
                                   R"("currency":"usdc","commission":1.25,"timestamp":7})");
}

} // namespace

TEST_CASE("Deribit's transfer of a position is a forced trade, and an unknown one is no zero") {
  const auto taken = move_of("lsp_transfer").value_or(venues::fill_report{});
  CHECK((taken.forced == venues::forced_by::liquidation && taken.side == venues::side::sell && taken.at_ms == 7));
  CHECK((taken.fee.to_string() == "1.25" && taken.fee_currency == "USDC" && taken.price.to_string() == "50.5"));
  const auto received = move_of("adl_transfer_received").value_or(venues::fill_report{});
  CHECK((received.forced == venues::forced_by::deleveraging && received.fee.is_zero()));
  CHECK(move_of("tomorrow").value_or(venues::fill_report{}).unknown_word == "tomorrow");
  CHECK_FALSE(move_of("close_out_liquidation_started").has_value());
}

TEST_CASE("the words for bookings are the exchanges' own" * doctest::skip(booking_lists() == nullptr)) {
  for (const auto& word : published_words("binance-income.txt"))
    CHECK_MESSAGE(std::ranges::contains(venues::binance_bookings, word, &venues::booking_word::word), "Binance ", word);
  // Most of Bybit's types name no instrument, so only a word that it has retired can be found.
  const auto of_bybit = published_words("bybit-log.txt");
  for (const auto& known : venues::bybit_bookings)
    CHECK_MESSAGE(of_bybit.contains(known.word), "Bybit ", known.word);
  for (const auto& state : published_words("deribit-liquidation.txt"))
    CHECK_MESSAGE(move_of(state).value_or(venues::fill_report{}).unknown_word.empty(), "Deribit ", state);
}

} // namespace cafnode::test
