#include "actors/risk/unlogged_fills.hpp"

#include <sstream>

namespace cafnode::risk {

namespace {

/// Under the account's own name, the rules would take a later difference of the same size for this move.
constexpr std::string_view unlogged_account_prefix = "unlogged fills of ";

} // namespace

command::position_moved move_for_unlogged_fill(const std::string& account, const venues::fill_report& fill) {
  return {.account = std::string{unlogged_account_prefix} + account,
          .instrument = fill.instrument,
          .id = fill.label + '\n' + fill.order_id + '\n' + fill.trade_id,
          .change = fill.side == venues::side::buy ? fill.amount : -fill.amount,
          .since_ms = fill.at_ms,
          .at_ms = fill.at_ms,
          .price = fill.price,
          .fee = fill.fee,
          .fee_currency = fill.fee_currency};
}

std::optional<orders::transfer> unlogged_fill_in(const command::position_moved& move) {
  if (!move.account.starts_with(unlogged_account_prefix))
    return std::nullopt;
  orders::transfer fill{.at_ms = move.at_ms,
                        .cause = std::string{orders::unlogged_fill_cause},
                        .holder = {.instrument = move.instrument},
                        .change = move.change,
                        .price = move.price,
                        .fee = move.fee,
                        .fee_currency = move.fee_currency};
  std::istringstream names{move.id};
  for (auto* name : {&fill.label, &fill.order_id, &fill.reference})
    std::getline(names, *name);
  return fill;
}

} // namespace cafnode::risk
