#include "actors/session/gate/admission_queue.hpp"

#include "actors/orders/checked_time.hpp"
#include "actors/orders/order_names.hpp"
#include "actors/orders/rollback_check.hpp"
#include "actors/risk/holder_fence.hpp"
#include "actors/session/asked_again.hpp"
#include "actors/session/gate/early_news.hpp"
#include "actors/session/gate/outcomes.hpp"
#include "actors/session/gate/request_check.hpp"
#include "runtime/base/built_in_place.hpp"
#include "runtime/base/points.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::session::gate {

namespace {

/// So many reducing requests may wait, however low `in_flight_max` is: a strategy closes all its positions at once.
constexpr std::size_t reducing_waiting_min = 64;

/// An older exit waits for the log. This node may have stood still, and its successor may have sent the repetition.
constexpr std::chrono::milliseconds exit_ahead_within{100};

/// Beyond `in_flight_max`, so many requests wait at most.
constexpr std::int64_t burst_waiting_max = 1'000;

/// Fewer requests that wait for a price are looked at on every occasion.
constexpr std::size_t parked_min = 8;

/// A burst that the account could pay for now waits for its turn. Beyond that a request would only grow old here.
/// No burst is poured into an exchange that leaves orders in doubt: each of those takes queries to settle.
std::size_t burst_room(const gate_core& core) {
  if (core.book().doubt_count() != 0)
    return 0;
  const auto& budget = core.context.spending.budget();
  const auto left = budget ? budget->requests_left_of_all(venues::endpoint_place, core.now().steady) : 0;
  return static_cast<std::size_t>(std::min(left, burst_waiting_max));
}

/// A request is sent while it is still what was asked for, since prices move, and with time left for its way.
base::duration budget_patience(const gate_core& core) {
  return std::min<base::duration>(budget_wait_max, core.context.config.gate.valid_for / 2);
}

bool is_open_for(const gate_core& core, bool reduces) {
  return reduces ? core.takes_exits() : core.is_live;
}

/// The flatten may be of a copy of the state, which only the search at the exchange can show now.
bool awaits_first_search(const gate_core& core, const place_order& wanted) {
  return wanted.purpose == orders::purpose::flatten && !core.tends_exits() && core.is_state_unconfirmed() &&
         core.context.outside.record->view().cause != orders::marker_wait_cause;
}

/// Whether an exit may wait for the connection. Without a socket its user is better told at once.
bool has_socket(const gate_core& core) {
  const auto now_in = core.context.outside.record->view().phase;
  return now_in >= phase::authenticating && now_in <= phase::live;
}

std::int64_t deadline_within(std::int64_t valid_until_ms, std::int64_t ahead_until_ms) {
  return ahead_until_ms == 0 || CAFNODE_MUTANT(ahead_without_deadline) ? valid_until_ms
                                                                       : std::min(valid_until_ms, ahead_until_ms);
}

/// A successor waits for the deadlines of the last holder's requests, so these are short.
std::int64_t deadline_for(const gate_core& core, std::uint64_t holder, std::int64_t valid_until_ms) {
  return holder == 0 ? valid_until_ms
                     : std::min(valid_until_ms,
                                core.context.exchange.ms(core.now() + base::duration{risk::holder_request_lasts}));
}

/// The deadline of a pool's order counts from when its user asked, which may be long before it came to the gate. Half
/// of `valid_for` is always left for its way.
std::int64_t users_deadline_ms(const gate_core& core, std::int64_t asked_ms) {
  const auto now = core.now();
  const auto valid_for = core.context.config.gate.valid_for;
  const std::chrono::milliseconds waited{base::to_unix_ms(now.wall) - asked_ms};
  return core.context.exchange.ms(now + base::duration{valid_for - std::min(waited, valid_for / 2)});
}

order_outcome refusal_of_replacement(refusal_reason reason) {
  return refusal_of(reason, "the exchange has not confirmed the cancel that this edit needs: the order keeps its old "
                            "terms. If the cancel still takes effect, the order is away until it is placed again");
}

/// Completes the record of a stop, or of one of a pair. Its partner may have ended while it waited.
std::optional<order_outcome> add_conditions(const gate_core& core, const place_order& wanted,
                                            orders::command::place& what) {
  what.partner = wanted.partner;
  what.valid_until_ms += core.overdue_ms(wanted.trigger.has_value());
  if (wanted.is_protective)
    what.origin.lease = 0;
  return check_conditions(core.context, wanted);
}

orders::command::place placement_of(gate_core& core, const place_order& wanted, base::moment asked) {
  orders::command::place what{wanted.id, terms_of(wanted), orders::checked_ms(core.context.exchange, asked),
                              deadline_for(core, wanted.origin.holder, core.valid_until_ms(asked)), wanted.origin};
  what.origin.is_in_label = !what.origin.key.empty();
  what.origin.is_by_operator |=
      wanted.reduce_only && wanted.origin.key.empty() && wanted.purpose == orders::purpose::user;
  what.is_first = wanted.id_use == id_use::first;
  return what;
}

} // namespace

