#include "gateway/market/feed_watch.hpp"

#include "actors/risk/mark_board.hpp"
#include "runtime/base/points.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace cafnode::gateway {

namespace {

using topic_fault = topic_health::fault;

constexpr std::chrono::milliseconds look_gap{100};
constexpr std::int64_t topics_per_look_gap = 250; // more are looked at less often
constexpr std::chrono::seconds start_span{1}; // what begins a subscription may be as old as the market's last change
constexpr std::chrono::seconds check_gap{1};  // checks share their requests
constexpr std::chrono::seconds check_answer_max{3};
constexpr std::chrono::seconds mark_pace_margin{1};
constexpr std::chrono::seconds repair_patience{8}; // a snapshot may wait for the exchange's rate limit
constexpr unsigned repairs_before_connection = 3;
constexpr std::chrono::minutes new_connection_gap{1};
constexpr unsigned last_price_moves_min = 3; // one or two may be of trades that came before their ticker
/// Such a book is not blamed as late, since it may only be quiet: it is live again once its ticker is on time.
constexpr std::string_view old_snapshot_text = "the book's snapshot is old, and its ticker is behind";

bool matters(const topic& of, base::time_point now) {
  return of.has_readers() || now < of.health().marks_wanted_until;
}

bool is_checked_rarely(const topic_table& topics, const market_update& ticker) {
  return !topics.rules().checks_quiet_tickers && !ticker.has_mark_stream;
}

/// Later repairs fall on multiples of their pause, so that topics which stay broken share their requests.
void plan_repair(topic_health& health, base::time_point now) {
  if (health.repair_due)
    return;
  health.repair_due = now;
  if (health.repairs == 0 || CAFNODE_MUTANT(repairs_without_pause))
    return;
  const auto pause = std::min<base::duration>(feed_watch::repair_pause_min * (1 << std::min(health.repairs - 1, 10U)),
                                              feed_watch::repair_pause_max);
  const auto earliest = health.repaired_at + pause / 2;
  health.repair_due = std::max(now, earliest + pause - earliest.time_since_epoch() % pause);
}

void blame(topic& of, topic_fault found, std::string_view why, base::time_point now) {
  auto& health = of.health();
  health.found = found;
  health.unwell_at = now;
  health.best.reset();
  health.checked_at.reset();
  health.contradicted_since.reset();
  health.crossed_since.reset();
  health.last_price_moves = 0;
  of.set_stale(why, now);
  plan_repair(health, now);
}

/// Whether `holds` has been true at every call for that long.
bool has_lasted(std::optional<base::time_point>& since, bool holds, base::duration span, base::time_point now) {
  since = holds ? since.value_or(now) : std::optional<base::time_point>{};
  return holds && now - *since >= span;
}

best_prices best_in(const ticker_values& ticker) {
  return {ticker.bid, ticker.bid_amount, ticker.ask, ticker.ask_amount};
}

best_prices best_in(const book_levels& snapshot) {
  order_book whole;
  static_cast<void>(whole.apply(snapshot));
  return whole.best();
}

base::moment receipt_of(const market_update& update) {
  return {update.received, base::wall_time{std::chrono::milliseconds{update.received_ms}}};
}

std::string untimely_text(std::chrono::milliseconds delay) {
  return fmt::format("the exchange's updates are dated {} ms {}", std::chrono::abs(delay).count(),
                     delay.count() < 0 ? "in the future, or this host's clock is wrong" : "ago: the feed is behind");
}

/// Whether another channel of the instrument shows that a message of this time is old, and not merely of a quiet
/// market.
bool has_moved_since(const topic_table& topics, const topic& of, topic_kind witness_kind, std::int64_t at_ms) {
  constexpr std::int64_t batch_ms = 1'000; // a message may be dated later than the change that it shows
  const auto* witness = topics.find({witness_kind, of.name().name});
  return witness != nullptr && witness->health().best_moved_ms - batch_ms > at_ms;
}

bool is_behind(const topic_table& topics, const topic& of, topic_kind witness_kind) {
  const auto* witness = topics.find({witness_kind, of.name().name});
  return witness != nullptr && witness->health().found == topic_fault::late;
}

/// The exchange's time of the latest best prices that were heard since the last gap; 0: none were.
std::int64_t last_quote_ms(const topic_health& health) {
  return health.quote_ms != 0 ? health.quote_ms : health.handed_over_ms;
}

/// Two guards catch a late ticker on the next connection, so the mistake is to lack both.
bool forgets_quote() {
  return CAFNODE_MUTANT(handover_forgets_quote);
}

bool is_too_late(base::duration delay) {
  return delay > feed_watch::late_max && !CAFNODE_MUTANT(late_feed_served);
}

/// A ticker that has lost its best prices to a repair does not end `stale`. One that has lost them to a change of the
/// connection does not replace the prices that still hold.
bool may_lack_quote(const topic_health& health) {
  if (health.quote_ms != 0)
    return health.found == topic_fault::none;
  return health.handed_over_ms == 0 && health.found != topic_fault::late;
}

/// Whether the old time of a ticker may be that of a quiet market's last change. A change that the node has not heard
/// of in time shows that the market was not quiet.
bool may_be_quiet(const topic_table& topics, const topic& ticker, const market_update& update) {
  const auto& health = ticker.health();
  const bool starts_with_present = topics.rules().checks_quiet_tickers;
  if (last_quote_ms(health) == 0 && health.found == topic_fault::none)
    return forgets_quote() || (!starts_with_present && !is_behind(topics, ticker, topic_kind::book) &&
                               !has_moved_since(topics, ticker, topic_kind::book, update.quote_at_ms));
  return update.quote_at_ms == last_quote_ms(health) ||
         (!starts_with_present && ticker.latest() && best_in(update.ticker) == best_in(ticker.latest()->ticker));
}

/// One trade may be published late, as a block trade is. It takes a second, or another late channel of the instrument.
bool are_trades_late(const topic_table& topics, topic& trades, const market_update& update, bool is_overdue,
                     bool is_new) {
  auto& health = trades.health();
  const bool counts = is_overdue && (is_new || health.repairs != 0);
  const bool is_second = counts && health.late_since && update.at_ms != health.quote_ms;
  health.late_since = counts ? health.late_since.value_or(update.received) : std::optional<base::time_point>{};
  return is_second ||
         (is_overdue && (is_behind(topics, trades, topic_kind::ticker) || is_behind(topics, trades, topic_kind::book)));
}

bool has_stale_ticker(const topic_table& topics, const topic& book) {
  const auto* ticker = topics.find({topic_kind::ticker, book.name().name});
  return ticker != nullptr && ticker->stale_since();
}

/// Binance's snapshots come by REST, also while its stream is muted. One that shows what a silent book has missed is
/// evidence against the stream, until that brings a change or the ticker is a witness again.
bool is_left_behind(const topic_table& topics, topic& book, const market_update& snapshot) {
  auto& health = book.health();
  const bool was_checked = std::exchange(health.checked_at, std::nullopt).has_value();
  if (!has_stale_ticker(topics, book))
    return false;
  if (was_checked && book.is_live() && best_in(snapshot.levels) != book.book().best())
    blame(book, topic_fault::left_behind, "the book is silent, though a new snapshot shows changes", snapshot.received);
  return health.found == topic_fault::left_behind;
}

void note_best(topic& of) {
  auto& health = of.health();
  const auto& latest = *of.latest();
  const bool is_book = of.name().kind == topic_kind::book;
  const auto best = is_book ? of.book().best() : best_in(latest.ticker);
  if (health.best == best)
    return;
  health.best_known_ms = is_book || latest.quote_at_ms == 0 ? latest.at_ms : latest.quote_at_ms;
  health.best_moved_ms = health.best ? health.best_known_ms : 0;
  health.best = best;
  health.last_price_moves = 0;
  health.contradicted_since.reset();
}

/// Shows a muted stream of best prices where nobody reads the book, and the last price has a stream of its own.
bool trades_pass_by(topic& ticker) {
  auto& health = ticker.health();
  const auto& values = ticker.latest()->ticker;
  const bool is_beyond = values.last < values.bid || (!values.ask.is_zero() && values.last > values.ask);
  if (std::exchange(health.last_price, values.last) != values.last && is_beyond)
    ++health.last_price_moves;
  return health.last_price_moves >= last_price_moves_min;
}

/// Of a book or a ticker that is not live. Its machine repairs a gap by itself, unless the snapshot fails to come.
void await_update(topic& of, base::time_point now) {
  auto& health = of.health();
  health.best.reset();
  health.crossed_since.reset();
  health.unwell_at = now;
  health.waits_since = health.waits_since.value_or(now);
  if (!of.stale_since() && now - *health.waits_since >= feed_watch::first_update_max)
    of.set_stale("the exchange sends nothing on this channel", now);
  if (now - *health.waits_since >= repair_patience && !CAFNODE_MUTANT(repaired_only_once))
    plan_repair(health, now);
}

} // namespace

