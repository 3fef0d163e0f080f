#include "actors/venues/binance/countdown.hpp"

#include "runtime/base/points.hpp"

#include <algorithm>

namespace cafnode::binance {

namespace {

constexpr const char* countdown_path = "/fapi/v1/countdownCancelAll";
constexpr key_set<1> countdown_keys{"answer", 1, {"countdownTime"}};
constexpr std::chrono::milliseconds permit_looked_at{100};
constexpr std::chrono::seconds countdown_retry_max{1};
constexpr std::chrono::milliseconds other_awaited{500};
constexpr std::chrono::milliseconds other_looked_at{2};
constexpr std::int64_t countdown_weight = 10;
constexpr int status_unavailable = 503;
constexpr std::int64_t firing_ms = 1000; // for all orders of a symbol to be cancelled

bool checks_permit() {
  return !CAFNODE_MUTANT(binance_timer_without_permit);
}

} // namespace

bool countdown::covers(std::string_view symbol) const {
  const auto found = timers_.find(symbol);
  return found != timers_.end() && found->second.confirmed &&
         link_.now().steady < *found->second.confirmed + 2 * period();
}

bool countdown::comes_to_cover(const std::string& symbol) {
  if (covers(symbol))
    return true;
  const bool has_room = timers_.size() < active_symbols::symbols_max || timers_.contains(symbol);
  if (has_room && adopts(symbol, timers_[symbol]))
    on_outcome_(symbol, std::nullopt); // earlier orders leave first
  return covers(symbol);
}

std::string countdown::why_not_set(base::time_point now) const {
  for (const auto& [symbol, of] : timers_)
    if (of.has_failed && (!of.confirmed || now >= *of.confirmed + 2 * period()))
      return "no order is sent before the countdown of " + symbol.substr(0, 40) + " is set";
  return {};
}

bool countdown::start(const std::string& symbol) {
  if (timers_.size() >= active_symbols::symbols_max && !timers_.contains(symbol))
    return false;
  auto& of = timers_[symbol];
  const bool is_started = of.under_way != 0 || awaits_other(symbol, of) ||
                          ((!of.has_failed || link_.now().steady >= of.due) && set(symbol, of, may_ask()));
  due_ = sooner(due_, of.due);
  return is_started;
}

/// The permit also waits until an announced deadline is durable. The queue looks at it again before a request leaves.
bool countdown::may_ask() const {
  return !checks_permit() || link_.out().may_write() ||
         std::ranges::any_of(timers_, [](const auto& one) { return one.second.under_way != 0; });
}

/// Takes another connection's renewal for its own, and stays behind that connection by `lead`. A first renewal must be
/// of a connection that is still there, since the exchange may have lost its timers while all were down.
bool countdown::adopts(const std::string& symbol, timer& of) {
  const auto done = link_.symbols().listing().timers().of(symbol).confirmed;
  if (!done || of.under_way != 0 || (of.confirmed ? done->asked <= *of.confirmed : done->by.expired()) ||
      link_.now().steady >= done->asked + period() + lead() || done->cancel_after != link_.config().cancel_after)
    return false;
  link_.out().emit(done->deadline); // this connection may move to a node that knows no other ledger
  of = {.confirmed = done->asked, .due = done->asked + period() + lead()};
  due_ = sooner(due_, of.due);
  return true;
}

/// Whether a countdown that this connection has never set is being set by another one. Orders may be waiting for it.
bool countdown::awaits_other(const std::string& symbol, timer& of) {
  const auto now = link_.now().steady;
  const auto [asked, done] = link_.symbols().listing().timers().of(symbol);
  if (of.confirmed || of.has_failed || !asked || (done && done->asked >= *asked))
    return false;
  of.waits_until = of.waits_until.value_or(*asked + other_awaited);
  if (now >= *of.waits_until)
    return false;
  of.due = now + other_looked_at;
  return true;
}

/// Whether another connection is renewing this countdown. This one takes over when that has not succeeded in time.
bool countdown::leaves_to_other(const std::string& symbol, timer& of) {
  if (of.under_way != 0)
    return false;
  if (!of.confirmed)
    return awaits_other(symbol, of);
  const auto asked = link_.symbols().listing().timers().of(symbol).asked;
  const auto latest = *of.confirmed + period() + lead();
  if (of.has_failed || !asked || *asked <= *of.confirmed || link_.now().steady >= latest)
    return false;
  of.due = latest;
  return true;
}

bool countdown::set(const std::string& symbol, timer& of, bool is_permitted) {
  const auto now = link_.now();
  if (!is_permitted || link_.is_held() || !rest_.has_room(true)) {
    of.due = now.steady + permit_looked_at;
    return false;
  }
  of.due = now.steady + period();
  ++of.under_way;
  link_.symbols().listing().timers().asking(symbol, now.steady, now.steady - period());
  const auto after_ms = link_.config().cancel_after.count();
  const auto now_ms = link_.exchange_ms();
  const auto on_its_way = link_.config().answer_deadline + rest_.write_window(); // in our queue, then signed
  link_.out().emit(
      venues::cancel_timer_set{symbol, now_ms + after_ms, now_ms + on_its_way.count() + after_ms + firing_ms, false});
  auto what = symbol_call(countdown_path, symbol, countdown_weight, "countdownTime=" + std::to_string(after_ms));
  what.method = "POST";
  what.is_urgent = true;
  what.needs_permit = checks_permit();
  what.timers_weight = std::ssize(timers_) * countdown_weight * base::duration{std::chrono::minutes{1}} / period();
  rest_.ask(std::move(what), [this, symbol, now, announced_ms = now_ms + after_ms](const rest_outcome& answer) {
    on_answer(symbol, now, announced_ms, answer);
  });
  return true;
}

/// A renewal that Binance may have taken stays a deadline: an order that lives to see it has outlived the one before.
/// The deadline is as narrow as can be known, since a person's cancel within it is undone.
void countdown::correct_deadline(const std::string& symbol, std::int64_t announced_ms,
                                 const venues::request_failed& failure, std::optional<base::time_point> sent_at) {
  // A 503 without a code of Binance's is from a gateway that has found no server.
  if (failure.disposition == venues::disposition::unknown && failure.code != status_unavailable) {
    if (!sent_at)
      return;
    const auto took_ms = std::chrono::ceil<std::chrono::milliseconds>(link_.now().steady - *sent_at).count();
    const auto earliest_ms = link_.exchange_ms() - took_ms + link_.config().cancel_after.count();
    const auto window_ms = rest_.write_window().count();
    const auto arrives_ms = failure.code != 0 ? std::min(2 * took_ms, window_ms) : window_ms;
    link_.out().emit(venues::cancel_timer_set{symbol, earliest_ms, earliest_ms + arrives_ms + firing_ms, false});
  }
  link_.out().emit(venues::cancel_timer_set{symbol, announced_ms, 0, false});
}

void countdown::on_answer(const std::string& symbol, base::moment asked, std::int64_t announced_ms,
                          const rest_outcome& answer) {
  auto& of = timers_.at(symbol);
  --of.under_way;
  auto failure = answer.failure;
  if (!failure && !answer.result->walk(countdown_keys, [](std::size_t, std::string_view) { return true; }))
    failure = rest_.unreadable(countdown_path, *answer.result);
  if (failure && !CAFNODE_MUTANT(failed_renewal_is_deadline))
    correct_deadline(symbol, announced_ms, *failure, answer.sent_at);
  const auto now = link_.now().steady;
  if (!failure) {
    of.confirmed = std::max(of.confirmed.value_or(asked.steady), asked.steady);
    of.has_failed = false;
    // Our reading of the exchange's clock is behind by a round trip at most.
    const auto took_ms =
        std::chrono::ceil<std::chrono::milliseconds>(now - answer.sent_at.value_or(asked.steady)).count();
    const auto fires_ms = link_.exchange_ms() + link_.config().cancel_after.count();
    const venues::cancel_timer_set deadline{symbol, fires_ms - took_ms, fires_ms + took_ms + firing_ms, true,
                                            link_.exchange_ms() + took_ms};
    link_.out().emit(deadline);
    link_.symbols().listing().timers().confirm({asked.steady, link_.config().cancel_after, deadline, presence_});
  } else if (failure->code == code_unknown_symbol) {
    of.due = now + 2 * active_symbols::doubt_lasts; // it can have no orders
  } else {
    // Only the first retry is quick: in an outage these requests would spend all the weight of the address.
    const auto retry_in = of.has_failed ? period() : std::min<base::duration>(period(), countdown_retry_max);
    of.due = std::min(of.due, now + retry_in);
    due_ = sooner(due_, of.due);
    if (!std::exchange(of.has_failed, true))
      link_.out().emit(
          venues::upkeep_failed{"the countdown of " + symbol.substr(0, 40) +
                                    " was not renewed; if it runs out, Binance cancels the orders: " + failure->text,
                                retry_in});
  }
  on_outcome_(symbol, failure);
}

void countdown::tick() {
  const auto now = link_.now().steady;
  if (const auto due = next_due(); !due || now < *due || link_.is_over())
    return;
  const auto active = link_.symbols().names(now);
  link_.symbols().forget_news();
  std::erase_if(timers_, [&](const auto& one) { return one.second.under_way == 0 && !active.contains(one.first); });
  due_.reset();
  // Once for all that are due, so that they share one wait for the journal.
  const bool is_permitted = !checks_permit() || link_.out().may_write();
  for (const auto& symbol : active)
    timers_.try_emplace(symbol, timer{.due = now});
  for (const auto& symbol : active) {
    auto& of = timers_.at(symbol);
    if (of.due <= now && adopts(symbol, of))
      on_outcome_(symbol, std::nullopt);
    else if (of.due <= now && !leaves_to_other(symbol, of))
      static_cast<void>(set(symbol, of, is_permitted));
    due_ = sooner(due_, of.due);
  }
}

std::optional<base::time_point> countdown::next_due() const {
  return link_.has_countdown() && link_.symbols().has_news() ? link_.now().steady : due_;
}

} // namespace cafnode::binance
