#include "trading/own_rules.hpp"

#include "actors/orders/kept_ledger.hpp"
#include "actors/orders/order_stream.hpp"
#include "actors/orders/trading_thread.hpp"
#include "actors/risk/cancel_counts.hpp"
#include "actors/risk/noticed_copy.hpp"
#include "actors/risk/order_check.hpp"
#include "actors/session/messages.hpp"
#include "runtime/observe/event_of.hpp"
#include "runtime/observe/generated/event_fields.hpp"
#include "runtime/observe/log.hpp"
#include "runtime/process/tell.hpp"
#include "trading/held_orders.hpp"
#include "trading/profit_notes.hpp"

#include <span>
#include <stdexcept>

namespace cafnode::trading {

namespace {

using namespace std::chrono_literals;

const observe::channel own_rules_log{"orders"};

constexpr auto lease_tick = 50ms;
constexpr auto idle_tick = 400ms; // less than the shortest lease
constexpr auto sweep_every = 1s;  // for connections that were added with old orders

bool is_about_leases(const risk::command::any& what) {
  return std::holds_alternative<risk::command::hold_lease>(what) ||
         std::holds_alternative<risk::command::release_lease>(what);
}

/// Empty: the command is about no saved value.
std::string key_of_value(const risk::command::any& what) {
  const auto* saved = std::get_if<risk::command::save_value>(&what);
  const auto* cleared = std::get_if<risk::command::clear_value>(&what);
  return saved != nullptr ? saved->key : cleared != nullptr ? cleared->key : std::string{};
}

/// No lease outlives the process, but the next process has to know whom to flatten.
bool needs_storing(const risk::command::any& what, const risk::rule_book& rules) {
  return !is_about_leases(what) || std::ranges::any_of(rules.keys(), [](const auto& each) {
    return each.second.flatten_slippage && !each.second.is_revoked;
  });
}

/// For rules that cannot be read. No order may pass limits that nobody knows, but the node has to run for its cancels.
risk::rule_book halted_without_rules(const own_rules_inputs& inputs) {
  const std::string why = "the stored keys, limits and halts could not be read: set them again, then resume";
  own_rules_log.error("trading is halted, since " + why);
  risk::rule_book rules;
  const auto now_ms = base::to_unix_ms(inputs.clock->now().wall);
  rules.apply(risk::command::halt{std::string{risk::all_scope}, {risk::halt_mode::halted, true, why, now_ms}},
              inputs.node);
  return rules;
}

risk::cancel_counts cancel_forbidden_orders(const own_rules_inputs& inputs) {
  const auto rules = inputs.risk->rules();
  if (rules->halts().empty() && (inputs.is_clustered || (rules->keys().empty() && rules->positions().rows().empty())))
    return {};
  risk::cancel_counts counts;
  const auto cancel_in = [&](const orders::kept_ledger& ledger) {
    const std::string connection{ledger.connection()};
    const auto& book = ledger.book();
    const auto cancels = risk::forbidden_orders(*rules, connection, book);
    for (const auto& cancel : cancels)
      counts.add(*rules, connection, book.live().at(cancel.intent));
    for (const auto& cancel : cancels)
      ledger.cancel(cancel.intent, cancel.note);
    return !cancels.empty();
  };
  for (const auto& connection : inputs.board->all())
    if (const auto ledger = is_of_pool(*connection) ? nullptr : connection->orders(); ledger && cancel_in(*ledger))
      if (const auto gate = connection->gate()) // without one, the relay sends the cancels
        process::tell_anonymous(gate, session::cancels_written{});
  if (inputs.records)
    for (const auto& ledger : deserted_ledgers(*inputs.records, *inputs.board))
      cancel_in(*ledger);
  return counts;
}

/// A connection goes live only after its search at the exchange.
void confirm_if_searched(orders::order_records& records, const session::board& board) {
  if (records.note(orders::unconfirmed_log_note).empty())
    return;
  const auto connections = board.all();
  if (!connections.empty() &&
      std::ranges::all_of(connections, [](const auto& connection) { return connection->counters.lives != 0; }))
    records.write_note(std::string{orders::unconfirmed_log_note}, {});
}

} // namespace

own_rules::own_rules(own_rules_inputs inputs)
    : inputs_{std::move(inputs)},
      records_{inputs_.records ? inputs_.records
                               : std::make_shared<orders::order_records>(std::make_unique<orders::ledger_archive>())} {
  if (inputs_.is_clustered)
    inputs_.risk->join_cluster();
  auto stored = notes_.read();
  rules_ = stored ? std::move(*stored) : halted_without_rules(inputs_);
  if (!inputs_.is_clustered && inputs_.records)
    open_positions();
  // The restart would turn the copy's leases into flattens. The first tick clears the note.
  if (auto halt = risk::halt_for_copy(*records_, base::to_unix_ms(inputs_.clock->now().wall))) {
    halt->rule.is_local = inputs_.is_clustered;
    rules_.apply(*halt, inputs_.node);
  }
  if (!inputs_.is_clustered && notes_.is_empty() && orders::follows_lost_journal(*records_))
    rules_.apply(risk::halt_for_past("this node has lost its earlier state, with its limits and halts", 1,
                                     base::to_unix_ms(inputs_.clock->now().wall)),
                 inputs_.node);
  if (!inputs_.is_clustered && rules_.version() != 0) {
    rules_.restart();
    notes_.write(rules_);
  }
  inputs_.risk->publish(rules_);
  for (const auto& [scope, halt] : rules_.halts())
    if (halt.is_local)
      inputs_.risk->halt_here(scope, halt);
}

void own_rules::open_positions() {
  auto& records = *inputs_.records;
  risk::set_transfers(records.positions(), rules_);
  profits_ = std::make_shared<profit_notes>(records);
  records.on_fill([profits = profits_, &positions = records.positions()](
                      std::string_view connection, std::string_view key, const orders::told_fill& fill) {
    auto& book = profits->book_of(connection);
    risk::book_fill(book, positions, connection, key, fill);
    book.last_fill = fill.number;
  });
  records.publish_orders();
  records.stream()->use_id(static_cast<std::uint64_t>(base::to_unix_ms(inputs_.clock->now().wall)));
  if (risk::has_read_only_key(rules_))
    records.stream()->include_all_orders({});
  inputs_.risk->publish(records.stream());
}

const risk::profit_book* own_rules::profits_of(std::string_view connection) const {
  return profits_ ? &profits_->book_of(connection) : nullptr;
}

risk::trading_state own_rules::state() {
  return {rules_, *records_,
          [this](const std::string& connection) { return profits_ ? &profits_->book_of(connection) : nullptr; }};
}

void own_rules::book(const std::string& connection, const std::vector<risk::command::any>& bookings) {
  if (!profits_)
    return;
  for (const auto& booking : bookings)
    state().apply(booking, inputs_.node);
  profits_->store(connection);
  static_cast<void>(records_->sync_notes());
}

risk::rule_result own_rules::apply(const risk::command::any& what) {
  unstored pending;
  auto result = apply(what, pending);
  if (result.refusal.empty())
    store_and_publish(pending);
  return result;
}

risk::rule_result own_rules::apply(const risk::command::any& what, unstored& pending) {
  const auto last_position = rules_.positions().last();
  auto result = state().apply(what, inputs_.node);
  if (!result.refusal.empty())
    return result;
  if (rules_.positions().last() != last_position || std::holds_alternative<risk::command::pool_replaced>(what))
    for (const auto& connection : risk::pools_of_position(what))
      pending.profits.emplace(connection);
  if (auto key = key_of_value(what); !key.empty())
    pending.values.insert(std::move(key));
  else
    pending.has_rules = pending.has_rules || needs_storing(what, rules_);
  pending.news.insert(pending.news.end(), result.news.begin(), result.news.end());
  return result;
}

void own_rules::store_and_publish(const unstored& pending) {
  if (profits_)
    for (const auto& connection : pending.profits)
      profits_->store(connection);
  if (pending.has_rules)
    notes_.write(rules_);
  for (const auto& key : pending.values)
    notes_.write_saved_value(rules_, key);
  if (const auto& stream = records_->stream(); stream && !stream->has_all_orders() && risk::has_read_only_key(rules_))
    stream->include_all_orders(records_->opened());
  inputs_.risk->publish(rules_);
  const auto counts = pending.news.empty() ? risk::cancel_counts{} : cancel_forbidden_orders(inputs_);
  for (const auto& each : pending.news)
    if (inputs_.tell)
      inputs_.tell(observe::event_of(inputs_.clock->now(), each.kind, each.subject, each.cause,
                                     event_fields::halted{.orders_cancelled = counts.of(each)}));
}

void own_rules::change(const risk::command::any& what, const session::on_outcome& finish) {
  auto result = apply(what);
  const auto& records = inputs_.records;
  if (!result.refusal.empty())
    return finish(session::refusal_of(session::refusal_reason::none, std::move(result.refusal)));
  if (!records || is_about_leases(what))
    return finish(session::as_done());
  if (const auto trouble = records->trouble(); !trouble.empty())
    return finish(session::failure_of(session::request_end::unknown, session::refusal_reason::not_durable,
                                      "the change holds now, but a restart may undo it: " + trouble));
  records->when_synced(records->sync_notes(),
                       [finish] { orders::post_to_trading_thread([finish] { finish(session::as_done()); }); });
}

void own_rules::follow() {
  const auto halts = inputs_.risk->rules()->only_halts();
  if ((halts.version() != 0 || !notes_.is_empty()) && notes_.write(halts)) {
    cancel_forbidden_orders(inputs_);
    if (inputs_.records)
      static_cast<void>(inputs_.records->sync_notes());
  }
}

void own_rules::end_leases() {
  if (const auto leases = rules_.leases(); !inputs_.is_clustered)
    for (const auto& [number, lease] : leases)
      static_cast<void>(apply(risk::command::release_lease{number}));
}

/// A chain expires at once. The rules are stored and copied as a whole, so reports go together, but cancels must not
/// wait for all of them.
bool own_rules::apply_position_reports() {
  constexpr std::size_t reports_at_once = 64;
  const auto reports = inputs_.risk->position_reports();
  const auto count = std::min(reports.size(), reports_at_once);
  if (count == 0)
    return false;
  unstored pending;
  for (const auto& each : std::span{reports}.first(count))
    static_cast<void>(apply(each, pending));
  store_and_publish(pending);
  inputs_.risk->drop_position_reports(count);
  if (inputs_.records)
    static_cast<void>(inputs_.records->sync_notes());
  return count < reports.size();
}

/// Whoever notices a copy halts on the board at once. The note goes only after the journal has that halt.
void own_rules::store_halt_for_copy() {
  if (records_->note(orders::noticed_copy_note).empty())
    return;
  const auto halts = inputs_.risk->local_halts();
  if (inputs_.is_clustered)
    follow();
  else
    for (const auto& [scope, halt] : halts) {
      static_cast<void>(apply(risk::command::halt{scope, halt, 0}));
      inputs_.risk->drop_local_halt(scope);
    }
  records_->write_note(std::string{orders::noticed_copy_note}, {});
}

/// The gates have the rules at once, so only requests that are sent can be late.
void own_rules::pass_keys(base::time_point now) {
  const auto is_quiet = [this](const std::string& key) {
    return std::ranges::none_of(
        records_->opened(), [&key](const auto& ledger) { return risk::has_request_under_way(ledger->book(), key, 0); });
  };
  for (const auto& decided : keys_.decide(rules_, {.is_quiet = is_quiet}, now))
    static_cast<void>(apply(decided));
}

base::duration own_rules::tick() {
  const auto now = inputs_.clock->now().steady;
  store_halt_for_copy();
  if (!inputs_.is_clustered)
    for (const auto& each : inputs_.risk->leases().due(rules_, inputs_.node, now))
      static_cast<void>(apply(each));
  if (!inputs_.is_clustered)
    pass_keys(now);
  const bool has_more_reports = !inputs_.is_clustered && apply_position_reports();
  if (!inputs_.is_clustered)
    for (auto& report : inputs_.risk->take_outside_reports(now))
      if (!apply(std::move(report)).changes.empty() && inputs_.records)
        static_cast<void>(inputs_.records->sync_notes());
  if (now >= sweep_due_) {
    sweep_due_ = now + sweep_every;
    cancel_forbidden_orders(inputs_);
    if (!inputs_.is_clustered)
      confirm_if_searched(*records_, *inputs_.board);
    if (profits_)
      profits_->store_overdue();
  }
  const bool is_relaying = relay_.tick(*records_, *inputs_.board, now);
  return has_more_reports                                                    ? 1ms
         : rules_.leases().empty() && rules_.lines().empty() && !is_relaying ? idle_tick
                                                                             : lease_tick;
}

} // namespace cafnode::trading
