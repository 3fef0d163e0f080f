// Ledgers, the ids of users, and cover.
#include "actors/orders/order_stream.hpp"
#include "actors/orders/rollback.hpp"
#include "actors/pool/state/claim_editor.hpp"
#include "actors/pool/state/hedge_book.hpp"
#include "actors/pool/state/pool_state.hpp"
#include "actors/pool/state/reserve_book.hpp"
#include "actors/risk/cancel_counts.hpp"
#include "actors/risk/reserve_rules.hpp"
#include "actors/risk/rule_codec.hpp"
#include "actors/risk/trading_state.hpp"
#include "runtime/base/points.hpp"
#include "runtime/observe/generated/event_fields.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::pool {

namespace {

/// The user's id that a command gives to an order; null: none.
std::string* id_in(orders::command::any& what) {
  if (auto* placed = std::get_if<orders::command::place>(&what))
    return &placed->id;
  if (auto* ahead = std::get_if<orders::command::place_ahead>(&what))
    return &ahead->what.id;
  auto* named = std::get_if<orders::command::named>(&what);
  return named != nullptr ? &named->id : nullptr;
}

/// Null: it is no new order.
const orders::command::place* placement_in(const orders::command::any& what) {
  const auto* ahead = std::get_if<orders::command::place_ahead>(&what);
  return ahead != nullptr ? &ahead->what : std::get_if<orders::command::place>(&what);
}

/// Whether a lost home may have traded with orders that the log does not have yet.
bool may_lack_fills(const pool_tables& tables, const std::string& pool) {
  const auto* spec = tables.spec_named(pool);
  return spec != nullptr && is_direct(*spec) && std::ranges::any_of(tables.connections, [&pool](const auto& each) {
           return each.second.pool == pool && !each.second.unswept.instruments.empty();
         });
}

/// Null: it is no order or edit of a home.
const orders::command::block_use* block_use_in(const orders::command::any& what) {
  const auto* placed = placement_in(what);
  const auto* edit = std::get_if<orders::command::edit>(&what);
  const auto* block = placed != nullptr ? &placed->block : edit != nullptr ? &edit->block : nullptr;
  return block != nullptr && *block ? &**block : nullptr;
}

/// Whether a lost order is to be placed again with more than it had.
bool has_grown(const orders::intent* lost) {
  return lost != nullptr && lost->remainder() > lost->latest().report.amount - lost->latest().report.filled;
}

/// What takes a position of that size away; short is negative.
orders::order_terms against(const std::string& instrument, base::numeric size) {
  orders::order_terms terms;
  terms.instrument = instrument;
  terms.side = size > base::numeric{} ? venues::side::sell : venues::side::buy;
  terms.amount = std::max(size, -size);
  terms.reduce_only = true;
  terms.purpose = orders::purpose::hedge;
  return terms;
}

std::string remainder_key(const orders::order_terms& terms) {
  return (terms.side == venues::side::buy ? "buy " : "sell ") + terms.instrument;
}

/// What earlier cover has left on that side of the instrument. It is the caller's from now on.
base::numeric take_remainder(pool_row& pool, const orders::order_terms& terms) {
  const auto taken = pool.cover_remainders.extract(remainder_key(terms));
  return taken ? taken.mapped() : base::numeric{};
}

std::string cover_words(const orders::order_terms& terms) {
  return fmt::format("{} {} {}", terms.side == venues::side::buy ? "buy" : "sell", terms.amount.to_string(),
                     terms.instrument);
}

/// Orders that left ahead of the log may be found only after the halt, or after its resume.
void halt_blocks(pool_tables& tables, const std::string& scope) {
  if (tables.rules.halts().at(scope).keeps_orders)
    return;
  for (auto& [name, row] : tables.connections)
    if (scope == risk::all_scope || scope == risk::pool_scope(row.pool))
      row.halted_until_ms = std::max({row.halted_until_ms, row.said.block.until_ms, row.unswept.until_ms});
}

/// Whether a new owner has found this order, which its lost node sent before a halt.
bool is_halted_stray(const connection_row& row, const orders::intent* one) {
  return one != nullptr && one->is_wanted && one->number > row.planned && !row.unswept.instruments.empty() &&
         row.halted_until_ms != 0 && row.unswept.from_ms <= row.halted_until_ms;
}

/// An order that the sweep has found only after a loss took it. A repeated request would place it again.
std::optional<orders::intent> lost_stray(const connection_row& row, const orders::ledger& book, std::uint64_t number) {
  if (row.unswept.instruments.empty() || row.halted_until_ms == 0 || book.live().contains(number))
    return std::nullopt;
  auto order = book.find(number);
  const bool is_lost = order && order->latest().report.cause() == venues::cancel_cause::connection_lost;
  return is_lost && !order->note.starts_with(orders::lost_note) ? order : std::nullopt;
}

/// The lost entries may have revoked a key, lowered a limit or ended a flatten.
risk::rule_result halt_old_log(pool_tables& tables, const verdicts& rules, const std::string& sender,
                               std::string reason) {
  if (!rules.halts_old_log())
    return {};
  return tables.rules.apply(risk::halt_for_past(std::move(reason), tables.revision, 0), sender);
}

/// A log that has lost entries counts only the orders from before, so a count of 0 must not read as "nothing is lost".
std::string with_unknown_orders(const std::string& cause, std::size_t known) {
  return known != 0 ? cause : cause + ". It has no live order of this pool, but lacks any that was placed later";
}

void track_alarms(connection_row& row, const orders::command::any& what) {
  using orders::command::alarm_found;
  if (const auto* found = std::get_if<alarm_found>(&what);
      found != nullptr && row.alarms.size() < pool_state::alarms_max)
    row.alarms.push_back(*found);
  if (const auto* raised = std::get_if<orders::command::alarm_raised>(&what))
    if (const auto alarm = std::ranges::find(row.alarms, raised->label, &alarm_found::label); alarm != row.alarms.end())
      row.alarms.erase(alarm);
}

} // namespace

