#pragma once

#include "actors/orders/intent.hpp"
#include "actors/orders/label.hpp"
#include "actors/venues/instrument.hpp"
#include "actors/venues/proof_rules.hpp"

#include <cstdint>
#include <optional>
#include <string>

/// A marker is an immediate-or-cancel order at a price that nobody trades at. It ends unfilled as it arrives, and once
/// the exchange lists it among the closed orders, that list is known to have passed its time. It is in no ledger.
namespace cafnode::orders {

/// Whether the marker's price follows the market's. Some exchanges refuse the lowest price, and on an inverse contract
/// it would need more margin than an account has.
[[nodiscard]] inline bool marker_follows_market(const venues::instrument_rules& rules,
                                                const venues::proof_rules& proof) noexcept {
  return rules.is_inverse || proof.has_bid_floor;
}

/// The marker of an instrument, without label and deadline: a buy of the least value at the lowest price.
///
/// One that follows the market bids a quarter of `mark`. Without a mark price it takes the side of `lost`, the order in
/// doubt, as far behind that order's price. None: the instrument's rules, or a price that it needs, are not known.
[[nodiscard]] std::optional<venues::order_request> marker_for(const venues::instrument_rules& rules,
                                                              const venues::proof_rules& proof,
                                                              const venues::order_report& lost,
                                                              std::optional<numeric> mark);

/// `cafmark`, the connection's tag and the time: letters and digits, 31 at most, and never the label of an order.
[[nodiscard]] std::string marker_label(const label_shape& labels, std::int64_t at_ms);

} // namespace cafnode::orders
