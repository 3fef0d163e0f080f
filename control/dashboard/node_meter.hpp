#pragma once

#include "control/dashboard/dashboard_inputs.hpp"
#include "control/node_views.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <string>

namespace cafnode::control {

namespace api {
struct exchange_history;
} // namespace api

/// What only this node knows about itself: its execution counts, its recent latency to each exchange, and its last
/// minutes. On the control thread.
class node_meter {
public:
  static constexpr std::chrono::seconds interval{2};
  static constexpr std::size_t samples_max = 150;

  /// Both outlive it.
  node_meter(const node_views& views, const dashboard_inputs& inputs) : views_{views}, inputs_{inputs} {}

  /// Call it once per `interval`.
  void take_sample();

  /// The body of /api/v1/dashboard/node.
  [[nodiscard]] std::string summary_json();

  /// The body of /api/v1/dashboard/history.
  [[nodiscard]] std::string history_json() const;

private:
  struct totals {
    std::uint64_t orders_sent = 0, trips = 0, trips_us = 0, answers = 0, answers_us = 0;
  };

  struct exchange_figures {
    std::uint32_t connections = 0, live = 0;
    std::uint64_t round_trip_us = 0;           // the mean of the latest heartbeats; 0: none yet
    std::uint64_t answers = 0, answers_us = 0; // to order requests, since the last sample
    std::int64_t budget_permille = 0;
  };

  struct sample {
    std::int64_t at_ms;
    std::uint32_t cpu_permille, memory_permille, live;
    std::uint64_t round_trip_us, orders_sent;
    std::map<std::string, exchange_figures> exchanges{};
    std::map<std::string_view, std::uint64_t> refusals{}; // since the sample before; no zeros
  };

  void count_connections();
  void count_fills();
  [[nodiscard]] api::exchange_history history_of(const std::string& exchange) const;

  const node_views& views_;
  const dashboard_inputs& inputs_;
  // A connection that moves away takes its counters along, so each is held until it has been read a last time.
  std::map<std::shared_ptr<session::connection_record>, totals> counted_;
  std::map<std::string, exchange_figures> exchanges_;
  std::uint64_t orders_sent_ = 0, own_fills_ = 0;
  std::uint64_t pool_fills_ = 0, pool_fills_here_ = 0;
  std::map<std::string_view, std::uint64_t> refusals_; // at the last sample
  std::uint64_t own_open_ = 0, own_in_doubt_ = 0;      // outside pools
  std::uint64_t last_own_fill_ = 0, last_pool_fill_ = 0;
  std::deque<sample> samples_;
};

} // namespace cafnode::control
