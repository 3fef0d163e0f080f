#pragma once

#include "runtime/cluster/master/cluster_log.hpp"
#include "runtime/process/process_base.hpp"

namespace cafnode::cluster {

/// The process that does the work of a cluster_log, pinned to the thread of the second streams.
///
/// Accepts: that there is work. Stops: a master after it has handed over.
class log_keeper final : public process::process_base {
public:
  /// Both outlive it.
  log_keeper(caf::actor_config& config, cluster_log& desk, detector& beats);

protected:
  caf::behavior behave() override;
  void on_stop(const caf::error& reason) override;
  void on_end(const caf::error& reason) override;

private:
  void work();

  cluster_log& desk_;
  detector& beats_;
  base::time_point due_{};
  process::timer timer_;
  process::timer stop_timer_;
  std::optional<caf::error> reason_; // for which it stops
};

} // namespace cafnode::cluster
