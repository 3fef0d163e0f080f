#include "actors/pool/pool_board.hpp"

#include "actors/pool/offer_board.hpp"

namespace cafnode::pool {

// Not in the header: each unit that includes it would instantiate all of a picture's tables.
pool_board::pool_board() : shown_{std::make_shared<const pool_picture>()}, offers_{std::make_shared<offer_board>()} {}

} // namespace cafnode::pool
