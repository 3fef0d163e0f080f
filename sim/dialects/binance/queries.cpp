#include "sim/dialects/binance/queries.hpp"

#include "sim/dialects/binance/encode_account.hpp"
#include "sim/dialects/binance/order_params.hpp"
#include "sim/dialects/common/requests.hpp"

#include <functional>
#include <limits>
#include <map>

namespace cafnode::sim::binance {

namespace {

constexpr std::int64_t week_ms = 604'800'000;

/// The rows that a request for history means.
struct history_range {
  std::int64_t start_ms = 0;
  std::int64_t end_ms = std::numeric_limits<std::int64_t>::max();
  std::int64_t first_id = 0;
  std::size_t limit = 0;
  bool keeps_oldest = false; // of a list that is too long

  [[nodiscard]] bool takes(const std::string& id, std::int64_t at_ms) const {
    return at_ms >= start_ms && at_ms <= end_ms && (first_id == 0 || read_integer(std::string_view{id}) >= first_id);
  }
};

history_range read_range(query& asked, std::string_view cursor) {
  request_params& given = asked.given;
  const auto start = given.integer("startTime");
  const auto end = given.integer("endTime");
  const auto first = given.integer(cursor);
  const std::int64_t limit = given.integer("limit").value_or(500);
  if (limit < 1 || limit > 1'000)
    given.refuse(-1130, "Data sent for parameter 'limit' is not valid.");
  if (start && end && (*end < *start || *end - *start > week_ms))
    refuse_with(given, -1127);
  if (cursor == "fromId" && first && (start || end))
    refuse_with(given, -1128);
  history_range range{.first_id = first.value_or(0),
                      .limit = static_cast<std::size_t>(limit),
                      .keeps_oldest = first || (start && !settings_of(asked.host).lists_keep_newest)};
  if (start || end || !first)
    range.start_ms = start.value_or(end.value_or(now_ms(asked.host)) - week_ms);
  if (start || end)
    range.end_ms = end.value_or(range.start_ms + week_ms);
  if (range.keeps_oldest && asked.host.faults.strike(fault_type::bad_pages, asked.tag.connection, asked.tag.account))
    range.start_ms = range.first_id = 0; // so each page is the first
  return range;
}

template<class Row>
std::string encode_history(const std::vector<const Row*>& rows, const history_range& range, const auto& encode) {
  const std::size_t count = std::min(rows.size(), range.limit);
  const std::size_t first = range.keeps_oldest ? 0 : rows.size() - count;
  std::string list;
  for (std::size_t i = first; i < first + count; ++i)
    add_row(list, encode(*rows[i]));
  return "[" + list + "]";
}

base::time_point recent_view(const query& asked) {
  return seen_at(asked.host, asked.lag, settings_of(asked.host).query_lag_ms);
}

base::time_point history_view(const query& asked) {
  return seen_at(asked.host, asked.lag, settings_of(asked.host).history_lag_ms);
}

/// Null when the order was not there yet, or has been forgotten.
const order_row* seen_order(const query& asked, const account_records::order_record& record, base::time_point then) {
  const order_row* row = record.row.at(then);
  if (row == nullptr || row->is_open() || !row->filled.is_zero())
    return row;
  const bool is_old = now_ms(asked.host) - row->created_ms > settings_of(asked.host).unfilled_history_ms;
  return is_old || !asked.records().is_recent(record) ? nullptr : row;
}

std::string encode_positions(query& asked, bool with_flat) {
  const base::time_point then = recent_view(asked);
  const bool is_hedged = asked.exchange.is_hedged(asked.tag.account);
  std::string list;
  for (const symbol_row* on : asked.symbols())
    for (int idx = 0; idx <= 2; ++idx) {
      const position_row held = asked.records().position(*on, idx, then);
      const bool shows_flat = is_hedged == (idx != 0) && (with_flat || asked.records().open_count(*on) > 0);
      if (shows_flat || !held.size.is_zero())
        add_row(list,
                encode_position(held, asked.exchange.listing_of(*on).mark,
                                margin_of(asked.exchange.core(), asked.tag.account, on->number, held.size, held.entry),
                                with_flat));
    }
  return "[" + list + "]";
}

const algo_row* seen_algo(const query& asked, const algo_records::order_record& record, base::time_point then) {
  const algo_row* row = record.row.at(then);
  if (row == nullptr || (row->status != "CANCELED" && row->status != "EXPIRED"))
    return row;
  const bool is_old = now_ms(asked.host) - row->order.created_ms > settings_of(asked.host).unfilled_history_ms;
  return is_old || !asked.exchange.state_of(asked.tag.account).algos.is_recent(record) ? nullptr : row;
}

} // namespace

std::vector<const symbol_row*> query::symbols() const {
  std::vector<const symbol_row*> all;
  const symbol_row* named = given.text("symbol").empty() ? nullptr : exchange.read_symbol(given);
  for (const symbol_row& each : exchange.symbols())
    if (!given.mistake().failed() && (named == nullptr || named == &each))
      all.push_back(&each);
  return all;
}

std::string query_order(query& asked) {
  const order_name named = read_order_name(asked.given, asked.exchange);
  const auto* record = asked.given.mistake().failed() ? nullptr : named.find_in(asked.records());
  if (const order_row* row = record == nullptr ? nullptr : seen_order(asked, *record, recent_view(asked)))
    return encode_order(*row);
  refuse_with(asked.given, -2013);
  return {};
}

std::string list_open_orders(query& asked) {
  const auto symbols = asked.symbols();
  const base::time_point then = recent_view(asked);
  std::string list;
  for (const auto& [key, record] : asked.records().orders())
    if (const order_row* row = record.row.at(then);
        row != nullptr && row->is_open() && std::ranges::count(symbols, row->on) > 0)
      add_row(list, encode_order(*row));
  return "[" + list + "]";
}

std::string list_all_orders(query& asked) {
  const symbol_row* on = asked.exchange.read_symbol(asked.given);
  const history_range range = read_range(asked, "orderId");
  const base::time_point then = history_view(asked);
  const bool by_update = settings_of(asked.host).orders_listed_by_update;
  std::vector<const order_row*> rows;
  for (const auto& [key, record] : asked.records().orders())
    if (const order_row* row = seen_order(asked, record, then);
        row != nullptr && row->on == on && range.takes(row->id, by_update ? row->updated_ms : row->created_ms))
      rows.push_back(row);
  return encode_history(rows, range, encode_order);
}

std::string list_trades(query& asked) {
  const symbol_row* on = asked.exchange.read_symbol(asked.given);
  const history_range range = read_range(asked, "fromId");
  const std::string_view order_id = asked.given.text("orderId");
  const base::time_point then = history_view(asked);
  std::vector<const trade_row*> rows;
  for (const auto& each : asked.records().executions()) {
    const order_row& of = each.row.order;
    if (each.at <= then && of.on == on && (order_id.empty() || order_id == of.id) &&
        range.takes(each.row.id, of.updated_ms))
      rows.push_back(&each.row);
  }
  return encode_history(rows, range, encode_trade);
}

std::string list_income(query& asked) {
  const auto symbols = asked.symbols();
  const history_range range = read_range(asked, "fromId");
  const base::time_point then = history_view(asked);
  const std::string_view type = asked.given.text("incomeType");
  std::multimap<std::int64_t, std::string> by_time;
  if (type.empty() || type == "COMMISSION")
    for (const auto& each : asked.records().executions())
      if (each.at <= then && std::ranges::count(symbols, each.row.order.on) > 0 &&
          range.takes(each.row.id, each.row.order.updated_ms))
        by_time.emplace(each.row.order.updated_ms, encode_commission(each.row));
  for (const funding_payment& each : asked.exchange.core().accounts().funding_of(asked.tag.account))
    if (type.empty() || type == (each.word.empty() ? "FUNDING_FEE" : each.word.c_str()))
      if (const symbol_row& on = asked.exchange.symbols()[each.on]; each.at.steady <= then &&
                                                                    std::ranges::count(symbols, &on) > 0 &&
                                                                    range.takes(std::to_string(each.id), each.at_ms()))
        by_time.emplace(each.at_ms(), encode_funding_fee(on, each));
  std::vector<const std::string*> rows;
  for (const auto& each : by_time)
    rows.push_back(&each.second);
  return encode_history(rows, range, std::identity{});
}

std::string query_algo(query& asked) {
  const order_name named = read_algo_name(asked.given);
  const auto* record = asked.exchange.find_algo(asked.tag.account, named.id, named.label);
  if (const algo_row* row = record == nullptr ? nullptr : seen_algo(asked, *record, recent_view(asked)))
    return encode_algo(*row);
  refuse_with(asked.given, -2013);
  return {};
}

std::string list_open_algos(query& asked) {
  const auto symbols = asked.symbols();
  const std::string_view id = asked.given.text("algoId");
  const auto& all = asked.exchange.state_of(asked.tag.account).algos.orders();
  if (all.empty()) // draws no lag
    return "[]";
  const base::time_point then = recent_view(asked);
  std::string list;
  for (const auto& [key, record] : all)
    if (const algo_row* row = record.row.at(then);
        row != nullptr && row->is_open() && std::ranges::count(symbols, row->on) > 0 && (id.empty() || id == row->id))
      add_row(list, encode_algo(*row));
  return "[" + list + "]";
}

std::string list_all_algos(query& asked) {
  const symbol_row* on = asked.exchange.read_symbol(asked.given);
  // These ids are too long for `integer`, and all of one length.
  const std::string_view first = asked.given.text("algoId");
  history_range range = read_range(asked, "");
  range.keeps_oldest = range.keeps_oldest || !first.empty();
  const base::time_point then = history_view(asked);
  std::vector<const algo_row*> rows;
  for (const auto& [key, record] : asked.exchange.state_of(asked.tag.account).algos.orders())
    if (const algo_row* row = seen_algo(asked, record, then); row != nullptr && row->on == on &&
                                                              (first.size() < row->id.size() || row->id >= first) &&
                                                              range.takes(row->id, row->order.created_ms))
      rows.push_back(row);
  return encode_history(rows, range, encode_algo);
}

std::string list_positions(query& asked) {
  return encode_positions(asked, false);
}

std::string list_all_positions(query& asked) {
  return encode_positions(asked, true);
}

} // namespace cafnode::sim::binance
