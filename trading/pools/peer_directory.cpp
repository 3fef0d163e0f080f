#include "trading/pools/peer_directory.hpp"

#include "actors/pool/pool_messages.hpp"

namespace cafnode::pool {

void peer_directory::look_up(const std::string& node, const std::function<void(bool is_found)>& done) {
  cluster::find_process(
      self_, {node, 0, std::string{keeper_name}},
      [this, node, done](const cluster::remote_process& found) {
        if (keepers_.try_emplace(node, found.handle).second)
          self_.watch(found.handle, [this, node](const caf::error&) { keepers_.erase(node); });
        done(true);
      },
      [done](const caf::error&) { done(false); });
}

} // namespace cafnode::pool
