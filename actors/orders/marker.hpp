#pragma once

#include "actors/orders/label.hpp"
#include "actors/venues/instrument.hpp"
#include "actors/venues/market_price.hpp"
#include "actors/venues/order.hpp"
#include "actors/venues/proof_rules.hpp"

#include <cstdint>
#include <optional>
#include <string>

/// A marker is an immediate-or-cancel order at a price that nobody trades at. It ends unfilled as it arrives, and once
/// the exchange lists it among the closed orders, that list is known to have passed its time. It is in no ledger.
namespace cafnode::orders {

/// Whether a marker can be priced only with the instrument's ticker.
[[nodiscard]] bool marker_needs_ticker(const venues::instrument_rules& rules, const venues::proof_rules& proof);

/// The marker of an instrument, without label and deadline: a buy of the least value at the lowest price.
///
/// Where the exchange refuses that price, or an inverse contract would need too much margin at it, it bids a quarter
/// of the market. Options do trade at the lowest price, so theirs too must be a quarter at most. The price of a
/// combination may be zero or below: its marker is as far below the exchange's price band as that is wide.
/// None: the rules are not known, or `market` leaves no such price.
[[nodiscard]] std::optional<venues::order_request>
marker_for(const venues::instrument_rules& rules, const venues::proof_rules& proof, const venues::market_price& market);

/// `cafmark`, the connection's tag and the time: letters and digits, 31 at most, and never the label of an order.
[[nodiscard]] std::string marker_label(const label_shape& labels, std::int64_t at_ms);

[[nodiscard]] bool is_marker_label(std::string_view label) noexcept;

/// For an account that cannot open a position: the least reduce-only order, a quarter away from the mark price.
/// None: the instrument has no such orders.
[[nodiscard]] std::optional<venues::order_request> reducing_marker_for(const venues::instrument_rules& rules,
                                                                       venues::side side, base::numeric mark);

} // namespace cafnode::orders
