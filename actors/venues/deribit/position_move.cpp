#include "actors/venues/deribit/position_move.hpp"

#include "actors/venues/wire/json_tree.hpp"

#include <algorithm>
#include <cctype>

namespace cafnode::deribit {

std::optional<venues::fill_report> position_move_in(std::string_view data) {
  const auto news = exact_json::parse_or_null(data);
  const auto& state = news["state"].text;
  const auto& direction = news["direction"].text;
  venues::fill_report move;
  move.instrument = news["instrument_name"].text;
  move.amount = venues::rounded_in(news["amount"]).value_or(base::numeric{});
  if (move.instrument.empty() || state.ends_with("liquidation_started") || state.ends_with("liquidation_completed"))
    return std::nullopt;
  move.side = direction == "buy" ? venues::side::buy : venues::side::sell;
  move.price = venues::rounded_in(news["price"]).value_or(base::numeric{});
  move.at_ms = venues::whole_in(news["timestamp"]);
  // It has no ID, and every connection of the account hears it.
  move.trade_id =
      state + " " + std::to_string(move.at_ms) + " " + move.amount.to_string() + " at " + move.price.to_string();
  const bool is_whole =
      (direction == "buy" || direction == "sell") && move.amount > base::numeric{} && move.price > base::numeric{};
  const bool is_taken_off = state == "lsp_transfer" || state == "adl_transfer";
  if (!is_whole || (!is_taken_off && state != "adl_transfer_received")) {
    move.forced = venues::forced_by::unknown_word;
    move.unknown_word = state.empty() ? "user.liquidation" : state.substr(0, 64);
    return move;
  }
  move.forced = is_taken_off ? venues::forced_by::liquidation : venues::forced_by::deleveraging;
  if (is_taken_off) { // only the account that is closed out pays
    move.fee = venues::rounded_in(news["commission"]).value_or(base::numeric{});
    move.fee_currency = news["currency"].text;
    std::ranges::transform(move.fee_currency, move.fee_currency.begin(),
                           [](unsigned char letter) { return static_cast<char>(std::toupper(letter)); });
  }
  return move;
}

} // namespace cafnode::deribit
