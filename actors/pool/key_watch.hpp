#pragma once

#include "actors/pool/pool_offer.hpp"
#include "actors/pool/state/pool_state.hpp"

namespace cafnode::pool {

/// Notices that the file with a pool's client id has changed. Sessions log in only with the id that their node has
/// offered, so the node has to offer the new one, and the log takes that once most nodes have, and no order
/// lives or both keys are known to be of one account.
class key_watch {
public:
  static constexpr std::chrono::seconds read_every{1};

  /// `offers` outlive it.
  key_watch(std::string node, const std::vector<pool_offer>& offers) : node_{std::move(node)}, offers_{offers} {}

  /// A pool that this node should offer anew now; empty: none. Reads a client id only while a connection of its pool
  /// is not live here, or the log has another id.
  [[nodiscard]] std::string pool_with_new_id(const pool_state& state, base::time_point now);

private:
  [[nodiscard]] bool has_new_id(const pool_state& state, const pool_offer& offer) const;

  std::string node_;
  const std::vector<pool_offer>& offers_;
  base::time_point due_{};
};

} // namespace cafnode::pool
