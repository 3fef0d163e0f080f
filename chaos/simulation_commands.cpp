#include "chaos/simulation_commands.hpp"

#include "chaos/group/consensus_simulation.hpp"
#include "chaos/market/market_simulation.hpp"
#include "chaos/members/members_simulation.hpp"
#include "chaos/members_command.hpp"
#include "chaos/plan/venues/simulated_venue.hpp"
#include "chaos/search/run_simulation.hpp"
#include "chaos/seed_text.hpp"
#include "chaos/sim_line.hpp"
#include "runtime/base/resource_limits.hpp"

#include <CLI/CLI.hpp>
#include <fmt/format.h>

#include <cstdio>
#include <memory>

namespace cafnode::chaos {

namespace {

using simulation_list = std::vector<std::shared_ptr<driver::simulation>>;

/// Those without flags of their own. A new simulation needs one entry here.
simulation_list plain_simulations() {
  return {std::make_shared<consensus_simulation>(), std::make_shared<market_simulation>()};
}

simulation_list all_simulations() {
  auto all = plain_simulations();
  all.insert(all.begin(), {std::make_shared<run_simulation>(), std::make_shared<members_simulation>()});
  for (const auto kind : {run_kind::pools, run_kind::hedges, run_kind::etcd, run_kind::stops, run_kind::accounts,
                          run_kind::protection, run_kind::takeover, run_kind::succession})
    all.push_back(std::make_shared<run_simulation>(run_choice{kind}));
  return all;
}

void add_first_and_processes(CLI::App& command, std::uint64_t& first, std::size_t& processes) {
  processes = base::usable_cores();
  command.add_option("--first", first, "The first seed")->capture_default_str()->check(CLI::Range(1, 2'000'000'000));
  command.add_option("--processes", processes, "How many processes run at once; by default one for each core")
      ->check(CLI::Range(1, 256));
}

struct mutants_line {
  driver::hunt_options hunt;
  std::string simulation;
  bool lists = false;
};

int run_mutants_line(const mutants_line& line, const simulation_list& all) {
  const bool is_plain_hunt = !line.lists && line.hunt.only.empty();
  const std::string by_default = is_plain_hunt ? "sim" : "all";
  const auto& name = line.simulation.empty() ? by_default : line.simulation;
  std::vector<driver::simulation*> subjects;
  for (const auto& each : all)
    if (name == "all" || name == each->info().name)
      subjects.push_back(each.get());
  return line.lists ? driver::list_mutants(subjects, line.hunt.only, standard_console())
                    : driver::hunt_mutants(subjects, line.hunt, standard_console());
}

void add_pools_command(CLI::App& app, run_kind kind, std::function<int()>& chosen) {
  const auto options = std::make_shared<driver::search_options>();
  const auto venue = std::make_shared<conf::venue>();
  auto& command = add_search_command(app, run_simulation{run_choice{kind}}.info(), *options);
  add_venue_option(command, *venue);
  command.callback([options, venue, kind, &chosen] {
    chosen = [options, venue, kind] {
      run_simulation subject{run_choice{kind, {.venue = *venue}}};
      return driver::search(subject, *options, standard_console());
    };
  });
}

void add_hedges_command(CLI::App& app, std::function<int()>& chosen) {
  const auto options = std::make_shared<driver::search_options>();
  const auto venues = std::make_shared<std::pair<std::string, std::string>>();
  auto& command = add_search_command(app, run_simulation{run_choice{run_kind::hedges}}.info(), *options);
  command.add_option("--venue", venues->first, "The exchange of the fills; by default any")->check(why_no_venue);
  command.add_option("--to", venues->second, "The exchange of the hedge orders; by default any other")
      ->check(why_no_venue);
  command.callback([options, venues, &chosen] {
    if (!venues->first.empty() && venue_named(venues->first) == venue_named(venues->second))
      throw CLI::ValidationError{"--to", "name another exchange than --venue"};
    chosen = [options, venues] {
      run_simulation subject{run_choice{run_kind::hedges, {}, venue_named(venues->first), venue_named(venues->second)}};
      return driver::search(subject, *options, standard_console());
    };
  });
}

void add_mutants_command(CLI::App& app, std::function<int()>& chosen) {
  const auto line = std::make_shared<mutants_line>();
  const auto all = all_simulations();
  std::vector<std::string> names{"all"};
  for (const auto& each : all)
    names.emplace_back(each->info().name);
  auto& command =
      *app.add_subcommand("mutants", "Check that the simulations catch mutants, which are deliberately planted bugs");
  add_first_and_processes(command, line->hunt.first, line->hunt.processes);
  command
      .add_option("--seeds", line->hunt.seeds, "After how many runs a mutant counts as missed; 2000 or more by default")
      ->check(CLI::Range(1, static_cast<int>(driver::hunt_options::range_width)));
  command.add_option("--ranges", line->hunt.ranges, "In how many separate ranges of seeds to look for each mutant")
      ->capture_default_str()
      ->check(CLI::Range(1, 100));
  command.add_option("--only", line->hunt.only, "Check only this mutant");
  command
      .add_option("--simulation", line->simulation,
                  "Check the mutants of this simulation; by default `sim`, or `all` with --list and --only")
      ->check(CLI::IsMember(names));
  command.add_flag("--list", line->lists, "Print each mutant with its file and what it does; run nothing");
  command.callback([line, all, &chosen] { chosen = [line, all] { return run_mutants_line(*line, all); }; });
}

} // namespace

driver::console standard_console() {
  return {[](std::string_view text) {
            fmt::print("{}", text);
            static_cast<void>(std::fflush(stdout)); // main looks at the stream's error flag
          },
          [](std::string_view text) { fmt::print(stderr, "{}", text); }};
}

CLI::App& add_search_command(CLI::App& app, const driver::simulation_info& info, driver::search_options& options) {
  auto& command = *app.add_subcommand(std::string{info.name}, std::string{info.help});
  add_first_and_processes(command, options.first, options.processes);
  command.add_option("--seeds", options.seeds, "How many runs")
      ->default_str(std::to_string(info.seeds))
      ->check(CLI::Range(1, 100'000'000));
  command.add_option("--replay", options.replay, "Run only this seed, and print what happened")->check(why_no_seed);
  command
      .add_option("--shrink", options.shrink_tries,
                  fmt::format("How many attempts a {} makes to shrink a failing run; 0 turns shrinking off",
                              info.shrinks_in_sweep ? "sweep" : "replay"))
      ->capture_default_str()
      ->check(CLI::Range(0, 100'000));
  command.add_option("--mutant", options.mutant,
                     "Run with this planted bug switched on; see `caf-chaos mutants --list`");
  command.add_flag("--mutants", options.hunts,
                   "Report after how many runs each planted bug is caught, instead of a normal sweep");
  return command;
}

void add_venue_option(CLI::App& command, conf::venue& venue) {
  command
      .add_option_function<std::string>(
          "--venue", [&venue](const std::string& name) { venue = venue_named(name).value_or(venue); },
          fmt::format("The exchange: {}", fmt::join(conf::words_of(venue), " or ")))
      ->default_str(std::string{conf::word_of(venue)})
      ->check(why_no_venue);
}

void add_simulation_commands(CLI::App& app, std::function<int()>& chosen) {
  add_sim_command(app, chosen);
  add_members_command(app, chosen);
  for (const auto& subject : plain_simulations()) {
    const auto options = std::make_shared<driver::search_options>();
    add_search_command(app, subject->info(), *options).callback([subject, options, &chosen] {
      chosen = [subject, options] { return driver::search(*subject, *options, standard_console()); };
    });
  }
  add_pools_command(app, run_kind::pools, chosen);
  add_pools_command(app, run_kind::etcd, chosen);
  add_pools_command(app, run_kind::stops, chosen);
  add_pools_command(app, run_kind::accounts, chosen);
  add_pools_command(app, run_kind::protection, chosen);
  add_pools_command(app, run_kind::takeover, chosen);
  add_pools_command(app, run_kind::succession, chosen);
  add_hedges_command(app, chosen);
  add_mutants_command(app, chosen);
}

} // namespace cafnode::chaos