orders::applied pool_state::change(const std::string& connection, const orders::command::any& what) {
  auto& kept = shelf_->ledgers.at(connection);
  if (const auto* mark = std::get_if<orders::command::unwanted>(&what))
    if (const auto* one = row_of(kept.book().live(), mark->intent);
        one != nullptr && one->is_wanted && one->latest().is_known() && orders::may_live(*one))
      news_.unwanted.emplace_back(connection, mark->intent);
  const auto& row = is_.connections.at(connection);
  stream()->use_version({row.epoch, row.records});
  const auto live_before = kept.book().live().size();
  auto done = kept.apply(what);
  shelf_->live_orders.at(row.pool) += kept.book().live().size() - live_before;
  stream()->use_version({});
  if (done.fill) {
    const auto order = kept.book().peek(done.intent);
    risk::book_fill(is_.pools.at(row.pool).profits, shelf_->records->positions(), row.pool,
                    order ? std::string_view{order->origin.key} : std::string_view{}, *done.fill);
  }
  static_cast<void>(kept.take_touched());
  return done;
}

void pool_state::take(const command::record& what) {
  auto* row = own(what.connection, what.epoch);
  if (row == nullptr)
    return;
  orders::command::any wanted;
  if (!orders::command::read_from(what.bytes, wanted)) {
    set_aside(row->pool, "a record of " + what.connection + " cannot be read");
    return end_epoch(what.connection);
  }
  row->records = what.number;
  if (const auto* mark = std::get_if<orders::command::unwanted>(&wanted); mark && mark->note == orders::rollback_note)
    take_rollback(*row, mark->intent);
  track_alarms(*row, wanted);
  take_request(*row, what, wanted);
}

/// Claims the id that the command gives, if it can.
bool pool_state::is_id_refused(const connection_row& row, const std::string& connection, orders::command::any& what) {
  const auto* id = id_in(what);
  if (id == nullptr)
    return false;
  const auto* placed = placement_in(what);
  if (placed != nullptr && !placed->is_first && row.number != home_number &&
      is_.has_ids_at_home(row.pool, placed->origin.key))
    return true;
  return (!verdicts_->may_claim(*this, is_, row.pool, *id) || !claim(row.pool, *id, {connection})) &&
         !CAFNODE_MUTANT(id_unclaimed);
}

