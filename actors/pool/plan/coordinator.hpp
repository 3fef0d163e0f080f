#pragma once

#include "actors/pool/plan/node_selector.hpp"
#include "actors/pool/state/pool_state.hpp"

namespace cafnode::pool {

/// What the master decides about pools: which there are, who has each connection and which share, and how well they
/// are. It keeps nothing that a successor would miss, and none of its decisions can make an order unsafe. Pure.
class coordinator {
public:
  static constexpr std::size_t starts_max = 4;           // connections of one account that are being set up
  static constexpr std::size_t exchange_starts_max = 16; // and of one exchange

  /// `since`: from when nodes could be heard in the log without a break, by the lease clock.
  explicit coordinator(base::time_point since) : since_{since} {}

  /// `seen` has just looked at this state, and has said whether a second is full.
  [[nodiscard]] std::vector<command::any> decide(const pool_state& state, const lookout& seen, bool is_second,
                                                 std::int64_t unix_ms);

private:
  struct round;

  static void define_pools(round& now, std::int64_t unix_ms);
  void end_leases(round& now) const;
  static void end_quotas(round& now);
  static void replace(round& now, const pool_spec& pool);
  static void evacuate(round& now, const pool_spec& pool);
  static void move_home(round& now, const pool_spec& pool);
  void rebalance(round& now, const pool_spec& pool);
  void grade(round& now, const pool_row& pool) const;

  base::time_point since_;
  by_name<hysteresis> patience_; // by pool and node
};

/// Orders of this connection that a move would cancel: those that were placed with `after_loss: cancel`.
[[nodiscard]] std::size_t orders_bound_to(const pool_state& state, const std::string& connection);

} // namespace cafnode::pool