// -- each update ------------------------------------------------------------------------------------------------------

bool feed_watch::admit(topic& of, market_update& update) {
  const auto kind = of.name().kind;
  auto& health = of.health();
  if (health.found == topic_fault::left_behind && !update.is_snapshot)
    health.found = topic_fault::other;
  if (kind == topic_kind::other || (kind == topic_kind::book && !update.is_snapshot && !of.is_live()))
    return true;
  if (!is_on_time(of, update) || (kind == topic_kind::ticker && !date_mark(of, update)))
    return false;
  if (update.is_snapshot && is_left_behind(topics_, of, update))
    return false;
  if (health.found == topic_fault::none)
    return true;
  if (health.found == topic_fault::crossed && best_in(update.levels).is_crossed())
    return false;
  // Where a ticker has several streams, the others go on.
  if (health.found == topic_fault::muted && kind == topic_kind::ticker &&
      best_in(update.ticker) == best_in(of.latest()->ticker))
    return false;
  health.found = topic_fault::none;
  health.repair_due.reset();
  return true;
}

bool feed_watch::is_on_time(topic& of, const market_update& update) {
  auto& health = of.health();
  const auto kind = of.name().kind;
  const auto at_ms = kind == topic_kind::ticker ? update.quote_at_ms : update.at_ms;
  const auto received = receipt_of(update);
  health.first_heard = health.first_heard.value_or(received.steady);
  if (at_ms == 0)
    return kind != topic_kind::ticker || may_lack_quote(health);
  const bool is_start =
      kind == topic_kind::book ? update.is_snapshot : received.steady - *health.first_heard < start_span;
  const bool is_new = !is_start && (kind != topic_kind::ticker || at_ms > health.quote_ms);
  if (is_new)
    clock_.hear(at_ms, received);
  const auto delay = clock_.delay_of(at_ms, received);
  const bool is_overdue = is_too_late(delay);
  bool is_late = is_overdue && health.found == topic_fault::late;
  if (kind == topic_kind::trades)
    is_late |= are_trades_late(topics_, of, update, is_overdue, is_new);
  else if (kind == topic_kind::ticker)
    is_late |= is_overdue && (is_new || !may_be_quiet(topics_, of, update));
  else
    is_late |= is_overdue && (is_new || has_moved_since(topics_, of, topic_kind::ticker, at_ms));
  if (is_late || delay < -feed_clock::ahead_max) {
    blame(of, topic_fault::late, untimely_text(delay), received.steady);
    return false;
  }
  if (kind == topic_kind::book && is_overdue && is_behind(topics_, of, topic_kind::ticker)) {
    blame(of, topic_fault::other, old_snapshot_text, received.steady);
    return false;
  }
  health.quote_ms = at_ms;
  return true;
}

