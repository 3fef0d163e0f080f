#include "chaos/plan/world_plan.hpp"
#include "chaos/strategies/run_evidence.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::chaos {

// What strategies are told of halts, connections and positions.

namespace {

constexpr std::int64_t halt_told_within_us = 100'000;
/// A node that is cut off takes itself for current almost as long as its lease lasts, and a resume does not wait for
/// it.
constexpr std::int64_t resume_told_within_us = 3'500'000;
/// A gateway looks at the connections more often, so by the third sample it has had a whole turn between two.
constexpr std::int64_t samples_apart_us = 250'000;
constexpr int stale_samples_max = 2;

int strictness_of(const rule_change* change) {
  return change == nullptr || change->kind != change_kind::halt ? 0 : change->is_reduce_only ? 1 : 2;
}

void check_told_halt(run_evidence& run, const status_sample& told) {
  int least = 0;
  bool may_be_halted = false;
  for (const auto& scope : {std::string{"all"}, "pool:" + std::string{pool_name}, "key:" + told.key}) {
    const auto in_force_since = [&](std::int64_t span_us) {
      return run.in_force(scope, {change_kind::halt, change_kind::resume}, told.at_us - span_us, told.at_us);
    };
    int mildest = 2;
    for (const auto* each : in_force_since(halt_told_within_us))
      mildest = std::min(mildest, strictness_of(each));
    least = std::max(least, mildest);
    // A node keeps a halt that found no master, and writes it later. It then stands, also against a resume between.
    const auto is_written_late = [&](const asked_change& each) {
      return each.what.kind == change_kind::halt && each.what.scope == scope && each.done_us == never_us &&
             each.asked_us <= told.at_us;
    };
    may_be_halted = may_be_halted || std::ranges::any_of(in_force_since(resume_told_within_us), strictness_of) ||
                    std::ranges::any_of(run.history.changes, is_written_late);
  }
  const int strictness = told.halt == "halted" ? 2 : told.halt == "reduce_only" ? 1 : 0;
  run.found.teeth["halt_told"] += least != 0 ? 1 : 0;
  if (strictness < least || (strictness != 0 && !may_be_halted))
    run.blame(strictness < least ? "halt_untold" : "resume_untold", nullptr, told.at_us,
              fmt::format("the last halt that {} has told to {} is '{}'", told.node, told.key, told.halt));
}

void check_told_connections(run_evidence& run, const std::vector<status_sample>& samples) {
  const status_sample* counted = nullptr;
  int stale = 0;
  for (const auto& each : samples) {
    run.found.teeth["outage_told"] += each.told_healthy == 0 && each.healthy == 0 ? 1 : 0;
    if (each.told_healthy == each.healthy || (counted != nullptr && counted->notifications != each.notifications)) {
      counted = nullptr;
      stale = 0;
    } else if (counted == nullptr || each.at_us >= counted->at_us + samples_apart_us) {
      counted = &each;
      if (++stale > stale_samples_max)
        run.blame("outage_untold", nullptr, each.at_us,
                  fmt::format("{} knows of {} healthy connections, and has last told {} of {}", each.node, each.healthy,
                              each.key, each.told_healthy));
    }
  }
}

/// What a node knows of the key's position, it has told by a later sample.
void check_told_position(run_evidence& run, const std::vector<status_sample>& samples) {
  const status_sample* untold = nullptr; // the first of those in a row that show the same as untold
  for (const auto& each : samples) {
    run.found.teeth["position_told"] += each.told_uncertain ? 1 : 0;
    if (!each.reads_orders || each.told_uncertain == (each.doubt != 0))
      untold = nullptr;
    else if (untold == nullptr || untold->doubt != each.doubt)
      untold = &each;
    else if (each.at_us >= untold->at_us + samples_apart_us)
      run.blame("position_untold", nullptr, each.at_us,
                fmt::format("{} knows that the position of {} is {}, and has not told it", each.node, each.key,
                            each.doubt != 0 ? "uncertain" : "certain again"));
  }
}

} // namespace

void check_status(run_evidence& run) {
  for (const auto& samples : run.history.statuses) {
    for (const auto& each : samples)
      check_told_halt(run, each);
    check_told_connections(run, samples);
    check_told_position(run, samples);
  }
}

} // namespace cafnode::chaos
