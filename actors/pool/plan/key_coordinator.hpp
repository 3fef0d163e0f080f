#pragma once

#include "actors/pool/plan/lookout.hpp"
#include "actors/risk/key_planner.hpp"

namespace cafnode::pool {

/// What the master decides about exclusive keys: it tells the key_planner how the cluster stands. Pure.
class key_coordinator {
public:
  /// A holder that has lost its node with the master needs the new master to renew.
  static constexpr std::chrono::milliseconds renewals_arrive_within{600};

  /// A command that the state does not show yet is taken to be under way for so long.
  static constexpr std::chrono::milliseconds repeated_after{500};

  /// `seen` has just looked at this state.
  [[nodiscard]] std::vector<command::any> decide(const pool_state& state, const lookout& seen);

private:
  struct exchange_time {
    std::int64_t ms = 0;
    base::time_point read{}; // its clock showed at least `ms` by then
  };

  void read_exchange_times(const pool_tables& tables, base::time_point now);
  /// 0: no node has told it.
  [[nodiscard]] std::int64_t least_exchange_ms(std::string_view exchange, base::time_point now) const;
  [[nodiscard]] bool is_quiet(const pool_state& state, const std::string& key, base::time_point now) const;

  risk::key_planner planner_;
  by_name<base::time_point> under_way_;            // since when, by the bytes of the command
  std::optional<base::time_point> since_;          // of its first decision
  by_name<std::int64_t> stamps_ms_;                // by node: of the last report that it has read
  by_name<by_name<exchange_time>> exchange_times_; // by node and exchange
};

} // namespace cafnode::pool
