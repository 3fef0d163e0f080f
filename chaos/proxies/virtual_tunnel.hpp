#pragma once

#include "chaos/plan/venues/simulated_venue.hpp"
#include "chaos/proxies/proxy_history.hpp"
#include "sim/virtual/virtual_exchange.hpp"

#include <deque>
#include <memory>
#include <optional>

namespace cafnode::chaos {

/// What is wrong with one proxy now. Faults overlap, so they are counted.
struct proxy_condition {
  int kills = 0;
  int stalls = 0;
  base::duration lag{};
};

/// What all tunnels of a run share. It outlives them.
struct tunnel_context {
  sim::virtual_exchange& exchange;
  sim::agenda& time;
  base::time_point begun;
  const simulated_venue& venue;

  /// The time of the exchange's audit log.
  [[nodiscard]] std::int64_t now_us() const { return (time.now().steady - begun) / std::chrono::microseconds{1}; }
};

/// One connection through a proxy: a line to the node, a line to the exchange, and a queue each way between them.
class virtual_tunnel : public std::enable_shared_from_this<virtual_tunnel> {
public:
  /// All that is given by reference outlives it.
  virtual_tunnel(const tunnel_context& context, const proxy_condition& condition, dial_record& record,
                 sim::memory_link near);

  /// From now on it hears the node. The exchange is dialed when the first bytes pass.
  void start();

  /// Passes on what is due; call it when a stall ends.
  void forward();

  /// While held, nothing goes on to the exchange, not even a close.
  void hold(bool is_held);

  /// The node sees a reset. The exchange sees it behind all that is queued.
  void reset_node_side();

  /// Both sides are reset, and what is queued is lost.
  void kill();

  [[nodiscard]] bool is_over() const noexcept { return is_over_; }

private:
  struct queued {
    base::time_point due;
    sim::parcel what;
  };

  void enqueue(std::deque<queued>& into, sim::parcel what);
  [[nodiscard]] bool is_due(const std::deque<queued>& queue) const;
  void to_exchange(sim::parcel what);

  const tunnel_context& context_;
  const proxy_condition& condition_;
  dial_record& record_;
  sim::memory_link near_;
  std::optional<sim::memory_link> far_;
  std::deque<queued> up_; // both are bounded by the length of a fault
  std::deque<queued> down_;
  int holds_ = 0;
  bool is_node_reset_ = false;
  bool is_over_ = false;
};

} // namespace cafnode::chaos
