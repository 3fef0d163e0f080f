#include "chaos/script/play.hpp"

#include "chaos/judge/earlier.hpp"
#include "chaos/plan/catalogue.hpp"
#include "chaos/run/run_checker.hpp"
#include "chaos/script/course.hpp"
#include "chaos/script/draw.hpp"
#include "chaos/script/order_harm.hpp"
#include "chaos/script/proxy_checks.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <ranges>
#include <sstream>

namespace cafnode::chaos {

namespace {

constexpr std::int64_t rest_us = 2'000'000; // for what happened last to be told

/// Of actors the course's words become a pattern of paths; of all connections there is no name.
fault_order order_for(fault_order order) {
  const auto* kind = find_fault_kind(order.type);
  if (kind != nullptr && kind->at == aim::actor)
    order.target = pattern_of(order.target);
  else if (order.target == "all")
    order.target.clear();
  return order;
}

class player {
public:
  player(const script& played, stage& on, run_record& record, const play_options& options)
      : stage_{on}, options_{options}, began_us_{on.now_us()}, course_{played, record, began_us_}, record_{record} {}

  void run() {
    auto next_look = stage_.now_us();
    const auto every = std::chrono::microseconds{options_.look_every}.count();
    while (!course_.is_over()) {
      if (options_.is_hurried())
        return carry_out(course_.cut_short(stage_.now_us()));
      if (options_.is_interrupted())
        course_.give_up("interrupted");
      for (const auto& happened : stage_.news())
        course_.take(happened);
      const auto heard_us = stage_.heard_until_us();
      if (heard_us)
        course_.heard_until(*heard_us);
      if (stage_.now_us() >= next_look) {
        const auto seen = stage_.look();
        course_.take(seen, std::max(began_us_, heard_us.value_or(stage_.now_us())));
        next_look = stage_.now_us() + every;
        record_.took_us = stage_.now_us() - began_us_;
        options_.on_change(record_);
      }
      carry_out(course_.pass(stage_.now_us()));
      stage_.wait_until(std::min(next_look, std::max(course_.due_us(), stage_.now_us() + 1)));
    }
  }

private:
  void carry_out(const course_wishes& wishes) {
    for (const auto id : wishes.heal) {
      const auto trouble = stage_.heal(id);
      course_.healed(id, stage_.now_us(), trouble);
    }
    for (const auto& one : wishes.begin) {
      const auto begun = stage_.begin(order_for(one.what));
      if (begun)
        course_.begun(one.step, one.what, begun.value());
      else
        course_.not_begun(one.step, one.what, begun.fault(), stage_.now_us());
    }
    for (const auto& one : wishes.ask)
      stage_.ask(one.index, one.what);
  }

