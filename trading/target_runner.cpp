#include "trading/target_runner.hpp"

#include "actors/orders/order_records.hpp"
#include "actors/orders/rollback_mark.hpp"
#include "actors/risk/account_board.hpp"
#include "actors/risk/rule_codec.hpp"
#include "actors/session/board.hpp"
#include "actors/session/cancel_tries.hpp"
#include "actors/session/messages.hpp"
#include "runtime/base/record_codec.hpp"
#include "runtime/observe/event_of.hpp"
#include "runtime/process/tell.hpp"
#include "trading/account_service.hpp"
#include "trading/answer_once.hpp"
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
  order.origin.request = wanted.request;
  order.purpose = orders::purpose::flatten;
  order.id_use = session::id_use::first;
  return order;
}

std::string_view pool_name_of(const guard_inputs& inputs, const session::connection_record& connection) {
  const std::string_view name = connection.name();
  return inputs.is_clustered ? orders::pool_of_connection(name) : name;
}

/// Of a session of that account on this node, also of a spare. One that is live comes first. Null: none is logged in.
caf::actor gate_of(const guard_inputs& inputs, const risk::holdings& held, const std::string& account) {
  auto connections = inputs.board->all();
  std::ranges::stable_partition(connections, &session::connection_record::is_live);
  for (const auto& connection : connections) {
    const auto is_of_account = [&, name = pool_name_of(inputs, *connection)](const risk::pool_holdings& pool) {
      return pool.account == account && (name == pool.name || name == pool.name + "-spare");
    };
    if (auto gate = std::ranges::any_of(held.pools, is_of_account) ? session::gate_that_cancels(*connection) : nullptr)
      return gate;
  }
  return nullptr;
}

/// The ledger of the pool's first connection takes it in later, whichever session has sent it.
venues::order_request lone_order_for(const risk::closing_order& wanted, std::int64_t at_ms, std::uint64_t salt) {
  venues::order_request order;
  order.instrument = wanted.place.second;
  order.side = wanted.side;
  order.amount = wanted.amount;
  order.price = wanted.price;
  order.tif = venues::time_in_force::immediate_or_cancel;
  order.reduce_only = true;
  order.label = orders::label_shape{wanted.place.first + "-1", "pool"}.write_closing(wanted.key, at_ms, salt);
  return order;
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
  for (auto& pool : held.pools) {
    if (auto reading = inputs_.strategies->board()->accounts().latest_positions(pool.account))
      held.readings.try_emplace(pool.account, std::move(*reading));
    if (!pool.alone)
      continue;
    pool.is_live = gate_of(inputs_, held, pool.account) != nullptr;
    // The stream may be late, so only a reading of this turn shows what the node before has closed.
    const auto* reading = risk::entry_of(held.readings, pool.account);
    if (pool.alone->has_turn &&
        (reading == nullptr || reading->asked_at < inputs_.clock->now().steady - pool.alone->turn_age)) {
      pool.alone->has_turn = false;
      ask_for({pool.account});
    }
  }
  return held;
}

void target_runner::ask_for(const std::set<std::string>& accounts) const {
  for (const auto& account : accounts)
    inputs_.strategies->board()->accounts().hurry(account);
}

void target_runner::expect(const risk::command::flatten& wanted, std::uint64_t after, base::moment now,
                           bool is_for_loss) {
  const auto& board = *inputs_.strategies->board();
  // A node that has not read the log yet cannot tell an old resume from a later one.
  const auto read = board.stream() ? board.rules()->version() : std::numeric_limits<std::uint64_t>::max();
  if (inputs_.is_clustered && !(is_for_loss && memory_.unlogged.contains(wanted.scope)))
    memory_.unlogged[wanted.scope] = {wanted, after, read, now.steady + request_max, nullptr, is_for_loss};
}

bool target_runner::may_judge_alone(const std::string& scope, base::moment now) const {
  const auto held = read();
  const auto quiet_ms = base::to_unix_ms(inputs_.strategies->board()->accounts().dated(now).wall - others_quiet_for);
  return std::ranges::all_of(held.pools, [&](const risk::pool_holdings& pool) {
    if (!risk::reaches(scope, pool.name) || pool.sizes.empty())
      return pool.alone.has_value();
    if (!pool.alone || pool.alone->others_traded_ms > quiet_ms)
      return false;
    if (!pool.alone->has_heard_all)
      ask_for({pool.account});
    const auto* reading = risk::entry_of(held.readings, pool.account);
    return pool.alone->has_heard_all ||
           (risk::is_confirmed_by(reading, held, pool) && now.steady - reading->asked_at < request_max);
  });
}

