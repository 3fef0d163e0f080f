#include "actors/session/gate/position_monitor.hpp"

#include "actors/orders/account_positions.hpp"
#include "actors/orders/instrument_book.hpp"
#include "actors/orders/restore_rules.hpp"
#include "actors/session/connection_key.hpp"
#include "actors/session/position_news.hpp"
#include "runtime/base/points.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

namespace cafnode::session::gate {

namespace {

constexpr std::chrono::seconds search_pause_min{30};
constexpr std::chrono::hours search_pause_max{1};

orders::account_positions::comparer key_of(const gate_core& core) {
  return connection_key(core.context.config.path);
}

/// Whether an instrument can be held, by what the exchange lists: what expires is settled, which is no trade.
std::function<bool(std::string_view)> holdable(const session_outside& outside, const orders::position_sizes& listed,
                                               std::int64_t at_ms) {
  auto table = outside.instruments ? outside.instruments->table() : nullptr;
  return [table = std::move(table), &listed, at_ms](std::string_view name) {
    const auto* rules = table ? table->find(name) : nullptr;
    if (rules == nullptr)
      return listed.contains(name);
    return !rules->is_spread && rules->kind != "spot" && (rules->expires_ms == 0 || at_ms < rules->expires_ms);
  };
}

/// The exchange has just stopped showing a position that we count. Its instrument may have been delisted.
bool has_vanished(const orders::position_row& row, const orders::position_row* earlier) {
  return row.exchange == base::numeric{} && !row.ours.is_zero() &&
         (earlier == nullptr || earlier->exchange != row.exchange);
}

/// An instrument that the table lacks may have been listed since it was read: it has ended only if the table would also
/// refuse an order for it, or was read while we held it.
std::function<bool(std::string_view)> ended(const session_outside& outside, std::int64_t at_ms, base::moment now,
                                            position_monitor::held_since held) {
  return [table = outside.instruments ? outside.instruments->table() : nullptr, at_ms, now,
          held = std::move(held)](std::string_view name) {
    const auto since = held.find(name);
    return table && orders::has_ended(*table, name, at_ms) &&
           (table->find(name) != nullptr || (since != held.end() && since->second < table->read_at()) ||
            !table->may_be_new(name, now.steady));
  };
}

} // namespace

position_monitor::position_monitor(gate_core& core, ledger_writer& writer) : core_{core}, writer_{writer} {
  core_.context.awaits_positions = core_.context.positions != nullptr && core_.context.config.care.proof.needs_marker;
}

/// Another connection of the account may have read the positions, while this one has had no request.
void position_monitor::note_baseline() {
  core_.context.awaits_positions = core_.context.awaits_positions && core_.context.positions->lacks_baseline();
}

void position_monitor::read_baseline() {
  note_baseline();
  if (core_.context.awaits_positions)
    compare();
}

void position_monitor::drop_expired() {
  if (core_.context.positions != nullptr && !expiry_timer_.armed())
    drop_expired_after({});
}

/// A whole chain may expire at once, so the thread looks at its sockets after each slice.
void position_monitor::drop_expired_after(const std::string& last_dropped) {
  constexpr std::ptrdiff_t instruments_per_slice = 64;
  const auto expired = core_.context.positions->expired();
  const auto first = expired.upper_bound(last_dropped);
  const auto end = std::ranges::next(first, instruments_per_slice, expired.end());
  for (const auto& instrument : std::ranges::subrange{first, end}) {
    report_expiry(core_.context, instrument, core_.context.exchange.ms(core_.now()));
    core_.apply(orders::command::expired{instrument});
  }
  if (end != expired.end())
    expiry_timer_ = core_.self.after({}, [this, last = *std::prev(end)] { drop_expired_after(last); });
}

void position_monitor::learn_found_trades() {
  if (core_.context.positions != nullptr)
    for (const auto& trade : core_.context.positions->to_learn(core_.context.trades_seen))
      writer_.learn(trade);
}

void position_monitor::hurry() {
  if (core_.context.positions == nullptr)
    return;
  if (!outage_) {
    outage_ = outage{};
    for (const auto& row : core_.context.positions->rows())
      outage_->compared_ms = std::max(outage_->compared_ms, row.compared_ms);
  }
  outage_->ended = core_.now().steady;
  core_.context.positions->hurry(core_.now().steady);
  compare();
}

void position_monitor::compare() {
  note_baseline();
  const auto at = core_.now().steady;
  const auto credits = core_.context.config.query_credits;
  const auto& tenure = core_.context.outside.tenure;
  const bool may_ask = core_.is_live && token_ == 0 && (!tenure || tenure->account_doubt.empty()) &&
                       (core_.context.awaits_positions || core_.context.spending.can_spare(credits, at));
  // Searches and comparisons take turns, so that neither holds the other up.
  if (core_.context.positions == nullptr || !may_ask || (asked_search_ == nullptr && ask_search(searches_)))
    return;
  const auto pause =
      core_.context.positions->use_lag(std::chrono::milliseconds{core_.context.config.care.proof.lag_max_ms});
  const auto question = core_.context.positions->next(key_of(core_), at, core_.context.awaits_positions);
  if (!question) {
    // A long pause outlasts several calls, which must not put off its end.
    const bool is_timed = pause > orders::account_positions::pause && at < timer_due_;
    if (core_.context.positions->is_at_it(key_of(core_)) && !is_timed) {
      timer_due_ = at + pause;
      timer_ = core_.self.after(pause, [this] { compare(); });
    }
    if (!ask_search(searches_) && !core_.context.awaits_positions && at >= background_due_)
      ask_search(background_searches_);
    return;
  }
  if (refusals_.wait(*question, at) != base::duration{})
    return core_.context.positions->failed(key_of(core_), at);
  if (core_.policy.admit_query(credits, at) != gate_verdict::pass)
    return core_.context.positions->put_off(key_of(core_), at);
  asked_ = *question;
  asked_search_ = nullptr;
  token_ = core_.ask(*question);
}

bool position_monitor::take(const order_news& news) {
  if (news.token != token_)
    return false;
  token_ = 0;
  auto& shared = *core_.context.positions;
  const auto* sizes = std::get_if<venues::positions_listed>(&news.what);
  const auto* trades = std::get_if<venues::fills_listed>(&news.what);
  const auto* failed = std::get_if<venues::request_failed>(&news.what);
  if (sizes != nullptr || trades != nullptr)
    refusals_.answered(asked_);
  else if (failed != nullptr && orders::is_final_refusal(failed->disposition) &&
           refusals_.add(asked_, core_.now().steady))
    writer_.tell_refused_query({}, *failed);
  if (asked_search_ != nullptr) {
    if (!take_search_page(trades) && asked_search_->failed())
      put_search_off(trades, failed != nullptr && orders::is_final_refusal(failed->disposition));
    return true;
  }
  if (sizes != nullptr && sizes->unreadable == 0) {
    orders::listed_positions all;
    for (const auto& each : sizes->positions) {
      all.sizes.insert_or_assign(each.instrument, each.size);
      all.changed_ms.insert_or_assign(each.instrument, each.changed_ms);
    }
    all.at_ms = sizes->exchange_ms != 0 ? sizes->exchange_ms : core_.context.exchange.ms(core_.now());
    all.has_positions = holdable(core_.context.outside, all.sizes, all.at_ms);
    all.has_ended = ended(core_.context.outside, all.at_ms, core_.now(), held_since_);
    take_listing(all);
  } else if (trades != nullptr) {
    for (const auto& each : trades->fills)
      report_forced_trade(core_.context, each, core_.now());
    if (const auto found = shared.traded(key_of(core_), *trades, core_.now().steady))
      publish(*found);
    learn_found_trades();
  } else {
    if (std::holds_alternative<not_sent>(news.what))
      shared.put_off(key_of(core_), core_.now().steady);
    else
      shared.failed(key_of(core_), core_.now().steady);
    return true;
  }
  compare(); // what else there is to ask
  return true;
}

/// A node of a cluster begins without a baseline, and takes for it what the account holds beside our fills. That can be
/// a liquidation which no node has heard of.
void position_monitor::take_listing(const orders::listed_positions& all) {
  const auto [before, rows] = core_.context.positions->listed(key_of(core_), all, core_.now().steady);
  const auto& instruments = core_.context.outside.instruments;
  const auto table = instruments ? instruments->table() : nullptr;
  const auto unwatched_since_ms = unwatched_times(core_.context, all.at_ms);
  auto held_before = std::exchange(held_since_, {});
  for (const auto& row : rows) {
    held_since_.insert(held_before.extract(row.instrument));
    const bool is_new = !row.ours.is_zero() && held_since_.try_emplace(row.instrument, core_.now().steady).second;
    auto earlier = std::ranges::lower_bound(before, row.instrument, {}, &orders::position_row::instrument);
    earlier = earlier != before.end() && earlier->instrument == row.instrument ? earlier : before.end();
    if (row.compared_ms != 0 && !row.beside.is_zero() && earlier != before.end() && earlier->compared_ms == 0)
      add_search(row.instrument, unwatched_since_ms(row.instrument), all.at_ms);
    const bool is_unlisted = is_new && table && table->complete() && table->find(row.instrument) == nullptr;
    if (instruments && (is_unlisted || has_vanished(row, earlier == before.end() ? nullptr : &*earlier)))
      instruments->doubt();
  }
  report_readings(core_.context, rows, &all, {});
  search_outage(all);
}

/// No comparison shows a liquidation that trades of others, or an earlier holding, have offset. So the first comparison
/// that a connection makes after an outage also reads the trades. A connection without an outage has heard them all.
void position_monitor::search_outage(const orders::listed_positions& all) {
  constexpr auto margin_ms = orders::position_check::late_trades_ms;
  const std::chrono::milliseconds lag{core_.context.config.care.proof.lag_max_ms};
  if (!outage_ || core_.now().steady < outage_->ended + lag)
    return;
  // What the exchange did before the oldest ledger began has changed no position of ours.
  auto birth_ms = core_.book().birth_ms();
  core_.context.positions->each_ledger(
      [&birth_ms](const orders::ledger& book) { birth_ms = std::min(birth_ms, book.birth_ms()); });
  const auto since_ms = std::max(outage_->compared_ms, birth_ms) - margin_ms;
  outage_.reset();
  const auto unwatched_since_ms = unwatched_times(core_.context, all.at_ms);
  for (const auto& instrument : instruments_at_stake(core_.context, since_ms))
    if (all.has_positions(instrument))
      add_search(instrument, std::max(since_ms, unwatched_since_ms(instrument)), all.at_ms);
}

/// Exchanges list a week at once, and OKX and Binance keep three months.
void position_monitor::add_search(const std::string& instrument, std::int64_t since_ms, std::int64_t now_ms) {
  constexpr std::int64_t hour_ms = 3'600'000;
  constexpr std::int64_t day_ms = 24 * hour_ms;
  if (CAFNODE_MUTANT(liquidation_in_baseline))
    return;
  searched_until_ms_ = std::max(searched_until_ms_, now_ms);
  const auto week_ago_ms = now_ms - 7 * day_ms + hour_ms;
  searches_.add(instrument, std::max(since_ms, week_ago_ms));
  if (since_ms < week_ago_ms - hour_ms)
    background_searches_.add(instrument, std::max(since_ms, now_ms - 89 * day_ms));
}

bool position_monitor::ask_search(trade_searches& searches) {
  if (searches.empty() || core_.context.positions->is_at_it(key_of(core_)))
    return false;
  if (core_.policy.admit_query(core_.context.config.query_credits, core_.now().steady) == gate_verdict::pass) {
    asked_ = searches.next(core_.context.config.care.wide_lists);
    asked_search_ = &searches;
    token_ = core_.ask(asked_);
  }
  return true;
}

bool position_monitor::take_search_page(const venues::fills_listed* page) {
  if (page == nullptr)
    return false;
  for (const auto& each : page->fills)
    if (asked_search_->is_wanted(each.instrument, each.at_ms)) {
      report_forced_trade(core_.context, each, core_.now());
      core_.context.positions->hand_on_closing(each);
    }
  learn_found_trades();
  const auto next_ms = page->has_more && page->next_ms() <= searched_until_ms_ ? page->next_ms() : 0;
  if (next_ms != 0 && next_ms <= asked_.since_ms)
    return false;
  search_pause_ = {};
  for (const auto& [instrument, since_ms] : asked_search_->answered(next_ms))
    background_searches_.add(instrument, since_ms);
  return true;
}

/// `page` is one that leads to no next page. The search then goes on behind it.
void position_monitor::put_search_off(const venues::fills_listed* page, bool is_refused) {
  core_.context.notify(fact::order_alarm{{}, {}}, core_.now(),
                       fmt::format("the exchange does not list all trades in {}, so a liquidation during an outage "
                                   "may be unknown: look at the account there",
                                   asked_.instrument));
  if (is_refused)
    return;
  auto since_ms = asked_.since_ms;
  if (page != nullptr)
    since_ms = std::max(since_ms + 1, page->fills.empty() ? 0 : page->fills.back().at_ms);
  background_searches_.add(asked_.instrument, since_ms);
  search_pause_ = std::clamp<base::duration>(2 * search_pause_, search_pause_min, search_pause_max);
  background_due_ = core_.now().steady + search_pause_;
}

void position_monitor::publish(const orders::position_finding& found) const {
  using verdict = orders::position_finding::verdict;
  const auto trades = fmt::format("{}", fmt::join(found.trades, " "));
  // On an exclusive account there are no others.
  if (found.what == verdict::differs || (found.what == verdict::others && core_.context.config.gate.exclusive_account &&
                                         !is_difference_booked(core_.context, found.instrument)))
    report_difference(core_.context, found);
  if (found.what != verdict::open)
    report_readings(core_.context, core_.context.positions->rows(), nullptr, found.instrument);
  if (found.what == verdict::others)
    core_.context.notify(fact::others_traded{found.instrument, found.exchange, trades}, core_.now(),
                         "the account's position has changed by trades of others");
  if (found.what == verdict::differs)
    core_.context.notify(fact::position_differs{found.instrument, found.exchange, found.expected, trades}, core_.now(),
                         "no trade explains the position that the exchange has: look at the account there");
}

} // namespace cafnode::session::gate
