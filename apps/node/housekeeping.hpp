#pragma once

#include "actors/risk/alert_states.hpp"
#include "actors/risk/host_alerts.hpp"
#include "apps/node/sight.hpp"
#include "control/push/config_plan.hpp"
#include "history/retention.hpp"

#include <future>

namespace cafnode::history {
class recorder;
} // namespace cafnode::history

namespace cafnode::node {

struct housekeeping_inputs {
  std::string state_folder;
  std::uint32_t keep_days = 0;
  /// False while a cluster's node may be running another configuration than the cluster has decided on.
  std::function<bool()> is_config_final;
  std::function<void(observe::event)> tell;
};

/// Looks after a node's state folder: it says which rows of the history have expired, and raises the alerts
/// `disk_filling` and `retention_held`. It is also the history's clock, whose wall time is the confirmed time if the
/// node has that.
class housekeeping final : public base::clock_source {
public:
  static constexpr std::chrono::seconds look_every{1};
  static constexpr std::chrono::seconds cleared_after{5};
  static constexpr std::chrono::seconds count_max{5};

  /// `sight` outlives it.
  housekeeping(node_sight& sight, housekeeping_inputs inputs);

  [[nodiscard]] base::moment now() const override;

  /// Gives the time before which rows have expired; 0: none has. Of the history's thread.
  [[nodiscard]] std::int64_t look(const history::recorder& file);

  /// Both are of the configuration's thread.
  [[nodiscard]] control::planned_deletion plan(std::uint32_t keep_days);
  void use(std::uint32_t keep_days, bool is_forced);

private:
  using count_task = std::packaged_task<history::retention::row_count(const history::recorder&)>;

  /// Waits for the history's thread, which alone may open the file.
  [[nodiscard]] history::retention::row_count count_before(std::int64_t before_ms);
  void answer_count(const history::recorder& file);
  void look_at_disk(std::vector<risk::alert_condition>& conditions);
  void raise_alerts(base::moment now, const history::retention::decision& decided);

  node_sight& sight_;
  housekeeping_inputs inputs_;
  history::retention retention_;
  risk::alert_states alerts_{cleared_after};
  base::time_point due_{};
  std::mutex mutex_; // of `count_`
  count_task count_;
};

} // namespace cafnode::node