/// An order under an id that is taken is written down all the same, as one that nobody wants: its sender has given it a
/// number, and counts on from there.
void pool_state::take_request(connection_row& row, const command::record& from, orders::command::any& wanted) {
  const auto& connection = from.connection;
  const auto& book = shelf_->ledgers.at(connection).book();
  const auto* block = block_use_in(wanted);
  const bool is_sent = std::holds_alternative<orders::command::place_ahead>(wanted);
  const bool is_edit = std::holds_alternative<orders::command::edit>(wanted);
  const bool is_taken = is_id_refused(row, connection, wanted);
  if (is_taken && !is_sent)
    id_in(wanted)->clear();
  auto request = is_.rules.version() == 0 || is_taken ? std::nullopt : risk::request_in(row.pool, book, wanted);
  const auto* again = std::get_if<orders::command::place_again>(&wanted);
  // What a restoration takes was counted before the reserves were granted.
  if (request && (again == nullptr || has_grown(row_of(book.live(), again->intent))))
    request->reserved = [this, &row, block](const risk::reserve& limit) {
      // The home counts this request against its standing reserve, so that one does not stand in its way.
      const auto own = block != nullptr ? risk::standing_for(is_.rules, limit) : std::nullopt;
      return is_.reserved(row.pool, limit) - (own ? risk::amount_in(row.reserves, *own) : base::numeric{});
    };
  const auto over_limit = check_risk(row, request, block);
  auto done = over_limit && is_edit ? orders::applied{} : change(connection, wanted);
  if (!done.refusal.empty()) {
    set_aside(row.pool, "on " + connection + ", " + done.refusal);
    return end_epoch(connection);
  }
  if (placement_in(wanted) != nullptr)
    row.planned = done.intent;
  if (const auto* expired = std::get_if<orders::command::expired>(&wanted);
      expired != nullptr && position_of(row.pool, expired->instrument).is_zero())
    is_.pools.at(row.pool).last_prices.erase(expired->instrument);
  if (done.changed && (is_edit || std::holds_alternative<orders::command::amended>(wanted)))
    is_.extension.edits.drop(connection, done.intent);
  kept_record kept{connection, from.epoch, from.number, {}};
  if (const auto second = is_taken ? book.find(done.intent) : std::nullopt) {
    kept.refused = second->latest().report.label;
    change(connection, orders::command::unwanted{done.intent, "its id was another order's, or was cancelled"});
  }
  if (over_limit && (is_edit || done.changed))
    kept.over_limit = over_limit;
  if (over_limit && done.changed) {
    kept.refused = done.label;
    change(connection, orders::command::unwanted{done.intent, over_limit->note()});
    if (!is_sent) // it never leaves, so it takes no room
      change(connection, orders::command::unsent{done.label});
  }
  if (const auto one = again != nullptr && !done.changed ? book.find(again->intent) : std::nullopt) {
    const auto next = book.next_label(*one);
    kept.refused = again->keeps_label || next.empty() ? one->latest().report.label : next;
  }
  if (block != nullptr && block->is_ahead && is_taken) { // no gate waits for this refusal
    kept.refused.clear();
    news_.cancelled.push_back({connection, from.epoch, {done.intent}});
  }
  news_.kept.push_back(std::move(kept));
  end_if_unwanted(row, connection, done, block != nullptr && block->is_ahead);
  if (request && request->evidence && block != nullptr)
    reserve_book{*this, row}.refill(risk::draws_of(*request, block->growth), request->evidence->at_ms);
  if (const auto order = done.fill ? book.peek(done.intent) : nullptr; done.fill)
    count_fill(row, std::move(*done.fill), order && !order->origin.request.empty());
}