bool feed_watch::date_mark(topic& of, market_update& update) {
  auto& health = of.health();
  const auto now = update.received;
  const bool is_dated = update.mark_at_ms != 0;
  if (update.mark_at_ms > health.mark_ms) {
    const auto delay = clock_.delay_of(update.mark_at_ms, receipt_of(update));
    // A mark price that follows another, and is younger than the best prices, is what this message was sent for.
    const bool is_late = update.has_mark_stream && health.mark_ms != 0 && update.mark_at_ms > update.quote_at_ms &&
                         now - health.first_heard.value_or(now) >= start_span && is_too_late(delay);
    if (is_late || (delay < -feed_clock::ahead_max && !CAFNODE_MUTANT(future_mark_served))) {
      blame(of, topic_fault::old_mark, untimely_text(delay), now);
      return false;
    }
    health.mark_ms = update.mark_at_ms;
    health.mark_made = now - std::max(delay, std::chrono::milliseconds{});
    health.checked_at.reset();
  } else if (!health.mark_made || (!is_dated && !update.has_mark_stream) || CAFNODE_MUTANT(mark_lives_on_quotes)) {
    health.mark_made = now;
    health.checked_at.reset();
  }
  // Where the exchange repeats an unchanged mark price, that holds until the repetition is overdue.
  // Where it does not, and subscriptions are scarce, it holds until its check is overdue.
  auto pace = update.has_mark_stream ? topics_.rules().mark_every : std::chrono::seconds{};
  if (is_checked_rarely(topics_, update))
    pace = scarce_check_gap * 3 / 2 + check_answer_max;
  update.mark_expires = *health.mark_made + std::max(risk::mark_board::fresh_for, pace + mark_pace_margin);
  return health.found != topic_fault::old_mark || now < update.mark_expires;
}

