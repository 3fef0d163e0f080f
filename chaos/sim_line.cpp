#include "chaos/sim_line.hpp"

#include "chaos/search/run_simulation.hpp"
#include "chaos/sim_command.hpp"
#include "chaos/simulation_commands.hpp"

#include <CLI/CLI.hpp>

#include <memory>

namespace cafnode::chaos {

namespace {

void add_size(CLI::App& sim, life_size& size) {
  sim.add_option("--nodes", size.nodes,
                 "The number of nodes. The connections are divided among them, and each node has its own accounts")
      ->capture_default_str()
      ->check(CLI::Range(1, 16));
  sim.add_option("--connections", size.connections, "The number of connections, over all nodes")
      ->capture_default_str()
      ->check(CLI::Range(1, 16));
  sim.add_option("--operations", size.operations, "The number of order requests in each run")
      ->capture_default_str()
      ->check(CLI::Range(0, 100'000));
  sim.add_option("--faults", size.faults, "The number of faults in each run")
      ->capture_default_str()
      ->check(CLI::Range(0, 10'000));
}

int run(const sim_options& options, std::uint64_t hours) {
  if (hours != 0)
    return run_long({options.search.first, std::chrono::hours{hours}, options.size});
  return run_sim(options);
}

} // namespace

void add_sim_command(CLI::App& app, std::function<int()>& chosen) {
  struct line {
    sim_options options;
    std::uint64_t hours = 0;
  };

  const auto said = std::make_shared<line>();
  auto* sim = &add_search_command(app, run_simulation{}.info(), said->options.search);
  add_size(*sim, said->options.size);
  add_venue_option(*sim, said->options.size.venue);
  sim->add_option("--script-out", said->options.script_out,
                  "Shrink the first failing run, and write it to this file as a script; by default it is printed");
  sim->add_option("--hours-virtual", said->hours,
                  "Simulate one run of this many hours instead, and check that memory does not grow")
      ->check(CLI::Range(1, 10'000))
      ->excludes("--replay", "--mutant", "--mutants");
  sim->callback([said, &chosen] { chosen = [said] { return run(said->options, said->hours); }; });
}

} // namespace cafnode::chaos