/// The log cannot refuse what went ahead of it. It cancels the order if that may not rest by now, or was only found.
void pool_state::end_if_unwanted(const connection_row& row, const std::string& connection, const orders::applied& done,
                                 bool was_ahead) {
  const auto& book = shelf_->ledgers.at(connection).book();
  const auto lost = lost_stray(row, book, done.intent);
  const auto* one = lost ? &*lost : row_of(book.live(), done.intent);
  if (one == nullptr || !one->is_wanted)
    return;
  std::optional<std::string> note;
  if (one->note.starts_with(orders::lost_note))
    note = CAFNODE_MUTANT(found_order_adopted) ? std::nullopt : std::optional{std::string{}};
  else if (is_halted_stray(row, one))
    note = "halted: it was sent before a halt, and found later";
  else if (const auto why = was_ahead ? verdicts_->check_resting(is_.rules, row.pool, *one) : std::nullopt;
           why && !CAFNODE_MUTANT(late_record_unchecked))
    note = why->note();
  if (!note)
    return;
  change(connection, orders::command::unwanted{done.intent, std::move(*note)});
  news_.cancelled.push_back({connection, row.epoch, {done.intent}});
}

risk::verdict pool_state::check_risk(connection_row& row, std::optional<risk::checked_request>& request,
                                     const orders::command::block_use* block) {
  if (!request)
    return std::nullopt;
  if (request->terms.purpose == orders::purpose::flatten && request->kind == risk::request_kind::place &&
      !CAFNODE_MUTANT(flatten_unchecked))
    if (auto why = verdicts_->why_not_closing(*this, *request); !why.empty())
      return risk::risk_refusal{venues::refusal_reason::not_reducing, std::move(why)};
  if (const auto units = risk::units_to_bind(is_.rules, *request)) {
    is_.rules.apply(*units, sender_);
    news_.has_only_orders = false;
  }
  if (block != nullptr)
    reserve_book{*this, row}.draw(risk::draws_of(*request, block->growth));
  if (block == nullptr || !block->is_ahead)
    return verdicts_->check(*this, *request, is_.rates);
  verdicts_->count_rate(is_.rules, *request, is_.rates);
  return std::nullopt;
}

/// The lost home may have placed orders under the next numbers, and may edit those of its block until that ends.
void pool_state::inherit_block(const std::string& name, connection_row& row) {
  const auto& block = row.said.block;
  auto& kept = shelf_->ledgers.at(name);
  if (row.unswept.keys.empty())
    row.unswept.last_logged = kept.book().last_number();
  kept.skip_numbers(orders::numbers_of_lost_block);
  std::vector<orders::command::edit> unknown;
  for (const auto& [number, one] : kept.book().live()) {
    const auto& latest = one.latest();
    if (latest.is_over() || one.origin.key.empty() || one.asked.trigger ||
        !block.covers(one.origin.key, one.asked.instrument))
      continue;
    // An edit that had made it larger before its last fill would be in the log before that fill.
    if (!one.filled.is_zero() && orders::view_of(one, kept.book().labels(), name).is_over())
      continue;
    // The growth of an edit that is under way must stay counted, though its terms are forgotten.
    for (const auto& each : risk::draws_of(risk::restoring(row.pool, one), orders::open_amount(one) - one.remainder()))
      if (each.kind != risk::reserve_kind::requests)
        risk::add_reserve(row.lost_reserves, each);
    const auto until_ms = std::max(block.until_ms, latest.edit ? latest.edit->valid_until_ms : 0);
    unknown.push_back({latest.report.label, {{}, {}, CAFNODE_MUTANT(inherited_edited_at_once) ? 0 : until_ms}});
  }
  for (const auto& each : unknown)
    change(name, each);
}

