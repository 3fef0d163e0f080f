#include "apps/ctl/line.hpp"

#include <CLI/CLI.hpp>

namespace cafnode::ctl {

void add_chaos(CLI::App& app, line& said) {
  CLI::App* chaos = add_group(app, "chaos", "Faults injected for tests; the node must run with --allow-chaos");
  CLI::App* list = add(
      *chaos, "ls", "List the active faults, and the runs that started them",
      [](const line& with) { return list_faults(with.chosen); }, said);
  add_watch(*list, said);
  CLI::App* heal = add(
      *chaos, "heal", "End all faults, a run's faults, or one fault",
      [](const line& with) { return heal_faults(with.chosen, with.fault, with.run); }, said);
  auto* one = heal->add_option("ID", said.fault, "The fault's number, as `chaos ls` shows it")->check(check_sequence);
  heal->add_option("--run", said.run, "Only the faults of this run")->check(check_text)->excludes(one);
}

} // namespace cafnode::ctl
