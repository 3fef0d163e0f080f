#pragma once

#include <string>
#include <vector>

namespace cafnode::pool {
class pool_board;
} // namespace cafnode::pool

namespace cafnode::session {
class depot;
} // namespace cafnode::session

namespace cafnode::trading {

/// Where strategies can trade now, in the order of this node's file. In a cluster these are the pools, followed by
/// those that only other nodes have. Otherwise `pools` is null, and they are the connections that log in. Any thread.
[[nodiscard]] std::vector<std::string> strategy_pools(const pool::pool_board* pools, const session::depot* sessions);

} // namespace cafnode::trading
