#pragma once

#include "actors/pool/keeper_context.hpp"

namespace cafnode::pool {

/// What this node may use of its accounts' limits for cancels. docs/concepts/pools.md has the rules.
class cancel_quota {
public:
  explicit cancel_quota(const keeper_context& context) : at_{context} {}

  /// `share` is what the node has of the account's other limits.
  [[nodiscard]] session::cancel_share of(const std::string& account, std::uint32_t share);

private:
  /// How many nodes can lack a lease while the log still has a master.
  [[nodiscard]] std::uint32_t cut_off_max();

  const keeper_context& at_;
  std::uint32_t cut_off_max_ = 1;
  base::time_point counts_again_at_{};
};

/// Another entry of the same venue may be another market of the account, and use what this one leaves.
[[nodiscard]] bool has_sibling_entry(const keeper_context& at, const pool_offer& offer);

/// For the master: the grants that move the scarce limits for cancels to where the orders are.
[[nodiscard]] std::vector<command::grant> cancel_grants(const keeper_context& at);

/// Whether the exchange's mass cancel would take no order of this account that is wanted, or could be placed now.
[[nodiscard]] bool is_all_stopped(const pool_state& state, const std::string& account);

} // namespace cafnode::pool