void target_runner::give_up(const std::string& scope, std::string_view why, base::moment now) const {
  if (inputs_.tell)
    inputs_.tell(observe::event_of(
        now, risk::happened::flatten_failed, scope,
        fmt::format("{} gives up a flatten that the log never had, since {}: look at the positions, and "
                    "resume or flatten again",
                    inputs_.node, why)));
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
    if (flatten.is_for_loss)
      continue;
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
  is_hurried_ = false;
  const auto is_left_to_others = [this](const auto& target) {
    return !is_mine(*target.second) && target.second->unpriced.empty() && inputs_.strategies->is_current();
  };
  if (const auto rules = inputs_.strategies->board()->rules();
      memory_.unlogged.empty() && std::ranges::all_of(rules->standing_targets(), is_left_to_others))
    return;
  const auto held = read();
  advance_unlogged(held, now);
  if (const auto* past = held.rules->unconfirmed_past(); past != nullptr && past->is_local)
    return; // these targets are suspended as soon as the rules have that halt
  for (const auto& [scope, rule] : held.rules->standing_targets()) {
    if (!is_mine(*rule) && held.is_current) {
      take_over(*rule, held, now);
      continue;
    }
    is_hurried_ = is_hurried_ || (held.is_current && !rule->is_overdue());
    auto& run = memory_.runs[rule->number] = runs[rule->number];
    run = run ? run : std::make_shared<target_memory::run>(risk::target_run{scope, now.steady});
    advance(run, *rule, held, now);
  }
}

/// A node that has the price goes on where another has none. Its orders find their way to a connection.
void target_runner::take_over(const risk::flatten_rule& rule, const risk::holdings& held, base::moment now) const {
  const auto can_close = [&, marks = inputs_.accounts->marks()](const risk::position_left& position) {
    const auto pool = std::ranges::find(held.pools, position.pool, &risk::pool_holdings::name);
    return pool != held.pools.end() && marks.fresh(pool->exchange, position.instrument) &&
           pool->rules_of(position.instrument) != nullptr;
  };
  if (std::ranges::count_if(rule.unpriced, can_close) != 0) // it asks for each price, so that all of them come
    write(risk::command::flatten_progress{rule.number, base::to_unix_ms(now.wall)});
}

