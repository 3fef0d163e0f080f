#include "chaos/run/hedge_load.hpp"

#include "actors/orders/instrument_book.hpp"
#include "actors/pool/plan/hedge_plan.hpp"
#include "actors/pool/pool_board.hpp"
#include "chaos/run/node_text.hpp"
#include "chaos/run/observer.hpp"
#include "chaos/run/prices.hpp"
#include "conf/loader.hpp"
#include "trading/strategy_service.hpp"

namespace cafnode::chaos {

using namespace std::chrono_literals;

namespace {

const pool::hedge_row* balance_in(const pool::pool_picture& picture) {
  const auto& rows = picture.tables().hedges.rows;
  const auto found = std::ranges::find(rows, pool_name, &pool::hedge_row::pool);
  return found != rows.end() ? &*found : nullptr;
}

base::numeric hedge_mark_of(std::string_view instrument) {
  return instrument.starts_with("ETH") ? base::numeric::whole(3'000) : price_at(true, 0);
}

/// Of the latest hedge order, if that is open.
std::string executor(world& where) {
  const auto* picture = picture_of(where);
  const auto* row = picture != nullptr ? balance_in(*picture) : nullptr;
  if (row == nullptr)
    return "hedge";
  const auto& tables = picture->tables();
  const auto* claim = row->open.empty() ? nullptr : tables.claim_of(row->rule.to_pool, row->open.back().id());
  const auto* connection = claim != nullptr ? pool::row_of(tables.connections, claim->connection) : nullptr;
  if (const auto* live = pool::open_connection(tables, target_pool); connection == nullptr && live != nullptr)
    connection = &live->second;
  return connection != nullptr && !connection->node.empty() ? connection->node : "hedge";
}

void change_rules(
    world& where, const risk::command::any& what, const session::on_outcome& finish = [](const auto&) {}) {
  for (const auto& each : where.computers())
    if (picture_at(where, *each) != nullptr)
      return each->node()->strategies().change(what, 3s, finish);
}

hedge_evidence evidence(world& where, const run_plan& plan) {
  hedge_evidence told{plan.world.pool->rules.hedges.front(), {}, {}, {}, where.age_us()};
  told.price = hedge_mark_of(told.rule.to_instrument);
  told.is_size_wrong = plan.hedging->is_size_wrong;
  for (const auto& node : where.computers()) {
    const auto* picture = picture_at(where, *node);
    if (picture == nullptr || balance_in(*picture) == nullptr)
      continue;
    told.balances.emplace_back(node->name(), *balance_in(*picture));
    const auto* book = pool::row_of(picture->instruments, conf::word_of(plan.hedging->target.venue));
    const auto table = book != nullptr ? (*book)->table() : nullptr;
    if (const auto* listed = table ? table->find(told.rule.to_instrument) : nullptr)
      told.target = *listed;
  }
  return told;
}

void count_hedge_hazards(world& where, named_counts& counts) {
  const auto* picture = picture_of(where);
  const auto* row = picture != nullptr ? balance_in(*picture) : nullptr;
  if (row == nullptr)
    return;
  counts["fills"] = row->fills;
  counts["hedge_orders"] = row->orders;
  counts["remainders"] = row->owed.is_zero() ? 0 : 1;
  for (const auto& each : where.computers().front()->told().of_cluster) {
    counts["owed_again"] += each.kind == pool::happened::cover_ended && !each.cause.empty() ? 1U : 0U;
    counts["alarms"] += each.kind == pool::happened::cover_failed ? 1U : 0U;
  }
  for (const auto& node : where.computers())
    for (const auto& each : node->told().of_cluster)
      counts["taken_over"] += each.kind == pool::happened::lost && each.subject.starts_with(target_pool) &&
                                      each.fields.at(1) != observe::kv("orders", 0U)
                                  ? 1U
                                  : 0U;
  for (const auto& [name, connection] : picture->tables().connections)
    for (const auto& one : picture->state.ledger(name)->latest_ended(connection.pool == target_pool ? SIZE_MAX : 0))
      counts["hedge_proven_absent"] +=
          static_cast<std::size_t>(std::ranges::count(one.attempts, orders::ending::absent, &orders::attempt::ending));
}

bool has_any(const limit_set& limits) {
  return !(limits.amount + limits.value + limits.position).is_zero();
}

} // namespace

void supply_hedge_marks(world& where, base::time_point at, std::string_view spared) {
  where.time().agenda().at(at, [&where, spared] {
    for (const auto& host : where.computers()) {
      if (host->node() == nullptr || host->is_frozen(where.time().now()))
        continue;
      const auto now = host->node()->world().home().timers().now().steady;
      auto& marks = host->node()->strategies().board()->marks();
      for (const auto& each : marks.wanted(now))
        if (each.second != spared)
          marks.set(each, hedge_mark_of(each.second), now);
    }
    supply_hedge_marks(where, where.time().now() + 500ms, spared);
  });
}

void hedge_load::start() {
  supply_hedge_marks(world_, world_.time().now() + plan_.hedging->marks_after, {});
  if (const auto& fault = plan_.hedging->late_list)
    strike_target(*fault);
}

bool hedge_load::set_limits() {
  const auto& limits = plan_.hedging->limits;
  if (!has_any(limits))
    return false;
  const auto in_time = [&where = world_, until = world_.time().now() + limits_within - 500ms,
                        has = has_limits_](const auto& answer) {
    *has = answer.is_done() && where.time().now() < until; // the other nodes have to read them too
  };
  change_rules(world_,
               risk::command::set_limits{
                   risk::pool_scope(target_pool), {}, {limits.amount, limits.value, limits.collar, limits.position}},
               in_time);
  return true;
}

void hedge_load::take(const hedge_step& step) {
  auto fault = step.fault;
  switch (step.kind) {
  case hedge_step_kind::halt:
    change_rules(world_, risk::command::halt{risk::pool_scope(target_pool)});
    world_.time().agenda().at(world_.time().now() + fault.lasts, [this] { lift_halt(); });
    break;
  case hedge_step_kind::change_order_max:
    change_order_max();
    break;
  case hedge_step_kind::executor_fault:
    fault.target = executor(world_);
    strike_(fault);
    break;
  case hedge_step_kind::target_fault:
    strike_target(fault);
  }
}

void hedge_load::strike_target(const fault_order& fault) {
  std::string trouble; // it may find nothing to strike
  exchange_desk second{[this](const sim::http_call& call) { return world_.second_exchange()->control(call); }};
  static_cast<void>(second.begin(fault, {}, trouble));
}

/// One change at a time: of two that widen one scope at once, the log refuses the second.
void hedge_load::resume() {
  const auto* picture = picture_of(world_);
  if (picture == nullptr) // no node can take it yet, and a halt may still wait for the majority
    world_.time().agenda().at(world_.time().now() + 1s, [this] { resume(); });
  if (picture == nullptr || !picture->tables().rules.limits().contains(risk::pool_scope(target_pool)))
    return lift_halt();
  lifted_us_ = lifted_us_.value_or(world_.age_us());
  change_rules(world_, risk::command::set_limits{.scope = risk::pool_scope(target_pool), .clears = true});
  // Under a halt no marker ends a doubt, so the run would wait in vain before it asks again.
  world_.time().agenda().at(world_.time().now() + 3s, [this] { lift_halt(); });
}

void hedge_load::lift_halt() {
  change_rules(world_, risk::command::resume{risk::pool_scope(target_pool)});
}

void hedge_load::change_order_max() {
  auto changed = plan_.world;
  changed.pool->rules.hedges.front().order_max = market_of(plan_.hedging->target).amount_of(base::numeric::whole(50));
  for (std::size_t place = 0; place < changed.nodes.size(); ++place)
    world_.time().agenda().at(
        world_.time().now() + 100ms * static_cast<int>(place),
        [&host = *world_.computers()[place],
         text = conf::print_config({node_config_of(changed, changed.nodes[place]), {}, {}}, false)] {
          if (host.node() != nullptr)
            host.node()->push(text);
        });
}

bool hedge_load::is_at_rest() const {
  return std::ranges::all_of(world_.computers(), [this](const auto& node) {
    const auto* picture = picture_at(world_, *node);
    const auto* row = picture != nullptr ? balance_in(*picture) : nullptr;
    return row != nullptr && row->open.empty() && picture->tables().pools.size() == 2;
  });
}

void hedge_load::record(run_history& into) const {
  const auto& target = plan_.hedging->target;
  into.hedges = {{read_audit(world_.second_exchange()->audit()), split_off_pool(into.written.told, target_pool),
                  bounds_on(conf::word_of(target.venue), target.query_lag, target.cancel_after)},
                 evidence(world_, plan_)};
  auto& told = into.hedges->told;
  if (const auto& limits = plan_.hedging->limits; *has_limits_)
    told.limits = {limits.amount, limits.value, limits.position, lifted_us_.value_or(told.rest_us)};
  count_hedge_hazards(world_, into.hazards);
  into.hazards["wrong_size_held"] = told.is_size_wrong ? into.hazards["alarms"] : 0;
  for (const auto& [id, order] : into.hedges->target.exchange.orders)
    into.hazards["hedges_at_limit"] += order.amount == told.limits.amount ? 1U : 0U;
}

} // namespace cafnode::chaos