void feed_watch::on_unsubscribed(topic& of) {
  auto& health = of.health();
  health.first_heard.reset();
  health.late_since.reset();
  if (health.found == topic_fault::muted)
    health.found = topic_fault::other;
}

void feed_watch::on_new_connection(bool has_gap) {
  clock_.doubt();
  topics_.for_each([has_gap](topic& each) {
    on_unsubscribed(each);
    auto& health = each.health();
    health.handed_over_ms = has_gap || forgets_quote() ? 0 : last_quote_ms(health);
    health.quote_ms = health.mark_ms = 0; // the exchange's clock may have been set back
    health.waits_since.reset();
    health.checked_at.reset();
    health.contradicted_since.reset();
    health.last_price_moves = 0;
    if (health.found != topic_fault::old_mark)
      health.mark_made.reset();
  });
}

// -- several times a second -------------------------------------------------------------------------------------------

feed_watch::repairs feed_watch::look(base::time_point now, bool may_check) {
  repairs due;
  if (now < look_from_)
    return due;
  look_from_ = now + look_gap * std::clamp<std::int64_t>(std::ssize(topics_) / topics_per_look_gap, 1, 4);
  const bool checks = may_check && now >= check_from_;
  const bool checks_scarce = checks && now >= scarce_check_from_;
  topics_.for_each_admitted([&](topic& each) {
    const auto kind = each.name().kind;
    auto& health = each.health();
    if (each.is_unknown() && now < health.marks_wanted_until) {
      health.unwell_at = now;
      plan_repair(health, now); // the socket may only have been full, and limits have no reader who would ask again
    } else if (kind == topic_kind::other || each.is_unknown()) {
      health.repairs = 0; // only a reader's new request has it subscribed again
    } else if (kind == topic_kind::trades) {
      look_at_trades(each, now);
    } else if (each.is_live()) {
      health.waits_since.reset();
      note_best(each);
      kind == topic_kind::book ? look_at_book(each, now) : look_at_ticker(each, now);
    } else {
      await_update(each, now);
    }
    if (health.repair_due && now >= *health.repair_due) {
      health.repair_due.reset();
      health.waits_since = health.repaired_at = now;
      due.topics.push_back(each.name());
      due.needs_connection |= ++health.repairs == repairs_before_connection && each.latest() && matters(each, now);
    } else if (checks && needs_check(each, now)) {
      health.checked_at = now;
      check_from_ = now + check_gap;
      due.topics.push_back(each.name());
    } else if (checks_scarce && needs_scarce_check(each, now)) {
      health.checked_at = now;
      scarce_check_from_ = now + scarce_check_gap;
      due.topics.push_back(each.name());
    } else if (!health.repair_due && now - health.unwell_at > calm_after) {
      health.repairs = 0;
    }
  });
  due.needs_connection = due.needs_connection && now >= new_connection_from_;
  if (due.needs_connection)
    new_connection_from_ = now + new_connection_gap;
  return due;
}

void feed_watch::look_at_book(topic& book, base::time_point now) {
  auto& health = book.health();
  if (has_lasted(health.crossed_since, health.best->is_crossed(), contradicted_max, now) &&
      !CAFNODE_MUTANT(crossed_book_served))
    blame(book, topic_fault::crossed, "the book stays crossed", now);
  else if (!book.book().knows_best(known_levels_min))
    blame(book, topic_fault::other, "the market is leaving the levels of the book's snapshot", now);
  else if (is_contradicted(book, topic_kind::ticker, now) && !CAFNODE_MUTANT(muted_book_served))
    blame(book, topic_fault::muted, "the ticker shows newer best prices, and the book has not followed", now);
  else if (health.checked_at && now - *health.checked_at > check_answer_max)
    blame(book, topic_fault::muted, "the book is silent, and a new subscription has brought no snapshot", now);
  else if (const auto& latest = *book.latest(); // a snapshot can come just before the ticker that gives it away
           is_behind(topics_, book, topic_kind::ticker) && now - latest.received < first_update_max &&
           latest.at_ms != 0 && clock_.delay_of(latest.at_ms, receipt_of(latest)) > late_max)
    blame(book, topic_fault::other, old_snapshot_text, now);
}