// -- requests ---------------------------------------------------------------------------------------------------------

std::optional<order_outcome> admission_queue::why_not_taken(std::int64_t asked_ms,
                                                            std::optional<priority> needs_room) const {
  const auto& limits = core_.context.config.gate;
  // What waited for a thread that was stuck is not wanted any more.
  if (asked_ms != 0 && base::to_unix_ms(core_.now().wall) - asked_ms > limits.valid_for.count() / 2)
    return refusal_of(refusal_reason::expired,
                      "the request took too long to get here, and nobody waits for it: nothing was sent");
  if (!needs_room)
    return std::nullopt;
  const auto is_ahead = [&](const turn& each) { return priority_of(each) <= *needs_room; };
  const auto taken = *needs_room == priority::ordinary
                         ? core_.policy.in_flight() + line_.size() + parked_.size()
                         : static_cast<std::size_t>(std::ranges::count_if(line_, is_ahead));
  const auto room =
      *needs_room == priority::ordinary ? limits.in_flight_max : std::max(limits.in_flight_max, reducing_waiting_min);
  return taken >= room && taken >= room + burst_room(core_) ? std::optional{refusal_for(gate_verdict::too_many_asked)}
                                                            : std::nullopt;
}

/// An exit does not wait behind quotes that are reduce-only themselves.
admission_queue::priority admission_queue::priority_of(const place_order& wanted) const {
  if (!risk_.reduces(wanted.reduce_only, wanted.instrument))
    return priority::ordinary;
  return orders::is_immediate(terms_of(wanted)) && !wanted.trigger ? priority::reduces_at_once : priority::reduces;
}

admission_queue::priority admission_queue::priority_of(const turn& one) const {
  if (const auto* order = std::get_if<new_order>(&one))
    return priority_of(order->wanted);
  const auto* edited = core_.find_live(std::get<std::uint64_t>(one));
  return edited != nullptr && risk_.reduces(edited->asked.reduce_only, edited->asked.instrument) ? priority::reduces
                                                                                                 : priority::ordinary;
}

/// An edit's order has to be live.
const std::string& admission_queue::instrument_of(const turn& request) const {
  const auto* order = std::get_if<new_order>(&request);
  return order != nullptr ? order->wanted.instrument
                          : core_.find_live(std::get<std::uint64_t>(request))->asked.instrument;
}

void admission_queue::join_line(turn&& one) {
  const auto own = priority_of(one);
  const auto is_behind = [&](const turn& each) { return priority_of(each) > own; };
  if (own == priority::ordinary)
    return line_.push_back(std::move(one));
  unpark();
  line_.insert(std::ranges::find_if(line_, is_behind), std::move(one));
}

/// A burst in new instruments would otherwise have each of its requests look at all before it.
void admission_queue::park_head(const std::string& instrument, base::time_point at) {
  if (parked_.empty())
    parked_until_ = at + risk_check::retry_after;
  parked_in_.insert(instrument);
  parked_.push_back(std::move(line_.front()));
  line_.pop_front();
}

/// They keep their places behind the requests that reduce.
void admission_queue::unpark() {
  if (parked_.empty())
    return;
  const auto is_ordinary = [this](const turn& request) { return priority_of(request) == priority::ordinary; };
  line_.insert(std::ranges::find_if(line_, is_ordinary), std::make_move_iterator(parked_.begin()),
               std::make_move_iterator(parked_.end()));
  parked_.clear();
  parked_in_.clear();
}