  stage& stage_;
  const play_options& options_;
  std::int64_t began_us_;
  course course_;
  run_record& record_;
};

std::vector<std::string> lines_of(const std::string& text) {
  std::vector<std::string> lines;
  std::istringstream in{text};
  for (std::string line; std::getline(in, line);)
    lines.push_back(std::move(line));
  return lines;
}

/// A run whose users could place nothing has shown nothing of orders, however well all else went.
std::optional<recorded_check> judge_workload(const testimony& told, std::int64_t at_us) {
  auto places = told.answers | std::views::filter([](const told_answer& one) { return one.act == user_act::place; });
  if (places.empty() || std::ranges::any_of(places, [](const told_answer& one) { return one.outcome != "refused"; }))
    return std::nullopt;
  recorded_check none;
  none.phase = run_phase::rest;
  none.id = "workload";
  none.wants = "users can place orders";
  none.result = finding::failed;
  none.found = fmt::format("all {} were refused, at last with: {}", std::ranges::distance(places), places.back().text);
  none.at_us = at_us;
  return none;
}

/// The nodes list the fills of a pool's other users too.
pool_testimony with_own_fills(pool_testimony told, const exchange_story& exchange) {
  for (auto& lists : told.lists)
    std::erase_if(lists.fills, [&exchange](const auto& fill) { return !exchange.orders.contains(fill.order_id); });
  return told;
}

/// Real processes may have traded before the run, or for other users.
run_history history_of(stage& on, conf::venue venue, std::int64_t began_us, std::string& log) {
  if (run_history recorded; on.copy_history(recorded)) {
    log = on.audit();
    return recorded;
  }
  run_history made{{{}, {}, bounds_on(conf::word_of(venue))}, on.told_of_pool()};
  auto& [exchange, told, limits] = made.written;
  if (!made.pool)
    told = on.told();
  log = on.audit(); // after what was told, so that it has all of that
  exchange = read_audit(log);
  if (made.pool) {
    made.pool->limits = limits;
    on.drop_other_orders(exchange);
  } else {
    forget_earlier(exchange, told, began_us);
  }
  return made;
}

/// Gives whether a connection has changed its phase meanwhile.
bool let_rest(stage& on, const play_options& options) {
  bool has_changed = false;
  for (const auto until_us = on.now_us() + rest_us; on.now_us() < until_us && !options.is_hurried();) {
    on.wait_until(until_us);
    for (const auto& event : on.news())
      has_changed = has_changed || event.what.kind == "phase_changed";
  }
  return has_changed;
}

bool lists_a_doubt(const run_history& history) {
  return history.pool && std::ranges::any_of(history.pool->lists, [](const pool_lists& lists) {
           return std::ranges::any_of(lists.attempts, &shown_order::in_doubt);
         });
}

/// The same judge as that of the simulation's lives: what the exchange logged, and what the nodes told.
void judge_run(stage& on, conf::venue venue, run_record& record, std::int64_t began_us, const play_options& options) {
  const bool was_moving = let_rest(on, options);
  if (options.is_hurried())
    return;
  recorded_check all;
  all.phase = run_phase::rest;
  all.id = "orders";
  all.wants = "the exchange's log and what was told agree";
  all.result = finding::passed;
  all.at_us = on.now_us() - began_us;
  std::string log;
  auto history = history_of(on, venue, began_us, log);
  // The rules hold for lists at rest. A pool may move a connection just as they are read, as off a slow proxy.
  if (lists_a_doubt(history) && (let_rest(on, options) || was_moving))
    history = history_of(on, venue, began_us, log);
  const auto& pool = history.pool;
  if (auto none = pool ? std::nullopt : judge_workload(history.written.told, all.at_us))
    record.checks.push_back(std::move(*none));
  for (auto& each : check_proxy_use(log, on.proxies(), all.at_us, venue))
    record.checks.push_back(std::move(each));
  if (log.empty()) {
    all.result = finding::skipped;
    all.found = "the exchange's log is not known, or not all of it: --exchange fetches it, --audit reads its file";
    record.checks.push_back(std::move(all));
    return;
  }
  const auto& exchange = history.written.exchange;
  if (pool)
    all.wants += ": " + pool_tally(exchange, with_own_fills(*pool, exchange));
  count_harm(record.recoveries, history, began_us);
  auto found = check_run(history);
  for (const auto& [name, times] : found.excused)
    all.wants += fmt::format("; excused by {}: {}", name, times);
  auto& broken = found.violations;
  if (pool && !pool->orders.empty() && exchange.orders.empty())
    broken.push_back({"workload", {}, on.now_us(), "users could place nothing", pool->orders.back().story});
  if (broken.empty())
    record.checks.push_back(all);
  for (const auto& one : broken) {
    auto check = all;
    check.id = one.rule;
    check.wants = one.rule == "workload" ? "users can place orders" : one.rule + " never happens";
    check.result = finding::failed;
    check.found = one.label.empty() ? one.why : fmt::format("{}: {}", one.label, one.why);
    check.at_us = one.at_us - began_us;
    check.story = lines_of(one.story);
    record.checks.push_back(std::move(check));
  }
}

/// What this run leaves on processes that go on without it is said, and not passed over.
void leave(stage& on, run_record& record, std::int64_t began_us, std::chrono::milliseconds patience) {
  for (auto& what : on.leave(patience)) {
    recorded_check check;
    check.phase = run_phase::rest;
    check.id = "left-behind";
    check.wants = "nothing of this run stays";
    check.result = finding::failed;
    check.found = std::move(what);
    check.at_us = on.now_us() - began_us;
    record.checks.push_back(std::move(check));
  }
}

/// Generated steps may each miss, but a run in which all have missed has shown nothing.
void require_a_hit(run_record& record, std::int64_t at_us) {
  if (!record.why.empty() || std::ranges::any_of(record.faults, [](const auto& fault) { return !fault.hits.empty(); }))
    return;
  auto& check = record.checks.emplace_back();
  check.id = "strikes";
  check.wants = "at least one fault is injected";
  check.result = finding::broken;
  check.found = record.faults.empty() ? "none was due, or had a target" : record.faults.back().trouble;
  check.from_us = check.at_us = at_us;
}

void conclude(run_record& record) {
  const auto failed = std::ranges::count_if(record.checks, [](const recorded_check& one) {
    return one.result == finding::failed || one.result == finding::broken;
  });
  if (!record.why.empty())
    return; // given up, or never begun
  record.verdict = failed == 0 ? run_verdict::passed : run_verdict::failed;
  record.why =
      failed == 0 ? "everything came back" : fmt::format("{} of {} checks failed", failed, record.checks.size());
}

} // namespace

layout layout_of(const sight& seen) {
  layout there;
  there.cluster = seen.cluster;
  for (const auto& one : seen.cluster)
    there.nodes.push_back(one.name);
  if (there.nodes.empty())
    there.nodes = seen.nodes;
  for (const auto& one : seen.connections)
    there.connections.push_back(one.name);
  for (const auto& one : seen.actors)
    there.actors.emplace_back(stable_name(one.path));
  std::ranges::sort(there.connections);
  std::ranges::sort(there.actors);
  return there;
}

void play(script played, stage& on, run_record& record, const play_options& options) {
  const auto began_us = on.now_us();
  const auto seen = layout_of(on.look());
  // A stage's trees are still growing now, and a seed has to draw the same steps in both worlds.
  auto there = played.is_on_running_cluster ? seen : layout_of(played.stage);
  std::ranges::sort(there.connections);
  std::ranges::sort(there.actors);
  if (!played.random.faults.empty())
    played.steps = draw_steps(played.random, played.seed, there);
  record.nodes = seen.nodes;
  if (const auto& load = played.workload; load.per_minute > 0)
    record.workload.push_back(fmt::format("{} requests a minute, of which {} place, {} edit and {} cancel",
                                          load.per_minute, load.places, load.edits, load.cancels));
  if (!played.workload.operations.empty())
    record.workload.push_back(fmt::format("{} requests as listed", played.workload.operations.size()));
  record.name = played.name;
  record.description = played.description;
  record.world = on.world();
  record.seed = played.seed;
  player{played, on, record, options}.run();
  if (played.sweep || !played.random.faults.empty())
    require_a_hit(record, on.now_us() - began_us);
  if (record.verdict != run_verdict::not_started || record.why.empty())
    judge_run(on, played.stage.venue, record, began_us, options);
  leave(on, record, began_us, options.is_hurried() ? std::chrono::seconds{5} : std::chrono::seconds{30});
  conclude(record);
  record.took_us = on.now_us() - began_us;
}

} // namespace cafnode::chaos
