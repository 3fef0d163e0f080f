#include "actors/venues/okx/cancel_timer.hpp"

#include "actors/venues/rest/json_params.hpp"
#include "runtime/base/points.hpp"

#include <algorithm>

namespace cafnode::okx {

namespace {

std::chrono::seconds period_of(const venues::machine_config& config) {
  return std::chrono::ceil<std::chrono::seconds>(config.cancel_after);
}

/// A request that was given up may still arrive, and OKX then refuses either it or its repetition. So a renewal is
/// awaited for most of the time that the timer has left. That leaves time for two more.
std::chrono::milliseconds patience_of(const venues::machine_config& config, base::duration timer_left) {
  if (timer_left <= base::duration{})
    return std::min(config.answer_deadline, config.cancel_after / 3);
  const auto most_of_it = std::chrono::floor<std::chrono::milliseconds>(timer_left * 3 / 5);
  return std::min(std::max(most_of_it, cancel_timer::request_gap), config.query_deadline);
}

} // namespace

bool cancel_timer::is_wanted() const noexcept {
  return link_.trades() && link_.config().cancel_on_disconnect && !link_.config().timer_tag.empty() &&
         !CAFNODE_MUTANT(okx_order_before_timer);
}

void cancel_timer::start() {
  if (!is_wanted())
    return;
  if (const auto last = link_.shared().timers().of(link_.config().timer_tag).asked)
    not_before_ = *last + request_gap;
  due_ = not_before_;
  tick();
}

void cancel_timer::tick() {
  if (due_ && *due_ <= link_.now().steady)
    set();
}

void cancel_timer::abandon() {
  if (is_under_way_)
    note_request();
}

void cancel_timer::note_request() {
  const auto now = link_.now().steady;
  link_.shared().timers().asking(link_.config().timer_tag, now, now - request_gap);
}

void cancel_timer::set() {
  const auto now = link_.now().steady;
  if (!link_.out().may_write() && !CAFNODE_MUTANT(okx_timer_without_permit)) {
    due_ = now + look_again;
    return;
  }
  due_.reset();
  asked_at_ = now;
  is_under_way_ = true;
  note_request();
  has_fired_since_asked_ = false;
  auto body = R"({"timeOut":")" + std::to_string(period_of(link_.config()).count()) + '"';
  if (!CAFNODE_MUTANT(okx_untagged_timer))
    venues::rest::add_text(body, "tag", link_.config().timer_tag);
  const auto patience = patience_of(link_.config(), runs_until_.value_or(now) - now);
  rest_.ask({.path = std::string{timer_path}, .body = body + '}', .is_urgent = true, .deadline = patience},
            [this](const rest_outcome& answer) { on_answer(answer); });
}

void cancel_timer::on_answer(const rest_outcome& answer) {
  const auto now = link_.now().steady;
  is_under_way_ = false;
  note_request(); // it may have arrived only now
  if (!answer.failure) {
    failures_ = 0;
    last_failure_.clear();
    not_before_ = now + request_gap;
    const base::duration period = period_of(link_.config());
    // A timer that has fired meanwhile may be the one that was just set.
    runs_until_ = has_fired_since_asked_ ? std::nullopt : std::optional{asked_at_ + period};
    due_ = has_fired_since_asked_ ? not_before_ : std::max(not_before_, asked_at_ + period / renewals_per_period);
    return;
  }
  // Another node's request counts for a second. One refusal for that is expected, and the next try comes after it.
  const bool is_refused = answer.failure->reason == venues::refusal_reason::over_budget;
  const bool is_too_soon = is_refused && failures_ == 0;
  first_failure_ = failures_ == 0 ? now : first_failure_;
  if (now - first_failure_ >= 2 * period_of(link_.config())) // it has long fired, so no cancel needs the socket
    return link_.give_up(venues::give_up::unavailable,
                         "no order can be sent, since the cancel timer cannot be set: " + answer.failure->text);
  ++failures_;
  last_failure_ = answer.failure->text;
  // OKX counts arrivals. The request that took this one's second may have arrived just before the refusal.
  const auto counted_at = is_refused ? now : asked_at_;
  not_before_ = is_too_soon && CAFNODE_MUTANT(okx_timer_retried_early) ? now + look_again
                                                                       : std::max(now, counted_at + request_gap);
  due_ = not_before_;
  if (!is_too_soon)
    link_.out().emit(venues::upkeep_failed{"the cancel timer was not set: " + last_failure_,
                                           std::max(not_before_ - now, base::duration{1})});
}

void cancel_timer::on_fired(std::string_view tag) {
  if (!is_wanted() || tag != link_.config().timer_tag)
    return;
  runs_until_.reset();
  has_fired_since_asked_ = true;
  if (due_)
    due_ = std::max(not_before_, link_.now().steady);
}

bool cancel_timer::covers_orders_at(base::time_point now) const noexcept {
  const base::duration period = period_of(link_.config());
  return !is_wanted() || (runs_until_ && now + std::min<base::duration>(margin, period / 4) < *runs_until_);
}

bool cancel_timer::covers_orders() {
  const auto now = link_.now().steady;
  if (covers_orders_at(now))
    return true;
  if (due_ && not_before_ <= now)
    set();
  return false;
}

std::string cancel_timer::why_not_set() const {
  return "no order is sent before the cancel timer is set" +
         (last_failure_.empty() ? std::string{} : ": " + last_failure_);
}

} // namespace cafnode::okx
