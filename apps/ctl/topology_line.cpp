#include "apps/ctl/line.hpp"
#include "apps/ctl/topology_commands.hpp"

namespace cafnode::ctl {

void add_topology(CLI::App& app, line& said) {
  CLI::App* topology =
      add_group(app, "topology", "Place connections, voters and the master for the lowest order latency");
  add(
      *topology, "plan", "Show the best placement, what it gains and the steps that lead there",
      [](const line& with) { return show_topology_plan(with.chosen); }, said);
  add(
      *topology, "apply", "Make a plan and carry it out; resting orders keep their places",
      [](const line& with) { return apply_topology_plan(with.chosen); }, said);
}

} // namespace cafnode::ctl
