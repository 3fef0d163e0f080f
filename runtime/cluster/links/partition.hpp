#pragma once

#include "runtime/cluster/links/line.hpp"

#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::cluster {

// A partition injected into this process: it has no link to the blocked nodes, and so exchanges no heartbeats with
// them. Any thread.

/// Refuses new links to `peers` and cuts the open ones, except those to `spared`, which is to cut them itself. Calls
/// nest: a node is blocked until each has been undone.
void block_peers(const std::vector<std::string>& peers, std::string_view spared);

void unblock_peers(const std::vector<std::string>& peers);

[[nodiscard]] bool is_blocked(const std::string& peer);

/// Makes a new line known to `block_peers`, and cuts it if its node was blocked during the handshake.
void track_line(const std::string& peer, const std::shared_ptr<line>& made);

} // namespace cafnode::cluster