/// Answers a repeated ID with the state of its order, even if a new order would be refused now. False: the ID is new.
bool admission_queue::answer_if_known(const place_order& wanted, caf::response_promise& promise) const {
  const auto& book = core_.book();
  const auto known = wanted.id.empty() ? nullptr : book.peek(book.number_of_id(wanted.id));
  if (known)
    promise.deliver(answer_again(*known, wanted));
  return known != nullptr;
}

void admission_queue::ask(place_order&& wanted, caf::response_promise promise) {
  const auto asked = core_.now();
  if (core_.context.config.is_spare)
    return promise.deliver(refusal_of(refusal_reason::not_permitted, "a spare takes no orders: name its pool"));
  if (!sweeper_.name_stray(wanted))
    return promise.deliver(refusal_of(
        refusal_reason::id_taken,
        "the id " + wanted.id + " stands for another order: nothing was sent; take a new id for a new order"));
  if (answer_if_known(wanted, promise))
    return;
  if (orders::looks_like_exchange_id(wanted.id) && orders::live_number_of_exchange_id(core_.book(), wanted.id) != 0)
    return promise.deliver(
        refusal_of(refusal_reason::id_taken, "the id " + wanted.id +
                                                 " is the exchange's id of an open order, so a cancel "
                                                 "could mean either: nothing was sent; take another id"));
  if (awaits_first_search(core_, wanted))
    return promise.deliver(refusal_of(refusal_reason::not_live,
                                      "no counter confirmed the state, and the exchange's lists of orders and fills "
                                      "have not been read: nothing was sent"));
  // A pool holds an order for as long as its user waits.
  auto wrong = why_not_taken(core_.context.outside.tenure ? 0 : wanted.asked_ms, std::nullopt);
  wrong = wrong ? wrong : check_request(core_.context, wanted, asked);
  wrong = wrong ? wrong : why_not_taken(0, priority_of(wanted));
  if (wrong)
    return promise.deliver(std::move(*wrong));
  const auto until = asked.steady + std::min<base::duration>(wanted.waits_at_most, budget_patience(core_));
  expires_ = std::min(expires_, until);
  // An order that finds the line empty is mostly sent at once, and need not be shown.
  const auto show = [&record = *core_.context.outside.record](const std::string& id) {
    return id.empty() ? nullptr : record.show_waiting(id);
  };
  const bool is_alone = line_.empty() && parked_.empty();
  auto shown = is_alone ? nullptr : show(wanted.id);
  const auto make = [&] { return new_order{std::move(wanted), std::move(promise), asked, until, std::move(shown)}; };
  if (is_alone)
    line_.emplace_back(std::in_place_type<new_order>, base::built_in_place{make});
  else
    join_line(make());
  serve();
  if (is_alone)
    unpark();
  for (auto at = line_.begin(); is_alone && at != line_.end(); ++at)
    if (auto* waiting = std::get_if<new_order>(&*at))
      waiting->shown = show(waiting->wanted.id);
}

void admission_queue::ask(const edit_order& wanted, caf::response_promise promise) {
  if (auto fenced = check_fence(core_, wanted.holder))
    return promise.deliver(std::move(*fenced));
  const auto asked = core_.now();
  if (orders::is_keyed_id(wanted.name))
    sweeper_.name_stray({wanted.name, {}, {}, {}, {}, {}});
  const auto intent = core_.book().number_of(wanted.name);
  const auto* one = core_.find_live(intent);
  const auto ended = one == nullptr ? core_.book().find(intent) : std::nullopt;
  if (core_.book().number_of_id(wanted.name) == 0 && core_.context.outside.record->is_waiting(wanted.name))
    return promise.deliver(
        refusal_of(refusal_reason::over_budget, "the order itself still waits for the rate budget: nothing was sent"));
  if (one == nullptr && !ended)
    return promise.deliver(
        refusal_of(refusal_reason::not_found, "no open order of this connection has the id or label " + wanted.name));
  auto wrong = why_not_editable(one != nullptr ? *one : *ended);
  wrong = wrong ? wrong : check_request(core_.context, wanted, asked);
  const bool needs_room = edits_.find(intent) == nullptr && is_editable(intent);
  wrong = wrong ? wrong
                : why_not_taken(wanted.asked_ms, needs_room ? std::optional{priority_of(turn{intent})} : std::nullopt);
  if (wrong || is_closed_)
    return promise.deliver(wrong.value_or(refusal_for(gate_verdict::not_live)));
  const base::duration patience = edits_in_line_.contains(intent) ? budget_patience(core_) : order_wait_max;
  const auto until = asked.steady + std::min<base::duration>(wanted.waits_at_most, patience);
  expires_ = std::min(expires_, until);
  edits_.put(intent, wanted, std::move(promise), until);
  review(intent);
  serve();
}

