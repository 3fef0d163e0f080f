#include "actors/session/position_news.hpp"

#include "actors/orders/account_positions.hpp"
#include "actors/orders/instrument_book.hpp"
#include "actors/orders/order_stream.hpp"
#include "actors/risk/account_board.hpp"
#include "actors/risk/outside_rules.hpp"
#include "actors/risk/position_rules.hpp"
#include "actors/risk/risk_board.hpp"
#include "runtime/base/points.hpp"

#include <algorithm>

namespace cafnode::session {

namespace {

/// A label whose code is no key's usual code has a spare code. A key gets a spare code only if another key has the same
/// usual code.
bool may_be_of_key(const orders::label_shape& labels, const risk::rule_book& rules, const std::string& label,
                   const std::string& key) {
  const auto parts = labels.read(label);
  if (!parts || parts->direct_mark == 0 || labels.is_of_key(label, key))
    return labels.is_of_key(label, key);
  const auto has_code = [&](const auto& other) { return orders::is_mark_of_key(parts->direct_mark, other.first); };
  const auto shares_code = [&, code = orders::usual_code_of(key)](const auto& other) {
    return other.first != key && orders::usual_code_of(other.first) == code;
  };
  return std::ranges::any_of(rules.keys(), shares_code) && std::ranges::none_of(rules.keys(), has_code);
}

using risk::position_cause;
using risk::command::position_moved;

std::string pool_of(const session_context& context, std::string_view connection) {
  return std::string{context.outside.tenure ? orders::pool_of_connection(connection) : connection};
}

/// In a cluster those of the log, which has the fills of all nodes.
const orders::order_records& records_of(const session_context& context) {
  return context.positions != nullptr ? context.positions->records() : context.orders->records();
}

void add_holder(position_moved& what, std::string scope, const std::string& pool) {
  if (std::ranges::none_of(what.holders, [&](const auto& each) { return each.scope == scope && each.pool == pool; }))
    what.holders.push_back({std::move(scope), pool});
}

bool has_outside_rows(const session_context& context) {
  const auto& board = context.outside.risk;
  return board && context.positions != nullptr && (context.outside.tenure || !board->is_clustered());
}

/// The step of an instrument whose positions the rules keep for the whole account; none: they do not.
std::optional<base::numeric> step_of_rows(const session_context& context, std::string_view instrument) {
  const auto table =
      has_outside_rows(context) && context.outside.instruments ? context.outside.instruments->table() : nullptr;
  const auto* listed = table ? table->find(instrument) : nullptr;
  return listed != nullptr && listed->enforces_reduce_only() ? std::optional{listed->amount_step} : std::nullopt;
}

/// Also those that are not configured any more: their transfers count in what the account holds outside its pools.
void add_pools_of_account(const session_context& context, std::vector<std::string>& pools) {
  for (const auto& connection : context.positions->connections())
    if (auto pool = pool_of(context, connection); std::ranges::count(pools, pool) == 0)
      pools.push_back(std::move(pool));
}

void report_outside(const session_context& context, risk::command::outside_changed what) {
  what.account = context.config.account;
  what.is_shared = context.config.gate.shared_account;
  add_pools_of_account(context, what.pools);
  context.outside.risk->report_outside(std::move(what));
}

bool is_held(const orders::listed_positions& listed, const std::string& instrument) {
  const auto size = listed.sizes.find(instrument);
  return size != listed.sizes.end() && !size->second.is_zero();
}

bool has_doubt(const risk::position_book& book, std::string_view instrument) {
  return std::ranges::any_of(book.rows(), [instrument](const auto& each) {
    return !each.second.doubt.is_zero() && each.second.instrument == instrument;
  });
}

/// The rules add whoever holds the instrument when they take this. But a change can be found late, or reach the log
/// late: who has traded since may have closed what the exchange had closed already, and looks flat.
void report(const session_context& context, position_moved what) {
  const auto& board = context.outside.risk;
  if (!board || CAFNODE_MUTANT(liquidation_unreported))
    return;
  what.account = context.config.account;
  what.pools = {pool_of(context, context.orders->connection())};
  if (context.positions != nullptr)
    add_pools_of_account(context, what.pools);
  if (context.positions != nullptr)
    for (const auto* each : context.positions->ledgers())
      if (const auto pool = pool_of(context, each->connection()); each->book().sums().all().contains(what.instrument))
        add_holder(what, risk::pool_scope(pool), pool);
  if (const auto stream = board->stream())
    for (const auto& each : stream->fills(std::string_view{}))
      if (!each->order.key.empty() && each->order.terms.instrument == what.instrument &&
          each->fill->what.at_ms >= what.since_ms)
        add_holder(what, risk::key_scope(each->order.key), pool_of(context, each->order.connection));
  for (const auto& holder : risk::holders_of(what, *board->rules(), records_of(context)))
    add_holder(what, holder.scope, holder.pool);
  board->report_position(std::move(what));
}

/// OKX pushes a forced trade under the ID 0, and lists it under a negative ID.
std::string identity_of(const venues::fill_report& trade) {
  const bool has_id = !trade.trade_id.empty() && trade.trade_id != "0" && !trade.trade_id.starts_with('-') &&
                      !trade.trade_id.starts_with("bill");
  return has_id ? "trade " + trade.trade_id : "order " + trade.order_id + " of " + trade.amount.to_string();
}

position_moved difference_by(const venues::fill_report& fill) {
  return {.instrument = fill.instrument,
          .cause = position_cause::difference,
          .id = identity_of(fill) + " of order " + fill.order_id,
          .change = fill.side == venues::side::buy ? fill.amount : -fill.amount,
          .since_ms = fill.at_ms,
          .at_ms = fill.at_ms};
}

/// Whether an earlier order shows that labels had the marks of their keys by then.
bool had_marks_before(const orders::ledger& book, std::uint64_t number) {
  constexpr std::size_t ended_read_max = 256;
  const auto shows_it = [number](const orders::intent& one) { return one.number < number && one.origin.is_in_label; };
  bool found = std::ranges::any_of(book.live(), [&](const auto& each) { return shows_it(each.second); });
  std::size_t read = 0;
  book.ended().for_latest([&](const orders::intent& one) {
    found = found || shows_it(one);
    return !found && ++read < ended_read_max;
  });
  return found;
}

/// Such a trade has changed no position of ours. A ledger's birth may be by another node's clock, so an earlier fill of
/// ours overrules it.
bool is_before_ledgers(const session_context& context, const venues::fill_report& trade, base::moment now) {
  if (context.positions == nullptr || trade.at_ms == 0)
    return false;
  const auto here_ms = trade.at_ms + base::to_unix_ms(now.wall) - context.exchange.ms(now);
  const auto has_earlier_fill = [&trade](const orders::intent& one) {
    return !one.fills.empty() && one.fills.front().at_ms <= trade.at_ms;
  };
  bool is_before = true;
  context.positions->each_ledger([&](const orders::ledger& book) {
    is_before = is_before && here_ms < book.birth_ms() &&
                std::ranges::none_of(book.live(), [&](const auto& each) { return has_earlier_fill(each.second); });
    book.ended().for_latest([&](const orders::intent& one) { return is_before = is_before && !has_earlier_fill(one); });
  });
  return is_before;
}

} // namespace

/// A label without a mark is an operator's or a hedge's, unless it is from a journal that had no marks.
void report_keyless_fill(const session_context& context, const venues::fill_report& fill) {
  const auto& book = context.orders->book();
  const auto rules = context.outside.risk ? context.outside.risk->rules() : nullptr;
  const auto parts = book.labels().read(fill.label);
  if (!rules || !parts || !book.labels().can_write(*parts))
    return;
  const bool has_mark = book.labels().write(*parts) != fill.label;
  const auto pool = pool_of(context, context.orders->connection());
  auto what = difference_by(fill);
  for (const auto& [name, key] : rules->keys()) {
    const bool trades_here = key.may_trade && (key.pools.empty() || std::ranges::count(key.pools, pool) != 0);
    if (has_mark ? may_be_of_key(book.labels(), *rules, fill.label, name)
                 : trades_here && risk::has_position_limit(*rules, risk::key_scope(name), fill.instrument))
      add_holder(what, risk::key_scope(name), pool);
  }
  if (has_mark || (!what.holders.empty() && !had_marks_before(book, parts->intent)))
    report(context, std::move(what));
}

void report_uncounted_fill(const session_context& context, const venues::fill_report& fill) {
  auto what = difference_by(fill);
  const auto pool = pool_of(context, context.orders->connection());
  add_holder(what, risk::pool_scope(pool), pool);
  if (const auto rules = context.outside.risk ? context.outside.risk->rules() : nullptr)
    for (const auto& [name, key] : rules->keys())
      if (may_be_of_key(context.orders->book().labels(), *rules, fill.label, name))
        add_holder(what, risk::key_scope(name), pool);
  report(context, std::move(what));
}

void report_forced_trade(const session_context& context, const venues::fill_report& trade, base::moment now) {
  if (trade.forced == venues::forced_by::none || trade.is_of_other_position || is_before_ledgers(context, trade, now))
    return;
  if (trade.forced == venues::forced_by::unknown_word) {
    auto unknown = difference_by(trade);
    unknown.cause = position_cause::unknown_word;
    unknown.word = trade.unknown_word;
    return report(context, std::move(unknown));
  }
  if (trade.order_id.empty() && trade.forced != venues::forced_by::settlement && context.positions != nullptr)
    context.positions->note_move(trade);
  if (trade.forced == venues::forced_by::settlement && trade.price > base::numeric{} && context.outside.risk)
    context.outside.risk->accounts().add_delivery(context.config.account, {trade.instrument, trade.price, trade.at_ms});
  const auto step =
      trade.forced == venues::forced_by::settlement ? std::nullopt : step_of_rows(context, trade.instrument);
  report(context, {.instrument = trade.instrument,
                   .cause = trade.forced == venues::forced_by::liquidation    ? position_cause::liquidation
                            : trade.forced == venues::forced_by::deleveraging ? position_cause::deleveraging
                                                                              : position_cause::settlement,
                   .id = identity_of(trade),
                   .change = trade.side == venues::side::buy ? trade.amount : -trade.amount,
                   .since_ms = trade.at_ms,
                   .at_ms = trade.at_ms,
                   // A settled position leaves the books with its instrument.
                   .price = trade.forced == venues::forced_by::settlement ? base::numeric{} : trade.price,
                   .fee = trade.fee,
                   .fee_currency = trade.fee_currency,
                   .changes_rows = step.has_value(),
                   .step = step.value_or(base::numeric{})});
}

void report_foreign_trade(const session_context& context, const venues::fill_report& trade) {
  if (trade.forced != venues::forced_by::none || (trade.lacks & (venues::field_amount | venues::field_side)) != 0 ||
      trade.is_of_other_position || context.orders->book().labels().read(trade.label) ||
      CAFNODE_MUTANT(foreign_trade_unreported))
    return;
  const auto step = step_of_rows(context, trade.instrument);
  if (!step || !context.positions->take_if_foreign(trade))
    return;
  auto moved = difference_by(trade);
  if (context.config.gate.exclusive_account) {
    moved.price = trade.price;
    moved.fee = trade.fee;
    moved.fee_currency = trade.fee_currency;
    moved.changes_rows = true;
    moved.step = *step;
    return report(context, std::move(moved));
  }
  risk::foreign_trade heard{trade.instrument, std::move(moved.id), moved.change, trade.price, trade.at_ms};
  if (risk::is_news(context.outside.risk->rules()->positions(), context.config.account, heard))
    report_outside(context, {.trades = {std::move(heard)}});
}

void report_readings(const session_context& context, const std::vector<orders::position_row>& rows,
                     const orders::listed_positions* listed, std::string_view explained) {
  if (!has_outside_rows(context))
    return;
  const auto rules = context.outside.risk->rules();
  const auto& book = rules->positions();
  const auto lag_ms = std::max(orders::position_check::slack_ms, context.config.care.proof.lag_max_ms);
  std::map<std::string, risk::position_reading> readings;
  // A comparison drops its rows that hold nothing, and those of instruments that have ended.
  for (const auto& [place, entry] : book.outside())
    if (listed != nullptr && place.first == context.config.account && !is_held(*listed, place.second))
      readings[place.second] = {place.second,  {},   listed->at_ms - lag_ms,
                                listed->at_ms, true, listed->has_ended(place.second)};
  const auto is_due = [&](const risk::position_reading& reading) {
    return risk::is_news(book, context.config.account, reading) ||
           (context.config.gate.shared_account && has_doubt(book, reading.instrument));
  };
  for (const auto& row : rows) {
    if (const auto known = readings.find(row.instrument); known != readings.end() && known->second.has_ended)
      continue;
    readings.erase(row.instrument);
    risk::position_reading agreed{row.instrument, row.beside, row.agreed_ms - lag_ms, row.agreed_ms,
                                  row.agree_since_ms < row.agreed_ms || row.instrument == explained};
    if (row.agree_since_ms != 0 && is_due(agreed))
      readings[row.instrument] = std::move(agreed);
  }
  risk::command::outside_changed what;
  for (auto& [instrument, reading] : readings)
    if (is_due(reading))
      what.readings.push_back(std::move(reading));
  if (!what.readings.empty())
    report_outside(context, std::move(what));
}

bool is_difference_booked(const session_context& context, const std::string& instrument) {
  if (!has_outside_rows(context))
    return false;
  const auto rules = context.outside.risk->rules();
  const auto booked = rules->positions().outside().find({context.config.account, instrument});
  const auto rows = context.positions->rows();
  const auto compared = std::ranges::find(rows, instrument, &orders::position_row::instrument);
  return booked != rules->positions().outside().end() && compared != rows.end() &&
         booked->second.beside == compared->beside;
}

void report_difference(const session_context& context, const orders::position_finding& found) {
  report(context, {.instrument = found.instrument,
                   .cause = position_cause::difference,
                   .change = found.change,
                   .since_ms = found.since_ms,
                   .at_ms = found.at_ms});
}

std::function<std::int64_t(const std::string&)> unwatched_times(const session_context& context, std::int64_t now_ms) {
  constexpr std::int64_t hour_ms = 3'600'000;
  const auto hour_ago_ms = now_ms - hour_ms;
  const auto stream = context.outside.risk ? context.outside.risk->stream() : nullptr;
  std::map<std::string, std::int64_t> filled_ms;
  std::int64_t ran_ms = 0; // an order can fill while no node runs, but it cannot be placed then
  for (const auto& each : stream ? stream->fills(std::string_view{}) : std::vector<orders::shared_event>{})
    if (const auto at_ms = each->fill->what.at_ms; at_ms != 0 && at_ms < hour_ago_ms) {
      auto& latest_ms = filled_ms[each->order.terms.instrument];
      latest_ms = std::max(latest_ms, at_ms);
      ran_ms = std::max(ran_ms, std::min(each->order.created_ms, at_ms));
    }
  if (const auto rules = context.outside.risk ? context.outside.risk->rules() : nullptr)
    for (const auto& [name, row] : rules->positions().rows())
      if (!row.correction.is_zero() && row.at_ms != 0 && row.at_ms < hour_ago_ms) { // it may have no fill
        filled_ms.try_emplace(row.instrument, row.at_ms);
        ran_ms = row.cause == position_cause::set ? std::max(ran_ms, row.at_ms) : ran_ms;
      }
  if (!filled_ms.empty()) // a trade that the rules have forgotten would be booked again
    ran_ms = std::clamp(context.outside.risk->rules()->positions().remembered_since_ms(), ran_ms, hour_ago_ms);
  const auto earliest_ms = std::min(ran_ms, now_ms - hour_ms * 24 * 7 + hour_ms); // exchanges list a week at once
  // The fills of an old position may have left the stream.
  if (!filled_ms.empty() && context.positions != nullptr)
    context.positions->each_ledger([&](const orders::ledger& ledger) {
      for (const auto& [instrument, size] : ledger.sums().all())
        if (!size.is_zero())
          filled_ms.try_emplace(instrument, ran_ms);
    });
  return [filled_ms = std::move(filled_ms), hour_ago_ms, earliest_ms](const std::string& instrument) {
    const auto filled = filled_ms.find(instrument);
    return filled == filled_ms.end() ? hour_ago_ms : std::max(filled->second, earliest_ms);
  };
}

std::set<std::string> instruments_at_stake(const session_context& context, std::int64_t since_ms) {
  std::set<std::string> all;
  const auto& board = context.outside.risk;
  if (!board)
    return all;
  const auto rules = board->rules();
  std::set<std::string, std::less<>> connections;
  for (const auto* each : context.positions->ledgers()) {
    connections.emplace(each->connection());
    const auto pool = pool_of(context, each->connection());
    for (const auto& [instrument, rows] : records_of(context).positions().rows_of(pool))
      for (const auto& [key, row] : rows)
        if (!row.size().is_zero() &&
            (!key.empty() || risk::has_position_limit(*rules, risk::pool_scope(pool), instrument)))
          all.insert(instrument);
  }
  if (const auto stream = board->stream())
    for (const auto& each : stream->fills(std::string_view{}))
      if (!each->order.key.empty() && each->fill->what.at_ms >= since_ms &&
          connections.contains(each->order.connection))
        all.insert(each->order.terms.instrument);
  return all;
}

void report_expiry(const session_context& context, const std::string& instrument, std::int64_t at_ms) {
  const auto& book = context.orders->book();
  const auto pool = pool_of(context, context.orders->connection());
  const auto is_transferred = [](const auto& each) { return !each.second.transferred.is_zero(); };
  if (!context.outside.risk ||
      (!book.sums().all().contains(instrument) &&
       std::ranges::none_of(records_of(context).positions().rows_of(pool, instrument), is_transferred)))
    return;
  position_moved what{.account = context.config.account,
                      .instrument = instrument,
                      .cause = position_cause::expiry,
                      .id = "expiry at " + context.config.name,
                      .since_ms = at_ms,
                      .at_ms = at_ms,
                      .pools = {pool}};
  for (const auto& [key, sizes] : book.sums().by_key())
    if (!book.sums().of(key, instrument).is_zero())
      add_holder(what, risk::key_scope(key), pool);
  context.outside.risk->report_position(std::move(what));
}

} // namespace cafnode::session
