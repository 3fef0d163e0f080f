#pragma once

#include "actors/pool/pool_board.hpp"
#include "control/api_value.hpp"

namespace cafnode::control {

namespace api {
struct pool_hedge;
} // namespace api

/// What its orders that are not settled ask for in all; a sell is negative.
[[nodiscard]] base::numeric open_amount_of(const pool::hedge_row& row);

[[nodiscard]] api::list<api::pool_hedge> describe_hedges(const pool::pool_picture& picture,
                                                         const pool::pool_spec& pool);

/// What an operator has to know of a pool's hedge rules, a sentence each.
[[nodiscard]] std::vector<std::string> hedge_troubles(const pool::pool_picture& picture, const pool::pool_spec& pool);

} // namespace cafnode::control