void pool_state::take(const command::rule& what) {
  auto wanted = risk::read_command(what.bytes);
  if (!wanted) {
    set_aside({}, "a change of keys, limits or halts cannot be read");
    news_.ruled.emplace_back(what.ticket, "the log has set this change aside");
    return;
  }
  if (auto why = verdicts_->prepare_change(is_.rules, *wanted); !why.empty()) {
    news_.ruled.emplace_back(what.ticket, std::move(why));
    return;
  }
  if (is_.rules.version() == 0 && risk::booked_pool(*wanted) == nullptr)
    stream()->use_id(is_.revision + 1);
  if (const auto* set = std::get_if<risk::command::set_position>(&*wanted);
      set != nullptr && may_lack_fills(is_, set->pool)) {
    news_.ruled.emplace_back(what.ticket,
                             "the pool is looking for orders that its last home has left no record of, and "
                             "a fill may be on its way: nothing was changed; look at the position again");
    return;
  }
  if (const auto* replaced = std::get_if<risk::command::pool_replaced>(&*wanted)) {
    const auto* from = row_of(is_.pools, replaced->from);
    const auto* to = row_of(is_.pools, replaced->to);
    if (from == nullptr || from->spec.count != 0 || to == nullptr || to->spec.count == 0) {
      news_.ruled.emplace_back(what.ticket, "the pools have changed meanwhile");
      return;
    }
  }
  const auto profits_of = [this](const std::string& name) {
    auto* pool = row_of(is_.pools, name);
    return pool != nullptr ? &pool->profits : nullptr;
  };
  const auto* limits = std::get_if<risk::command::set_limits>(&*wanted);
  const auto has_own_limit = [&] {
    return limits != nullptr && !limits->instrument.empty() &&
           risk::has_own_position_limit(is_.rules, limits->scope, limits->instrument);
  };
  const bool had_own_limit = has_own_limit();
  const auto result = risk::trading_state{is_.rules, *shelf_->records, profits_of}.apply(*wanted, sender_);
  if (!had_own_limit && has_own_limit())
    for (auto& [name, row] : is_.connections)
      reserve_book{*this, row}.keep_standing_in(limits->scope, limits->instrument);
  if (const auto* halt = std::get_if<risk::command::halt>(&*wanted);
      halt != nullptr && !halt->is_waived && result.refusal.empty())
    halt_blocks(is_, halt->scope);
  if (const auto* lost = std::get_if<risk::command::loss_reached>(&*wanted); lost != nullptr && result.refusal.empty())
    halt_blocks(is_, lost->scope);
  if (const auto* replaced = std::get_if<risk::command::pool_replaced>(&*wanted);
      replaced != nullptr && !result.news.empty() && result.news.back().kind == risk::happened::halted)
    halt_blocks(is_, risk::pool_scope(replaced->to));
  if (std::holds_alternative<risk::command::flatten_progress>(*wanted))
    verdicts_->follow_flatten(is_);
  news_.ruled.emplace_back(what.ticket, result.refusal);
  enforce(result);
}

/// Cancels the orders that the rules no longer allow, in the entry that has changed them.
void pool_state::enforce(const risk::rule_result& changed) {
  if (changed.news.empty() ||
      (changed.news.front().kind == risk::happened::lease_ended && CAFNODE_MUTANT(lease_end_ignored)))
    return;
  risk::cancel_counts counts;
  for (const auto& [name, row] : is_.connections) {
    cancelled_orders cancelled{name, row.epoch, {}};
    const auto& book = shelf_->ledgers.at(name).book();
    std::vector<orders::command::unwanted> forbidden;
    for (const auto& [number, order] : book.live())
      if (const auto why = order.is_wanted ? verdicts_->check_resting(is_.rules, row.pool, order) : std::nullopt)
        forbidden.push_back({number, why->note()});
    for (auto& each : forbidden) {
      counts.add(is_.rules, row.pool, book.live().at(each.intent));
      cancelled.intents.push_back(each.intent);
      change(name, std::move(each));
    }
    if (!cancelled.intents.empty())
      news_.cancelled.push_back(std::move(cancelled));
  }
  for (const auto& each : changed.news)
    tell(each.kind, each.subject, each.cause, event_fields::halted{.orders_cancelled = counts.of(each)});
}

void pool_state::take(const command::unwanted& what) {
  const auto* row = row_of(is_.connections, what.connection);
  if (row == nullptr || risk::check_fence(is_.rules, what.holder))
    return;
  // The reason of whoever came first stays. But a node that halts without a master also asks the owner for a plain
  // cancel, and the record of that may be here first.
  const auto one = shelf_->ledgers.at(what.connection).book().find(what.intent);
  const bool lacks_reason =
      one && (one->is_wanted ? !orders::is_settled(*one) : one->note.empty() && what.note.starts_with("halted: "));
  auto note = lacks_reason ? what.note : std::string{};
  if (change(what.connection, orders::command::unwanted{what.intent, std::move(note)}).changed && !row->node.empty())
    news_.cancelled.push_back({what.connection, row->epoch, {what.intent}});
}

