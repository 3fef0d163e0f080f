#include "chaos/run/simulation_run.hpp"

#include "actors/egress/board.hpp"
#include "actors/pool/pool_board.hpp"
#include "chaos/etcd/virtual_etcd.hpp"
#include "chaos/plan/catalogue.hpp"
#include "chaos/plan/chance.hpp"
#include "chaos/proxies/proxy_network.hpp"
#include "chaos/run/direct_plan.hpp"
#include "chaos/run/hedge_load.hpp"
#include "chaos/run/pool_monitor.hpp"
#include "chaos/run/proxy_operator.hpp"
#include "chaos/run/push_load.hpp"
#include "chaos/run/replay.hpp"
#include "chaos/strategies/account_trial.hpp"
#include "chaos/strategies/stop_load.hpp"
#include "chaos/strategies/strategy_load.hpp"
#include "chaos/strategies/two_pool_trial.hpp"

#include <fmt/format.h>

namespace cafnode::chaos {

using namespace std::chrono_literals;

namespace {

constexpr auto between_looks = 1s;
constexpr auto between_polls = 50ms;
constexpr auto start_max = 60s;     // until a pool is healthy, or strategies have logged in
constexpr auto recovery_max = 3min; // after the last fault
constexpr auto ban_noticed = 20s;   // a node counts a ban from when it meets it
constexpr auto warned_within = 40s; // an order that no marker can settle is told of
constexpr auto spares_ready_after = 7s;

std::uint64_t mixed(std::uint64_t hash, std::string_view text) {
  for (const char letter : text)
    hash = (hash ^ static_cast<unsigned char>(letter)) * 0x100000001b3ULL;
  return hash;
}

/// Whether a node has said that an order stays in doubt because of a halt or a revoked key.
bool has_withheld_marker(world& where) {
  const auto says_so = [](const session::notice& each) {
    return each.cause.find("no marker can be placed: it is under a halt") != std::string::npos ||
           each.cause.find("no marker can be placed: its key is revoked") != std::string::npos;
  };
  return std::ranges::any_of(where.computers(),
                             [&](const auto& each) { return std::ranges::any_of(each->told().notices, says_so); });
}

std::uint64_t fingerprint_of(world& where) {
  auto hash = mixed(0xcbf29ce484222325ULL, where.exchange().audit());
  if (auto* second = where.second_exchange())
    hash = mixed(hash, second->audit());
  for (const auto& each : where.computers()) {
    for (const auto& notice : each->told().notices)
      hash = mixed(hash, observe::to_json(session::to_event(notice)));
    for (const auto& news : each->told().of_cluster)
      hash = mixed(hash, observe::to_json(news));
    for (const auto& answer : each->told().answers)
      hash = mixed(hash, fmt::format("{} {} {}", answer.operation, answer.outcome, answer.label));
  }
  return hash;
}

std::unique_ptr<world> made_with(point_table& points, const run_plan& plan) {
  if (plan.world.cluster && !plan.world.pool) // the master's lease is tried with all kinds of orders, not only exits
    points.let_own_connections_open();
  if (!plan.takes_rare_branches)
    points.silence();
  points.force(plan.sure_branch);
  const base::point_scope asked{points};
  return std::make_unique<world>(plan.world, plan.hedging ? &plan.hedging->target : nullptr);
}

/// Until all is healed. A pool's faults run their course, and so do outages that are to fire a cancel timer. A fault of
/// minutes stands for one that lasts until then.
base::duration span_of(const run_plan& plan) {
  base::duration span = plan.size.span;
  if (!plan.world.pool && plan.world.cancel_after.count() == 0)
    return span;
  const auto include = [&span](std::chrono::microseconds at, const fault_order& fault) {
    if (fault.type != "exchange_ban")
      span = std::max<base::duration>(span, at + (fault.lasts < 1min ? fault.lasts : 0ms));
  };
  for (const auto* faults : {&plan.faults, &plan.etcd_faults})
    for (const auto& each : *faults)
      include(each.at, each.what);
  for (const auto& each : plan.hedging ? std::span{plan.hedging->steps} : std::span<const hedge_step>{})
    include(each.at, each.fault);
  return span;
}

bool is_all_live(world& where) {
  for (std::size_t place = 0; place < where.computers().size(); ++place)
    for (const auto& connection : where.plan().nodes[place].connections) {
      auto* node = where.computers()[place]->node();
      const auto record = node != nullptr ? node->board().find(connection.name) : nullptr;
      if (!record || record->view().phase != session::phase::live)
        return false;
    }
  return true;
}

void strike_etcd(world& where, const fault_order& fault) {
  auto target = fault.target;
  for (const auto& node : where.computers())
    if (target == "master" && node->node() != nullptr && node->node()->member()->role() == consensus::node_role::master)
      target = node->name();
  const auto kind = std::ranges::find(etcd_fault_names, fault.type) - etcd_fault_names.begin();
  where.etcd()->strike(static_cast<etcd_fault>(kind), target, fault.lasts);
}

bool are_all_running(world& where) {
  return std::ranges::all_of(where.computers(), [](const auto& each) { return each->node() != nullptr; });
}

/// The node that thinks it has the pool's home under the lowest epoch, or the highest; empty: none does.
std::string home_node(world& where, bool is_newest) {
  std::map<std::uint64_t, std::string> by_epoch;
  for (const auto& each : where.computers())
    if (const auto* home =
            each->node() != nullptr ? each->node()->member()->pools().tables().home_of(pool_name) : nullptr;
        home != nullptr && home->node == each->name())
      by_epoch[home->epoch] = home->node;
  return by_epoch.empty() ? std::string{} : (is_newest ? *by_epoch.rbegin() : *by_epoch.begin()).second;
}

/// As `cafctl egress lift` does, at each node.
void lift_bans(world& where) {
  for (const auto& each : where.computers())
    if (each->node() != nullptr)
      static_cast<void>(each->node()->assembly().egress()->lift({}));
}

void count_sanctions(const run_plan& plan, run_history& history) {
  const auto& exchange = history.written.exchange;
  const bool refuses_region = std::ranges::any_of(plan.faults, [](const planned_fault& each) {
    return each.what.type == "exchange_ban" && value_of(each.what, "status") == "451";
  });
  history.hazards["liquidated"] = exchange.count("liquidated");
  history.hazards["region_refused"] = refuses_region ? exchange.knocks.size() : 0;
}

/// Of a run with orders of keys and of the guard. Its own checker knows what they have asked for.
run_history with_keys(run_history history) {
  std::set<base::numeric> users_prices;
  for (const auto& order : history.pool->orders)
    users_prices.insert({order.price, order.edited_price});
  for (const auto& [id, order] : history.written.exchange.orders)
    if (const auto& placed = order.steps.front();
        placed.reduce_only || placed.price.is_zero() || !users_prices.contains(placed.price))
      history.pool->of_strategies.insert(order.label);
  history.written.told.pool->has_only_users = false;
  return history;
}

void note_users(strategy_load& strategies, const workload& users) {
  for (const auto& each : users.pool_orders()) {
    strategies.note_user(each.price, each.amount);
    strategies.note_user(each.edited_price, {});
  }
}

} // namespace

simulation_run::simulation_run(run_plan plan, bool keeps_story)
    : plan_{std::move(plan)},
      points_{plan_.seed, plan_.mutant},
      keeps_story_{keeps_story},
      world_{made_with(points_, plan_)},
      workload_{*world_, plan_.seed, plan_.users_vary},
      faults_{*world_, stream(plan_.seed, "strikes").next()},
      observer_{*world_} {
  if (keeps_story_)
    world_->trace_http(lines_);
  if (plan_.world.pool)
    pool_ = std::make_unique<pool_monitor>(*world_, plan_);
  if (plan_.hedging)
    hedges_ = std::make_unique<hedge_load>(*world_, plan_, [this](const fault_order& fault) { strike(fault); });
  if (pool_ && !plan_.world.pool->rules.cover_instrument.empty()) // strategy_load has the mark of what is traded
    supply_hedge_marks(*world_, world_->time().now(), market_of(plan_.world).instrument);
}

simulation_run::~simulation_run() = default;

// -- from the beginning to rest ---------------------------------------------------------------------------------------

void simulation_run::run() {
  const base::point_scope asked{points_};
  look_each_second();
  if (plan_.account) {
    const account_hooks hooks{[this](const fault_order& fault) { strike(fault); },
                              [this](const other_operation& wanted) { workload_.ask(wanted); },
                              [this] { return is_settled(); }, [this](std::string line) { note(std::move(line)); },
                              [this](const auto& scene) { points_.without_points(scene); }};
    open_account(*world_, plan_, hooks);
    warm_up();
    if (plan_.account->tries_restore) { // the other rules know no state that forgets, so the history is closed first
      auto all = with_keys(history());
      const auto found = try_account(*world_, plan_, hooks);
      observer_.look();
      all.observed = overdue_;
      all.fingerprint = fingerprint_of(*world_);
      return close_history(std::move(all), found);
    }
    const auto found = try_account(*world_, plan_, hooks);
    pass_until(recovery_max, [this] { return is_settled(); });
    observer_.look();
    return close_history(with_keys(history()), found);
  }
  warm_up();
  if (plan_.stops)
    return run_stops();
  run_chapter();
  if (hedges_ && is_settled())
    trade_in_both_pools();
}

/// The rules of hedges take every order at the second exchange for a hedge, so the history is closed first.
void simulation_run::trade_in_both_pools() {
  auto all = history();
  close_history(std::move(all), try_two_pools(*world_, plan_));
}

void simulation_run::run_stops() {
  stops_ = std::make_unique<stop_load>(*world_, plan_, [this](std::string line) { note(std::move(line)); });
  points_.without_points([this] {
    if (!stops_->begin())
      add_first(overdue_, {"never_healthy", {}, world_->age_us(), "the positions cannot be opened", {}});
  });
  pass(stop_load::lead);
  pass(schedule());
  heal();
  stops_->note_healed();
  const auto end = world_->time().now() + recovery_max;
  const auto is_at_rest = [this] { return stops_->is_idle() && is_settled(); };
  const auto breaks_no_rule = [this] {
    return stops_->check().violations.empty() && check_run(with_keys(history())).violations.empty();
  };
  for (auto pause = 1s; world_->time().now() < end; pause = std::min(2 * pause, 20s)) {
    stops_->clear_up();
    pass(pause);
    if (is_at_rest() && (breaks_no_rule() || (pause > 8s && !plan_.mutant.empty())))
      break;
  }
  if (!is_at_rest())
    add_first(overdue_, {"I3_no_rest", {}, world_->age_us(), "connections are away, or orders in doubt", {}});
  observer_.look();
  close_history(with_keys(history()), stops_->check());
}

void simulation_run::close_history(run_history all, const strategy_findings& found) {
  for (const auto& each : found.violations)
    add_first(all.observed, each);
  for (const auto& [name, count] : found.teeth)
    all.hazards.emplace(name, count);
  all.mutant_reached = points_.mutant_reached();
  closed_ = std::move(all);
}

void simulation_run::go_on(const run_plan& next) {
  const base::point_scope asked{points_};
  plan_ = next;
  run_chapter();
}

void simulation_run::warm_up() {
  if (plan_.late_list)
    strike(*plan_.late_list);
  if (hedges_)
    hedges_->start();
  if (pool_ && !pass_until(start_max, [this] { return is_settled(); }))
    add_first(overdue_, {"never_healthy", {}, world_->age_us(), "the pool does not come up", {}});
  if (pool_ && plan_.world.pool->rules.spares != 0)
    pass(spares_ready_after);
  if (hedges_ && hedges_->set_limits())
    pass(hedge_load::limits_within);
  if (plan_.world.proxies)
    start_proxies();
  if (!plan_.trading.strategies.empty()) {
    strategies_ = std::make_unique<strategy_load>(*world_, plan_.trading);
    note_users(*strategies_, workload_); // the rehearsal of proxies has placed orders
    strategies_->set_up();
    if (!pass_until(start_max, [this] { return strategies_->is_ready(); }))
      add_first(overdue_, {"never_healthy", {}, world_->age_us(), "the strategies cannot log in", {}});
    pass(500ms); // every node reads the limits
    strategies_->begin();
  }
  if (!plan_.pushes.empty()) {
    pushes_ = std::make_unique<push_load>(*world_);
    pushes_->look();
  }
}

void simulation_run::start_proxies() {
  proxy_hooks hooks;
  hooks.is_settled = [this] {
    if (pushes_)
      pushes_->look();
    return is_settled();
  };
  hooks.ask = [this, index = plan_.operations.size()](const user_operation& wanted) mutable { ask(index++, wanted); };
  hooks.strike = [this](const fault_order& fault) { strike(fault); };
  hooks.announce = [this](const fault_order& fault) {
    observer_.note(fault);
    note("FAULT " + to_text(fault));
  };
  hooks.has_session_orders = [this] {
    return std::ranges::any_of(workload_.pool_orders(), [this](const pool_order& each) {
      return each.after_loss.value_or(plan_.world.pool->rules.after_loss) == conf::pool_loss::cancel;
    });
  };
  proxies_ = std::make_unique<proxy_operator>(*world_, std::move(hooks));
  proxies_->rehearse();
}

void simulation_run::run_chapter() {
  const auto began = world_->time().now();
  pass(schedule());
  if (pool_)
    await_takeover(began);
  heal();
  if (pushes_)
    await_pushes();
  await_rest();
  observer_.look();
}

/// Puts all that the plan has on the agenda. Returns how long it takes.
base::duration simulation_run::schedule() {
  const auto at = [this, begins = world_->time().now()](std::chrono::microseconds after, std::function<void()> then) {
    world_->time().agenda().at(begins + after, std::move(then));
  };
  for (std::size_t i = 0; i < plan_.operations.size(); ++i)
    at(plan_.operations[i].at, [this, i] { ask(i, plan_.operations[i]); });
  for (const auto& each : plan_.others)
    at(each.at, [this, &each] { workload_.ask(each); });
  for (const auto& each : plan_.faults)
    at(each.at, [this, &each] { strike(each.what); });
  for (const auto& each : plan_.etcd_faults)
    at(each.at, [this, &each] {
      strike_etcd(*world_, each.what);
      observer_.note(each.what);
      note("FAULT " + to_text(each.what));
    });
  for (const auto& each : plan_.pushes)
    at(each.at, [this, &each] {
      note(fmt::format("PUSH of kind {} at node-{}", static_cast<int>(each.kind), each.node + 1));
      pushes_->push(each);
    });
  for (const auto& each : plan_.hedging ? std::span{plan_.hedging->steps} : std::span<hedge_step>{})
    at(each.at, [this, &each] {
      note(fmt::format("HEDGE step of kind {}: {}", static_cast<int>(each.kind), to_text(each.fault)));
      hedges_->take(each);
    });
  const auto span = std::max(span_of(plan_), proxies_ ? proxies_->arm() : base::duration{});
  return pool_ ? span + 1ms : span; // a pool's only loss comes at the very end
}

/// After a single loss nothing is healed before the pool has recovered by itself, and leases have run out.
void simulation_run::await_takeover(base::time_point began) {
  const auto bound = pool_->stated_bound();
  if (bound && !pass_until(*bound, [this] { return pool_->has_recovered(); }))
    add_first(overdue_, {"I3_late",
                         {},
                         world_->age_us(),
                         fmt::format("not all is live again after the {} ms that were stated", *bound / 1ms),
                         {}});
  if (strategies_)
    pass(began + strategy_plan::span + (bound ? 5s : 0s) - world_->time().now());
}

void simulation_run::heal() {
  faults_.heal_all("exchange_ban");
  if (pool_)
    observer_.note_healed();
  if (auto* etcd = world_->etcd())
    etcd->heal();
  points_.silence();
  pass(banned_until_ - world_->time().now());
  if (plan_.lifts_bans) {
    pass_until(start_max, [this] { return are_all_running(*world_); });
    lift_bans(*world_);
    observer_.note({"lift_bans", {}});
  }
  if (proxies_)
    proxies_->recover();
  if (plan_.lasting)
    strike(*plan_.lasting);
}

void simulation_run::await_pushes() {
  std::string why;
  // A trial may wait for its nodes that long, and then still begin a rollout.
  pass_until(25s, [this] { return pushes_->teeth()["push_unanswered"] == 0; });
  if (!pass_until(5min, [&] { return (why = pushes_->why_unsettled()).empty(); }))
    add_first(overdue_, {"config_diverged", {}, world_->age_us(), "five minutes after the last fault " + why, {}});
  for (const auto& each : pushes_->pushes())
    note(fmt::format("PUSH of kind {} was answered: {}", static_cast<int>(each.kind),
                     each.answer ? each.answer->text + each.answer->json.substr(0, 32) : "never"));
}

void simulation_run::await_rest() {
  const auto lag = std::chrono::microseconds{world_->limits().absence_margin_us - bounds{}.absence_margin_us};
  const base::duration quiet = plan_.quiet == 0s ? 0us : plan_.quiet + 2 * lag;
  if (pool_) {
    if (hedges_)
      hedges_->resume();
    pass(quiet);
    return rest_pool();
  }
  pass(quiet);
  if (!plan_.lasting && !is_settled()) { // connection_away judges the absence; the other rules need a time after it
    pass_until(recovery_max, [this] { return is_settled(); });
    pass(quiet);
  }
}

/// What is wrong for good stays in the exchange's log. What nodes cannot know yet, as after events that were lost, has
/// three minutes to become right; the runs of a mutant, which are meant to fail, get less.
void simulation_run::rest_pool() {
  const base::duration patience = plan_.mutant.empty() ? recovery_max : hedges_ ? 45s : 12s;
  const auto end = world_->time().now() + patience;
  for (auto pause = 300ms; world_->time().now() < end; pause = std::min<std::chrono::milliseconds>(3 * pause, 30s)) {
    if (hedges_)
      hedges_->resume();
    // A person does what that warning asks for: places and cancels an order on the exchange's own page.
    const auto waited_from = world_->time().now();
    if (!pass_until(warned_within, [this] { return is_settled(); }) && has_withheld_marker(*world_))
      for (const auto act : {user_act::place, user_act::cancel}) {
        workload_.ask(other_operation{0us, act, 0, 0, true, 1000, plan_.operations.front().amount, {}});
        pass(1s);
      }
    if (!pass_until(waited_from + recovery_max - world_->time().now(), [this] { return is_settled(); }))
      return add_first(overdue_, {hedges_ ? "hedge_no_rest" : "I3_no_rest",
                                  {},
                                  world_->age_us(),
                                  "three minutes after the last fault connections are away, or orders in doubt",
                                  {}});
    pass(pause);
    auto so_far = history();
    so_far.observed.clear(); // no wait undoes those
    if (is_settled() && check_run(so_far).violations.empty())
      return;
  }
}

void simulation_run::forget() {
  const base::point_scope asked{points_};
  faults_.heal_all();
  auto desk = world_->desk();
  for (const auto& order : desk.open_orders(""))
    static_cast<void>(desk.cancel(order.name()));
  world_->time().pass(between_looks);
  world_->exchange().forget_audit();
  for (const auto& each : world_->computers())
    each->told().forget();
  observer_.forget();
  workload_.forget();
  world_->time().forget_trail();
  for (const auto& connection : connections_of(world_->plan()))
    static_cast<void>(faults_.strike({"cut_link", connection.name}));
}

// -- what happens in it -----------------------------------------------------------------------------------------------

void simulation_run::ask(std::size_t index, const user_operation& wanted) {
  static_cast<void>(workload_.ask(index, wanted));
  if (strategies_)
    note_users(*strategies_, workload_);
}

struck_fault simulation_run::strike(const fault_order& fault) {
  if (pool_ && (fault.target == old_home_target || fault.target == new_home_target)) {
    auto aimed = fault;
    aimed.target = home_node(*world_, fault.target == new_home_target);
    return aimed.target.empty() ? struck_fault{} : strike(aimed);
  }
  if (fault.type == "exchange_ban") {
    const auto waited_out =
        std::max<base::duration>(fault.lasts, std::chrono::microseconds{world_->limits().ban_us}) + ban_noticed;
    banned_until_ = world_->time().now() + (plan_.lifts_bans ? fault.lasts + 1s : waited_out);
  }
  if (pool_)
    pool_->expect(fault);
  auto struck = faults_.strike(fault);
  if (keeps_story_)
    note(fmt::format("FAULT {}: {}{}", to_text(fault), fmt::join(struck.hits, " "), struck.trouble));
  if (struck.hits.empty())
    return struck;
  if (find_fault_kind(fault.type)->at == aim::node && !fault.target.empty())
    for (const auto& node : struck.hits) // the target may be a role or a region
      observer_.note({fault.type, node, fault.params, fault.lasts});
  else
    observer_.note(fault);
  if (proxies_)
    proxies_->note(fault);
  return struck;
}

void simulation_run::look_each_second() {
  observer_.look();
  if (const auto wrong = verify_nodes(*world_))
    add_first(overdue_, *wrong);
  world_->time().agenda().at(world_->time().now() + between_looks, [this] { look_each_second(); });
}

void simulation_run::note(std::string line) {
  if (keeps_story_)
    lines_.emplace(world_->age_us(), std::move(line));
}

bool simulation_run::is_settled() {
  if (!pool_)
    return is_all_live(*world_);
  return workload_.is_idle() && (!strategies_ || strategies_->is_idle()) && (!hedges_ || hedges_->is_at_rest()) &&
         pool_->is_at_rest();
}

/// Only a pool is watched meanwhile.
void simulation_run::pass(base::duration span) {
  if (pool_)
    pass_until(span, [] { return false; });
  else
    world_->time().pass(std::max(span, base::duration{}));
}

bool simulation_run::pass_until(base::duration most, const std::function<bool()>& holds) {
  for (const auto end = world_->time().now() + most; !holds();) {
    if (world_->time().now() >= end)
      return false;
    world_->time().pass(between_polls);
    if (pushes_)
      pushes_->look();
    if (pool_)
      pool_->look();
  }
  return true;
}

// -- what was recorded ------------------------------------------------------------------------------------------------

run_history simulation_run::history() {
  if (closed_)
    return *closed_;
  run_history all{{read_audit(world_->exchange().audit()), observer_.told(), world_->limits()}};
  all.observed = overdue_;
  all.hits = faults_.hits();
  all.mutant_reached = points_.mutant_reached();
  all.fingerprint = fingerprint_of(*world_);
  all.trail = world_->time().trail();
  count_sanctions(plan_, all);
  if (proxies_)
    all.proxies = {world_->proxies()->history(), plan_.world.proxies->share};
  if (auto* etcd = world_->etcd())
    all.hazards.insert(etcd->hits().begin(), etcd->hits().end());
  if (pushes_) {
    for (const auto& [rule, why] : pushes_->broken_rules())
      add_first(all.observed, {rule, {}, world_->age_us(), why, {}});
    for (const auto& [name, count] : pushes_->teeth())
      all.hazards.emplace(name, count);
  }
  if (stops_)
    all.written.limits.stop_overdue_us = stops_->overdue_us();
  if (!pool_)
    return all;
  all.pool = observer_.told_of_pool(workload_.pool_orders());
  all.pool->rules_end_orders = plan_.trading.restricts_users;
  if (strategies_)
    all.strategies = {strategies_->at_rest(), pool_->bounds_for_strategies()};
  if (hedges_)
    hedges_->record(all);
  pool_->record(all);
  label_pool_answers(all);
  return all;
}

std::string simulation_run::story() {
  auto lines = lines_;
  if (auto* second = world_->second_exchange())
    add_audit(lines, "second exchange", second->audit());
  if (proxies_)
    for (const auto& dial : world_->proxies()->history().dials)
      lines.emplace(dial.from_us, to_text(dial));
  if (strategies_)
    for (const auto& each : strategies_->at_rest().lines)
      lines.insert(each);
  add_audit(lines, "exchange", world_->exchange().audit());
  return whole_story(std::move(lines), observer_.told());
}

run_history simulate(const run_plan& plan) {
  simulation_run one{plan};
  one.run();
  return one.history();
}

} // namespace cafnode::chaos
