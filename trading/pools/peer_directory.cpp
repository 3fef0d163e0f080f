#include "trading/pools/peer_directory.hpp"

#include "actors/pool/pool_messages.hpp"
#include "runtime/process/tell.hpp"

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

void peer_directory::tell(const std::string& node, const cluster::parcel& what) {
  if (const auto* keeper = find(node))
    return process::tell_anonymous(*keeper, what);
  look_up(node, [this, node, what](bool is_found) {
    if (is_found)
      process::tell_anonymous(*find(node), what);
  });
}

} // namespace cafnode::pool