void admission_queue::ask(const cancel_order& wanted, caf::response_promise promise) {
  if (auto fenced = check_fence(core_, wanted.holder))
    return promise.deliver(std::move(*fenced));
  sweeper_.name_stray({wanted.name, {}, {}, {}, {}, {}});
  // The user's ID wins over the exchange's, also while its order waits for the budget.
  const auto has_id = [&wanted](const place_order& each) { return !each.id.empty() && each.id == wanted.name; };
  const bool has_waited = core_.book().number_of_id(wanted.name) == 0 && take_back(has_id) != 0;
  if (const auto intent = has_waited ? 0 : core_.book().number_of(wanted.name); intent != 0) {
    if (const auto* order = core_.find_live(intent); order != nullptr && order->is_wanted &&
                                                     core_.context.outside.tenure &&
                                                     orders::may_be_successors(*order, wanted.holder))
      return promise.deliver(
          refusal_of(refusal_reason::not_master, "this may be a newer holder's order, so the log has to cancel it"));
    cancels_.cancel(intent, std::move(promise), wanted);
    return core_.attend();
  }
  if (!has_waited)
    return promise.deliver(
        refusal_of(refusal_reason::not_found, "no order of this connection has the id or label " + wanted.name));
  promise.deliver(
      order_outcome{outcome::done, {}, 0, "it waited for the rate budget, and is not sent any more", wanted.name});
}

void admission_queue::ask(const cancel_orders& wanted, caf::response_promise promise) {
  if (check_fence(core_, wanted.filter.holder))
    return promise.deliver(orders_marked{0, true});
  const auto count = cancels_.cancel_matching(wanted) + take_back([&wanted](const place_order& each) {
                       orders::intent as;
                       as.asked = terms_of(each);
                       as.origin = each.origin;
                       return wanted.filter.matches(as);
                     });
  const auto record = core_.context.orders->latest_record();
  core_.attend();
  if (core_.context.outside.tenure && !core_.may_decide()) // the log is out of reach: nobody waits for it
    return promise.deliver(orders_marked{count, count == 0});
  barrier_.after(count == 0 ? 0 : record, [promise, count](const char* failure) mutable {
    promise.deliver(orders_marked{count, failure == nullptr});
  });
}

/// Orders that wait for the budget are taken back before anybody has heard of them.
std::size_t admission_queue::take_back(const std::function<bool(const place_order&)>& is_meant) {
  unpark();
  return std::erase_if(line_, [&is_meant](const turn& each) {
    const auto* order = std::get_if<new_order>(&each);
    if (order == nullptr || !is_meant(order->wanted))
      return false;
    auto promise = order->promise;
    promise.deliver(refusal_of(refusal_reason::cancelled,
                               "it was cancelled while it waited for the rate budget: nothing was sent"));
    return true;
  });
}

// -- edits that wait for their orders ---------------------------------------------------------------------------------

bool admission_queue::is_editable(std::uint64_t intent) const {
  const auto* one = core_.find_live(intent);
  const auto* which = one != nullptr && one->is_wanted ? &one->latest() : nullptr;
  // The last fill may be ahead of the order's end: its user has been told "filled".
  if (which != nullptr && !which->traded.is_zero() && which->traded >= which->report.amount)
    return false;
  return which != nullptr && which->standing == orders::standing::open && which->is_known() && !which->edit &&
         !in_flight_.has(in_flight_table::kind::edit, intent) && !core_.being_replaced.contains(which->report.label);
}

void admission_queue::review(const std::vector<std::uint64_t>& changed) {
  if (edits_.size() > 0)
    for (const auto intent : changed)
      review(intent);
}

