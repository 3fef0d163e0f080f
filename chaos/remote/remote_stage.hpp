#pragma once

#include "chaos/remote/hold_state.hpp"
#include "chaos/remote/node_snapshot.hpp"
#include "chaos/remote/run_summary.hpp"
#include "chaos/stage/stage.hpp"
#include "chaos/stage/stage_failure.hpp"

#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace cafnode::chaos {

struct house_plan;

/// What a run on real processes is given.
struct remote_options {
  run_identity run;
  api_address entry;                   // with a token that may operate
  api_address trader;                  // the same node, with a token that may trade
  std::optional<api_address> exchange; // the control API of its exchange-sim
  std::string audit_file;              // empty: the log is fetched from there
  std::vector<node_snapshot> nodes;    // as surveyed
  std::set<std::string> needed;        // the nodes that the run may reach
  std::optional<seen_pool> pool;       // that takes the workload; none: the first node's own connections
  std::uint64_t seed = 1;
  std::size_t listed_operations = 0; // only these may cross the market of a pool
  bool has_workload = false;
  bool wants_metrics = false;
  bool strikes_any_order = false; // others_fill and others_cancel; else only the workload's
  conf::venue venue = conf::venue::deribit;
  std::set<std::string> other_exchanges; // of other venues: the run neither looks at them nor asks them anything
};

/// The stage for real processes. Nodes that run already may be on any hosts, and are reached through the control API
/// of one of them; every fault there is a lease that its target ends by itself when the runner is gone.
class remote_stage : public stage {
public:
  /// Holds the nodes that are needed, or fails before anything is injected.
  [[nodiscard]] static base::result<std::unique_ptr<remote_stage>, stage_failure> open(remote_options options);

  /// Starts nodes and an exchange-sim on this machine. They end with the stage.
  [[nodiscard]] static base::result<std::unique_ptr<remote_stage>, stage_failure>
  launch(const house_plan& plan, run_identity run, bool wants_metrics);

  /// Reads the workload's ticker from now on, so that a gateway keeps its market-data connection in the tree.
  virtual void use_market_data() = 0;

  /// Has the nodes show how the run goes.
  virtual void report(const run_record& record, bool is_over) = 0;

  /// How many requests of the workload had no answer.
  [[nodiscard]] virtual std::size_t unanswered() const = 0;

  /// Of the first node that the run has lost, if any.
  [[nodiscard]] virtual hold_state hold() const = 0;
};

} // namespace cafnode::chaos
