#include "chaos/market/market_checker.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace cafnode::chaos {

namespace {

using namespace std::chrono_literals;
using gateway::topic_kind;

constexpr auto truth_delay_max = 1s;
constexpr auto clock_margin = 200ms;
// Binance tells the last price every 2 s, and it takes three moves to show that trades are missing.
constexpr auto trades_missing_max = 20s;
constexpr unsigned trades_missing_min = 8;

gateway::best_prices quote_of(const gateway::market_update& update) {
  return {update.ticker.bid, update.ticker.bid_amount, update.ticker.ask, update.ticker.ask_amount};
}

std::string quote_text(const gateway::best_prices& best) {
  return fmt::format("{} at {} against {} at {}", best.bid_amount.to_string(), best.bid.to_string(),
                     best.ask_amount.to_string(), best.ask.to_string());
}

} // namespace

void market_checker::fail(const std::string& rule, const std::string& why) {
  if (std::ranges::find(violations_, rule, &driver::broken_rule::rule) == violations_.end())
    violations_.push_back({rule, fmt::format("{}: {}", rule, why)});
}

void market_checker::note_truth(const gateway::market_update& ticker) {
  if (truth_.empty() || truth_.back().best != quote_of(ticker))
    truth_.push_back({quote_of(ticker), ticker.received});
  while (truth_.size() > 1 && truth_[1].since < ticker.received - 2 * wrong_max)
    truth_.pop_front();
  if (std::exchange(true_last_, ticker.ticker.last) != ticker.ticker.last) {
    ++unserved_trades_;
    true_trade_at_ = true_trade_at_.value_or(ticker.received);
  }
}

void market_checker::note_served(const gateway::topic& of) {
  if (!of.is_live())
    return;
  const auto& update = *of.latest();
  if (of.name().kind == topic_kind::trades) {
    unserved_trades_ = 0;
    true_trade_at_.reset();
  } else if (of.name().kind == topic_kind::book) {
    const std::chrono::milliseconds age{update.received_ms - update.at_ms};
    if (age > late_max)
      fail("late_data", fmt::format("a change of the book was passed on after {} ms", age.count()));
    if (!terms_.has_faults)
      unconfirmed_.push_back({of.book().best(), update.received});
  } else if (const auto before = std::exchange(served_ticker_, of.latest())) {
    const std::chrono::milliseconds age{update.received_ms - update.quote_at_ms};
    const bool has_moved = update.quote_at_ms != before->quote_at_ms && quote_of(update) != quote_of(*before);
    if (has_moved && update.quote_at_ms != 0 && age > late_max)
      fail("late_data", fmt::format("new best prices were passed on after {} ms", age.count()));
    if (const std::chrono::milliseconds ahead{update.at_ms - update.received_ms}; ahead > late_max)
      fail("future_data", fmt::format("a ticker was passed on that is dated {} ms ahead", ahead.count()));
  }
}

std::optional<base::time_point> market_checker::last_true(const gateway::best_prices& best,
                                                          base::time_point now) const {
  for (auto at = truth_.size(); at-- > 0;)
    if (truth_[at].best == best)
      return at + 1 == truth_.size() ? now : truth_[at + 1].since;
  return std::nullopt;
}

bool market_checker::stays_wrong(base::time_point& right_at, const std::optional<gateway::best_prices>& served,
                                 base::time_point now) const {
  right_at = served ? std::max(right_at, last_true(*served, now).value_or(right_at)) : now;
  return now - right_at > wrong_max;
}

void market_checker::look(const gateway::topic& book, const gateway::topic& ticker, const gateway::topic& trades,
                          base::moment now) {
  const auto top = book.is_live() ? std::optional{book.book().best()} : std::nullopt;
  const auto quote = ticker.is_live() ? std::optional{quote_of(*ticker.latest())} : std::nullopt;
  if (stays_wrong(book_right_at_, top, now.steady))
    fail("book_wrong", "the book has been wrong for 5 s, and shows " + quote_text(*top));
  if (stays_wrong(ticker_right_at_, quote, now.steady))
    fail("ticker_wrong", "the ticker has been wrong for 5 s, and shows " + quote_text(*quote));
  for (; !unconfirmed_.empty() && now.steady - unconfirmed_.front().since >= truth_delay_max; unconfirmed_.pop_front())
    if (const auto& shown = unconfirmed_.front(); last_true(shown.best, now.steady) < shown.since - truth_delay_max)
      fail("book_invented", "the exchange never had " + quote_text(shown.best));
  if (trades.stale_since()) {
    unserved_trades_ = 0;
    true_trade_at_.reset();
  } else if (unserved_trades_ >= trades_missing_min && now.steady - *true_trade_at_ > trades_missing_max) {
    fail("trades_missing", fmt::format("the last price has moved {} times without a trade", unserved_trades_));
  }
  look_at_mark(ticker, now);
  for (const auto* each : {&book, &ticker, &trades})
    if (each->stale_since() && !terms_.has_faults && !(terms_.is_deep && each == &book))
      fail("stale_without_cause", each->why_stale());
}

void market_checker::look_at_mark(const gateway::topic& ticker, base::moment now) {
  const auto& latest = ticker.latest();
  const bool is_usable = ticker.is_live() && !latest->ticker.mark.is_zero() && now.steady < latest->mark_expires;
  if (!is_usable && !terms_.has_faults)
    fail("mark_lost", "price limits have no mark price, though the exchange is well");
  const std::chrono::milliseconds age{is_usable ? base::to_unix_ms(now.wall) - latest->mark_at_ms : 0};
  if (age > terms_.mark_holds + clock_margin || age < -late_max)
    fail("mark_old", fmt::format("price limits may use a mark price that is {} ms old", age.count()));
}

} // namespace cafnode::chaos