void admission_queue::review(std::uint64_t intent) {
  auto* edit = edits_.find(intent);
  if (edit == nullptr)
    return;
  // A pool repeats an edit after a takeover: that must not cost the new owner a credit. And no stream tells of an edit
  // that changes nothing.
  const bool skips_idle_edits = core_.context.outside.tenure || core_.context.config.traits.only_acknowledges;
  if (is_editable(intent) && skips_idle_edits && edit->is_met_by(*core_.find_live(intent))) {
    auto answer = outcome_of(*core_.find_live(intent), {}, outcome::done);
    answer.text = "the order has these terms";
    edits_.take(intent)->answer(answer);
  } else if (is_editable(intent)) {
    if (edits_in_line_.insert(intent).second)
      join_line(intent);
    if (!edit->promises.empty())
      edit->until = std::min(edit->until, core_.now().steady + budget_patience(core_));
    expires_ = std::min(expires_, edit->until);
  } else if (const auto one = core_.book().find(intent); !one) {
    edits_.refuse(intent, refusal_of(refusal_reason::not_found, "this order is over: nothing was sent"));
  } else if (const auto wrong = why_not_editable(*one)) {
    edits_.refuse(intent, *wrong);
  }
}

void admission_queue::close() {
  is_closed_ = true;
  for (const auto intent : edits_.due_by(base::time_point::max()))
    edits_.refuse(intent, refusal_for(gate_verdict::not_live));
}

// -- the line ---------------------------------------------------------------------------------------------------------

gate_verdict admission_queue::admit(const turn& next, base::time_point at) {
  const auto* order = std::get_if<new_order>(&next);
  if (order != nullptr && core_.context.outside.record->orders_held())
    return gate_verdict::held;
  const auto& tenure = core_.context.outside.tenure;
  if (!core_.may_decide() || (tenure && !tenure->records->is_synced(tenure->stranger)))
    return gate_verdict::not_master;
  const auto lost = core_.care.due(orders::lane::orders);
  const bool reduces = priority_of(next) != priority::ordinary;
  const bool must_yield = reduces ? cancels_.has_mass_cancel() : !cancels_.empty() || (lost && *lost <= at);
  const bool is_open = is_open_for(core_, reduces) && !is_closed_;
  if (is_open && must_yield)
    return gate_verdict::over_rate;
  const auto counted = order != nullptr
                           ? charge{venues::endpoints_of(venues::endpoint_place, order->wanted.trigger.has_value()),
                                    order->wanted.instrument}
                           : core_.charge_of(venues::endpoint_edit, std::get<std::uint64_t>(next));
  const auto verdict = core_.policy.admit_order(is_open, at, counted, reduces);
  // Cancels and lost orders have taken the room that it had when it came.
  return verdict == gate_verdict::too_many_asked ? gate_verdict::over_rate : verdict;
}

/// The head of the line cannot be sent yet. Edits and exits wait for the connection, and no other order waits behind
/// them. False: the head is such another order.
bool admission_queue::leave_waiting_requests() {
  const auto waits = [this](const turn& request) {
    return !std::holds_alternative<new_order>(request) ||
           (!is_closed_ && priority_of(request) != priority::ordinary && has_socket(core_));
  };
  if (!waits(line_.front()))
    return false;
  for (const auto& request : std::exchange(line_, {}))
    waits(request) ? line_.push_back(request) : turn_away(request, gate_verdict::not_live);
  return true;
}