void pool_state::take(const command::cancel_matching& what) {
  if (risk::check_fence(is_.rules, what.filter.holder))
    return;
  for (const auto& [connection, last_intent] : what.ranges) {
    const auto* row = row_of(is_.connections, connection);
    if (row == nullptr)
      continue;
    cancelled_orders cancelled{connection, row->epoch, {}};
    // An order above `planned` was found at the exchange, and not placed by this log.
    for (const auto* order : shelf_->ledgers.at(connection).book().live_of(what.filter.key))
      if (order->is_wanted && (order->number <= last_intent || order->number > row->planned) &&
          what.filter.matches(*order))
        cancelled.intents.push_back(order->number);
    for (const auto number : cancelled.intents)
      change(connection, orders::command::unwanted{number, {}});
    if (!cancelled.intents.empty())
      news_.cancelled.push_back(std::move(cancelled));
  }
}

void pool_state::take(const command::takeover_edit& what) {
  const auto* row = row_of(is_.connections, what.connection);
  if (row == nullptr || row->epoch != what.epoch ||
      !shelf_->ledgers.at(what.connection).book().live().contains(what.intent))
    return;
  if (const auto* owner = row_of(is_.nodes, row->node); owner == nullptr || owner->heard_at <= what.seen)
    is_.extension.edits.add(what, sender_, is_.applied);
}

/// Entries before this one may be lost, and with them any cancel, fill or later attempt: what looks wanted may not be.
/// After a restore the orders that rest are adopted, unless their fills would have to be covered.
void pool_state::give_up_orders(bool is_restored) {
  news_.has_only_orders = false;
  const auto adopts = [this, is_restored](const pool_spec& spec) {
    return is_restored && spec.rules.cover == conf::pool_cover::none && hedge_rules_of(is_.hedges, spec.name).empty();
  };
  for (const auto& [name, pool] : is_.pools)
    if (pool.spec.count != 0)
      tell(happened::orders_given_up, name,
           with_unknown_orders(
               adopts(pool.spec)
                   ? "the log was restored from a backup: orders that rest are adopted, and no other is placed again"
                   : "the log was recovered: its orders are cancelled and not placed again, no cover is placed for "
                     "them, and fills may be missing",
               live_orders(name)),
           event_fields::orders_given_up{.orders = live_orders(name)});
  is_.covers.clear();
  for (auto& [name, pool] : is_.pools)
    pool.cover_remainders.clear();
  hedge_book{is_, *this, news_.events}.give_up();
  is_.extension.edits = {};
  if (!is_restored) // a restore writes its own halt, which a person can waive
    enforce(halt_old_log(is_, *verdicts_, sender_, "the log was recovered"));
  if (is_.rules.version() != 0)
    stream()->use_id(is_.revision + 1);
  for (auto& [name, row] : is_.connections) {
    row.said.is_live = row.is_starting = false; // all at once, so that no loss is covered
    row.heir.clear();
  }
  for (auto& [name, row] : is_.connections) {
    if (!row.node.empty())
      take(command::assign{name, row.epoch, {}, move_cause::lost, "the log was recovered"});
    row.given_up = row.planned;
    if (is_restored) {
      const auto& book = shelf_->ledgers.at(name).book();
      row.given_up = book.last_number() + orders::numbers_after_rollback;
      change(name, orders::skip_past(book, row.given_up));
    }
    if (adopts(is_.spec_of(row)))
      continue;
    for (const auto& each : row.inherited)
      if (const auto one = shelf_->ledgers.at(name).book().peek(each.intent); !one || !one->asked.is_protective)
        change(name, orders::command::unwanted{each.intent, "given up when the log was recovered"});
  }
}

/// The exchange shows orders of this connection that the log never had: all of the log is an old copy.
void pool_state::take_rollback(connection_row& row, std::uint64_t given_up) {
  news_.has_only_orders = false;
  if (row.given_up == 0 || row.given_up < row.planned) { // else it is known
    enforce(halt_old_log(is_, *verdicts_, sender_, "the log was put back from a copy"));
    tell(happened::orders_given_up, row.pool,
         with_unknown_orders(
             "the log was put back from a copy: orders that rest are adopted, and no other is placed again or covered",
             live_orders(row.pool)),
         event_fields::orders_given_up{.orders = live_orders(row.pool)});
  }
  row.given_up = std::max(row.given_up, given_up);
  for (auto& [name, each] : is_.connections)
    each.given_up = std::max(each.given_up, each.planned);
  for (auto& [number, cover] : is_.covers) // it may have been placed since the copy
    cover.is_wanted = false;
  for (auto& [name, pool] : is_.pools)
    pool.cover_remainders.clear();
  hedge_book{is_, *this, news_.events}.give_up();
  if (is_.rules.version() != 0)
    stream()->use_id(is_.revision + 1);
}

