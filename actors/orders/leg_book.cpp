#include "actors/orders/leg_book.hpp"

#include <algorithm>

namespace cafnode::orders {

namespace {

/// Legs come right before their combination's trade.
constexpr std::size_t fee_look_back = 64;

} // namespace

bool leg_book::has(const venues::fill_report& leg) const {
  return leg.at_ms <= forgotten_until_ms_ || ids_.contains({leg.trade_id, leg.order_id});
}

bool leg_book::add(const command::leg_traded& what) {
  const auto& leg = what.leg;
  if ((leg.lacks & (venues::field_amount | venues::field_side | venues::field_instrument)) != 0 || has(leg))
    return false;
  ids_.emplace(leg.trade_id, leg.order_id);
  trades_.push_back(
      {leg.trade_id, leg.order_id, leg.label, what.combination_trade_id, leg.fee, leg.fee_currency, leg.at_ms});
  if (trades_.size() > trades_max) {
    const auto& oldest = trades_.front();
    forgotten_until_ms_ = std::max(forgotten_until_ms_, oldest.at_ms);
    ids_.erase({oldest.trade_id, oldest.order_id});
    trades_.pop_front();
  }
  return true;
}

void leg_book::add_fees(venues::fill_report& combination) const {
  for (auto i = trades_.size() - std::min(trades_.size(), fee_look_back); i < trades_.size(); ++i) {
    const auto& leg = trades_[i];
    const bool is_its_leg = leg.combination_trade_id == combination.trade_id && leg.label == combination.label;
    if (!is_its_leg || (!combination.fee.is_zero() && leg.fee_currency != combination.fee_currency))
      continue;
    combination.fee = combination.fee + leg.fee;
    combination.fee_currency = leg.fee_currency;
  }
}

void leg_book::index_trades() {
  for (const auto& each : trades_)
    ids_.emplace(each.trade_id, each.order_id);
}

} // namespace cafnode::orders