void admission_queue::serve() {
  const auto at = core_.now().steady;
  edits_.refuse_fenced();
  if (expires_ < at)
    expire(at - base::duration{1});
  if (at >= parked_until_ || parked_.size() < parked_min || !core_.is_live || is_closed_)
    unpark();
  bool has_unparked = parked_.empty();
  std::vector<turn> passed_over; // they wait for a mark price or their instrument's limit, and keep their places
  while (!line_.empty()) {
    const auto* intent = std::get_if<std::uint64_t>(&line_.front());
    const bool is_due = intent == nullptr || (edits_.find(*intent) != nullptr && is_editable(*intent));
    const bool is_open = core_.is_live || is_open_for(core_, priority_of(line_.front()) != priority::ordinary);
    if (is_due && !is_open && leave_waiting_requests())
      break;
    auto risk = is_due && is_open ? look_at_risk(line_.front()) : risk_check::preview{};
    if (!parked_.empty() && !risk.may_wait && is_due && parked_in_.contains(instrument_of(line_.front())) &&
        !std::exchange(has_unparked, true)) {
      unpark(); // earlier requests in that instrument go first
      continue;
    }
    if (risk.may_wait && passed_over.empty() && priority_of(line_.front()) == priority::ordinary) {
      park_head(instrument_of(line_.front()), at);
      continue;
    }
    const auto verdict = is_due && !risk.refusal && !risk.may_wait ? admit(line_.front(), at) : gate_verdict::pass;
    // Unanswered requests may hold the credits. The pool takes an exit that is turned away to another connection.
    const auto& tenure = core_.context.outside.tenure;
    const bool leaves =
        tenure && tenure->is_silent && intent == nullptr && std::get<new_order>(line_.front()).wanted.reduce_only;
    if (risk.may_wait || (verdict == gate_verdict::over_rate && !leaves)) {
      wake_by(at + (risk.may_wait ? base::duration{risk_check::retry_after} : core_.policy.order_wait(at)));
      if (!risk.may_wait && !core_.policy.take_instrument_full())
        break;
      passed_over.push_back(std::move(line_.front()));
      line_.pop_front();
      continue;
    }
    auto next = std::move(line_.front());
    if (intent != nullptr)
      edits_in_line_.erase(std::get<std::uint64_t>(next));
    line_.pop_front();
    if (risk.refusal)
      turn_away(next, refusal_for(*risk.refusal));
    else if (verdict != gate_verdict::pass)
      turn_away(next, verdict);
    else if (is_due)
      std::visit([this, &risk](auto& one) { send(one, risk); }, next);
  }
  if (!passed_over.empty())
    line_.insert(line_.begin(), passed_over.begin(), passed_over.end());
  if (!parked_.empty())
    wake_by(parked_until_);
  if (line_.empty() && parked_.empty() && edits_.size() == 0)
    expires_ = base::time_point::max();
  else if (expires_ <= at)
    expire(at);
  wake_by(expires_);
}

/// The edit of a lost order does not expire: whenever the order is placed again, it must be with the newest terms.
void admission_queue::expire_edit(std::uint64_t intent) {
  const auto* one = core_.find_live(intent);
  const bool is_lost = one != nullptr && orders::wants_again(*one);
  auto edit = *edits_.take(intent);
  if (!is_lost && edit.replaces_order)
    return edit.answer(refusal_of_replacement(refusal_reason::order_in_doubt));
  if (!is_lost || why_outdated(*one, edit)) {
    constexpr auto* in_doubt =
        "this order's state is still being checked: nothing was sent; try again once it is known";
    return edit.answer(!core_.is_live                    ? refusal_for(gate_verdict::not_live)
                       : edits_in_line_.contains(intent) ? refusal_for(gate_verdict::over_rate)
                                                         : refusal_of(refusal_reason::order_in_doubt, in_doubt));
  }
  if (const auto too_large = risk_.check_growth(*one, edit))
    return edit.answer(refusal_for(*too_large));
  core_.apply(edit.amending(*one));
  auto answer = outcome_of(core_.book(), intent, {}, outcome::in_doubt);
  answer.reason = refusal_reason::not_live;
  answer.order.state = venues::order_state::unknown;
  answer.text = "the lost order has the new terms, and is placed as soon as it can be";
  barrier_.after(core_.context.orders->latest_record(),
                 [edit = std::move(edit), answer](const char*) mutable { edit.answer(answer); });
}

/// Refuses what has waited until `at`.
void admission_queue::expire(base::time_point at) {
  unpark();
  for (const auto intent : edits_.due_by(at))
    expire_edit(intent);
  expires_ = edits_.next_deadline();
  for (auto& each : std::exchange(line_, {})) {
    const auto* order = std::get_if<new_order>(&each);
    if (order != nullptr && order->until <= at) {
      turn_away(each, core_.is_live ? gate_verdict::over_rate : gate_verdict::not_live);
    } else if (order == nullptr && edits_.find(std::get<std::uint64_t>(each)) == nullptr) {
      edits_in_line_.erase(std::get<std::uint64_t>(each));
    } else {
      expires_ = order != nullptr ? std::min(expires_, order->until) : expires_;
      line_.push_back(std::move(each));
    }
  }
}

void admission_queue::wake_by(base::time_point at) {
  if (at >= wakes_)
    return;
  wakes_ = at;
  timer_ = core_.self.after(at - core_.now().steady, [this] {
    wakes_ = base::time_point::max();
    core_.attend();
  });
}

