#pragma once

#include "actors/pool/pool_messages.hpp"
#include "actors/pool/pool_offer.hpp"

#include <vector>

namespace cafnode::pool {

/// The offer_board has a new generation. To the keeper of its node.
struct offers_changed {};

/// Asked of a controller.
/// Logs in once for each of these offers, and judges its key; no running session is touched. Answered with an
/// order_outcome: done; refused, if a key is wrong or could hide live orders; `unavailable`, if the exchange was not
/// reached and no order depends on the answer.
struct login_request {
  std::vector<pool_offer> offers;
};

} // namespace cafnode::pool

CAFNODE_LOCAL_MESSAGE(cafnode::pool::offers_changed)
CAFNODE_LOCAL_MESSAGE(cafnode::pool::login_request)