void pool_state::note_inherited(const std::string& name, connection_row& row) const {
  row.inherited.clear();
  for (const auto& [number, one] : shelf_->ledgers.at(name).book().live())
    row.inherited.push_back({number, one.latest().number});
}

std::size_t pool_state::adopted_orders(const std::string& connection) const {
  const auto& live = shelf_->ledgers.at(connection).book().live();
  return static_cast<std::size_t>(
      std::ranges::count_if(is_.connections.at(connection).inherited, [&live](const attempt_name& each) {
        const auto* one = row_of(live, each.intent);
        return one != nullptr && one->latest().number == each.attempt &&
               one->latest().standing == orders::standing::open;
      }));
}

// -- ids --------------------------------------------------------------------------------------------------------------

bool pool_state::claim(const std::string& pool, const std::string& id, claim_row as) {
  const auto is_unsettled = [this](const std::string& in_pool, const std::string& name) {
    const auto one = order(in_pool, name);
    return one && !orders::is_settled(*one);
  };
  return claim_editor{is_, is_unsettled}.claim(pool, id, std::move(as));
}

void pool_state::take(const command::bar& what) {
  if (const auto* row = own(what.connection, what.epoch);
      row != nullptr && (row->number == home_number || !is_.has_ids_at_home(row->pool, orders::key_of_id(what.id))))
    claim(row->pool, what.id, {});
}

void pool_state::take(const command::split& what) {
  const auto is_connection = [this](const order_part& each) { return is_.connections.contains(each.connection); };
  if (what.parts.empty() || !std::ranges::all_of(what.parts, is_connection))
    return set_aside(what.pool, "the parts of " + what.id + " name no connections");
  claim(what.pool, what.id, {{}, what.parts, what.terms});
}

// -- cover ------------------------------------------------------------------------------------------------------------

void pool_state::count_fill(const connection_row& row, orders::told_fill fill, bool is_for_stop) {
  auto& pool = is_.pools.at(row.pool);
  const auto& rules = pool.spec.rules;
  pool.last_prices[fill.instrument] = fill.what.price;
  if (auto* part =
          fill.id.find(own_id_sign) != std::string::npos ? row_of(is_.claims, row.pool + "/" + fill.id) : nullptr)
    part->filled = part->filled + fill.what.amount;
  // The rest of a stop counts as that stop would have.
  const bool is_flattening = fill.purpose == orders::purpose::flatten && !is_for_stop;
  const auto change =
      is_flattening ? verdicts_->count_closing(*this, is_, row.pool, fill) : fill.what.position_change(fill.side);
  const bool is_due = fill.intent > row.given_up && !change.is_zero() &&
                      (fill.purpose != orders::purpose::hedge || CAFNODE_MUTANT(hedge_hedged_again)) &&
                      !CAFNODE_MUTANT(fill_uncovered);
  if (fill.purpose == orders::purpose::hedge)
    hedge_book{is_, *this, news_.events}.count_hedge_fee(row.pool, fill);
  if (is_due && !hedge_book{is_, *this, news_.events}.count_fill(row.pool, fill, change) &&
      rules.cover == conf::pool_cover::each_fill) {
    auto terms = against(rules.cover_instrument.empty() ? fill.instrument : rules.cover_instrument, change);
    terms.kind = venues::order_kind::market;
    const bool has_closed_cover = is_flattening && !rules.cover_instrument.empty() && !orders::is_keyed_id(fill.id);
    terms.reduce_only = terms.instrument == fill.instrument && !has_closed_cover;
    cover_row cover{row.pool, std::move(terms)};
    if (!cover.terms.reduce_only) {
      cover.fill_instrument = fill.instrument;
      cover.fill_price = fill.what.price;
      cover.terms.amount += take_remainder(pool, cover.terms);
    }
    owe(std::move(cover));
  }
  news_.fills.push_back(std::move(fill));
}

