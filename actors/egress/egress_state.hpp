#pragma once

#include "actors/egress/address_table.hpp"
#include "actors/egress/check_schedule.hpp"
#include "actors/egress/hold_table.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace cafnode::egress {

/// All that a node knows of its proxies. Pure; the board guards it.
class egress_state {
public:
  egress_state(std::string name, base::time_point begun)
      : node{std::move(name)}, routes{bans, events, begun}, holds{routes, bans, events, node} {
    bans.refusals().set_node(node);
  }

  egress_state(const egress_state&) = delete;
  egress_state& operator=(const egress_state&) = delete;

  /// The node's configuration has changed. A plan follows from the process that reads files.
  void want(const conf::node_config& config);

  /// Why the configuration that was wanted last does not work yet; empty: each group in use has a working proxy.
  [[nodiscard]] std::string why_unwell() const;

  /// Why this connection is not where the configuration wants it yet; empty: it is, or it was down before. `group` is
  /// empty if it is to dial directly.
  [[nodiscard]] std::string why_not_moved(const std::string& connection, std::string_view group, bool is_live) const;

  [[nodiscard]] egress_view view(base::time_point now) const;

  /// All that this node may dial from to exchanges with address rules: direct, and each proxy.
  [[nodiscard]] std::vector<outgoing_address> ruled_addresses() const;

  /// Adds the pools whose connections have to wait for a ban on this node.
  void add_banned_pools(node_claims& claims, base::time_point now) const;

  /// Takes in what another node has written of its bans.
  void merge_bans(std::string_view bytes, base::moment now);

  /// Hands the bans to `save` if they have changed. Before anybody acts on a new ban.
  void save_bans(base::moment now);

  const std::string node;
  std::shared_ptr<const conf::node_config> wanted = std::make_shared<conf::node_config>();
  std::uint64_t generation = 0;
  ban_table bans;
  event_queue events;
  route_table routes;
  hold_table holds;
  check_schedule checks{routes, bans.refusals(), events, node};
  address_table addresses{bans, events};
  std::optional<share_ledger> shares;          // none: the node is in no cluster
  std::function<void(std::string bytes)> save; // does not wait; may be empty
  std::function<void(bool)> share_refusal;     // has the bans written to the log now; does not wait; may be empty
  std::uint64_t bans_in_log = 0;               // the version of the bans that the log has shown

private:
  std::uint64_t bans_saved_ = 0;
  hold_table::number last_hold_before_ = 0; // the latest configuration
};

/// Whether a node with this configuration has anything to do with proxies.
[[nodiscard]] bool has_egress(const conf::node_config& config);

} // namespace cafnode::egress