risk_check::preview admission_queue::look_at_risk(const turn& next) const {
  const auto adds_risk = [&] {
    if (const auto* order = std::get_if<new_order>(&next))
      return !order->wanted.reduce_only && order->wanted.purpose != orders::purpose::flatten;
    const auto* order = core_.find_live(std::get<std::uint64_t>(next));
    const auto* edit = edits_.find(std::get<std::uint64_t>(next));
    return order != nullptr && edit != nullptr && !order->asked.reduce_only && edit->amount > order->amount;
  };
  if (const auto& tenure = core_.context.outside.tenure; tenure && !tenure->account_doubt.empty() && adds_risk())
    return {risk::risk_refusal{tenure->awaits_account ? refusal_reason::not_live : refusal_reason::halted,
                               tenure->account_doubt},
            tenure->awaits_account};
  // A fill that came first, and that nobody heard of, would count as what the account held before.
  if (const auto* order = std::get_if<new_order>(&next);
      order != nullptr && core_.context.awaits_positions && !order->wanted.reduce_only)
    return {risk::risk_refusal{refusal_reason::not_live, "the exchange has not told the account's positions yet"},
            true};
  if (const auto* order = std::get_if<new_order>(&next))
    return risk_.look(risk_.placing(order->wanted), core_.now().steady - order->asked.steady < risk_check::young_for);
  const auto* one = core_.find_live(std::get<std::uint64_t>(next));
  const auto* edit = edits_.find(std::get<std::uint64_t>(next));
  return one != nullptr && edit != nullptr ? risk_.look(risk_.editing(*one, *edit)) : risk_check::preview{};
}

void admission_queue::turn_away(const turn& next, gate_verdict why) {
  const auto risk = why == gate_verdict::over_rate ? look_at_risk(next).refusal : std::nullopt;
  turn_away(next, risk ? refusal_for(*risk) : refusal_for(why));
}

void admission_queue::turn_away(const turn& next, const order_outcome& why) {
  const auto* order = std::get_if<new_order>(&next);
  if (order == nullptr)
    return edits_.refuse(std::get<std::uint64_t>(next), why);
  // One that came twice may have been sent while this one waited.
  if (auto promise = order->promise; !answer_if_known(order->wanted, promise))
    promise.deliver(why);
}

// -- on their way -----------------------------------------------------------------------------------------------------

void admission_queue::send(new_order& order, risk_check::preview& seen) {
  const auto& wanted = order.wanted;
  auto& context = core_.context;
  auto& promise = order.promise;
  auto what = placement_of(core_, wanted, order.asked);
  if (seen.passed && seen.request.terms.amount != wanted.amount)
    what.cut_amount = seen.request.terms.amount;
  const auto refuse = [&](refusal_reason reason, std::string why) {
    core_.policy.unsent(core_.now().steady);
    promise.deliver(refusal_of(reason, std::move(why)));
  };
  // It has waited, perhaps behind the first request with its ID.
  if (order.shown.use_count() != 0 && answer_if_known(wanted, promise))
    return core_.policy.unsent(core_.now().steady);
  if (const auto trouble = context.orders->records().trouble(); !trouble.empty())
    return refuse(refusal_reason::not_durable, "orders cannot be written down: " + trouble + ": nothing was sent");
  if (CAFNODE_MAYBE("gate.table_full"))
    return refuse(refusal_reason::too_many_orders, "this connection carries as many orders as it may");
  if (auto wrong = wanted.is_conditional() ? add_conditions(core_, wanted, what) : std::nullopt)
    return refuse(wrong->reason, std::move(wrong->text));
  const bool has_its_label = !wanted.needs_label || core_.book().labels().can_append(wanted.origin.label);
  const bool may_be_repeated = wanted.reduce_only && core_.now().steady - order.asked.steady > exit_ahead_within;
  auto cleared =
      risk_.clear(seen, wanted.may_go_ahead && has_its_label && !wanted.is_conditional() && !may_be_repeated);
  if (cleared.refusal)
    return refuse(cleared.refusal->reason, refusal_for(*cleared.refusal).text);
  const bool leaves_ahead = cleared.ahead_until_ms != 0;
  what.valid_until_ms = deadline_within(what.valid_until_ms, cleared.ahead_until_ms);
  what.evidence = cleared.evidence;
  what.block = cleared.block;
  if (leaves_ahead)
    what.block->shows_label = wanted.needs_label;
  orders::applied taken;
  if (auto why = context.orders->place(std::move(what), taken, leaves_ahead); !why.empty()) {
    const bool is_full = !core_.book().why_not({{}, terms_of(wanted)}).empty();
    return refuse(is_full ? refusal_reason::too_many_orders : refusal_reason::id_taken, std::move(why));
  }
  risk_.written(std::move(cleared));
  const auto& one = *core_.find_live(taken.intent);
  auto request = orders::request_of(one, one.latest());
  request.valid_until_ms -= core_.overdue_ms(request.trigger.has_value());
  if (context.outside.tenure && wanted.asked_ms != 0) // the ledger keeps the later time, which is safe for a proof
    request.valid_until_ms = std::min(request.valid_until_ms, users_deadline_ms(core_, wanted.asked_ms));
  if (CAFNODE_MUTANT(no_valid_until))
    request.valid_until_ms = 0;
  auto done = [this, promise = std::move(promise), intent = taken.intent,
               is_early = wanted.is_early](order_outcome&& answer) mutable {
    if (is_early)
      make_early(core_, intent, answer);
    if (answer.outcome == outcome::refused && !answer.needs_no_log)
      barrier_.deliver(std::move(promise), std::move(answer));
    else
      promise.deliver(std::move(answer));
  };
  in_flight_.send({in_flight_table::kind::place, std::move(taken.label), taken.intent, !leaves_ahead, std::move(done)},
                  {0, std::move(request)});
}