void target_runner::advance_unlogged(const risk::holdings& held, base::moment now) {
  std::erase_if(memory_.unlogged, [&](const auto& each) {
    const auto* logged = risk::entry_of(held.rules->flattens(), each.first);
    const bool is_due = now.steady >= each.second.writes_from;
    if ((is_due && !held.rules->halts().contains(each.first)) || (each.second.is_for_loss && held.is_current) ||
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
    if (held.is_current)
      continue;
    advance_alone(flatten, held, now);
  }
}

void target_runner::advance_alone(target_memory::unlogged_flatten& flatten, const risk::holdings& held,
                                  base::moment now) {
  const auto& scope = flatten.wanted.scope;
  const auto dated_ms = base::to_unix_ms(inputs_.strategies->board()->accounts().dated(now).wall);
  const auto asked_ms = dated_ms - (base::to_unix_ms(now.wall) - flatten.wanted.at_ms);
  std::int64_t others_ms = 0;
  for (const auto& pool : held.pools)
    others_ms = std::max(others_ms, pool.alone && risk::reaches(scope, pool.name) ? pool.alone->others_traded_ms : 0);
  if (others_ms > asked_ms && !std::exchange(flatten.is_overtaken, true) && inputs_.tell)
    inputs_.tell(observe::event_of(now, risk::happened::flatten_failed, scope,
                                   inputs_.node + " reaches no master, and the other nodes trade on: flatten there"));
  if (flatten.is_overtaken || others_ms > dated_ms - others_quiet_for.count())
    return;
  if (!flatten.alone)
    flatten.alone = std::make_shared<target_memory::run>(risk::target_run{scope, now.steady, asked_ms});
  auto rule = risk::target_of(flatten.wanted, *held.rules);
  rule.is_automatic = flatten.is_for_loss;
  // What is outside is taken over once, so neither the log nor a restart gets that part of the request.
  rule.closes_account = rule.closes_account || flatten.alone->decisions.has_taken_alone();
  advance(flatten.alone, rule, held, now);
  flatten.wanted.closes_account = rule.closes_account && !flatten.alone->decisions.has_taken_alone();
}

void target_runner::advance(const std::shared_ptr<target_memory::run>& run, const risk::flatten_rule& rule,
                            const risk::holdings& held, base::moment now) {
  const auto now_ms = base::to_unix_ms(now.wall);
  // This dates the halt of a lease's end, and has every node say how far it has read.
  if (held.is_current && !std::exchange(run->is_announced, true) && !rule.stop)
    write(risk::command::flatten_progress{rule.number, now_ms});
  const auto marks = inputs_.accounts->marks();
  memory_.budget.best = marks.best;
  auto step = run->decisions.next(rule, held, marks.fresh, busy_, now.steady, memory_.budget);
  memory_.budget.best = nullptr;
  run->left = std::move(step.left);
  for (const auto& [pool, name] : step.cancels)
    inputs_.orders->cancel(pool, {.name = name, .note = std::string{step.notes[name]}}, request_max, ignore_outcome);
  for (const auto& order : step.orders)
    if (busy_.size() < closing_orders_max)
      send_order(order, rule.number, held, run);
  ask_for(step.readings);
  const bool has_news = step.is_over || (step.is_overdue && !rule.is_overdue()) ||
                        (inputs_.is_clustered && step.unpriced.size() != rule.unpriced.size());
  if (!held.is_current)
    return;
  for (auto& move : step.takeovers) {
    move.since_ms = move.at_ms = base::to_unix_ms(inputs_.strategies->board()->accounts().dated(now).wall);
    if (auto& due = run->takeovers_due[{move.account, move.instrument}]; now.steady >= due) {
      due = now.steady + request_max / 4;
      write(std::move(move));
    }
  }
  if (has_news && now.steady >= run->writes_from) {
    run->writes_from = now.steady + request_max / 4;
    write(risk::command::flatten_progress{rule.number, now_ms, step.is_over, run->left, step.is_overdue,
                                          std::move(step.unpriced)});
  }
}

void target_runner::send_order(const risk::closing_order& wanted, std::uint64_t number, const risk::holdings& held,
                               std::weak_ptr<target_memory::run> run) {
  using reason = session::refusal_reason;
  busy_.insert(wanted.place);
  auto finish = here_([this, run = std::move(run), place = wanted.place,
                       is_alone = !held.is_current](const session::order_outcome& said) {
    busy_.erase(place);
    const auto asker = run.lock();
    if (!asker)
      return;
    const auto now = inputs_.clock->now().steady;
    const bool is_unknown = !said.is_answered() || said.outcome == session::outcome::in_doubt;
    if (said.reason == reason::price_out_of_range)
      asker->decisions.narrow(place);
    asker->decisions.answered(place, said.is_done() ? "" : "its order has failed: " + said.text,
                              is_unknown || said.reason == reason::not_live || said.reason == reason::over_budget, now,
                              said.reason == reason::not_reducing);
    if (is_alone) // no ledger tells when it is over
      asker->decisions.await_reading(now + (is_unknown ? request_max : risk::target_run::pause_min));
  });
  const auto now = inputs_.strategies->board()->accounts().dated(inputs_.clock->now());
  const auto now_ms = base::to_unix_ms(now.wall);
  ++orders_sent_;
  if (held.is_current)
    return inputs_.orders->place(wanted.place.first,
                                 request_for(wanted, fmt::format("flatten-{}-{:x}-{}", number, now_ms, orders_sent_)),
                                 request_max, std::move(finish));
  const auto answer = std::make_shared<outcome_answer>(std::move(finish));
  answer->begin();
  const auto& pool = *std::ranges::find(held.pools, wanted.place.first, &risk::pool_holdings::name);
  if (!process::is_caller_fenced()) // else its successor closes the position
    process::tell_anonymous(
        gate_of(inputs_, held, pool.account),
        session::close_unlogged{lone_order_for(wanted, now_ms, std::hash<std::string>{}(inputs_.node) + orders_sent_),
                                [answer](const session::order_outcome& said) { answer->give(said); }});
}

void target_runner::watch_exits(const risk::holdings& with_stops, const risk::heard_marks& marks, base::moment now) {
  const auto with_all =
      risk::exit_watch::needs_all_orders(with_stops) ? inputs_.accounts->read(risk::which_orders::all) : nullptr;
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
  for (const auto& [pool, name, is_after_close] : step.silent)
    for (const auto& connection : inputs_.board->all())
      if (pool_name_of(inputs_, *connection) == pool && connection->is_live())
        process::tell_anonymous(connection->gate(), session::look_up_stop{name, is_after_close});
  for (const auto& resize : step.resizes)
    if (is_here(resize.pool) && resize.amount)
      inputs_.orders->edit(resize.pool, {resize.name, resize.amount, {}}, request_max, ignore_outcome);
    else if (is_here(resize.pool))
      inputs_.orders->cancel(resize.pool, {.name = resize.name, .note = std::string{risk::beyond_holder_note}},
                             request_max, ignore_outcome);
  const auto tell = [&](std::string_view kind, const risk::alert_condition& alert, std::string text) {
    if (inputs_.tell && alert.is_told_here)
      inputs_.tell(observe::event_of(now, kind, alert.subject, std::move(text)));
  };
  for (const auto& alert : step.alerts.raised)
    tell(alert.kind, alert, alert.text + alert.remedy);
  for (const auto& alert : step.alerts.cleared)
    tell(risk::happened::protection_restored, alert, "this is over: " + alert.text);
  inputs_.strategies->board()->publish_alerts(risk::happened::protection_missing,
                                              memory_.exits.alerts().texts_of(risk::happened::protection_missing));
}

} // namespace cafnode::trading
