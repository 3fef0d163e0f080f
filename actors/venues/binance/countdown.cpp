#include "actors/venues/binance/countdown.hpp"

#include "runtime/base/points.hpp"

#include <algorithm>

namespace cafnode::binance {

namespace {

constexpr const char* countdown_path = "/fapi/v1/countdownCancelAll";
constexpr key_set<1> countdown_keys{"answer", 1, {"countdownTime"}};
constexpr std::chrono::milliseconds permit_looked_at{100};
constexpr std::chrono::seconds countdown_retry_max{1};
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
  const bool is_started =
      of.under_way != 0 || ((!of.has_failed || link_.now().steady >= of.due) && set(symbol, of, may_ask()));
  due_ = sooner(due_, of.due);
  return is_started;
}

/// The permit also waits until an announced deadline is durable. The queue looks at it again before a request leaves.
bool countdown::may_ask() const {
  return !checks_permit() || link_.out().may_write() ||
         std::ranges::any_of(timers_, [](const auto& one) { return one.second.under_way != 0; });
}

/// Whether another connection has renewed this countdown, or is doing so. That one stays ahead by a tenth of the
/// period, and this one takes over when it has not succeeded by then. A connection's first request is its own, since
/// the exchange may have lost its timers while the connection was down.
bool countdown::leaves_to_other(const std::string& symbol, timer& of) {
  if (!of.confirmed || of.under_way != 0)
    return false;
  const auto now = link_.now().steady;
  const auto lead = period() / 10;
  const auto [asked, done] = link_.symbols().listing().timers().of(symbol);
  if (done && done->asked > *of.confirmed && now < done->asked + period() + lead &&
      done->cancel_after == link_.config().cancel_after) {
    link_.out().emit(done->deadline); // this connection may move to a node that knows no other ledger
    of = {.confirmed = done->asked, .due = done->asked + period() + lead};
    return true;
  }
  const auto latest = *of.confirmed + period() + lead;
  if (of.has_failed || !asked || *asked <= *of.confirmed || now >= latest)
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
  auto what = symbol_call(countdown_path, symbol, 10, "countdownTime=" + std::to_string(after_ms));
  what.method = "POST";
  what.is_urgent = true;
  what.needs_permit = checks_permit();
  rest_.ask(std::move(what), [this, symbol, now, announced_ms = now_ms + after_ms](const rest_outcome& answer) {
    on_answer(symbol, now, announced_ms, answer);
  });
  return true;
}

void countdown::on_answer(const std::string& symbol, base::moment asked, std::int64_t announced_ms,
                          const rest_outcome& answer) {
  auto& of = timers_.at(symbol);
  --of.under_way;
  auto failure = answer.failure;
  if (!failure && !answer.result->walk(countdown_keys, [](std::size_t, std::string_view) { return true; }))
    failure = rest_.unreadable(countdown_path, *answer.result);
  // Even if it may have arrived: a person's cancel must not be undone for a deadline that is only guessed.
  if (failure && !CAFNODE_MUTANT(failed_renewal_is_deadline))
    link_.out().emit(venues::cancel_timer_set{symbol, announced_ms, 0, false});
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
    link_.symbols().listing().timers().confirm({asked.steady, link_.config().cancel_after, deadline});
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
  for (const auto& symbol : active) {
    auto& of = timers_.try_emplace(symbol, timer{.due = now}).first->second;
    if (of.due <= now && !leaves_to_other(symbol, of))
      static_cast<void>(set(symbol, of, is_permitted));
    due_ = sooner(due_, of.due);
  }
}

std::optional<base::time_point> countdown::next_due() const {
  return link_.has_countdown() && link_.symbols().has_news() ? link_.now().steady : due_;
}

} // namespace cafnode::binance
