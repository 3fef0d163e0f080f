#include "history/collector.hpp"

#include "actors/orders/kept_ledger.hpp"
#include "actors/orders/order_view.hpp"
#include "actors/orders/transfers.hpp"
#include "history/gaps.hpp"
#include "history/store.hpp"

#include <algorithm>

namespace cafnode::history {

namespace {

/// An exchange decides how long its texts are.
template<class Row>
Row clipped(Row row) {
  Row::columns(row, []<class Value>(std::string_view, Value& value) {
    if constexpr (std::is_same_v<Value, std::string>)
      value.resize(std::min(value.size(), text_bytes_max));
  });
  return row;
}

std::string side_word(venues::side side) {
  return side == venues::side::buy ? "buy" : "sell";
}

std::string mark_of(const orders::told_fill& fill) {
  return std::to_string(fill.what.at_ms) + " " + fill.what.trade_id.substr(0, text_bytes_max);
}

fill_row describe_fill(const source_view& view, const std::string& source, const orders::told_fill& fill) {
  const auto connection = orders::connection_of_ledger(fill.ledger);
  fill_row row{.at_ms = fill.what.at_ms,
               .source = source,
               .number = static_cast<std::int64_t>(fill.number),
               .key = std::string{orders::key_of_id(fill.id)},
               .pool = std::string{view.records->positions().pool_of(connection)},
               .connection = std::string{connection},
               .instrument = fill.instrument,
               .side = side_word(fill.side),
               .amount = fill.what.amount.to_string(),
               .price = fill.what.price.to_string(),
               .fee = fill.what.fee.to_string(),
               .fee_currency = fill.what.fee_currency,
               .maker = fill.what.maker,
               .id = fill.id.substr(0, fill.id.rfind(orders::key_sign)),
               .exchange_label = fill.label,
               .exchange_order_id = fill.what.order_id,
               .trade_id = fill.what.trade_id};
  for (const auto* ledger : view.records->ledgers_of(row.pool)) {
    if (ledger->name() != fill.ledger)
      continue;
    row.order_id = ledger->book().labels().order_name(fill.label);
    if (const auto order = ledger->book().peek(fill.intent)) {
      row.key = order->origin.key;
      row.label = order->origin.label;
    }
  }
  return clipped(std::move(row));
}

/// A fee in the base coin makes the position differ from the amount that was traded.
change_row describe_fee(const fill_row& fill, base::numeric fee) {
  change_row row{fill.at_ms, fill.source,        fill.key,     fill.pool,    fill.instrument,
                 "fee",      (-fee).to_string(), std::nullopt, fill.trade_id};
  row.id = id_of_change(row, fill.exchange_order_id);
  return row;
}

change_row describe_transfer(const std::string& source, const orders::transfer& transfer, std::int64_t now_ms) {
  change_row row{.at_ms = transfer.at_ms != 0 ? transfer.at_ms : now_ms,
                 .source = source,
                 .key = transfer.holder.key,
                 .pool = transfer.holder.pool,
                 .instrument = transfer.holder.instrument,
                 .cause = transfer.cause,
                 .change = transfer.change.to_string(),
                 .price = transfer.price.is_zero() ? std::nullopt : std::optional{transfer.price.to_string()},
                 .reference = transfer.reference};
  row.id = id_of_change(row, transfer.occasion);
  return clipped(std::move(row));
}

/// Each of the two feeds has rows for both tables.
void add_lost_trades(const std::string& source, const cursor* written, std::int64_t next_ms, batch& into) {
  for (const auto kind : {row_kind::fills, row_kind::changes})
    into.gaps.push_back(gap_between(kind, source, written != nullptr ? written->at_ms : 0, next_ms));
}

order_row describe_order(const source_view& view, const std::string& source, const orders::kept_ledger& ledger,
                         const orders::intent& order) {
  const auto shown = orders::view_of(order, ledger.book().labels(), ledger.connection());
  const auto& terms = shown.terms;
  const bool is_limit = terms.kind == venues::order_kind::limit;
  return clipped(order_row{
      .at_ms = shown.updated_ms,
      .source = source,
      .placed_ms = order.placed_ms,
      .key = shown.key,
      .pool = std::string{view.records->positions().pool_of(ledger.connection())},
      .connection = shown.connection,
      .instrument = terms.instrument,
      .side = side_word(terms.side),
      .type = is_limit ? "limit" : "market",
      .amount = terms.amount.to_string(),
      .price = is_limit ? std::optional{terms.price.to_string()} : std::nullopt,
      .trigger_price = terms.trigger ? std::optional{terms.trigger->price.to_string()} : std::nullopt,
      .filled = shown.filled.to_string(),
      .average_price = shown.average_price.is_zero() ? std::nullopt : std::optional{shown.average_price.to_string()},
      .status = std::string{orders::to_string(shown.status)},
      .reason = shown.reason,
      .id = shown.id,
      .label = shown.label,
      .order_id = shown.order_id,
      .exchange_order_id = order.latest().report.order_id});
}

/// Whether the feed has the fill at which the cursor stands. After a crash or a restore it may have lost that fill, or
/// have another under its number.
bool continues_from(const orders::order_records& records, const cursor& written) {
  const auto number = static_cast<std::uint64_t>(written.number);
  const auto found = records.fills_after(number - 1, 1);
  return !found.empty() && found.front().number == number && mark_of(found.front()) == written.mark;
}

/// Whether the shelf may have dropped orders that were never written. It drops a sixteenth at a time.
bool has_overflowed(const followed_ledger& followed, const cursor* written) {
  const auto& ledger = followed.ledger->book();
  if (ledger.ended().size() < followed.orders_kept - followed.orders_kept / 8)
    return false;
  const auto number = written != nullptr ? static_cast<std::uint64_t>(written->number) : 0;
  return !ledger.ended().contains(number) && !ledger.live().contains(number);
}

/// Looks at `count` orders from `start` on. A late report moves an order to the top of the shelf, so the cursor's order
/// counts only behind the order that it followed when it was written.
std::optional<std::uint64_t> find_place(const orders::ended_shelf& shelf, std::uint64_t start, std::size_t count,
                                        const cursor& written) {
  bool is_found = false;
  std::uint64_t previous = 0;
  const auto place = shelf.for_each_behind(start, [&](const orders::intent& order) {
    is_found = order.number == static_cast<std::uint64_t>(written.number) && std::to_string(previous) == written.mark;
    previous = order.number;
    return !is_found && --count != 0;
  });
  return is_found ? std::optional{place} : std::nullopt;
}

} // namespace

collected collector::collect(const source_view& view, const std::vector<cursor>& written, std::int64_t now_ms,
                             batch& into) {
  if (!view.records)
    return {};
  if (records_.lock() != view.records) {
    records_ = view.records;
    positions_.clear();
  }
  const auto fills = collect_fills(view, find_cursor(written, row_kind::fills, source_), into);
  const auto transfers = collect_transfers(view, find_cursor(written, row_kind::changes, source_), now_ms, into);
  auto budget = rows_max;
  for (const auto& followed : view.ledgers)
    if (budget != 0 && followed.ledger->book().ended().size() != 0)
      collect_orders(view, followed, find_cursor(written, row_kind::orders, source_, followed.ledger->name()), budget,
                     into);
  return {fills.has_more || transfers.has_more || budget == 0, fills.has_diverged || transfers.has_diverged};
}

collected collector::collect_fills(const source_view& view, const cursor* written, batch& into) const {
  const auto& records = *view.records;
  const auto last_written = written != nullptr ? written->number : 0;
  const bool continues = last_written != 0 && continues_from(records, *written);
  const auto fills = records.fills_after(continues ? static_cast<std::uint64_t>(last_written) : 0, rows_max);
  const auto first = fills.empty() ? 0 : static_cast<std::int64_t>(fills.front().number);
  const bool has_forgotten = !continues && first > last_written && records.fill_count() >= view.fills_kept;
  const bool has_diverged = !continues && !has_forgotten && last_written != 0;
  if (has_forgotten && first > last_written + 1)
    add_lost_trades(source_, written, fills.front().what.at_ms, into);
  for (const auto& fill : fills) {
    const auto& row = into.fills.emplace_back(describe_fill(view, source_, fill));
    if (fill.what.is_fee_in_base && !fill.what.fee.is_zero())
      into.changes.push_back(describe_fee(row, fill.what.fee));
  }
  if (!fills.empty())
    into.cursors.push_back({row_kind::fills,
                            source_,
                            {},
                            static_cast<std::int64_t>(fills.back().number),
                            mark_of(fills.back()),
                            fills.back().what.at_ms});
  else if (has_diverged)
    into.cursors.push_back({row_kind::fills, source_, {}, 0, {}, written->at_ms});
  return {fills.size() == rows_max, has_diverged};
}

collected collector::collect_transfers(const source_view& view, const cursor* written, std::int64_t now_ms,
                                       batch& into) const {
  const auto last_written = written != nullptr ? static_cast<std::uint64_t>(written->number) : 0;
  const auto found = orders::transfers_after(*view.records, last_written - 1, 1);
  const bool continues = last_written != 0 && !found.empty() && found.front().number == last_written &&
                         describe_transfer(source_, found.front(), now_ms).id == written->mark;
  const auto transfers = orders::transfers_after(*view.records, continues ? last_written : 0, rows_max);
  const auto first = transfers.empty() ? 0 : transfers.front().number;
  const bool has_diverged = !continues && first <= last_written && last_written != 0;
  if (first > last_written + 1)
    add_lost_trades(source_, written, describe_transfer(source_, transfers.front(), now_ms).at_ms, into);
  cursor moved{row_kind::changes, source_};
  for (const auto& transfer : transfers) {
    auto row = describe_transfer(source_, transfer, now_ms);
    moved = {row_kind::changes, source_, {}, static_cast<std::int64_t>(transfer.number), row.id, row.at_ms};
    into.changes.push_back(std::move(row));
  }
  if (!transfers.empty() || has_diverged)
    into.cursors.push_back(std::move(moved));
  return {transfers.size() == rows_max, has_diverged};
}

void collector::collect_orders(const source_view& view, const followed_ledger& followed, const cursor* written,
                               std::size_t& budget, batch& into) {
  const auto& ledger = *followed.ledger;
  const auto& shelf = ledger.book().ended();
  auto& position = positions_[ledger.name()];
  bool has_gap = has_overflowed(followed, written);
  if (has_gap || written == nullptr)
    position.place = has_gap ? 0 : position.place.value_or(0);
  if (!position.place) {
    position.searched += rows_max;
    const auto start = shelf.place_before_latest(position.searched);
    position.place = find_place(shelf, start, rows_max + 1, *written);
    if (!position.place && start == 0)
      position.place = 0;
    budget = 0;
    return;
  }
  auto moved = written != nullptr ? *written : cursor{row_kind::orders, source_, ledger.name()};
  const auto budget_before = budget;
  position.place = shelf.for_each_behind(*position.place, [&](const orders::intent& order) {
    auto row = describe_order(view, source_, ledger, order);
    if (std::exchange(has_gap, false))
      into.gaps.push_back(gap_between(row_kind::orders, source_, moved.at_ms, row.at_ms));
    if (const auto number = static_cast<std::int64_t>(order.number); number != moved.number)
      moved.mark = std::to_string(std::exchange(moved.number, number));
    moved.at_ms = row.at_ms;
    // A key's order without an ID was never sent: another connection of the pool had got it first.
    if (order.origin.key.empty() || !order.id.empty() || order.latest().is_known())
      into.orders.push_back(std::move(row));
    return --budget != 0;
  });
  if (budget != budget_before)
    into.cursors.push_back(std::move(moved));
}

} // namespace cafnode::history
