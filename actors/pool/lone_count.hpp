#pragma once

#include "actors/pool/pool_board.hpp"
#include "actors/risk/holdings.hpp"

namespace cafnode::pool {

/// What a node without a master counts: the log as it has it, and the fills that the accounts' streams have told since
/// of the orders from before. It also counts those of every node's closing orders.
struct lone_count {
  orders::position_table positions;
  by_name<risk::profit_book> profits{}; // by pool
  by_name<risk::lone_view> accounts{};  // that this node has had a session of
};

/// `cut_ms` is when the node's lease has ended, and `now_ms` the present, both by the exchanges' clock. Pure.
[[nodiscard]] lone_count count_alone(const pool_picture& picture, const std::string& node, std::int64_t cut_ms,
                                     std::int64_t now_ms);

} // namespace cafnode::pool
