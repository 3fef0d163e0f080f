#pragma once

#include "control/chaos/run_registry.hpp"
#include "control/node_views.hpp"
#include "runtime/net/http_server.hpp"

#include <atomic>
#include <map>
#include <string>

namespace cafnode::control {

/// Keeps a node's chaos runs, and undoes what an abandoned one left that no lease ends: it cancels the run's orders,
/// takes back its pushes, and ends its drain of this node. On the control thread.
class run_service {
public:
  static constexpr std::size_t cancels_per_tick = 50;
  static constexpr std::size_t cleanup_ticks_max = 600;

  /// `views` outlives it. `local` is this node's own API.
  run_service(const node_views& views, net::http_handler local);

  /// Every few seconds.
  void tick();

  [[nodiscard]] run_registry& registry() noexcept { return registry_; }

private:
  /// What is left of one run. Its orders are searched for among the live ones, a page per tick.
  struct cleanup {
    std::string after;      // the next page
    bool has_found = false; // in this pass over the pages
    std::size_t ticks = 0;
    bool has_orders = false;
    std::shared_ptr<std::atomic<bool>> has_pushes = std::make_shared<std::atomic<bool>>(true); // as far as is known
  };

  /// True: a whole pass has found nothing to cancel.
  bool cancel_orders(const std::string& run_id, cleanup& state) const;

  const node_views& views_;
  net::http_handler local_;
  run_registry registry_;
  std::map<std::string, cleanup> cleanups_; // by run ID; only of runs in the registry
};

} // namespace cafnode::control
