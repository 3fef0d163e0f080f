#include "trading/target_runner.hpp"

#include "actors/orders/order_records.hpp"
#include "actors/orders/rollback_mark.hpp"
#include "actors/risk/account_board.hpp"
#include "actors/risk/rule_codec.hpp"
#include "actors/session/board.hpp"
#include "actors/session/cancel_tries.hpp"
#include "actors/session/messages.hpp"
#include "runtime/base/record_codec.hpp"
#include "runtime/process/tell.hpp"
#include "trading/account_service.hpp"
#include "trading/order_service.hpp"
#include "trading/strategy_service.hpp"

#include <fmt/format.h>

namespace cafnode::trading {

namespace {

constexpr auto stop_slippage = base::numeric::whole(1); // percent, for each try

constexpr std::string_view flattens_note = "unlogged flattens";

void ignore_outcome(const session::order_outcome& /*outcome*/) {}

session::place_order request_for(const risk::closing_order& wanted, const std::string& id) {
  session::place_order order;
  order.id = wanted.key.empty() ? id : orders::keyed_id(id, wanted.key);
  order.instrument = wanted.place.second;
  order.side = wanted.side;
  order.amount = wanted.amount;
  order.price = wanted.price;
  order.tif = venues::time_in_force::immediate_or_cancel;
  order.reduce_only = wanted.is_reduce_only;
  order.origin.key = wanted.key;
  order.purpose = orders::purpose::flatten;
  order.id_use = session::id_use::first;
  return order;
}

bool lacks_market_data(const risk::position_left& position) {
  return position.why == risk::no_mark_text || position.why == risk::no_instrument_text;
}

bool lacks_price(const risk::flatten_rule& rule) {
  return std::ranges::any_of(rule.left, lacks_market_data);
}

std::string_view pool_name_of(const guard_inputs& inputs, const session::connection_record& connection) {
  const std::string_view name = connection.name();
  return inputs.is_clustered ? orders::pool_of_connection(name) : name;
}

/// By account, a gate of this node whose connection is live, or else logged in.
std::map<std::string, caf::actor> live_gates(const guard_inputs& inputs, const risk::holdings& held) {
  std::map<std::string, caf::actor> gates;
  auto connections = inputs.board->all();
  std::ranges::stable_partition(connections, &session::connection_record::is_live);
  for (const auto& connection : connections) {
    const auto pool = std::ranges::find(held.pools, pool_name_of(inputs, *connection), &risk::pool_holdings::name);
    if (auto gate = pool != held.pools.end() ? session::gate_that_cancels(*connection) : caf::actor{})
      gates.try_emplace(pool->account, std::move(gate));
  }
  return gates;
}

} // namespace

void target_runner::write(risk::command::any what) const {
  inputs_.strategies->change(std::move(what), request_max, ignore_outcome);
}

bool target_runner::is_mine(const risk::flatten_rule& rule) const {
  return !inputs_.is_clustered || rule.node == inputs_.node;
}

risk::holdings target_runner::read() const {
  auto held = *inputs_.accounts->read(risk::which_orders::all);
  for (const auto& pool : held.pools)
    if (auto reading = inputs_.strategies->board()->accounts().latest_positions(pool.account))
      held.readings.try_emplace(pool.account, std::move(*reading));
  return held;
}

void target_runner::ask_for(const std::set<std::string>& accounts) const {
  for (const auto& account : accounts)
    inputs_.strategies->board()->accounts().hurry(account);
}

void target_runner::expect(const risk::command::flatten& wanted, std::uint64_t after, base::moment now) {
  const auto& board = *inputs_.strategies->board();
  // A node that has not read the log yet cannot tell an old resume from a later one.
  const auto read = board.stream() ? board.rules()->version() : std::numeric_limits<std::uint64_t>::max();
  if (inputs_.is_clustered)
    memory_.unlogged.insert_or_assign(wanted.scope,
                                      target_memory::unlogged_flatten{wanted, after, read, now.steady + request_max});
}

void target_runner::give_up(const std::string& scope, std::string_view why, base::moment now) const {
  if (inputs_.tell)
    inputs_.tell({0,
                  now,
                  std::string{risk::happened::flatten_failed},
                  scope,
                  fmt::format("{} gives up a flatten that the log never had, since {}: look at the positions, and "
                              "resume or flatten again",
                              inputs_.node, why),
                  {},
                  {}});
}

void target_runner::recall_unlogged(base::moment now) {
  stored_ = inputs_.notes ? inputs_.notes->note(flattens_note) : std::string{};
  std::vector<std::string> commands;
  std::vector<std::uint64_t> afters;
  std::vector<std::uint64_t> reads;
  base::record_reader{stored_}(commands, afters, reads);
  for (std::size_t place = 0; place < std::min({commands.size(), afters.size(), reads.size()}); ++place) {
    const auto command = risk::read_command(commands[place]);
    const auto* wanted = command ? std::get_if<risk::command::flatten>(&*command) : nullptr;
    if (wanted == nullptr || memory_.unlogged.contains(wanted->scope))
      continue;
    if (wanted->at_ms <= orders::rolled_back_ms(*inputs_.notes))
      give_up(wanted->scope, "it is from a backup or a copy of the state", now);
    else if (wanted->at_ms >= base::to_unix_ms(now.wall - recalled_within))
      memory_.unlogged[wanted->scope] = {*wanted, afters[place], reads[place], now.steady + request_max};
    else
      give_up(wanted->scope, fmt::format("it is over {} minutes old", recalled_within.count()), now);
  }
}

void target_runner::store_unlogged() {
  std::vector<std::string> commands;
  std::vector<std::uint64_t> afters;
  std::vector<std::uint64_t> reads;
  for (const auto& [scope, flatten] : memory_.unlogged) {
    commands.push_back(risk::written(flatten.wanted));
    afters.push_back(flatten.after);
    reads.push_back(flatten.read);
  }
  std::string note;
  if (!commands.empty())
    base::record_writer{note}(commands, afters, reads);
  if (!inputs_.notes || std::exchange(stored_, note) == note)
    return;
  inputs_.notes->write_note(std::string{flattens_note}, std::move(note));
  static_cast<void>(inputs_.notes->sync_notes());
}

void target_runner::advance(base::moment now) {
  store_unlogged();
  auto runs = std::exchange(memory_.runs, {});
  auto accounts = std::exchange(memory_.accounts, {});
  is_hurried_ = false;
  if (const auto rules = inputs_.strategies->board()->rules();
      memory_.unlogged.empty() && std::ranges::none_of(rules->standing_targets(), [this](const auto& target) {
        return is_mine(*target.second) || target.second->closes_account || lacks_price(*target.second);
      }))
    return;
  const auto held = read();
  advance_unlogged(held, now);
  if (const auto* past = held.rules->unconfirmed_past(); past != nullptr && past->is_local)
    return; // these targets are suspended as soon as the rules have that halt
  for (const auto& [scope, rule] : held.rules->standing_targets()) {
    if (is_mine(*rule)) {
      is_hurried_ = is_hurried_ || !rule->is_overdue();
      memory_.runs.insert(runs.extract(rule->number));
      auto& run = memory_.runs.try_emplace(rule->number, target_memory::run{{scope, now.steady}}).first->second;
      advance(run, *rule, held, now);
    }
    if (!is_mine(*rule) && lacks_price(*rule))
      take_over(*rule, held, now);
    if (rule->closes_account) {
      memory_.accounts.insert(accounts.extract(rule->number));
      auto& closing = memory_.accounts.try_emplace(rule->number, scope, rule->slippage, true, now.steady).first->second;
      if (held.is_current) // else it may have been resumed since
        advance(closing, held, now);
    }
  }
}

/// A node that trades in the pool and has the price goes on where another has none.
void target_runner::take_over(const risk::flatten_rule& rule, const risk::holdings& held, base::moment now) const {
  const auto marks = inputs_.accounts->marks();
  auto left = rule.left;
  bool can_close = false;
  for (auto& position : left)
    if (lacks_market_data(position)) {
      const auto pool = std::ranges::find(held.pools, position.pool, &risk::pool_holdings::name);
      can_close |= pool != held.pools.end() && pool->is_here && marks.fresh(pool->exchange, position.instrument);
      position.why = fmt::format("{} had no market data, and {} goes on", rule.node, inputs_.node);
    }
  if (can_close && held.is_current)
    write(risk::command::flatten_progress{rule.number, base::to_unix_ms(now.wall), false, std::move(left), true});
}

void target_runner::advance_unlogged(const risk::holdings& held, base::moment now) {
  std::erase_if(memory_.unlogged, [&](const auto& each) {
    const auto* logged = risk::entry_of(held.rules->flattens(), each.first);
    const bool is_due = now.steady >= each.second.writes_from;
    if ((is_due && !held.rules->halts().contains(each.first)) ||
        (logged != nullptr && logged->number > each.second.after))
      return true;
    const bool is_overtaken = is_due && held.rules->is_resumed_after(each.first, each.second.read);
    if (is_overtaken)
      give_up(each.first, "somebody has resumed after it", now);
    return is_overtaken;
  });
  for (auto& [scope, flatten] : memory_.unlogged) {
    if (held.is_current && now.steady >= flatten.writes_from) {
      flatten.writes_from = now.steady + request_max;
      write(flatten.wanted);
    }
    if (held.is_current || !risk::key_in(scope).empty())
      continue;
    if (!flatten.closing)
      flatten.closing.emplace(scope, flatten.wanted.slippage, flatten.wanted.closes_account, now.steady);
    advance(*flatten.closing, held, now);
  }
}

void target_runner::advance(risk::account_close& closing, const risk::holdings& held, base::moment now) const {
  auto gates = live_gates(inputs_, held);
  // With a log, one node is enough: that of the account's first connection.
  std::erase_if(gates, [&held](const auto& each) {
    const auto first = std::ranges::find_if(
        held.pools, [&each](const auto& pool) { return pool.account == each.first && !pool.is_retired; });
    return first == held.pools.end() || (held.is_current && !first->is_here);
  });
  std::set<std::string> accounts;
  for (const auto& [account, gate] : gates)
    accounts.insert(account);
  const auto step = closing.next(held, accounts, inputs_.accounts->marks().fresh, now.steady);
  if (process::is_caller_fenced()) // its successor closes the account
    return;
  for (const auto& order : step.orders)
    process::tell_anonymous(
        gates.at(std::ranges::find(held.pools, order.place.first, &risk::pool_holdings::name)->account),
        session::close_unlogged{order.place.second, order.side, order.amount, order.price});
  ask_for(step.readings);
}

void target_runner::advance(target_memory::run& run, const risk::flatten_rule& rule, const risk::holdings& held,
                            base::moment now) {
  const auto now_ms = base::to_unix_ms(now.wall);
  // This dates the halt of a lease's end, and has every node say how far it has read.
  if (!std::exchange(run.is_announced, true) && !rule.stop)
    write(risk::command::flatten_progress{rule.number, now_ms});
  auto step = run.decisions.next(rule, held, inputs_.accounts->marks().fresh, busy_, now.steady);
  run.left = std::move(step.left);
  for (const auto& [pool, name] : step.cancels)
    inputs_.orders->cancel(
        pool, {.name = name, .note = std::string{step.in_the_way.contains(name) ? risk::in_the_way_note : ""}},
        request_max, ignore_outcome);
  for (const auto& order : step.orders)
    if (busy_.size() < closing_orders_max)
      send_order(order, rule.number, fmt::format("flatten-{}-{:x}-{}", rule.number, now_ms, ++orders_sent_));
  ask_for(step.readings);
  if (step.kept && !step.is_over && now.steady >= run.kept_from) {
    run.kept_from = now.steady + request_max / 4;
    auto rest = *rule.stop;
    rest.kept = *step.kept;
    write(risk::command::close_for_stop{std::move(rest), rule.slippage});
  }
  const bool has_news = step.is_over || (step.is_overdue && !rule.is_overdue());
  if (has_news && now.steady >= run.writes_from) {
    run.writes_from = now.steady + request_max / 4;
    write(risk::command::flatten_progress{rule.number, now_ms, step.is_over, run.left, !step.is_over});
  }
}

void target_runner::send_order(const risk::closing_order& wanted, std::uint64_t number, const std::string& id) {
  using reason = session::refusal_reason;
  busy_.insert(wanted.place);
  inputs_.orders->place(wanted.place.first, request_for(wanted, id), request_max,
                        here_([this, number, place = wanted.place](const session::order_outcome& said) {
                          busy_.erase(place);
                          const bool is_outage = !said.is_answered() || said.outcome == session::outcome::in_doubt ||
                                                 said.reason == reason::not_live || said.reason == reason::over_budget;
                          const auto run = memory_.runs.find(number);
                          if (run == memory_.runs.end())
                            return;
                          if (said.reason == reason::price_out_of_range)
                            run->second.decisions.narrow(place);
                          run->second.decisions.answered(place,
                                                         said.is_done() ? "" : "its order has failed: " + said.text,
                                                         is_outage, inputs_.clock->now().steady);
                        }));
}

void target_runner::watch_exits(const risk::holdings& with_stops, const risk::heard_marks& marks, base::moment now) {
  const auto with_all =
      memory_.exits.needs_all_orders(with_stops) ? inputs_.accounts->read(risk::which_orders::all) : nullptr;
  const auto& held = with_all ? *with_all : with_stops;
  if (!held.is_current) // what was found stands
    return;
  const auto step = memory_.exits.next(held, marks.fresh,
                                       std::bind_front(&account_service::traded_after, inputs_.accounts.get()), now);
  // Every node knows the state, and the one with the pool's first connection acts on it.
  const auto is_here = [&held](const std::string& name) {
    const auto pool = std::ranges::find(held.pools, name, &risk::pool_holdings::name);
    return pool != held.pools.end() && pool->is_here;
  };
  for (const auto& rest : step.rests)
    if (is_here(rest.pool))
      write(risk::command::close_for_stop{rest, stop_slippage});
  for (const auto& [pool, name] : step.silent)
    for (const auto& connection : inputs_.board->all())
      if (pool_name_of(inputs_, *connection) == pool && connection->is_live())
        process::tell_anonymous(connection->gate(), session::look_up_stop{name});
  for (const auto& resize : step.resizes)
    if (is_here(resize.pool) && resize.amount)
      inputs_.orders->edit(resize.pool, {resize.name, resize.amount, {}}, request_max, ignore_outcome);
    else if (is_here(resize.pool))
      inputs_.orders->cancel(resize.pool, {resize.name}, request_max, ignore_outcome);
  const auto tell = [&](std::string_view kind, const risk::alert_condition& alert, std::string text) {
    if (inputs_.tell && alert.is_told_here)
      inputs_.tell({0, now, std::string{kind}, alert.subject, std::move(text), {}, {}});
  };
  for (const auto& alert : step.alerts.raised)
    tell(alert.kind, alert, alert.text + alert.remedy);
  for (const auto& alert : step.alerts.cleared)
    tell(risk::happened::protection_restored, alert, "this is over: " + alert.text);
  inputs_.strategies->board()->publish_alerts(risk::happened::protection_missing,
                                              memory_.exits.alerts().texts_of(risk::happened::protection_missing));
}

} // namespace cafnode::trading
