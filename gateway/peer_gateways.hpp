#pragma once

#include "control/control_actions.hpp"
#include "gateway/event_loop.hpp"
#include "gateway/rpc/json.hpp"

#include <map>
#include <string>
#include <vector>

namespace cafnode::gateway {

/// Where the other nodes serve strategies, so that a client which was given one address can go on at any. Of the
/// gateway's thread.
class peer_gateways {
public:
  static constexpr std::chrono::seconds look_every{1};
  static constexpr std::chrono::seconds retry_after{2};
  static constexpr std::chrono::seconds url_good_for{60}; // a quick restart can change a port unnoticed

  using node_asker = decltype(control::control_actions::ask_node);

  /// `heard` and `ask` are empty outside a cluster. `loop` outlives this.
  peer_gateways(const event_loop& loop, std::function<std::vector<std::string>()> heard, node_asker ask)
      : loop_{loop}, heard_{std::move(heard)}, ask_{std::move(ask)} {}

  /// Forgets the nodes that are not heard, and asks those whose address is unknown or old.
  void tick();

  /// Rises when a node has another address than before.
  [[nodiscard]] std::uint64_t version() const noexcept { return version_; }

  /// Writes the field `gateways`.
  void describe(json_writer& out) const;

private:
  struct peer {
    std::string url{}; // empty: it is unknown, or the node has no gateway
    base::time_point ask_from{};
  };

  void take(const std::string& node, const std::string& answer);

  const event_loop& loop_;
  std::function<std::vector<std::string>()> heard_;
  node_asker ask_;
  std::map<std::string, peer> peers_; // by node; bounded by the cluster's members
  base::time_point look_from_{};
  std::uint64_t version_ = 0;
};

} // namespace cafnode::gateway
