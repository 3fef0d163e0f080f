#include "sim/dialects/bybit/queries.hpp"

#include "sim/dialects/bybit/encode_account.hpp"
#include "sim/dialects/bybit/order_params.hpp"
#include "sim/dialects/bybit/page.hpp"

#include <fmt/format.h>

namespace cafnode::sim::bybit {

namespace {

constexpr std::int64_t week_ms = 604'800'000;

page open_page(query& asked, std::int64_t usual, std::int64_t most, bool may_end_with_cursor) {
  const settings& options = settings_of(asked.host);
  page made{asked.given, {usual, most, options.page_rows_max}, may_end_with_cursor && options.cursor_on_last_page};
  if (const auto fault = asked.host.faults.strike(fault_type::bad_pages, asked.connection, asked.account))
    fault->text("how", "repeat") == "repeat" ? made.repeat() : made.never_end(asked.host.chance.next());
  return made;
}

/// Which orders a list is about: `orderId` stands over `orderLinkId`, and both over the symbols.
struct order_filter {
  explicit order_filter(query& asked)
      : symbols{read_filter(asked.given, asked.exchange)},
        id{asked.given.text("orderId")},
        label{asked.given.text("orderLinkId")} {}

  [[nodiscard]] bool names_one() const { return !id.empty() || !label.empty(); }

  [[nodiscard]] bool takes(const order_row& row) const {
    if (!id.empty()) // where ids repeat, only the symbol tells two orders apart
      return row.id == id && symbol_filter{symbols.group, symbols.symbol}.takes(*row.on);
    return label.empty() ? symbols.takes(*row.on) : row.label == label && row.on->group == symbols.group;
  }

  symbol_filter symbols;
  std::string id;
  std::string label;
};

/// `startTime` to `endTime`, both included: at most seven days, by default the last seven.
struct time_span {
  explicit time_span(query& asked) {
    const auto start = asked.given.integer("startTime");
    const auto end = asked.given.integer("endTime");
    from_ms = start.value_or(end.value_or(now_ms(asked.host)) - week_ms);
    to_ms = end.value_or(from_ms + week_ms);
    if (to_ms < from_ms || to_ms - from_ms > week_ms)
      asked.given.refuse("the time range between startTime and endTime must be 0 to 7 days");
  }

  [[nodiscard]] bool has(std::int64_t at_ms) const { return from_ms <= at_ms && at_ms <= to_ms; }