void feed_watch::look_at_ticker(topic& ticker, base::time_point now) {
  const auto& checked_at = ticker.health().checked_at;
  const bool is_paced = ticker.latest()->has_mark_stream && topics_.rules().mark_every.count() != 0;
  if (is_paced && now >= ticker.latest()->mark_expires)
    blame(ticker, topic_fault::old_mark, "the exchange has stopped sending the mark price", now);
  else if (checked_at && now - *checked_at > check_answer_max)
    blame(ticker, topic_fault::old_mark, "the ticker is silent, and a new subscription has brought nothing newer", now);
  else if (is_contradicted(ticker, topic_kind::book, now) && !CAFNODE_MUTANT(muted_ticker_served))
    blame(ticker, topic_fault::muted, "the book shows newer best prices, and the ticker has not followed", now);
  else if (trades_pass_by(ticker))
    blame(ticker, topic_fault::muted, "the best prices stand still while the last price moves beyond them", now);
}

void feed_watch::look_at_trades(topic& trades, base::time_point now) {
  auto& health = trades.health();
  if (health.found == topic_fault::late && now - health.unwell_at > calm_after) {
    health.found = topic_fault::none; // the market may have no punctual trade to end it
    health.repairs = 0;
    plan_repair(health, now);
  }
  const auto* ticker = topics_.find({topic_kind::ticker, trades.name().name});
  const auto latest = trades.latest() ? trades.latest()->change_id : 0;
  const bool has_witness = ticker != nullptr && ticker->is_live();
  const auto price = has_witness ? ticker->latest()->ticker.last : numeric{};
  const auto before = std::exchange(health.last_price, price);
  if (std::exchange(health.trades_seen, latest) != latest || trades.stale_since() || !has_witness)
    health.last_price_moves = 0;
  else if (price != before && !before.is_zero())
    ++health.last_price_moves;
  if (has_lasted(health.contradicted_since, health.last_price_moves >= last_price_moves_min, contradicted_max, now))
    blame(trades, topic_fault::muted, "no trades come while the ticker's last price moves", now);
}

/// Whether another channel of the instrument shows that `suspect` is stale. Different best prices are not enough: those
/// of the other channel must have moved since the suspect's were last known to be right.
bool feed_watch::is_contradicted(topic& suspect, topic_kind witness_kind, base::time_point now) {
  auto& health = suspect.health();
  const auto* witness = topics_.find({witness_kind, suspect.name().name});
  const auto* other = witness != nullptr && witness->is_live() ? &witness->health() : nullptr;
  const bool differs = other != nullptr && other->best && !other->best->is_crossed() && other->best != health.best &&
                       other->best_moved_ms > health.best_known_ms;
  return has_lasted(health.contradicted_since, differs || CAFNODE_MUTANT(quiet_taken_for_muted), contradicted_max, now);
}

/// A new subscription begins with a snapshot, or with the ticker as it is now, which shows that it was only quiet.
bool feed_watch::needs_check(const topic& of, base::time_point now) const {
  const auto& health = of.health();
  if (!of.is_live() || health.checked_at)
    return false;
  if (of.name().kind == topic_kind::book) {
    // A stale ticker is no witness. A silent book goes with each of its repairs, and so shares their pauses.
    const auto* ticker = topics_.find({topic_kind::ticker, of.name().name});
    return ticker != nullptr && ticker->stale_since() &&
           ticker->health().repaired_at > of.latest()->received + contradicted_max;
  }
  if (of.name().kind != topic_kind::ticker || !topics_.rules().checks_quiet_tickers || !health.mark_made ||
      CAFNODE_MUTANT(quiet_mark_expires))
    return false;
  const auto* book = topics_.find({topic_kind::book, of.name().name});
  if (!matters(of, now) && (book == nullptr || !book->has_readers()))
    return false;
  return now - *health.mark_made >= (now < health.marks_wanted_until ? mark_quiet_max : base::duration{quiet_max});
}

bool feed_watch::needs_scarce_check(const topic& ticker, base::time_point now) const {
  const auto& health = ticker.health();
  return ticker.name().kind == topic_kind::ticker && ticker.is_live() && is_checked_rarely(topics_, *ticker.latest()) &&
         !health.checked_at && health.mark_made && now < health.marks_wanted_until &&
         now - *health.mark_made >= scarce_check_gap / 2;
}

} // namespace cafnode::gateway
