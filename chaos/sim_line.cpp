#include "chaos/sim_line.hpp"

#include "chaos/seed_text.hpp"
#include "chaos/sim_command.hpp"

#include <CLI/CLI.hpp>

#include <memory>
#include <optional>
#include <thread>

namespace cafnode::chaos {

namespace {

void add_size(CLI::App& sim, life_size& size) {
  sim.add_option("--nodes", size.nodes, "Of a cluster: they share the connections, each with accounts of its own")
      ->capture_default_str()
      ->check(CLI::Range(1, 16));
  sim.add_option("--connections", size.connections, "Of all nodes")->capture_default_str()->check(CLI::Range(1, 16));
  sim.add_option("--operations", size.operations, "What users ask for, in each life")
      ->capture_default_str()
      ->check(CLI::Range(0, 100'000));
  sim.add_option("--faults", size.faults, "In each life")->capture_default_str()->check(CLI::Range(0, 10'000));
}

int run(const sim_options& options, const std::optional<std::uint64_t>& replay, std::uint64_t hours) {
  if (replay)
    return replay_seed(*replay, options.batch.size);
  if (hours != 0)
    return run_long({options.batch.first, std::chrono::hours{hours}, options.batch.size});
  return run_sim(options);
}

} // namespace

void add_sim_command(CLI::App& app, std::function<int()>& chosen) {
  struct line {
    sim_options options;
    std::optional<std::uint64_t> replay;
    std::uint64_t hours = 0;
  };

  const auto said = std::make_shared<line>();
  auto& batch = said->options.batch;
  batch.processes = std::max(1U, std::thread::hardware_concurrency());
  auto* sim = app.add_subcommand("sim", "Whole lives in virtual time, from seeds");
  sim->add_option("--first", batch.first, "The first seed")->capture_default_str()->check(CLI::Range(1, 2'000'000'000));
  sim->add_option("--seeds", batch.seeds, "How many lives")->capture_default_str()->check(CLI::Range(1, 10'000'000));
  sim->add_option("--processes", batch.processes, "That live at once")
      ->capture_default_str()
      ->check(CLI::Range(1, 256));
  add_size(*sim, batch.size);
  sim->add_option("--shrink", said->options.shrink_tries, "Lives to make a failing one smaller; 0: leave it")
      ->capture_default_str()
      ->check(CLI::Range(0, 100'000));
  sim->add_option("--script-out", said->options.script_out,
                  "Write the first failing life, made smaller, there as a script; printed, unless said");
  auto* replay =
      sim->add_option("--replay", said->replay, "Live this seed only, and tell the whole story")->check(why_no_seed);
  sim->add_option("--hours-virtual", said->hours, "One life of so many hours instead, watched for growth")
      ->check(CLI::Range(1, 10'000))
      ->excludes(replay);
  sim->callback([said, &chosen] { chosen = [said] { return run(said->options, said->replay, said->hours); }; });
}

} // namespace cafnode::chaos
