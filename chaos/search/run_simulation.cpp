#include "chaos/search/run_simulation.hpp"

#include "actors/venues/registry.hpp"
#include "chaos/run/account_plan.hpp"
#include "chaos/run/etcd_plan.hpp"
#include "chaos/run/hedge_plan.hpp"
#include "chaos/run/simulation_run.hpp"
#include "chaos/run/stop_plan.hpp"
#include "chaos/search/life_line.hpp"
#include "chaos/search/machine_guard.hpp"
#include "chaos/search/mutants.hpp"
#include "chaos/search/pool_mutants.hpp"
#include "chaos/search/required_hazards.hpp"
#include "chaos/search/shrink.hpp"

#include <fmt/format.h>

#include <stdexcept>

namespace cafnode::chaos {

namespace {

/// The rules of orders see nothing of such a run.
bool has_own_rules(run_kind kind) {
  return kind == run_kind::stops || kind == run_kind::accounts || kind == run_kind::protection ||
         kind == run_kind::takeover || kind == run_kind::succession;
}

/// By chance, a lease runs out without a master about once in a thousand runs. A sweep of that size must not miss it.
bool borrows_halt_plan(std::uint64_t seed) {
  return seed < 1'000'000 && seed % 200 == 121; // make_halt_run lets leases run out at 1 modulo 8
}

run_plan draw_plan(const run_choice& choice, const driver::trial& wanted) {
  if (choice.kind == run_kind::hedges)
    return draw_hedge_plan(wanted.seed, choice.hedge_from, choice.hedge_to);
  auto size = choice.size;
  size.nodes = std::max(size.nodes, wanted.nodes_min);
  size.venue = venue_named(wanted.venue).value_or(size.venue);
  if (choice.kind == run_kind::accounts)
    return draw_account_plan(wanted.seed, size.venue);
  if (choice.kind == run_kind::protection)
    return draw_protection_plan(wanted.seed, size.venue);
  if (choice.kind == run_kind::succession)
    return draw_succession_plan(wanted.seed, size.venue);
  if (choice.kind == run_kind::takeover)
    return draw_takeover_plan(wanted.seed, size.venue);
  if (choice.kind == run_kind::stops)
    return draw_stop_plan(wanted.seed, size.venue);
  if (choice.kind == run_kind::pools && borrows_halt_plan(wanted.seed))
    return draw_pool_plan(halt_seeds_from + wanted.seed, size.venue);
  auto plan = choice.kind == run_kind::nodes ? plan_of(wanted.seed, size) : draw_pool_plan(wanted.seed, size.venue);
  if (choice.kind == run_kind::nodes && has_proxies(wanted.seed))
    add_proxies(plan);
  if (choice.kind == run_kind::etcd)
    move_to_etcd(plan);
  return plan;
}

driver::run_result to_result(const verdict& found) {
  driver::run_result result{.fingerprint = found.fingerprint, .mutant_reached = found.mutant_reached > 0};
  for (const auto& each : found.violations)
    result.violations.push_back({each.rule, each.rule + ": " + each.why, to_text(each)});
  result.counters = {found.hazards.begin(), found.hazards.end()};
  result.excused = found.excused;
  return result;
}

driver::run_result replay_plan(const run_plan& plan) {
  simulation_run one{plan, true};
  one.run();
  const auto found = check_run(one.history());
  auto result = to_result(found);
  result.story = to_text(plan) + one.story();
  for (const auto* violations : {&found.excused_violations, &found.violations})
    for (const auto& each : *violations)
      result.story += to_text(each);
  result.story += fmt::format("seed {}: fingerprint {:016x}, {} violations\n", plan.seed, found.fingerprint,
                              result.violations.size());
  return result;
}

life_line details_of(const driver::run_result& result) {
  auto line = read_life_line(result.details);
  if (!line)
    throw std::runtime_error{"a worker sent a result that cannot be read"};
  return std::move(*line);
}

} // namespace

driver::simulation_info run_simulation::info() const {
  switch (choice_.kind) {
  case run_kind::pools:
    return {.name = "pools",
            .help = "Simulate a pool on 3 and 5 nodes, under orders and faults",
            .mutants = pool_mutants,
            .seeds = 3'000,
            .hunt_seeds = 3'000};
  case run_kind::etcd:
    return {.name = "etcd",
            .help = "Simulate a pool whose log is on etcd",
            .mutants = etcd_mutants,
            .borrowed_mutants = pool_mutants,
            .seeds = 2'000,
            .hunt_seeds = 3'000};
  case run_kind::hedges:
    return {.name = "hedges",
            .help = "Simulate a pool that is hedged on a second exchange",
            .mutants = hedge_mutants,
            .seeds = 500,
            .hunt_seeds = 500};
  case run_kind::stops:
    return {.name = "stops",
            .help = "Simulate a pool with stop orders, pairs of exits and flatten",
            .mutants = stop_mutants,
            .seeds = 500,
            .hunt_seeds = 1'000};
  case run_kind::accounts:
    return {.name = "accounts",
            .help = "Simulate an account's positions and profit, with trades by hand, missing prices and midnight",
            .mutants = account_mutants,
            .seeds = 100,
            .hunt_seeds = 100};
  case run_kind::protection:
    return {.name = "protection",
            .help = "Simulate stops and loss limits while two keys share a position, or the exchange refuses orders",
            .mutants = protection_mutants,
            .seeds = 100,
            .hunt_seeds = 100};
  case run_kind::succession:
    return {.name = "succession",
            .help = "Simulate two copies of a strategy with one exclusive key, of which the older never gives up",
            .mutants = succession_mutants,
            .seeds = 50};
  case run_kind::takeover:
    return {.name = "takeover",
            .help = "Simulate the loss of a direct pool's home, with bounds on a strategy's cancel and exit",
            .mutants = takeover_mutants,
            .seeds = 50,
            .hunt_seeds = 100};
  case run_kind::nodes:
    break;
  }
  return {.name = "sim",
          .help = "Simulate nodes under random orders and faults, in virtual time",
          .mutants = mutants,
          .seeds = 100,
          .repeat_every = 20,
          .shrinks_in_sweep = true};
}

run_plan run_simulation::plan(const driver::trial& wanted) const {
  auto whole = draw_plan(choice_, wanted);
  whole.mutant = wanted.mutant;
  return reduced(std::move(whole), wanted.omitted);
}

driver::run_result run_simulation::run(const driver::trial& wanted) {
  const auto planned = plan(wanted);
  if (wanted.made_for == driver::purpose::replay)
    return replay_plan(planned);
  const machine_guard guard;
  const auto history = simulate(planned);
  auto found = check_run(history);
  auto result = to_result(found);
  if (wanted.made_for == driver::purpose::sweep) {
    const life_size usual;
    if (choice_.kind == run_kind::hedges)
      result.venue = choice_.hedge_from || choice_.hedge_to ? "" : "hedges";
    else if (const auto& size = choice_.size; size.connections == usual.connections &&
                                              size.operations == usual.operations && size.faults == usual.faults)
      result.venue = conf::word_of(planned.world.venue);
    canary_.try_on(history.written);
    result.details =
        to_text(life_line{std::move(found), history.trail, {canary_.silent().begin(), canary_.silent().end()}});
  }
  return result;
}

driver::step_lists run_simulation::steps(const driver::trial& wanted) const {
  return removable_steps(plan({wanted.seed, wanted.mutant, wanted.nodes_min, {}, {}, wanted.venue}), wanted.omitted);
}

void run_simulation::collect(const driver::run_result& result) {
  const auto line = details_of(result);
  orders_ += line.out.orders;
  fills_ += line.out.fills;
  for (const auto& [type, count] : line.out.hits)
    hits_[type] += count;
  found_.take(line.out.violations, line.out.dangers, canary{line.silent});
}

std::string run_simulation::summary(const driver::sweep_totals& totals) const {
  auto text = fmt::format("{} runs, {} of them twice, {} orders, {} fills; faults that struck:", totals.runs,
                          totals.repeated, orders_, fills_);
  for (const auto& [type, count] : hits_)
    text += fmt::format(" {} {}", type, count);
  text += "\n" + (has_own_rules(choice_.kind) ? std::string{} : found_.to_text());
  std::string hazards;
  for (const auto& each : hazards_of(choice_))
    hazards += fmt::format(" {} {}", each.name, totals.count(each.name));
  if (totals.count("spares_counted") != 0)
    hazards += fmt::format(" spare_taken {}", totals.count("spare_taken"));
  return text + (hazards.empty() ? "" : "hazards:" + hazards + "\n") + summarize_proxy_hazards(totals.counters);
}

std::vector<std::string> run_simulation::problems(const driver::sweep_totals& totals) const {
  const bool has_only_home_runs = choice_.kind == run_kind::pools && totals.count("home_runs") == totals.runs;
  const auto undrawn = has_only_home_runs ? undrawn_in_home_runs(choice_.size.venue) : std::vector<std::string_view>{};
  auto found = has_own_rules(choice_.kind) ? std::vector<std::string>{}
                                           : found_.why_red(choice_.kind != run_kind::nodes, undrawn);
  for (auto& each : missing_proxy_hazards(totals.counters, simulated(choice_.size.venue).address_load))
    found.push_back(std::move(each));
  auto required = has_only_home_runs ? hazards_of_home_runs(choice_.size.venue) : hazards_of(choice_);
  if (totals.count("spares_counted") != 0)
    required.push_back({"spare_taken", 100});
  const auto has_only_proxies = totals.count("proxy_runs") == totals.runs; // those draw no 451
  for (const auto& each : required)
    if (totals.runs >= each.runs && totals.count(each.name) == 0 &&
        !(has_only_proxies && each.name == "region_refused"))
      found.push_back(fmt::format("{} never happened in {} runs: that proves too little", each.name, totals.runs));
  return found;
}

std::optional<std::string> run_simulation::difference(const driver::run_result& first,
                                                      const driver::run_result& second) const {
  return first_difference(details_of(first).trail, details_of(second).trail);
}

std::string run_simulation::replay_flags() const {
  const life_size usual;
  const auto& size = choice_.size;
  std::string flags;
  const auto add = [&flags](std::string_view name, std::size_t value, std::size_t otherwise) {
    if (value != otherwise)
      flags += fmt::format(" --{} {}", name, value);
  };
  add("nodes", size.nodes, usual.nodes);
  add("connections", size.connections, usual.connections);
  add("operations", size.operations, usual.operations);
  add("faults", size.faults, usual.faults);
  if (size.venue != usual.venue || choice_.hedge_from)
    flags += fmt::format(" --venue {}", conf::word_of(choice_.hedge_from.value_or(size.venue)));
  if (choice_.hedge_to)
    flags += fmt::format(" --to {}", conf::word_of(*choice_.hedge_to));
  return flags;
}

} // namespace cafnode::chaos
