#include "trading/pools/cancel_relay.hpp"

#include "actors/session/cancels_committed.hpp"
#include "runtime/base/points.hpp"
#include "runtime/process/tell.hpp"

#include <algorithm>

namespace cafnode::pool {

namespace {

/// The gate of a session that is logged in and stays; else null.
caf::actor gate_that_cancels(const berth& one) {
  return one.is_stopping ? caf::actor{} : session::gate_that_cancels(*one.record);
}

} // namespace

// -- what is unwanted -------------------------------------------------------------------------------------------------

bool cancel_relay::withdraw(const std::string& connection, std::uint64_t intent, std::string note) {
  const auto* logged = row_of(at_.picture.state.ledger(connection)->book().live(), intent);
  if (logged == nullptr || !logged->is_wanted || is_withdrawn(connection, intent))
    return false;
  if (const auto* here = own_session(connection))
    cancel_at(*here, logged->latest().report.label, note);
  auto& order = watched_[connection].orders[intent];
  show(connection, intent, order, false);
  order = {at_.now(), std::move(note)};
  return true;
}

std::size_t cancel_relay::withdraw_where(const reason_of& why, const std::vector<std::string>& connections,
                                         std::string_view key) {
  std::size_t count = 0;
  for (const auto& [name, row] : at_.tables().connections) {
    if (!connections.empty() && std::ranges::count(connections, name) == 0)
      continue;
    for (const auto* order : at_.picture.state.ledger(name)->book().live_of(key))
      if (auto note = order->is_wanted ? why(row.pool, *order) : std::nullopt)
        count += withdraw(name, order->number, std::move(*note)) ? 1 : 0;
    count += withdraw_unlogged(name, why);
  }
  return count;
}

void cancel_relay::log_withdrawn() {
  for (auto& [name, watched] : watched_)
    for (auto& [number, order] : watched.orders)
      if (const auto* logged = row_of(at_.picture.state.ledger(name)->book().live(), number);
          logged != nullptr && logged->is_wanted && !std::exchange(order.is_owner_told, true))
        at_.out.push(command::unwanted{name, number, order.note.value_or("")});
}

/// A new owner may give their numbers to other orders, so only their own session hears of this.
std::size_t cancel_relay::withdraw_unlogged(const std::string& connection, const reason_of& why) {
  const auto* here = own_session(connection);
  const auto ledger = here != nullptr ? here->record->orders() : nullptr;
  if (!ledger)
    return 0;
  std::size_t count = 0;
  const auto last = at_.picture.state.ledger(connection)->book().last_number();
  for (const auto& one : ledger->live_after(last, orders::ledger_limits{}.live_max)) {
    const auto& label = one.latest().report.label;
    const auto note = one.is_wanted ? why(here->pool().name, one) : std::nullopt;
    if (note && unlogged_.try_emplace(label, connection).second) {
      cancel_at(*here, label, *note);
      ++count;
    }
  }
  return count;
}

void cancel_relay::cancel_at(const berth& here, const std::string& label, const std::string& note) const {
  const auto ledger = here.record->orders();
  const auto number = ledger ? ledger->book().number_of(label) : 0;
  const auto known = ledger ? ledger->book().peek(number) : nullptr;
  if (!known)
    return;
  if (known->is_wanted)
    ledger->cancel(number, note);
  if (const auto gate = here.record->gate())
    process::tell(at_.self, gate, session::cancels_committed{{number}});
}

const cancel_relay::unwanted_order* cancel_relay::find(std::string_view connection, std::uint64_t intent) const {
  const auto* watched = row_of(watched_, connection);
  return watched != nullptr ? row_of(watched->orders, intent) : nullptr;
}

bool cancel_relay::is_withdrawn(std::string_view connection, std::uint64_t intent) const {
  const auto* one = find(connection, intent);
  return one != nullptr && one->note.has_value();
}

bool cancel_relay::is_gone(std::string_view connection, std::uint64_t intent) const {
  const auto* one = find(connection, intent);
  return one != nullptr && (one->is_over || one->tries.is_gone());
}

void cancel_relay::settle() {
  for (auto& [name, watched] : watched_) {
    const auto* here = own_session(name);
    if (here == nullptr || std::exchange(watched.informed_epoch, here->epoch()) == here->epoch())
      continue;
    const auto& live = at_.picture.state.ledger(name)->book().live();
    for (const auto& [number, one] : watched.orders)
      if (const auto* logged = row_of(live, number); logged != nullptr && logged->is_wanted && one.note)
        cancel_at(*here, logged->latest().report.label, *one.note);
  }
}

// -- who can cancel ---------------------------------------------------------------------------------------------------

const berth* cancel_relay::own_session(const std::string& connection) const {
  const auto* here = row_of(sessions_.all(), connection);
  return here != nullptr && here->is_current() ? here : nullptr;
}

/// The owner's own gate comes last: it has had its chance.
std::vector<caf::actor> cancel_relay::gates_for(const std::string& connection) const {
  const auto& pool = at_.tables().spec_of(at_.tables().connections.at(connection));
  auto gates = sessions_.spares().gates_for(pool);
  for (const auto& [name, one] : sessions_.all()) {
    const auto& own = one.offer().spec;
    const bool is_of_account =
        own.exchange == pool.exchange && at_.tables().is_one_account(own.identity, pool.identity);
    if (auto gate = is_of_account ? gate_that_cancels(one) : caf::actor{})
      gates.insert(name == connection ? gates.end() : gates.begin(), std::move(gate));
  }
  return gates;
}

bool cancel_relay::is_owner_able(const std::string& connection) const {
  const auto& row = at_.tables().connections.at(connection);
  if (row.node == at_.inputs.node) {
    const auto* here = own_session(connection);
    return here != nullptr && gate_that_cancels(*here) != nullptr;
  }
  const auto* sight = row_of(at_.picture.seen.nodes, row.node);
  return sight != nullptr && sight->link.is_heard && at_.has_lease() && row.said.is_live && !row.said.is_silent &&
         row.heir.empty();
}

/// A session on this node knows more than the log, above all while there is no master. Valid until a ledger changes.
std::shared_ptr<const orders::attempt> cancel_relay::latest_of(const std::string& connection,
                                                               const orders::intent& logged) const {
  const auto* here = own_session(connection);
  const auto ledger = here != nullptr ? here->record->orders() : nullptr;
  const auto known = ledger ? ledger->book().peek(ledger->book().number_of(logged.latest().report.label)) : nullptr;
  return {known, known ? &known->latest() : &logged.latest()};
}

/// A witness saves the credits of a cancel that another node has sent.
bool cancel_relay::is_over(const std::string& connection, const orders::intent& logged) const {
  const auto kept = latest_of(connection, logged);
  const auto& latest = *kept;
  const auto* witness = at_.witness_of(at_.tables().connections.at(connection).pool);
  const auto* heard = witness != nullptr && !latest.report.trigger ? witness->find(latest.report.label) : nullptr;
  return latest.is_over() || (heard != nullptr && heard->report && heard->report->order_id == latest.report.order_id &&
                              (heard->report->state == venues::order_state::cancelled ||
                               heard->report->state == venues::order_state::filled));
}

// -- the cancels ------------------------------------------------------------------------------------------------------

void cancel_relay::tick() {
  if (!at_.picture.has_caught_up)
    return;
  ++ticks_;
  for (const auto& [name, row] : at_.tables().connections)
    adopt(name, at_.picture.state.ledger(name)->book());
  for (auto& [name, watched] : watched_) {
    follow(name, watched);
    relay(name, watched);
    for (auto& [number, order] : watched.orders)
      show(name, number, order, !order.is_over && !order.tries.is_gone());
  }
  std::erase_if(watched_, [](const auto& each) { return each.second.orders.empty(); });
  std::erase_if(unlogged_, [this](const auto& each) {
    const auto* here = own_session(each.second);
    const auto ledger = here != nullptr ? here->record->orders() : nullptr;
    const auto known = ledger ? ledger->find(each.first) : std::nullopt;
    return !known || !known->is_wanted;
  });
}

/// Both are sorted by number, so only a new order is looked up.
void cancel_relay::adopt(const std::string& connection, const orders::ledger& book) {
  if (book.unwanted().empty())
    return;
  auto& watched = watched_[connection].orders;
  auto known = watched.begin();
  for (const auto number : book.unwanted()) {
    while (known != watched.end() && known->first < number)
      ++known;
    if (known == watched.end() || known->first != number) {
      if (!orders::may_live(book.live().at(number)))
        continue;
      known = watched.emplace_hint(known, number, unwanted_order{at_.now()});
    }
    known->second.logged_at_tick = ticks_;
  }
}

void cancel_relay::show(const std::string& connection, std::uint64_t intent, unwanted_order& order, bool is_waiting) {
  if (std::exchange(order.is_shown, is_waiting) == is_waiting)
    return;
  const auto& key = changes_.emplace_back(connection, intent);
  if (is_waiting)
    at_.picture.unwanted.emplace(key, order.since);
  else
    at_.picture.unwanted.erase(key);
}

/// Only the end of one of its oldest cancels shows that an owner gets on: a stream of new ones may pass a stuck one.
void cancel_relay::follow(const std::string& connection, watched_connection& watched) {
  const auto& live = at_.picture.state.ledger(connection)->book().live();
  auto oldest_ended = base::time_point::max(), oldest_left = base::time_point::max();
  std::size_t followed = 0;
  for (auto at = watched.orders.begin(); at != watched.orders.end();) {
    auto& one = at->second;
    const bool was_over = one.is_over;
    bool is_settled = false;
    if (was_over || one.logged_at_tick != ticks_ || followed < followed_max) {
      const auto* logged = row_of(live, at->first);
      is_settled = logged == nullptr;
      one.is_over = is_settled || is_over(connection, *logged);
      followed += one.is_over ? 0 : 1;
    }
    if (!one.is_over)
      oldest_left = std::min(oldest_left, one.since);
    else if (!was_over)
      oldest_ended = std::min(oldest_ended, one.since);
    if (one.is_over)
      one.tries.withdraw();
    if (is_settled)
      show(connection, at->first, one, false);
    at = is_settled ? watched.orders.erase(at) : std::next(at);
  }
  if (oldest_ended <= oldest_left)
    watched.progress_at = at_.now();
}

void cancel_relay::relay(const std::string& connection, watched_connection& watched) {
  const auto now = at_.now();
  const auto& live = at_.picture.state.ledger(connection)->book().live();
  const bool is_able = is_owner_able(connection);
  const bool is_remote = at_.tables().connections.at(connection).node != at_.inputs.node;
  std::size_t handed = 0;
  for (auto& [number, one] : watched.orders) {
    one.tries.collect(one.since, answer_patience, now);
    handed += one.tries.is_under_way() ? 1 : 0;
  }
  std::optional<std::vector<caf::actor>> gates;
  for (auto& [number, one] : watched.orders) {
    // The log has it before a new owner could restore the order. The owner may be heard while no master is.
    const bool is_unlogged = one.logged_at_tick != ticks_ && (!is_able || now - one.since >= log_patience);
    if (is_unlogged) {
      if (!std::exchange(one.is_owner_told, true))
        at_.out.push(command::unwanted{connection, number, one.note.value_or("")});
      tell_owner_(connection,
                  live.at(number).latest().report.label); // again, if it found no room or has run out of time
    }
    // An owner that the log has not told may be cut off, although it still counts as heard.
    const bool is_left_to_owner =
        is_able && !(is_unlogged && is_remote) && now - std::max(one.since, watched.progress_at) < owner_patience;
    if (one.is_over || one.tries.is_under_way() || handed >= session::cancel_tries::under_way_max || is_left_to_owner ||
        CAFNODE_MUTANT(cancel_needs_owner))
      continue;
    const auto& logged = live.at(number);
    if (is_over(connection, logged)) // it may lie beyond those that are followed
      continue;
    const auto order = latest_of(connection, logged)->report;
    if (!one.tries.is_due(order, now))
      continue;
    if (!gates)
      gates = gates_for(connection);
    if (gates->empty())
      continue;
    one.tries.send(logged.asked.instrument, order, *gates, now);
    ++handed;
  }
}

} // namespace cafnode::pool
