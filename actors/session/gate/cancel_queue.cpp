#include "actors/session/gate/cancel_queue.hpp"

#include "actors/orders/stop_rules.hpp"
#include "actors/session/account_stops.hpp"
#include "actors/session/cancel_while_down.hpp"
#include "actors/session/gate/early_news.hpp"
#include "actors/session/gate/outcomes.hpp"
#include "runtime/base/points.hpp"

#include <caf/sec.hpp>

#include <utility>

namespace cafnode::session::gate {

namespace {

/// A mass cancel that left later could hit orders that were placed after its request was answered.
constexpr std::chrono::milliseconds mass_cancel_wait_max{1000};
constexpr std::chrono::milliseconds mass_reports_wait_max{500};

/// Of cancels in flight. Batches have a limit of their own, and so they get as much room again.
std::size_t cancels_max(const session_config& config) {
  return config.gate.in_flight_max * (config.traits.cancel_batch_min != 0 ? 2 : 1);
}

/// An order that ends within this span around the sending of its cancel by label counts as cancelled by us.
constexpr std::int64_t label_cancel_early_ms = 100;
constexpr std::int64_t label_cancel_late_ms = 30'000;

/// A query is cheaper than a cancel, and usually tells within this time whether an order in doubt needs one.
constexpr std::chrono::milliseconds query_head_start{1000};

bool can_cancel(const gate_core& core) {
  return core.can_cancel && (core.is_live || !CAFNODE_MUTANT(cancel_waits_for_list));
}

/// One exchange's mass cancel takes stops that have to stay, and another's leaves stops that have to go.
bool meets_stops(const gate_core& core, const std::string& instrument) {
  const auto with_stops = instruments_with_stops(core.context);
  return instrument.empty() ? !with_stops.empty() : with_stops.contains(instrument);
}

/// Names the cancels that wait together for a limit. Stops may have one of their own, which holds up no other order.
std::string_view limit_of(std::string_view instrument, bool is_stop) {
  return is_stop ? std::string_view{} : instrument;
}

/// Its user has asked for its cancel after a loss, or after the fill of its partner. So no later owner can want it.
bool was_asked_in_advance(const gate_core& core, std::uint64_t intent) {
  const auto* one = core.find_live(intent);
  return one != nullptr &&
         (one->asked.after_loss == orders::after_loss::cancel || one->note == orders::partner_filled_note);
}

cancel_result result_of(const order_outcome& said) {
  if (said.outcome == outcome::done)
    return orders::is_over(said.order.state) ? cancel_result::gone : cancel_result::taken;
  if (said.sent == was_sent::no && said.reason == refusal_reason::too_many_requests)
    return cancel_result::no_room;
  const bool met_none = said.outcome == outcome::refused && said.reason == refusal_reason::order_in_doubt;
  return met_none ? cancel_result::gone : cancel_result::failed;
}

order_outcome still_queued() {
  return refusal_of(refusal_reason::over_budget, "it waits for the rate budget");
}

/// The answer to the user's cancel, from the order's present state. `said` is the outcome of the last try.
order_outcome answer_to_cancel(const orders::intent& one, const order_outcome& said) {
  auto answer = cancel_outcome(one);
  answer.sent = said.sent;
  answer.round_trip = said.round_trip;
  if (answer.outcome == outcome::done && said.sent == was_sent::yes)
    answer.text.clear();
  else if (answer.outcome != outcome::done)
    answer.code = said.code;
  if (answer.outcome == outcome::in_doubt && !said.text.empty()) {
    answer.reason = said.reason;
    answer.text = "the cancel is taken and is carried out as soon as it can be; for now: " + said.text;
  }
  if (said.reason == refusal_reason::no_answer && CAFNODE_MUTANT(lost_cancel_is_done))
    answer.outcome = outcome::done;
  return answer;
}

} // namespace

void cancel_queue::cancel(std::uint64_t intent, caf::response_promise promise, const cancel_order& wanted) {
  // An order that is over is marked, too: the exchange may still contradict that.
  if (const auto one = core_.book().find(intent); one && cancel_outcome(*one).outcome != outcome::refused)
    core_.apply(orders::command::unwanted{intent, one->is_wanted ? wanted.note : std::string{}});
  if (core_.find_live(intent) != nullptr)
    committed_.insert(intent);
  auto& waiting =
      waiters_.emplace(intent, waiter{std::move(promise), core_.context.orders->latest_record(), {}, wanted.is_early})
          ->second;
  if (!enqueue(intent))
    return answer(intent, {});
  if (waiters_.size() > waiters_max)
    return answer(intent, still_queued());
  waiting.timer = core_.self.after(std::min(wanted.waits_at_most, order_wait_max), [this, intent] {
    if (in_flight_.has(in_flight_table::kind::cancel, intent))
      return; // its answer comes within the connection's own deadline
    if (CAFNODE_MUTANT(waiting_cancel_dropped)) {
      core_.apply(orders::command::wanted_after_all{intent});
      std::erase(queue_, intent);
    }
    answer(intent, still_queued());
  });
}

std::size_t cancel_queue::cancel_matching(const cancel_orders& wanted) {
  std::vector<std::uint64_t> matching;
  for (const auto* order : core_.book().live_of(wanted.filter.key))
    if (wanted.filter.matches(*order) && (order->is_wanted || orders::may_live(*order)) &&
        !(core_.context.outside.tenure && orders::may_be_successors(*order, wanted.filter.holder)))
      matching.push_back(order->number);
  for (const auto number : matching) {
    committed_.insert(number);
    core_.apply(orders::command::unwanted{number, {}});
    enqueue(number);
  }
  if (wanted.is_account_wide)
    allow_mass_cancel(wanted.filter.instrument);
  return matching.size();
}

void cancel_queue::allow_mass_cancel(const std::string& instrument) {
  if (core_.context.config.gate.exclusive_account && queue_.size() > 1 && !awaits_mass_cancel())
    mass_ = {instrument, core_.now().steady + mass_cancel_wait_max};
}

std::size_t cancel_queue::cancel_session_orders() {
  std::vector<std::uint64_t> ending;
  for (const auto& [number, one] : core_.book().live())
    if ((one.asked.after_loss == orders::after_loss::cancel || !one.is_wanted) && orders::may_live(one))
      ending.push_back(number);
  for (const auto number : ending) {
    core_.apply(orders::command::unwanted{number, {}});
    enqueue(number);
  }
  return ending.size();
}

bool cancel_queue::waits_for_mass_cancel(base::time_point at) {
  if (awaits_mass_cancel())
    return true;
  if (!mass_ || at >= mass_->until || meets_stops(core_, mass_->instrument)) {
    mass_.reset();
    return false;
  }
  if (mass_->is_answered) {
    timer_ = core_.self.after(mass_->until - at, core_.attend);
  } else if (core_.policy.admit_cancel(true, at, {venues::endpoint_cancel_all, mass_->instrument}) !=
             gate_verdict::pass) {
    timer_ = core_.self.after(core_.policy.cancel_wait(at), core_.attend);
  } else {
    mass_->token = core_.next_token();
    mass_->slot = core_.policy.take_slot();
    mass_->shown = core_.context.outside.record->show_waiting(std::string{mass_cancel_name});
    core_.send({mass_->token, cancel_everything{mass_->instrument}});
  }
  return true;
}

bool cancel_queue::enqueue(std::uint64_t intent) {
  const auto* one = core_.find_live(intent);
  if (!can_cancel(core_) || one == nullptr || one->latest().is_over() || !one->latest().is_known())
    return false;
  if (queued_.insert(intent).second)
    queue_.push_back(intent);
  return true;
}

bool cancel_queue::has_room() const noexcept {
  return in_flight_.cancel_count() < cancels_max(core_.context.config);
}

/// A cancel far behind would not leave in the same batch.
bool cancel_queue::has_due_behind(std::size_t place, std::string_view instrument) const {
  const auto first = queue_.begin() + static_cast<std::ptrdiff_t>(place) + 1;
  const auto near = std::min(queue_.end() - first, static_cast<std::ptrdiff_t>(cancels_max(core_.context.config)));
  return core_.context.config.traits.cancel_batch_min > 1 &&
         std::any_of(first, first + near, [&](std::uint64_t intent) {
           const auto* one = core_.find_live(intent);
           return one != nullptr && one->asked.instrument == instrument && !one->latest().is_over() &&
                  !in_flight_.has(in_flight_table::kind::cancel, intent);
         });
}

/// An exchange may count a batch of one order as a single cancel, so no batch is begun that would stay so small.
bool cancel_queue::admit(std::string_view instrument, bool is_stop, bool has_next) {
  const auto& config = core_.context.config;
  const std::int64_t batch_min = config.traits.cancel_batch_min;
  const bool can_fill = has_next && in_flight_.cancel_count() + 1 < cancels_max(config);
  const auto batch_room = has_batch_ ? 1 : batch_min == 1 || can_fill ? batch_min : 0;
  const auto at = core_.now().steady;
  if (core_.policy.admit_cancel(true, at, {venues::endpoints_of(venues::endpoint_cancel, is_stop), instrument},
                                batch_room) != gate_verdict::pass) {
    timer_ = core_.self.after(core_.policy.cancel_wait(at), core_.attend);
    return false;
  }
  has_batch_ = has_batch_ || core_.policy.is_for_batch();
  return true;
}

void cancel_queue::serve() {
  timer_.cancel();
  has_batch_ = false;
  std::set<std::string, std::less<>> full; // instruments whose own limit is used up: their cancels keep their places
  for (std::size_t place = 0; place < queue_.size();) {
    const auto intent = queue_[place];
    const auto* one = core_.find_live(intent);
    const bool is_under_way = in_flight_.has(in_flight_table::kind::cancel, intent);
    if (is_under_way && committed_.contains(intent))
      in_flight_.release_cancel(intent);
    const bool is_due = core_.can_cancel && one != nullptr && !one->latest().is_over() && !is_under_way;
    const auto at = core_.now().steady;
    if (is_due && waits_for_mass_cancel(at))
      return;
    if (is_due && !has_room())
      return; // an answer makes room
    const bool is_stop = is_due && one->trigger();
    const auto limit = is_due ? limit_of(one->asked.instrument, is_stop) : std::string_view{};
    if (is_due && !full.contains(limit) &&
        !admit(one->asked.instrument, is_stop, has_due_behind(place, one->asked.instrument))) {
      if (!core_.policy.take_instrument_full())
        return;
      full.emplace(limit);
    }
    if (is_due && full.contains(limit)) {
      ++place;
      continue;
    }
    queue_.erase(queue_.begin() + static_cast<std::ptrdiff_t>(place));
    queued_.erase(intent);
    if (is_due && core_.tends_exits() && one->latest().is_known())
      send(core_.care.begin_cancel(intent, one->latest()), true);
    else if (is_due)
      send_unconfirmed(*one);
    else if (!is_under_way) // it is sent when the connection has logged in
      answer(intent, core_.can_cancel ? order_outcome{} : refusal_for(gate_verdict::not_live));
  }
  if (queue_.empty() && !awaits_mass_cancel())
    mass_.reset();
  serve_relayed();
}

void cancel_queue::begin() {
  unconfirmed_.clear();
  const auto at = core_.now().steady;
  for (const auto& [number, one] : core_.book().live())
    if (is_unconfirmed(number)) // what ends with its socket is most likely over
      unconfirmed_[number].due = core_.may_outlive_crash(one.latest()) ? at : at + query_head_start;
  repeat_unconfirmed();
}

bool cancel_queue::is_unconfirmed(std::uint64_t intent) const {
  const auto* one = core_.find_live(intent);
  if (one == nullptr || one->is_wanted || !can_cancel(core_))
    return false;
  const auto& which = one->latest();
  return which.standing == orders::standing::in_doubt ||
         (which.standing == orders::standing::open && !core_.tends_exits());
}

void cancel_queue::repeat_unconfirmed() {
  std::erase_if(unconfirmed_, [this](const auto& each) { return !is_unconfirmed(each.first); });
  auto& ledger = *core_.context.orders;
  const bool is_logged = !core_.context.outside.tenure || ledger.records().is_synced(ledger.latest_record());
  for (const auto& [intent, retry] : unconfirmed_)
    if (retry.is_due(core_.now().steady) &&
        (is_logged || committed_.contains(intent) || was_asked_in_advance(core_, intent)) &&
        !in_flight_.has(in_flight_table::kind::cancel, intent) && queued_.insert(intent).second)
      queue_.push_back(intent);
  if (std::ranges::all_of(unconfirmed_, [](const auto& each) { return each.second.is_final; }))
    return repeat_timer_.cancel();
  repeat_timer_ = core_.self.after(cancel_retry::pause_min, [this] {
    repeat_unconfirmed();
    core_.attend();
  });
}

/// The reconciler is not told: a cancel that misses an order this early is no proof that the order is absent.
void cancel_queue::send_unconfirmed(const orders::intent& one) {
  const auto& order = one.latest().report;
  const auto done = [this, intent = one.number](const order_outcome& said) { finish_try(intent, said); };
  in_flight_.send(
      {in_flight_table::kind::cancel, order.label, one.number, false, done},
      {0, cancel_by_id{order.order_id, one.asked.instrument, order.label, false, order.trigger.has_value()}});
}

void cancel_queue::relay(const relay_cancel& wanted) {
  std::erase_if(relayed_, [](const auto& each) { return each.expired(); });
  relayed_.push_back(wanted.what);
}

void cancel_queue::serve_relayed() {
  std::set<std::string, std::less<>> full; // as in `serve`
  for (std::size_t place = 0; place < relayed_.size();) {
    const auto one = relayed_[place].lock();
    if (one && !can_cancel(core_)) {
      one->result = cancel_result::failed;
    } else if (one && in_flight_.awaits_cancel(one->label)) { // a stalled exchange would count both at once
      one->result = cancel_result::no_room;
    } else if (one) {
      if (!has_room())
        return; // an answer makes room
      const auto next = place + 1 < relayed_.size() ? relayed_[place + 1].lock() : nullptr;
      const auto limit = limit_of(one->instrument, one->is_stop);
      if (full.contains(limit) || !admit(one->instrument, one->is_stop, next && next->instrument == one->instrument)) {
        if (full.emplace(limit).second && !core_.policy.take_instrument_full())
          return;
        ++place;
        continue;
      }
      const auto done = [one](const order_outcome& said) { one->result = result_of(said); };
      in_flight_.send({in_flight_table::kind::cancel, one->label, 0, false, done},
                      {0, cancel_by_id{one->order_id, one->instrument, one->label, false, one->is_stop}});
    }
    relayed_.erase(relayed_.begin() + static_cast<std::ptrdiff_t>(place));
  }
}

void cancel_queue::note_committed(const std::vector<std::uint64_t>& intents) {
  for (const auto intent : intents) {
    if (core_.find_live(intent) != nullptr)
      committed_.insert(intent);
    enqueue(intent);
  }
}

void cancel_queue::send(orders::errand task, bool by_user) {
  const bool by_label = !by_user && orders::cancels_label(task.what);
  if (by_label) {
    const auto now_ms = core_.context.exchange.ms(core_.now());
    core_.apply(orders::command::label_cancelled{task.what.label, now_ms - label_cancel_early_ms,
                                                 now_ms + label_cancel_late_ms});
  }
  const std::string instrument{core_.charge_of(venues::endpoint_cancel, task.intent).instrument};
  const auto* which = core_.book().find_attempt(task.what.label);
  const bool is_stop = which != nullptr && which->report.trigger;
  order_command command{0, cancel_by_id{task.what.order_id, instrument, task.what.label, false, is_stop}};
  // In a pool this gate may have a successor already, whose orders are not this one's to cancel unless a user says so.
  const bool is_asked_for = by_user || committed_.contains(task.intent) || was_asked_in_advance(core_, task.intent);
  const bool waits = by_label || (core_.context.outside.tenure && !is_asked_for);
  // A successor that lacks the record of this cancel would take the stop for lost, and raise an alarm.
  const auto* order = core_.find_live(task.intent);
  const bool removes_protection = core_.context.outside.tenure && order != nullptr && order->asked.is_protective &&
                                  order->note != orders::partner_filled_note;
  in_flight_table::request request{
      in_flight_table::kind::cancel, task.what.label, task.intent, waits || removes_protection, {},
      removes_protection && !waits};
  request.done = [this, by_label, task = std::move(task)](const order_outcome& said) {
    const bool is_gone = said.outcome == outcome::refused && said.reason == refusal_reason::order_in_doubt;
    if (by_label && (said.sent == was_sent::no || said.reason == refusal_reason::over_budget))
      core_.care.failed(task, core_.book(), core_.now());
    else if (result_of(said) == cancel_result::no_room)
      core_.care.put_back(task, core_.now().steady + cancel_retry::pause_after_no_room);
    else
      core_.care.answered(task, {0, !by_label || is_gone}, core_.book(), core_.now());
    finish_try(task.intent, said);
  };
  in_flight_.send(std::move(request), std::move(command));
}

bool cancel_queue::replace(std::uint64_t intent, std::function<void()> answered) {
  const auto& one = *core_.find_live(intent);
  const auto order = one.latest().report;
  if (one.asked.after_loss != orders::after_loss::restore || one.attempts.size() >= orders::label_shape::attempts_max ||
      !core_.tends_exits() || !has_room() ||
      core_.policy.admit_cancel(true, core_.now().steady, core_.charge_of(venues::endpoint_cancel, intent)) !=
          gate_verdict::pass)
    return false;
  const auto now_ms = core_.context.exchange.ms(core_.now());
  if (!CAFNODE_MUTANT(replacement_unrecorded))
    core_.apply(
        orders::command::label_cancelled{order.label, now_ms - label_cancel_early_ms, now_ms + label_cancel_late_ms});
  core_.being_replaced.insert(order.label);
  std::erase_if(core_.replaced, [this](const auto& each) { return core_.book().find_attempt(each.first) == nullptr; });
  core_.replaced.insert_or_assign(order.label, core_.context.orders->latest_record());
  const auto done = [this, intent, label = order.label, answered = std::move(answered)](const order_outcome& said) {
    core_.being_replaced.erase(label);
    finish_try(intent, said);
    answered();
  };
  in_flight_.send({in_flight_table::kind::cancel, order.label, intent, true, done},
                  {0, cancel_by_id{order.order_id, order.instrument, order.label, false, order.trigger.has_value()}});
  return true;
}

void cancel_queue::finish_try(std::uint64_t intent, const order_outcome& said) {
  if (is_unconfirmed(intent)) {
    const auto& which = core_.find_live(intent)->latest();
    // An order past its deadline cannot arrive any more. Further cancels would only use the credits for its marker.
    const auto late_ms = core_.context.exchange.ms(core_.now()) - which.valid_until_ms;
    const bool is_past = which.valid_until_ms != 0 && late_ms > core_.context.config.care.proof.lag_max_ms;
    unconfirmed_[intent].note(result_of(said), which.is_known() || is_past, core_.now().steady);
    if (!repeat_timer_.armed())
      repeat_unconfirmed();
  }
  answer(intent, said);
}

/// Whatever it has brought, the orders that are not reported as over are cancelled one by one.
bool cancel_queue::take(const order_news& news) {
  if (!mass_ || mass_->is_answered || news.token != mass_->token)
    return false;
  core_.policy.answered();
  const auto at = core_.now().steady;
  const auto* failed = std::get_if<venues::request_failed>(&news.what);
  if (failed != nullptr && failed->disposition == venues::disposition::back_off)
    core_.policy.drain(at);
  if (failed != nullptr && failed->disposition == venues::disposition::unknown)
    core_.context.notify(fact::order_alarm{}, core_.now(),
                         "a mass cancel got no answer: the exchange may still carry it out, also on new orders");
  mass_->slot.answered(at);
  mass_->is_answered = true;
  mass_->shown = nullptr;
  mass_->until = std::holds_alternative<venues::all_cancelled>(news.what) ? at + mass_reports_wait_max : at;
  return true;
}

void cancel_queue::review(const std::vector<std::uint64_t>& changed) {
  bool has_unconfirmed = false;
  for (const auto intent : changed) {
    const auto* one = core_.find_live(intent);
    if (one == nullptr)
      committed_.erase(intent);
    if (is_unconfirmed(intent)) {
      const auto due = core_.now().steady + (core_.is_live ? query_head_start : std::chrono::milliseconds{});
      auto& retry = unconfirmed_.try_emplace(intent, cancel_retry{due}).first->second;
      retry.is_final &= one->latest().standing != orders::standing::open;
      has_unconfirmed = true;
    }
    if (!waiters_.empty() && (one == nullptr || !orders::may_live(*one)) &&
        !in_flight_.has(in_flight_table::kind::cancel, intent))
      answer(intent, {});
  }
  if (has_unconfirmed && !repeat_timer_.armed())
    repeat_unconfirmed();
}

/// Whoever hears that an order will not be placed again must not find it after a crash.
void cancel_queue::answer(std::uint64_t intent, const order_outcome& said) {
  while (auto waiting = waiters_.extract(intent)) {
    auto& asked = waiting.mapped();
    const auto now = asked.is_early ? core_.book().find(intent) : std::nullopt;
    const bool waits = !now || !has_ended_for_good(core_, *now) || !is_covered(core_, *now);
    auto deliver = [this, intent, said, waits, promise = asked.promise,
                    is_early = asked.is_early](const char* failure) mutable {
      // What became of the order may have become known while this waited.
      const auto one = failure == nullptr ? core_.book().find(intent) : std::nullopt;
      if (!one)
        return promise.deliver(caf::make_error(caf::sec::request_timeout));
      auto outcome = answer_to_cancel(*one, said);
      if (is_early)
        make_early_cancel(core_, *one, waits, outcome);
      promise.deliver(std::move(outcome));
    };
    if (waits)
      barrier_.after(asked.record, std::move(deliver));
    else
      deliver(nullptr);
  }
}

} // namespace cafnode::session::gate