/// Cancels the order, which is then placed again with the edit's terms. False: that is not possible, or has failed.
bool admission_queue::replace(std::uint64_t intent, waiting_edit& edit) {
  if (std::exchange(edit.replaces_order, true) || !is_editable(intent) ||
      !cancels_.replace(intent, [this, intent] { review(intent); }))
    return false;
  edit.until = core_.now().steady + order_wait_max;
  expires_ = std::min(expires_, edit.until);
  edits_.put_back(intent, std::move(edit));
  return true;
}

void admission_queue::send(std::uint64_t intent, risk_check::preview& seen) {
  auto edit = *edits_.take(intent);
  const auto& one = *core_.find_live(intent);
  auto wrong = why_outdated(one, edit); // it has traded or fired while the edit waited
  if (!wrong && one.trigger() && !core_.context.config.traits.edits_stops) {
    core_.policy.unsent(core_.now().steady);
    if (const bool was_tried = edit.replaces_order; !replace(intent, edit))
      edit.answer(was_tried ? refusal_of_replacement(refusal_reason::exchange_refused)
                            : refusal_for(gate_verdict::over_rate));
    return;
  }
  // An attempt that this node has only found may be its successor's, who does not reckon with edits from here.
  const bool may_go_ahead =
      edit.is_early && !one.origin.key.empty() && one.latest().planned_ms != 0 && !one.asked.trigger;
  auto cleared = wrong ? risk_check::clearance{} : risk_.clear(seen, may_go_ahead);
  if (cleared.refusal)
    wrong = refusal_for(*cleared.refusal);
  if (wrong) {
    core_.policy.unsent(core_.now().steady);
    return edit.answer(*wrong);
  }
  auto change = edit_request_of(one, edit);
  change.post_only = change.post_only && !CAFNODE_MUTANT(edit_drops_post_only);
  change.valid_until_ms =
      deadline_within(deadline_for(core_, edit.holder, core_.valid_until_ms(core_.now())), cleared.ahead_until_ms);
  const auto label = change.label;
  // Whoever adopts the order, in a pool or after a crash, must know of each edit that may still take effect.
  const bool waits = core_.context.outside.tenure ? cleared.ahead_until_ms == 0 : core_.may_outlive_crash(one.latest());
  const auto until_ms = change.valid_until_ms + core_.overdue_ms(change.trigger.has_value());
  core_.apply(orders::command::edit{label,
                                    {change.amount, change.price, until_ms, price_of(change.trigger)},
                                    cleared.evidence,
                                    cleared.block,
                                    edit.holder});
  risk_.written(std::move(cleared));
  auto done = [this, intent, edit = std::move(edit)](order_outcome&& answer) mutable {
    const bool takes_no_more = answer.code != 0 && answer.code == core_.context.config.traits.edits_spent_code;
    if (takes_no_more && replace(intent, edit))
      return;
    if (edit.is_early)
      make_early(core_, intent, answer);
    edit.answer(answer);
    review(intent); // the next edit may have waited for this one
  };
  in_flight_.send({in_flight_table::kind::edit, label, intent, waits, std::move(done)}, {0, std::move(change)});
}

} // namespace cafnode::session::gate
