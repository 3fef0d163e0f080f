#include "trading/pools/order_desk.hpp"

#include "actors/orders/instrument_book.hpp"
#include "actors/orders/order_view.hpp"
#include "actors/orders/rollback_mark.hpp"
#include "actors/risk/closing_rules.hpp"
#include "actors/session/asked_again.hpp"
#include "actors/session/cancel_while_down.hpp"
#include "actors/session/exits_only.hpp"
#include "runtime/base/points.hpp"
#include "runtime/process/ask.hpp"
#include "trading/pools/exit_rules.hpp"

namespace cafnode::pool {

namespace {

constexpr std::chrono::seconds desk_patience{20}; // longer than a gate waits for budget, log and exchange
constexpr std::uint64_t listed_order_bytes = 640; // in a list of the exchange's, with room to spare

/// The log has the last word, but its refusal would use up the order's ID.
std::optional<order_outcome> over_position(const pool_picture& picture, const berth& here,
                                           const std::string& connection, risk::checked_request request) {
  const auto& state = picture.state;
  const auto& tables = state.tables();
  const auto& rules = tables.rules;
  if (rules.limits().empty())
    return std::nullopt;
  const auto* list = row_of(picture.instruments, here.pool().exchange);
  const auto table = list != nullptr ? (*list)->table() : nullptr;
  const auto* listed = table ? table->find(request.terms.instrument) : nullptr;
  risk::add_currencies(request.evidence.emplace(risk::evidence_of(listed)), listed);
  const auto exposure = [&](std::string_view key, std::string_view instrument) {
    auto held = state.exposure_of(request.pool, key, instrument);
    if (!here.is_home())
      return held;
    // Its user may have been told of a cancel that the log will have before this order.
    const auto logged = state.ledger(connection)->book().exposure_of(key, instrument);
    held += {-logged.position, -logged.buying, -logged.selling, -logged.stops_buying, -logged.stops_selling};
    return held += here.record->orders()->read([&](const auto& book) { return book.exposure_of(key, instrument); });
  };
  request.reserved = [&](const risk::reserve& limit) {
    return tables.reserved(request.pool, limit, &tables.connections.at(connection));
  };
  const auto why = risk::check_position(rules, request, exposure);
  // The gate gives the reasons that come before this one.
  const auto is_too_large = [&] {
    const auto refused = risk::check_prices(rules, request);
    return refused && refused->reason == session::refusal_reason::limit_amount;
  };
  return why && !risk::check_rules(rules, request) && !is_too_large()
             ? std::optional{answer_of(request_end::answered, why->reason, why->text + ": nothing was sent")}
             : std::nullopt;
}

/// The flatten may be of a copy of the log, and any connection's search at the exchange may be the one that shows it.
bool awaits_searches(const keeper_context& at, const std::string& pool, const order_wish& wish) {
  const auto* order = std::get_if<session::place_order>(&wish);
  if (order == nullptr || order->purpose != orders::purpose::flatten || !at.inputs.notes ||
      at.inputs.notes->note(orders::unconfirmed_log_note).empty())
    return false;
  return std::ranges::any_of(at.tables().connections_like(pool), [&](const auto& connection) {
    const auto& row = connection.second;
    return row.pool == pool && row.number <= at.tables().spec_of(row).count &&
           !at.reported_live.contains(connection.first);
  });
}

/// Whether a lost home's order with this ID is known, with its terms.
bool is_found(const berth& here, const std::string& id) {
  const auto stray = here.record->orders()->book().find_unnamed(id);
  return stray && !stray->latest().report.amount.is_zero();
}

/// Under the halt that has left the sweep without a marker, the gate refuses all orders but exits.
bool lacks_proof(const keeper_context& at, const berth& here, const order_wish& wish) {
  return here.tenure()->awaits_marker && std::holds_alternative<session::place_order>(wish) && !is_reduce_only(wish) &&
         !risk::bars_markers(at.tables().rules, here.pool().name);
}

/// After a direct pool's block the new owner has numbers of its own, so only an id that the lost home may have used has
/// to wait for the sweep, until its order is found.
bool passes_sweep(const berth& here, const order_wish& wish) {
  const auto& unswept = here.tenure()->unswept;
  const auto* order = std::get_if<session::place_order>(&wish);
  return order != nullptr && !unswept.keys.empty() &&
         (order->id_use == session::id_use::first || !unswept.names(order->origin.key) || is_found(here, order->id) ||
          CAFNODE_MUTANT(known_id_before_sweep));
}

bool has_several_pools(const pool_tables& tables, const std::string& key) {
  const auto* rights = tables.rules.find_key(key);
  return std::ranges::count_if(tables.pools, [rights](const auto& pool) {
           return pool.second.spec.count != 0 &&
                  (rights == nullptr || rights->pools.empty() || std::ranges::contains(rights->pools, pool.first));
         }) > 1;
}

bool is_early(const order_wish& wish) {
  return std::visit(
      [](const auto& one) {
        if constexpr (requires { one.is_early; })
          return one.is_early;
        else
          return false;
      },
      wish);
}

/// Whether the gate of a home has refused an order or an edit without writing anything down.
bool is_refused_unwritten(const berth& here, const order_wish& wish, const session::order_outcome& said) {
  const auto* order = std::get_if<session::place_order>(&wish);
  return here.is_home() && is_early(wish) && said.outcome == session::outcome::refused &&
         said.sent == session::was_sent::no &&
         (order != nullptr ? !here.record->orders()->has_id(order->id)
                           : std::holds_alternative<session::edit_order>(wish));
}

} // namespace

std::optional<order_outcome> order_desk::why_not_now(const routed_wish& wanted, const berth* here) const {
  using session::refusal_reason;
  const auto not_now = [](refusal_reason reason, std::string why) {
    return answer_of(request_end::unavailable, reason, std::move(why));
  };
  const auto& name = wanted.connection;
  if (here == nullptr || here->is_stopping || !here->is_current())
    return not_now(refusal_reason::not_live, name + " is changing nodes");
  // Cancels are bounded by the requests that each node has open.
  const auto* cancel = std::get_if<session::cancel_order>(&wanted.wish);
  if (cancel == nullptr && open_.size() >= session::queue_cap(open_max, is_reduce_only(wanted.wish)))
    return not_now(refusal_reason::too_many_requests, "too many requests wait at " + at_.inputs.node);
  if (cancel != nullptr && (((here->tenure()->is_swept || CAFNODE_MUTANT(bar_before_sweep)) && here->record->gate()) ||
                            here->record->orders()->find(cancel->name)))
    return std::nullopt;
  if (!at_.has_lease())
    return not_now(refusal_reason::not_master, at_.inputs.node + " does not reach the master");
  if (at_.stamp_ms() - wanted.stamp_ms > node_lease.count())
    return not_now(refusal_reason::expired, "the request took too long to get to " + at_.inputs.node);
  if (awaits_searches(at_, here->pool().name, wanted.wish))
    return not_now(refusal_reason::not_live, "no counter confirmed the log, and not all connections have been live");
  // An edit waits in the gate, so that a lost order is placed again with the new terms.
  const bool is_edit = std::holds_alternative<session::edit_order>(wanted.wish);
  const bool may_wait = is_edit && here->pool().rules.when_unavailable != conf::pool_wait::refuse;
  const auto goes_as_exit = [&] {
    return is_reduce_only(wanted.wish) && session::sends_only_exits(here->record->view().cause);
  };
  if ((!here->record->is_live() && !may_wait && !goes_as_exit()) || !here->record->gate())
    return not_now(refusal_reason::not_live, name + " is not live");
  if ((here->tenure()->is_swept && !lacks_proof(at_, *here, wanted.wish)) || is_edit ||
      passes_sweep(*here, wanted.wish))
    return std::nullopt;
  return not_now(refusal_reason::not_live,
                 name +
                     " looks for orders that its last node has left no record of (`cafctl pool show` says `sweeping`)");
}

std::optional<routed_answer> order_desk::why_too_late(const routed_wish& wanted, const berth& here, bool is_local) {
  const auto* edit = std::get_if<session::edit_order>(&wanted.wish);
  const auto intent =
      edit == nullptr ? 0
                      : here.record->orders()->read([edit](const auto& book) { return book.number_of(edit->name); });
  if (intent == 0)
    return std::nullopt;
  const auto now_ms = at_.stamp_ms();
  switch (edits_.admit(wanted.connection, intent, wanted.edit, is_local ? now_ms + 1 : wanted.stamp_ms, now_ms)) {
  case edit_guard::verdict::superseded:
    return routed_answer{superseded_edit()};
  case edit_guard::verdict::send_again:
    return routed_answer{answer_of(request_end::unavailable, session::refusal_reason::superseded,
                                   "another node has just edited this order"),
                         0, edits_.ticket(now_ms)};
  case edit_guard::verdict::pass:
    break;
  }
  return std::nullopt;
}

/// An heir reads all open orders of the account in one message.
std::string order_desk::why_full(const berth& here) const {
  std::size_t all = 0, of_account = 0;
  for (const auto& [name, pool] : at_.tables().pools) {
    const auto count = at_.picture.state.live_orders(name);
    all += count;
    of_account += pool.spec.account == here.pool().account ? count : 0;
  }
  if (all >= live_orders_max)
    return "the pools carry as many orders as they may";
  return of_account >= here.exchange().limits.frame_bytes_max / listed_order_bytes
             ? "a list of more orders of this account would not fit into limits.frame_max"
             : "";
}

void order_desk::serve(routed_wish wanted, on_routed done, bool is_local) {
  auto* here = sessions_.find(wanted.connection, wanted.epoch);
  if (auto why = why_not_now(wanted, here))
    return done({std::move(*why)});
  if (const auto* cancel = std::get_if<session::cancel_order>(&wanted.wish))
    if (const auto fenced = risk::check_fence(at_.tables().rules, cancel->holder))
      return done({answer_of(request_end::answered, fenced->reason, fenced->text + ": nothing was sent")});
  if (auto why = why_too_late(wanted, *here, is_local))
    return done(std::move(*why));
  ++last_;
  auto& one = open_.emplace(last_, open_wish{last_, std::move(wanted), std::move(done), at_.now()}).first->second;
  std::visit([&](const auto& wish) { begin(one, *here, wish); }, one.wanted.wish);
}

/// Whether an exit for a part is for all that the log has so far. A successor would repeat it.
bool order_desk::looks_whole(const berth& here, const std::string& connection, const session::place_order& exit) const {
  const auto& state = at_.picture.state;
  const auto& own = here.record->orders()->book();
  const auto terms = session::terms_of(exit);
  const auto unlogged =
      own.sums().of({}, exit.instrument) - state.ledger(connection)->book().sums().of({}, exit.instrument);
  auto more = risk::closable(unlogged, exit.side) + unanswered_takers(own, terms, own.last_number());
  for (const auto& [number, other] : open_)
    if (const auto* order = std::get_if<session::place_order>(&other.wanted.wish);
        order != nullptr && order->instrument == exit.instrument && order->side != exit.side &&
        is_immediate(session::terms_of(*order)) && own.number_of_id(order->id) == 0)
      more += order->amount;
  const auto table = more > base::numeric{} ? sessions_.instruments(here.pool().exchange) : nullptr;
  return closes_account(state, here.pool(), terms, table.get(), {}) &&
         !closes_account(state, here.pool(), terms, table.get(), more);
}

/// For an id that the log lacks. With the block committed, no other connection can be placing it.
bool order_desk::may_go_ahead(const berth& here, const routed_wish& wanted, const session::place_order& order) const {
  const auto& tables = at_.tables();
  const auto& row = tables.connections.at(wanted.connection);
  const auto& pool = tables.spec_of(row);
  if (!row.said.block.covers(order.origin.key, order.instrument) || barring_.contains(order.id) ||
      order.is_conditional() || order.purpose == orders::purpose::flatten)
    return false;
  // Another pool's home would not hear of this ID in time, unless its client vouches that it is new.
  if (order.id_use != session::id_use::first && has_several_pools(tables, order.origin.key) &&
      !CAFNODE_MUTANT(id_ahead_in_two_pools))
    return false;
  // The first try may have gone to any connection.
  return here.is_home() && order.is_early && tables.other_pool_of(pool.name, order.id).empty() &&
         (order.id_use != session::id_use::repeat || CAFNODE_MUTANT(repeat_goes_ahead)) &&
         !(order.reduce_only && looks_whole(here, wanted.connection, order));
}

void order_desk::begin(open_wish& one, berth& here, session::place_order order) {
  const auto& pool = at_.tables().pools.at(here.pool().name).spec;
  const auto* claim = at_.tables().claim_of(pool.name, order.id);
  if (claim != nullptr && (claim->connection != one.wanted.connection || !here.record->orders()->has_id(order.id)))
    return answer(one, answer_of(request_end::unavailable, session::refusal_reason::id_taken, "its id is taken"));
  if (claim == nullptr && at_.tables().is_withdrawn(order.id))
    return answer(one, answer_of(request_end::answered, "this cover is not needed any more: nothing was sent"));
  // An order that the sweep has found counts already, although it has no ID yet.
  const bool is_new = claim == nullptr && (order.id.empty() || !is_found(here, order.id));
  // The way out of a position is never full.
  const bool takes_room = !is_immediate(session::terms_of(order)) && order.purpose != orders::purpose::hedge;
  if (auto why = is_new && takes_room ? why_full(here) : ""; !why.empty())
    return answer(one, answer_of(request_end::answered, session::refusal_reason::too_many_orders,
                                 why + ": nothing was sent; cancel some first"));
  const auto request = risk::placing(pool.name, {{}, session::terms_of(order), 0, 0, order.origin});
  // Whether it is held to reducing, its gate knows.
  if (const auto why = is_new && !order.reduce_only ? over_position(at_.picture, here, one.wanted.connection, request)
                                                    : std::nullopt)
    return answer(one, *why);
  order.may_go_ahead = claim == nullptr && may_go_ahead(here, one.wanted, order);
  if (order.may_go_ahead && !CAFNODE_MUTANT(ahead_under_later_block))
    order.may_go_ahead = one.holds_block = here.block().enter(order.origin.key, order.instrument);
  if (const auto waited_ms = one.wanted.edit.age_ms; waited_ms > 0) // at the node that routed it
    order.asked_ms = base::to_unix_ms(at_.self.now().wall) - waited_ms;
  ask_gate(one, here, std::move(order));
}

void order_desk::begin(open_wish& one, berth& here, const session::edit_order& order) {
  ask_gate(one, here, order);
}

void order_desk::begin(open_wish& one, berth& here, const session::cancel_order& order) {
  const auto orders = here.record->orders();
  one.bars = !orders->find(order.name);
  if (one.bars)
    barring_.insert(order.name);
  here.note_cancel(order.name);
  if (here.record->gate())
    return ask_gate(one, here, order);
  answer(one, session::cancel_while_down(
                  *here.record, order.name, [] {}, order.note));
}

void order_desk::begin(open_wish& one, berth& here, reconcile_wish) {
  process::tell(at_.self, here.record->gate(), session::look_now{});
  answer(one, as_done());
}

void order_desk::begin(open_wish& one, berth& here, close_wish) {
  process::tell(at_.self, here.record->client(), session::close_connection{"asked for through the control API"});
  answer(one, as_done());
}

template<class Order>
void order_desk::ask_gate(open_wish& one, berth& here, Order order) {
  process::ask(
      at_.self, here.record->gate(), desk_patience, std::move(order),
      [this, &one](const session::order_outcome& outcome) { answer(one, outcome); },
      [this, &one, is_enough = here.exchange().orders.answer_deadline < desk_patience / 2](const caf::error&) {
        const bool is_stuck = at_.now() - one.asked > desk_patience - pool_tick;
        one.holds_block = one.holds_block && !is_stuck; // the gate may yet read it, so it never leaves
        if (is_stuck && is_enough && at_.has_lease())
          at_.out.push(command::assign{one.wanted.connection,
                                       one.wanted.epoch,
                                       {},
                                       move_cause::failed,
                                       "its order gate on " + at_.inputs.node + " is stuck"});
        answer(one, answer_of(request_end::unknown, "the order gate did not answer"));
      });
}

void order_desk::answer(open_wish& one, order_outcome with) {
  const auto& wanted = one.wanted;
  auto* here = sessions_.find(wanted.connection, wanted.epoch);
  const auto* order = std::get_if<session::place_order>(&wanted.wish);
  const bool is_done = with.outcome == session::outcome::done;
  if (here != nullptr && one.holds_block)
    here->block().leave();
  if (here == nullptr) {
    with = answer_of(request_end::unknown, wanted.connection + " has changed nodes");
  } else if (with.is_answered()) {
    // The gate has turned it away for what the next one may not.
    const auto reason = with.reason;
    const bool is_turned_away = with.outcome == session::outcome::refused && with.code == 0 &&
                                with.sent == session::was_sent::no && reason != session::refusal_reason::superseded;
    const bool is_waiting_edit =
        std::holds_alternative<session::edit_order>(wanted.wish) &&
        (reason == session::refusal_reason::not_live || reason == session::refusal_reason::order_in_doubt);
    if (auto why = is_turned_away ? why_not_now(wanted, here) : std::nullopt)
      with = std::move(*why);
    else if (is_turned_away && is_waiting_edit)
      with.end = request_end::unavailable;
    if (order != nullptr && is_done && with.text.empty())
      here->answered(with.round_trip);
    if (const auto& view = with.view; view && here->is_home() && !view->is_cancelling)
      here->block().want(view->key, view->terms.instrument);
    await_log(one, *here, with);
  }
  one.answer = std::move(with);
  ready_.insert(one.number);
  at_.post({});
}

void order_desk::await_log(open_wish& one, berth& here, const session::order_outcome& said) {
  const auto& wanted = one.wanted;
  const auto* order = std::get_if<session::place_order>(&wanted.wish);
  const auto* cancel = std::get_if<session::cancel_order>(&wanted.wish);
  const bool is_done = said.outcome == session::outcome::done;
  // What the exchange has done of a committed plan, a successor finds there.
  const bool is_planned = order == nullptr || at_.tables().claim_of(here.pool().name, order->id) != nullptr;
  const bool stands = (is_done && cancel == nullptr && is_planned) || said.needs_no_log ||
                      is_refused_unwritten(here, wanted.wish, said);
  one.record = stands || CAFNODE_MUTANT(answered_uncommitted) ? 0 : here.journal().appended();
  one.is_early = said.view || said.needs_no_log;
  here.exchange_records();
  // Only the latest owner knows that an order has certain terms already.
  if (is_done && said.sent == session::was_sent::no && std::holds_alternative<session::edit_order>(wanted.wish))
    one.command = at_.out.push(command::sign{});
  if (one.bars)
    one.command = at_.out.push(command::bar{wanted.connection, wanted.epoch, cancel->name});
  if (one.bars && CAFNODE_MUTANT(bar_answered_early))
    one.record = one.command = 0;
  if (one.record > here.journal().synced()) // the keeper has the journal call this, and then `settle`
    here.journal().when_synced(one.record, [this, number = one.number] { ready_.insert(number); });
}

/// A wait for the budget or the log says nothing of the exchange, but a gate that is stuck must not look fast.
void order_desk::tick() {
  constexpr auto gate_wait_max = session::order_wait_max;
  edits_.forget_old(at_.stamp_ms());
  for (const auto& [number, one] : open_) {
    auto* here = one.answer ? nullptr : sessions_.find(one.wanted.connection, one.wanted.epoch);
    if (here == nullptr)
      continue;
    const bool is_order = std::holds_alternative<session::place_order>(one.wanted.wish);
    here->unanswered(at_.now() - one.asked - (is_order ? session::budget_wait_max : gate_wait_max) -
                     at_.out.commit_time());
    if (is_order)
      here->queued(at_.now() - one.asked);
    if (const auto since = here->tenure()->unanswered_since.load(); since != base::time_point{})
      here->unanswered(at_.now() - std::max(since, one.asked));
  }
}

void order_desk::review() {
  for_commit_.clear();
  for (const auto& [number, one] : open_)
    if (one.answer)
      ready_.insert(number);
}

void order_desk::settle() {
  for_commit_.release(at_.out.committed(), ready_);
  for (const auto number : std::exchange(ready_, {})) {
    auto* one = row_of(open_, number);
    if (one == nullptr)
      continue;
    if (give_answer(*one))
      open_.erase(number);
    else if (one->command > at_.out.committed())
      for_commit_.add(one->command, number);
  }
}

/// An edit that changes nothing leaves no record. So the log keeps an older edit for the next owner until this one is
/// live.
bool order_desk::could_be_undone(const open_wish& one, const berth& here) const {
  const auto* edit = std::get_if<session::edit_order>(&one.wanted.wish);
  if (edit == nullptr)
    return false;
  const auto intent = here.record->orders()->read([edit](const auto& book) { return book.number_of(edit->name); });
  return at_.tables().extension.edits.of(one.wanted.connection).contains(intent);
}

bool order_desk::give_answer(open_wish& one) {
  auto* here = sessions_.find(one.wanted.connection, one.wanted.epoch);
  const bool holds = here != nullptr && here->is_current();
  const bool is_kept =
      (one.record == 0 || (here != nullptr && here->journal().synced() >= one.record)) &&
      (one.command == 0 || (holds && at_.out.committed() >= one.command && !could_be_undone(one, *here)));
  // While a bar is on its way nothing leaves ahead.
  if (!is_kept && holds && (one.bars || at_.now() - one.asked < desk_patience))
    return false;
  if (!is_kept)
    one.answer = answer_of(request_end::unknown, "the log did not take it in time");
  if (one.bars) {
    const auto& id = std::get<session::cancel_order>(one.wanted.wish).name;
    barring_.erase(barring_.find(id));
    if (is_kept && one.command != 0 && orders::is_keyed_id(id) && !at_.tables().claim_of(here->pool().name, id))
      one.answer = answer_of(request_end::unavailable, "only the pool's home can tell whether this id is unused");
  }
  one.done({std::move(*one.answer), is_kept && one.is_early && !one.bars ? 0 : at_.tables().applied});
  return true;
}

} // namespace cafnode::pool