base::numeric pool_state::position_of(const std::string& pool, const std::string& instrument) const {
  return shelf_->records->positions().find(pool, {}, instrument).size();
}

/// For what the pool holds of each instrument that the lost session has traded, at the last price that it got. Where
/// no session is left, cover could not leave before the proof is at hand, and would only close the position after
/// each maintenance and each start of the cluster.
void pool_state::cover_loss(const std::string& name, const connection_row& row) {
  auto& pool = is_.pools.at(row.pool);
  if (pool.spec.rules.cover != conf::pool_cover::on_loss)
    return;
  if (std::ranges::none_of(is_.connections, [&](const auto& each) {
        const auto& other = each.second;
        const bool is_moving = !other.heir.empty() || (other.is_starting && other.was_released);
        return other.pool == row.pool && each.first != name &&
               (other.said.is_live || (is_moving && other.cause != move_cause::failed));
      })) {
    for (auto& [number, cover] : is_.covers)
      cover.is_wanted &= cover.pool != row.pool || cover.until_proven.empty();
    return;
  }
  for (const auto& traded : shelf_->ledgers.at(name).book().sums().all()) {
    const auto size = position_of(row.pool, traded.first);
    const bool is_covered = std::ranges::any_of(is_.covers, [&](const auto& each) {
      return each.second.is_wanted && each.second.pool == row.pool && each.second.terms.instrument == traded.first;
    });
    if (size.is_zero() || is_covered)
      continue;
    auto terms = against(traded.first, size);
    terms.price = pool.last_prices[traded.first];
    owe({row.pool, std::move(terms), name});
  }
}

void pool_state::owe(cover_row cover) {
  const auto text = cover_words(cover.terms);
  if (is_.covers.size() >= covers_max)
    return tell(happened::cover_failed, cover.pool, "too much cover waits: " + text + " by hand", {});
  tell(happened::cover_held, cover.pool,
       text + (cover.until_proven.empty() ? " for a fill" : " until " + cover.until_proven + " is proven"),
       event_fields::cover_held{.id = cover_id(++is_.last_cover, cover)});
  is_.covers.emplace(is_.last_cover, std::move(cover));
}

void pool_state::take(const command::hedge& what) {
  hedge_book{is_, *this, news_.events}.take(sender_, what.what);
}

void pool_state::take(const command::cover_ended& what) {
  auto* cover = row_of(is_.covers, what.number);
  if (cover == nullptr || cover->attempt != what.attempt)
    return;
  const auto id = cover_id(what.number, *cover);
  const auto say = [&](std::string_view kind, std::string cause) {
    tell(kind, cover->pool, std::move(cause), event_fields::cover_ended{.id = id, .node = sender_});
  };
  if (what.only_waits) {
    if (std::exchange(cover->alarm, what.failure.substr(0, hedge_book::text_max)).empty())
      say(happened::cover_failed, fmt::format("the cover waits to {}: {}", cover_words(cover->terms), cover->alarm));
    return;
  }
  if (what.tries_again) {
    ++cover->attempt;
    cover->terms.amount = cover->terms.amount - what.filled;
    return;
  }
  if (what.is_unplaced && !claim(cover->pool, id, {})) // another node has placed it
    return;
  const bool is_kept = what.is_unplaced && what.failure.empty() && !CAFNODE_MUTANT(cover_remainder_lost);
  say(what.failure.empty() ? happened::cover_ended : happened::cover_failed,
      is_kept ? cover_words(cover->terms) + " is too little for an order, and is added to the next" : what.failure);
  auto rest = std::move(is_.covers.extract(what.number).mapped());
  if (!is_kept)
    return;
  auto& pool = is_.pools.at(rest.pool);
  const auto earlier = take_remainder(pool, rest.terms);
  rest.terms.amount += earlier;
  rest.attempt = 1;
  rest.alarm.clear();
  if (earlier.is_zero())
    pool.cover_remainders[remainder_key(rest.terms)] = rest.terms.amount;
  else // together they may be enough
    owe(std::move(rest));
}

} // namespace cafnode::pool
