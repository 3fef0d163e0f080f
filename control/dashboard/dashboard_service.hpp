#pragma once

#include "control/chaos/run_service.hpp"
#include "control/dashboard/dashboard_source.hpp"
#include "control/dashboard/node_meter.hpp"
#include "control/stream/subscription_hub.hpp"

#include <chrono>
#include <memory>
#include <string>
#include <vector>

namespace cafnode::control {

/// Serves the dashboard's snapshot and the views of the stream. Without viewers it only samples this node, and asks no
/// other. On the control thread.
class dashboard_service : public std::enable_shared_from_this<dashboard_service> {
public:
  static constexpr std::chrono::milliseconds tick_interval{20};

  /// `views` and `actions` outlive it. `local` is this node's own API.
  dashboard_service(const node_views& views, const control_actions& actions, net::http_handler local,
                    std::shared_ptr<subscription_hub> hub);

  /// Begins to sample the node.
  void start();

  /// Answers with the snapshot once the other nodes have told their part, or after 1.5 s without some.
  void answer_snapshot(std::shared_ptr<net::http_reply> reply);

  /// The feed of a view, whose messages carry `id`. An empty node means this one.
  [[nodiscard]] base::result<std::unique_ptr<feed>, api_fault> open_feed(view_request wanted, const std::string& id);

  /// Two `tick` messages a second. The service keeps its views current for as long as such a feed exists.
  [[nodiscard]] std::unique_ptr<feed> open_ticks();

  [[nodiscard]] subscription_hub& hub() noexcept { return *hub_; }

  [[nodiscard]] run_registry& chaos_runs() noexcept { return chaos_.registry(); }

  [[nodiscard]] node_meter& meter() noexcept { return meter_; }

  [[nodiscard]] const dashboard_inputs& inputs() const noexcept { return *inputs_; }

private:
  struct waiting_reply {
    std::shared_ptr<net::http_reply> reply;
    base::time_point until;
  };

  void after(base::duration delay, void (dashboard_service::*step)());
  void sample();
  void keep_ticking();
  void tick();
  void answer_waiting(base::time_point now);

  const node_views& views_;
  std::shared_ptr<const dashboard_inputs> inputs_;
  std::shared_ptr<subscription_hub> hub_;
  run_service chaos_;
  route_reader reader_;
  std::shared_ptr<view_poller> poller_;
  node_meter meter_;
  dashboard_source source_;
  std::shared_ptr<base::time_point> last_tick_message_ = std::make_shared<base::time_point>(); // shared with viewers
  std::vector<waiting_reply> waiting_; // bounded by the server's connections
  base::time_point wanted_until_{};    // a script that polls the snapshot need not wait each time
  bool is_ticking_ = false;
};

} // namespace cafnode::control