  std::int64_t from_ms = 0;
  std::int64_t to_ms = 0;
};

template<class Shows>
std::string list_orders(query& asked, const order_filter& filter, base::time_point then, const Shows& shows) {
  page rows = open_page(asked, 20, 50, true);
  const std::string_view kind = asked.given.text("orderFilter");
  const auto is_of_kind = [kind](const order_row& row) {
    return kind.empty() || kind == (row.is_stop() ? "StopOrder" : "Order");
  };
  const auto& orders = asked.exchange.state_of(asked.account).records.orders();
  for (auto each = orders.rbegin(); each != orders.rend() && !rows.is_full(); ++each) {
    const order_row* seen = each->second.row.at(then);
    if (seen != nullptr && filter.takes(*seen) && is_of_kind(*seen) && shows(each->second, *seen) &&
        rows.wants(each->first))
      rows.add(each->first, encode_order(*seen, medium::rest));
  }
  return rows.finish(name_of(filter.symbols.group));
}

bool has_position(const account_records& records, const symbol_row& on) {
  const auto holds = [&records, &on](int idx) {
    return !records.position(on, idx, base::time_point::max()).size.is_zero();
  };
  return holds(0) || holds(1) || holds(2);
}

} // namespace

std::string server_time(query& asked) {
  const std::int64_t us = asked.host.now().wall.time_since_epoch().count();
  return fmt::format(R"({{"timeSecond":"{}","timeNano":"{}000"}})", us / 1'000'000, us);
}

std::string list_instruments(query& asked) {
  if (asked.given.text("category") == "option")
    return R"({"nextPageCursor":"","category":"option","list":[]})";
  const symbol_filter filter = read_filter(asked.given, asked.exchange);
  const std::string_view state = asked.given.text("status");
  const bool is_paged = filter.group != category::spot;
  page rows = open_page(asked, 500, 1'000, false);
  std::string all;
  for (const symbol_row& each : asked.exchange.symbols()) {
    const std::uint64_t key = asked.exchange.symbols().size() - each.number;
    const std::string_view own_state =
        is_paged && each.symbol == settings_of(asked.host).pre_market ? "PreLaunch" : "Trading";
    if (!filter.takes(each) || (state.empty() ? "Trading" : state) != own_state)
      continue;
    const auto market_qty_max = asked.exchange.listing_of(each).what.max_market_amount;
    if (!is_paged)
      all.append(all.empty() ? "" : ",").append(encode_instrument(each, market_qty_max, own_state));
    else if (rows.wants(key))
      rows.add(key, encode_instrument(each, market_qty_max, own_state));
  }
  return is_paged ? rows.finish(name_of(filter.group)) : fmt::format(R"({{"category":"spot","list":[{}]}})", all);
}

std::string list_tickers(query& asked) {
  const symbol_filter filter = read_filter(asked.given, asked.exchange);
  std::string list;
  for (const symbol_row& each : asked.exchange.symbols())
    if (filter.takes(each))
      list.append(list.empty() ? "" : ",").append(encode_ticker(each, fields_of(asked.exchange.ticker_of(each), true)));
  return fmt::format(R"({{"category":"{}","list":[{}]}})", name_of(filter.group), list);
}

std::string read_book(query& asked) {
  const symbol_row* on = read_symbol(asked.given, asked.exchange);
  if (on == nullptr)
    return {};
  const auto depth =
      std::clamp<std::int64_t>(asked.given.integer("limit").value_or(on->group == category::spot ? 1 : 25), 1, 1'000);
  const std::uint64_t seq = asked.exchange.book_seq(*on);
  const std::int64_t now = now_ms(asked.host);
  return fmt::format(R"({{{},"ts":{},"cts":{}}})",
                     encode_book(*on, asked.exchange.book_of(*on, static_cast<std::size_t>(depth)), seq, seq), now,
                     now);
}

std::string list_realtime(query& asked) {
  const order_filter filter{asked};
  if (filter.symbols.group == category::linear && filter.symbols.is_empty() && !filter.names_one())
    asked.given.refuse("symbol, baseCoin or settleCoin is required");
  const bool wants_closed = asked.given.integer("openOnly").value_or(0) != 0;
  const settings& options = settings_of(asked.host);
  const account_records& records = asked.exchange.state_of(asked.account).records;
  return list_orders(asked, filter, seen_at(asked.host, asked.lag, options.realtime_lag_ms),
                     [&](const order_record& record, const order_row& seen) {
                       return (filter.names_one() || seen.is_open() != wants_closed) &&
                              (seen.is_open() || records.is_recent(record, options.recent_closed_max));
                     });
}

std::string list_history(query& asked) {
  const order_filter filter{asked};
  const time_span span{asked};
  const std::string_view state = asked.given.text("orderStatus");
  const settings& options = settings_of(asked.host);
  const std::int64_t kept_from_ms = now_ms(asked.host) - options.unfilled_history_ms;
  return list_orders(asked, filter, seen_at(asked.host, asked.lag, options.history_lag_ms),
                     [&](const order_record&, const order_row& seen) {
                       return !seen.is_open() && span.has(seen.created_ms) && (state.empty() || state == seen.status) &&
                              (!seen.filled.is_zero() || seen.updated_ms > kept_from_ms);
                     });
}

std::string list_executions(query& asked) {
  const order_filter filter{asked};
  const time_span span{asked};
  const std::string_view type = asked.given.text("execType");
  const base::time_point then = seen_at(asked.host, asked.lag, settings_of(asked.host).history_lag_ms);
  page rows = open_page(asked, 50, 100, true);
  const auto& all = asked.exchange.state_of(asked.account).records.executions();
  for (auto each = all.rbegin(); each != all.rend() && !rows.is_full(); ++each)
    if (each->at <= then && filter.takes(each->row.order) && (filter.names_one() || span.has(each->row.at_ms)) &&
        (type.empty() || type == each->row.type) && rows.wants(each->key))
      rows.add(each->key, encode_execution(each->row, medium::rest));
  return rows.finish(name_of(filter.symbols.group));
}

/// A flat position is listed only when its symbol is asked for, so only such a query shows the position mode for sure.
std::string list_positions(query& asked) {
  const symbol_filter filter = read_filter(asked.given, asked.exchange);
  if (filter.group == category::spot)
    asked.given.refuse("category only supports linear, inverse or option");
  if (filter.group == category::linear && filter.symbol.empty() && filter.settle.empty())
    asked.given.refuse("symbol or settleCoin is required");
  const base::time_point then = seen_at(asked.host, asked.lag, settings_of(asked.host).realtime_lag_ms);
  const account_records& records = asked.exchange.state_of(asked.account).records;
  page rows = open_page(asked, 20, 200, false);
  std::uint64_t key = asked.exchange.symbols().size() * 3;
  for (const symbol_row& on : asked.exchange.symbols())
    for (int idx = 0; idx <= 2; ++idx, --key) {
      position_row held = records.position(on, idx, then);
      held.mark = asked.exchange.listing_of(on).mark;
      const bool is_named = !filter.symbol.empty() && (idx != 0) == asked.exchange.is_hedged(asked.account, on);
      if (filter.takes(on) && (is_named || !held.size.is_zero()) && rows.wants(key))
        rows.add(key, encode_position(asked.exchange.with_margin(asked.account, held), medium::rest));
    }
  return rows.finish(name_of(filter.group));
}

std::string switch_mode(query& asked) {
  symbol_filter filter = read_filter(asked.given, asked.exchange);
  filter.settle = asked.given.text("coin");
  const std::int64_t mode = asked.given.integer("mode").value_or(-1);
  const symbol_row* named = asked.exchange.find(filter.group, filter.symbol);
  if (filter.group != category::linear || (named != nullptr ? named->settle : filter.settle) != "USDT")
    asked.given.refuse("only USDT perpetuals have a position mode");
  if (mode != 0 && mode != 3)
    asked.given.refuse("mode must be 0 or 3");
  account_state& state = asked.exchange.state_of(asked.account);
  if (named != nullptr && state.hedged.contains(named->number) == (mode == 3))
    asked.given.refuse(110025, "Position mode is not modified");
  if (named != nullptr && has_position(state.records, *named))
    asked.given.refuse(110024, "You have an existing position, so the position mode cannot be switched.");
  if (named != nullptr && state.records.open_count(*named) > 0)
    asked.given.refuse(110028, "You have existing open orders, so the position mode cannot be switched.");
  for (const symbol_row& on : asked.exchange.symbols()) {
    if (asked.given.mistake().failed() || !filter.takes(on) || has_position(state.records, on) ||
        state.records.open_count(on) > 0)
      continue;
    if (mode == 3)
      state.hedged.insert(on.number);
    else
      state.hedged.erase(on.number);
  }
  return "{}";
}

std::string read_wallet(query& asked) {
  if (asked.given.text("accountType") != "UNIFIED")
    asked.given.refuse("accountType only supports UNIFIED");
  std::vector<coin_row> coins = asked.exchange.coins_of(asked.account);
  const std::string wanted = fmt::format(",{},", asked.given.text("coin"));
  std::erase_if(coins, [&wanted](const coin_row& each) {
    return wanted != ",," && wanted.find("," + each.coin + ",") == std::string::npos;
  });
  return fmt::format(R"({{"list":[{}]}})", encode_wallet(coins));
}

std::string describe_account(query& /*asked*/) {
  return fmt::format(R"({{"marginMode":"REGULAR_MARGIN","updatedTime":"0","unifiedMarginStatus":5,"dcpStatus":"OFF",)"
                     R"("timeWindow":0,"smpGroup":0,"isMasterTrader":false,"spotHedgingStatus":"OFF"}})");
}

/// The user id follows from the place of the account's first key, so all its keys show the same one.
std::string describe_key(query& asked) {
  const auto& keys = asked.host.keys.all();
  const auto first = std::find_if(keys.begin(), keys.end(),
                                  [&asked](const account_entry& each) { return each.name == asked.account; });
  const auto user = 1'000'001 + (first - keys.begin());
  std::string addresses;
  if (const account_entry* entry = asked.host.keys.find(asked.key))
    for (const std::string& each : entry->addresses)
      addresses.append(addresses.empty() ? "" : ",").append(quote(each));
  return fmt::format(
      R"({{"id":"{}","note":"exchange-sim","apiKey":{},"readOnly":0,"secret":"","permissions":{{)"
      R"("ContractTrade":["Order","Position"],"Spot":["SpotTrade"],"Wallet":[],"Options":[],)"
      R"("Derivatives":["DerivativesTrade"]}},"ips":[{}],"type":1,"deadlineDay":-2,)"
      R"("expiredAt":"1970-01-01T00:00:00Z","createdAt":"2025-01-01T00:00:00Z","unified":0,"uta":1,"userID":{},)"
      R"("inviterID":0,"vipLevel":"{}","mktMakerLevel":"0","affiliateID":0,"rsaPublicKey":"","isMaster":true,)"
      R"("parentUid":"0","kycLevel":"LEVEL_1","kycRegion":""}})",
      user, quote(asked.key), addresses.empty() ? R"("*")" : addresses, user, "No VIP");
}

std::string list_coins(query& asked) {
  std::string rows;
  for (const coin_row& each : asked.exchange.coins_of(asked.account))
    rows.append(rows.empty() ? "" : ",")
        .append(fmt::format(R"({{"name":"{}","coin":"{}","remainAmount":"0","chains":[]}})", each.coin, each.coin));
  return fmt::format(R"({{"rows":[{}]}})", rows);
}

std::string list_klines(query& asked) {
  const symbol_row* on = read_symbol(asked.given, asked.exchange);
  const candle_range range{period_named(asked.given.text("interval"), intervals), asked.given.integer("start"),
                           asked.given.integer("end"),
                           std::clamp<std::int64_t>(asked.given.integer("limit").value_or(200), 1, 1'000)};
  if (range.span_ms == 0)
    asked.given.refuse_param("interval");
  if (on == nullptr)
    return {};
  const auto bars = candles_in(asked.exchange.listing_of(*on), range);
  std::string list;
  for (auto each = bars.rbegin(); each != bars.rend(); ++each)
    add_row(list, encode_kline(*on, *each));
  return fmt::format(R"({{"category":"{}","symbol":"{}","list":[{}]}})", name_of(on->group), on->symbol, list);
}

std::string set_leverage(query& asked) {
  const symbol_row* on = read_symbol(asked.given, asked.exchange);
  const numeric wanted = asked.given.number("buyLeverage").value_or(numeric{});
  if (wanted < whole(1) || wanted > whole(100) || !wanted.ends_within(2))
    asked.given.refuse("leverage invalid");
  if (asked.given.number("sellLeverage") != wanted)
    asked.given.refuse("buyLeverage must equal sellLeverage");
  if (on != nullptr && on->group == category::spot)
    asked.given.refuse("category only supports linear or inverse");
  if (asked.given.mistake().failed())
    return {};
  if (asked.exchange.with_margin(asked.account, {on}).margin.leverage == wanted)
    asked.given.refuse(110043, "leverage not modified");
  else if (!change_leverage(asked.exchange.core(), asked.account, on->number, wanted))
    asked.given.refuse(110012, "Insufficient available balance");
  return "{}";
}

std::string list_transactions(query& asked) {
  const time_span span{asked};
  const auto allows = [&asked](std::string_view name, std::string_view value) {
    return asked.given.text(name).empty() || asked.given.text(name) == value;
  };
  const base::time_point then = seen_at(asked.host, asked.lag, settings_of(asked.host).history_lag_ms);
  page rows = open_page(asked, 20, 50, true);
  const auto& all = asked.exchange.core().accounts().funding_of(asked.account);
  for (auto each = all.rbegin(); each != all.rend() && !rows.is_full(); ++each) {
    const symbol_row& on = asked.exchange.symbols()[each->on];
    if (each->at.steady <= then && span.has(each->at_ms()) &&
        allows("type", each->word.empty() ? "SETTLEMENT" : each->word.c_str()) &&
        allows("category", name_of(on.group)) && allows("currency", on.settle) && allows("baseCoin", on.base) &&
        rows.wants(each->id))
      rows.add(each->id, encode_settlement(on, *each));
  }
  return rows.finish("");
}

} // namespace cafnode::sim::bybit
