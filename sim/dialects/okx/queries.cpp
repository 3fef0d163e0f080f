#include "sim/dialects/okx/queries.hpp"

#include "sim/dialects/okx/encode_account.hpp"
#include "sim/dialects/okx/encode_market.hpp"
#include "sim/dialects/okx/json_text.hpp"

#include <fmt/format.h>

namespace cafnode::sim::okx {

namespace {

constexpr std::int64_t day_ms = 86'400'000;

/// One page of a list, newest first. The client names the last id that it has, so a list that changes between two
/// pages is no snapshot.
template<class Row>
class page {
public:
  /// Reads `after`, `before`, `begin`, `end` and `limit`. Under the fault bad_pages every page is the first, and full.
  explicit page(query& asked)
      : after_{asked.given.long_id("after")},
        before_{asked.given.long_id("before")},
        begin_ms_{asked.given.integer("begin")},
        end_ms_{asked.given.integer("end")},
        repeats_{asked.host.faults.strike(fault_type::bad_pages, asked.tag.connection, asked.tag.account).has_value()} {
    const std::int64_t limit = asked.given.integer("limit").value_or(100);
    const std::int64_t forced = settings_of(asked.host).page_rows_max;
    if (limit < 1 || limit > 100)
      asked.given.refuse_param("limit");
    room_ = static_cast<std::size_t>(
        std::clamp<std::int64_t>(limit, 1, forced > 0 ? std::min<std::int64_t>(forced, 100) : 100));
  }

  void offer(std::uint64_t id, std::int64_t at_ms, const Row& row) {
    if ((repeats_ || !after_ || id < *after_) && (!before_ || id > *before_) && at_ms >= begin_ms_.value_or(at_ms) &&
        at_ms <= end_ms_.value_or(at_ms))
      rows_.emplace_back(id, &row);
  }

  [[nodiscard]] std::string finish(const auto& encode) {
    std::sort(rows_.begin(), rows_.end(), [](const auto& left, const auto& right) { return left.first > right.first; });
    const std::size_t count = repeats_ && !rows_.empty() ? room_ : std::min(room_, rows_.size());
    std::string text;
    for (std::size_t i = 0; i < count; ++i)
      add_row(text, encode(*rows_[std::min(i, rows_.size() - 1)].second));
    return text;
  }

private:
  std::optional<std::uint64_t> after_;
  std::optional<std::uint64_t> before_;
  std::optional<std::int64_t> begin_ms_;
  std::optional<std::int64_t> end_ms_;
  bool repeats_;
  std::size_t room_ = 0;
  std::vector<std::pair<std::uint64_t, const Row*>> rows_;
};

const account_records& records_of(query& asked) {
  return asked.exchange.state_of(asked.tag.account).records;
}

/// The endpoints of the archive reach back three months, and need an `instType`.
bool is_archive(const query& asked) {
  return asked.tag.method.ends_with("-archive") || asked.tag.method.ends_with("/fills-history");
}

/// A cancelled order that never traded is forgotten soon.
bool is_kept(query& asked, const order_record& record, const order_row& seen) {
  return seen.is_open() || !seen.filled.is_zero() ||
         (records_of(asked).is_recent(record) &&
          now_ms(asked.host) - seen.updated_ms < settings_of(asked.host).unfilled_history_ms);
}

bool is_among(std::string_view wanted, std::string_view value) {
  return wanted.empty() || ("," + std::string{wanted} + ",").find("," + std::string{value} + ",") != std::string::npos;
}

template<class Shows>
std::string list_orders(query& asked, std::int64_t lag_max_ms, const Shows& shows) {
  const instrument_filter filter = asked.given.filter();
  const std::string_view state = asked.given.text("state");
  const std::string_view type = asked.given.text("ordType");
  const base::time_point then = seen_at(asked.host, asked.lag, lag_max_ms);
  page<order_row> rows{asked};
  for (const auto& [key, record] : records_of(asked).orders())
    if (const order_row* seen = record.row.at(then); seen != nullptr && shows(record, *seen) &&
                                                     filter.takes(*seen->on) && is_among(state, seen->state) &&
                                                     is_among(type, seen->type))
      rows.offer(std::stoull(seen->id), seen->created_ms, *seen);
  return rows.finish(encode_order);
}

} // namespace

std::string server_time(query& asked) {
  return object_of({{"ts", now_ms(asked.host)}});
}

std::string list_instruments(query& asked) {
  asked.given.require("instType");
  const instrument_filter filter = asked.given.filter();
  std::string rows;
  for (const instrument_row& each : asked.exchange.instruments())
    if (filter.takes(each))
      add_row(rows,
              encode_instrument(each, asked.exchange.listing_of(each), settings_of(asked.host).listed_code_offset));
  if (filter.takes({.type = "SWAP", .id = std::string{fine_swap}, .base = "BABYDOGE", .quote = "USDT"}))
    add_row(rows, encode_fine_swap());
  if (rows.empty() && !filter.ids.empty())
    asked.given.refuse(51001, "Instrument ID, Instrument ID code or Spread ID doesn't exist.");
  return rows;
}

std::string list_tickers(query& asked) {
  asked.given.require("instType");
  const instrument_filter filter = asked.given.filter();
  std::string rows;
  for (const instrument_row& each : asked.exchange.instruments())
    if (filter.takes(each))
      add_row(rows, encode_ticker(each, asked.exchange.listing_of(each), now_ms(asked.host)));
  return rows;
}

std::string read_ticker(query& asked) {
  const instrument_row* on = asked.given.instrument_in(asked.exchange);
  return on == nullptr ? "" : encode_ticker(*on, asked.exchange.listing_of(*on), now_ms(asked.host));
}

std::string read_book(query& asked) {
  const instrument_row* on = asked.given.instrument_in(asked.exchange);
  if (on == nullptr)
    return {};
  const listing& at = asked.exchange.listing_of(*on);
  const auto depth = std::clamp<std::int64_t>(asked.given.integer("sz").value_or(1), 1, 400);
  return encode_book(best_levels(at.book, static_cast<std::size_t>(depth)), at, now_ms(asked.host));
}

/// A label shows only the latest order that had it.
std::string read_order(query& asked) {
  const instrument_row* on = asked.given.instrument_in(asked.exchange);
  const std::string_view id = asked.given.text("ordId");
  const std::string_view label = asked.given.text("clOrdId");
  if (id.empty() && label.empty())
    asked.given.refuse(51003, "Either client order ID or order ID is required.");
  if (on == nullptr)
    return {};
  const order_record* known = id.empty() ? records_of(asked).with_label(label) : records_of(asked).with_id(*on, id);
  const order_row* seen =
      known == nullptr ? nullptr : known->row.at(seen_at(asked.host, asked.lag, settings_of(asked.host).query_lag_ms));
  if (seen != nullptr && seen->on == on && is_kept(asked, *known, *seen))
    return encode_order(*seen);
  asked.given.refuse(51603, "Order does not exist");
  return {};
}

std::string list_pending(query& asked) {
  return list_orders(asked, settings_of(asked.host).query_lag_ms,
                     [](const order_record&, const order_row& seen) { return seen.is_open(); });
}

std::string list_history(query& asked) {
  asked.given.require("instType");
  const bool is_old = is_archive(asked);
  const std::int64_t from_ms = now_ms(asked.host) - (is_old ? 90 : 7) * day_ms;
  return list_orders(asked, settings_of(asked.host).history_lag_ms,
                     [&](const order_record& record, const order_row& seen) {
                       return !seen.is_open() && seen.updated_ms > from_ms && is_kept(asked, record, seen) &&
                              !(is_old && seen.filled.is_zero());
                     });
}

std::string list_fills(query& asked) {
  if (is_archive(asked))
    asked.given.require("instType");
  const instrument_filter filter = asked.given.filter();
  const std::string_view id = asked.given.text("ordId");
  const std::int64_t from_ms = now_ms(asked.host) - (is_archive(asked) ? 90 : 3) * day_ms;
  const base::time_point then = seen_at(asked.host, asked.lag, settings_of(asked.host).history_lag_ms);
  page<fill_row> rows{asked};
  for (const auto& each : records_of(asked).executions())
    if (const order_row& of = each.row.order;
        each.at <= then && of.last.at_ms > from_ms && filter.takes(*of.on) && (id.empty() || id == of.id))
      rows.offer(each.row.bill_id, of.last.at_ms, each.row);
  return rows.finish(encode_fill);
}

/// A flat position is listed only when its instrument is asked for.
std::string list_positions(query& asked) {
  const instrument_filter filter = asked.given.filter();
  if (filter.type == "SPOT")
    asked.given.refuse_param("instType");
  const base::time_point then = seen_at(asked.host, asked.lag, settings_of(asked.host).query_lag_ms);
  std::string rows;
  for (const position_row& each : asked.exchange.positions_of(asked.tag.account, then))
    if (filter.takes(*each.on) && (!each.size.is_zero() || !filter.ids.empty()))
      add_row(rows, encode_position(each, asked.exchange.listing_of(*each.on), now_ms(asked.host)));
  return rows;
}

std::string read_balance(query& asked) {
  std::vector<coin_row> coins = balances_of(asked.exchange.core(), asked.tag.account);
  std::erase_if(coins,
                [wanted = asked.given.text("ccy")](const coin_row& each) { return !is_among(wanted, each.coin); });
  return encode_balance(coins, now_ms(asked.host), settings_of(asked.host).account_level);
}

/// `feeType` 1: fees on spot are taken in the quote currency. 0: in the currency that is received.
std::string read_config(query& asked) {
  const std::int64_t uid = asked.exchange.uid_of(asked.tag.account);
  return object_of({{"uid", uid},
                    {"mainUid", uid},
                    {"acctLv", settings_of(asked.host).account_level},
                    {"posMode", asked.exchange.is_hedged(asked.tag.account) ? "long_short_mode" : "net_mode"},
                    {"acctStpMode", "cancel_maker"},
                    {"feeType", settings_of(asked.host).spot_fee_in_base ? "0" : "1"},
                    {"level", "Lv1"},
                    {"label", "exchange-sim"},
                    {"perm", "read_only,trade"},
                    {"roleType", "0"},
                    {"type", "0"}},
                   "ip levelTmp",
                   fmt::format(R"("autoLoan":{},"enableSpotBorrow":false)", settings_of(asked.host).auto_borrow));
}

std::string list_currencies(query& asked) {
  std::string rows;
  for (const coin_row& each : balances_of(asked.exchange.core(), asked.tag.account))
    add_row(
        rows,
        object_of({{"ccy", each.coin}, {"name", each.coin}, {"chain", each.coin + "-" + each.coin}, {"wdTickSz", "8"}},
                  "fee maxWd minWd", R"("canDep":false,"canWd":false,"canInternal":false)"));
  return rows;
}

std::string set_position_mode(query& asked) {
  const std::string& account = asked.tag.account;
  const std::string_view mode = asked.given.word("posMode", {"net_mode", "long_short_mode"}, true);
  const auto held = asked.exchange.positions_of(account, base::time_point::max());
  if (asked.exchange.core().orders().live_count(account) > 0 ||
      std::any_of(held.begin(), held.end(), [](const position_row& each) { return !each.size.is_zero(); }))
    asked.given.refuse(59000, "Settings failed. Close any open positions or orders before modifying settings.");
  if (!asked.given.mistake().failed())
    asked.exchange.state_of(account).is_hedged = mode == "long_short_mode";
  return object_of({{"posMode", mode}});
}

std::string cancel_all_after(query& asked) {
  const settings& options = settings_of(asked.host);
  asked.given.require("timeOut");
  const std::int64_t seconds = asked.given.integer("timeOut").value_or(0);
  const std::string tag = asked.given.identifier("tag", 16);
  if (seconds != 0 && (seconds < options.timer_min_s || seconds > 120))
    asked.given.refuse_param("timeOut");
  if (asked.given.mistake().failed())
    return {};
  if (api_status over = asked.access.admit_timer(asked.tag, tag); over.failed())
    asked.given.refuse(over.code, std::move(over.message));
  if (seconds != 0 && !tag.empty() && asked.timers.count_others(asked.tag.account, tag) >= options.timer_tags_max)
    asked.given.refuse(51071, "You've reached the maximum limit for tag level cancel all after timers.");
  if (asked.given.mistake().failed())
    return {};
  asked.timers.set(asked.tag.account, tag, std::chrono::seconds{seconds}, asked.tag.connection);
  const std::int64_t now_s = now_ms(asked.host) / 1'000;
  return object_of({{"triggerTime", seconds == 0 ? 0 : now_s + seconds}, {"tag", tag}, {"ts", now_s}});
}

std::string read_algo(query& asked) {
  if (asked.given.text("algoClOrdId").empty())
    asked.given.require("algoId");
  const auto* known =
      find_algo(asked.exchange, asked.tag.account, asked.given.text("algoId"), asked.given.text("algoClOrdId"));
  const base::time_point then = seen_at(asked.host, asked.lag, settings_of(asked.host).query_lag_ms);
  if (const algo_row* seen = known == nullptr ? nullptr : known->row.at(then))
    return encode_algo(*seen);
  asked.given.refuse(51603, "Order does not exist");
  return {};
}

/// One `ordType` at a time; only conditional and oco go together.
std::string list_algos(query& asked) {
  const bool is_pending = asked.tag.method.ends_with("-pending");
  const instrument_filter filter = asked.given.filter();
  const std::string_view id = asked.given.text("algoId");
  const std::string_view state = asked.given.text("state");
  const std::string_view types =
      asked.given.word("ordType",
                       {"conditional", "oco", "conditional,oco", "oco,conditional", "trigger", "chase",
                        "move_order_stop", "iceberg", "smart_iceberg", "twap"},
                       true);
  if (!is_pending && id.empty() && state.empty())
    asked.given.refuse(50015, "Either parameter state or algoId is required");
  const settings& options = settings_of(asked.host);
  const base::time_point then =
      seen_at(asked.host, asked.lag, is_pending ? options.query_lag_ms : options.history_lag_ms);
  page<algo_row> rows{asked};
  for (const auto& [key, record] : asked.exchange.state_of(asked.tag.account).algos.orders())
    if (const algo_row* seen = record.row.at(then); seen != nullptr && seen->is_open() == is_pending &&
                                                    filter.takes(*seen->on) && is_among(types, seen->type()) &&
                                                    is_among(state, seen->state) && is_among(id, seen->id))
      rows.offer(std::stoull(seen->id), seen->order.created_ms, *seen);
  return rows.finish(encode_algo);
}

std::string list_candles(query& asked) {
  const instrument_row* on = asked.given.instrument_in(asked.exchange);
  const std::string_view name = asked.given.text("bar");
  const std::int64_t now = now_ms(asked.host);
  const candle_range range{period_named(name.empty() ? "1m" : name, bar_names),
                           asked.given.integer("before").value_or(0) + 1,
                           asked.given.integer("after").value_or(now + 1) - 1,
                           std::clamp<std::int64_t>(asked.given.integer("limit").value_or(100), 1, 300)};
  if (range.span_ms == 0)
    asked.given.refuse_param("bar");
  if (on == nullptr)
    return {};
  const auto bars = candles_in(asked.exchange.listing_of(*on), range);
  std::string rows;
  for (auto each = bars.rbegin(); each != bars.rend(); ++each)
    add_row(rows, encode_candle(*on, *each, each->start_ms + range.span_ms <= now));
  return rows;
}

std::string read_funding_rate(query& asked) {
  const instrument_row* on = asked.given.instrument_in(asked.exchange);
  if (on != nullptr && on->type == "SWAP")
    return encode_funding_rate(*on, asked.exchange.listing_of(*on), now_ms(asked.host),
                               settings_of(asked.host).funding_every_ms);
  asked.given.refuse_param("instId");
  return {};
}

std::string list_open_interest(query& asked) {
  const instrument_filter filter = asked.given.filter();
  if (filter.ids.empty())
    asked.given.require("instType");
  std::string rows;
  for (const instrument_row& each : asked.exchange.instruments())
    if (!each.is_spot() && filter.takes(each))
      add_row(rows, encode_open_interest(each, asked.exchange.listing_of(each), now_ms(asked.host)));
  if (rows.empty() && !filter.ids.empty())
    asked.given.refuse(51001, "Instrument ID, Instrument ID code or Spread ID doesn't exist.");
  return rows;
}

/// Both margin modes share one leverage.
std::string read_leverage(query& asked) {
  const instrument_row* on = asked.given.instrument_in(asked.exchange);
  const std::string_view mode = asked.given.word("mgnMode", {"cross", "isolated"}, true);
  if (on == nullptr)
    return {};
  return object_of({{"instId", on->id},
                    {"mgnMode", mode},
                    {"posSide", "net"},
                    {"lever", margin_of(asked.exchange.core(), asked.tag.account, on->number, {}, {}).leverage}});
}

std::string set_leverage(query& asked) {
  const instrument_row* on = asked.given.instrument_in(asked.exchange);
  const auto* lever = asked.given.find("lever"); // ccxt sends a JSON number
  const numeric wanted = lever != nullptr && lever->is_int64() ? whole(lever->get_int64())
                                                               : asked.given.number("lever").value_or(numeric{});
  std::ignore = asked.given.word("mgnMode", {"cross", "isolated"}, true);
  if (wanted <= numeric{} || !wanted.ends_within(2))
    asked.given.refuse_param("lever");
  if (wanted > whole(100))
    asked.given.refuse(59102, "Leverage exceeds the maximum limit. Please lower the leverage.");
  if (on != nullptr && on->is_spot())
    asked.given.refuse_param("instId");
  if (!asked.given.mistake().failed() && !change_leverage(asked.exchange.core(), asked.tag.account, on->number, wanted))
    asked.given.refuse(59108, "Your account leverage is too low and has insufficient margins.");
  return read_leverage(asked);
}

std::string list_bills(query& asked) {
  const instrument_filter filter = asked.given.filter();
  const auto& listed = asked.exchange.instruments();
  const base::time_point then = seen_at(asked.host, asked.lag, settings_of(asked.host).history_lag_ms);
  const std::int64_t from_ms = now_ms(asked.host) - (is_archive(asked) ? 90 : 7) * day_ms;
  page<funding_payment> rows{asked};
  for (const funding_payment& each : asked.exchange.core().accounts().funding_of(asked.tag.account))
    if (each.at.steady <= then && each.at_ms() > from_ms && filter.takes(listed[each.on]) &&
        is_among(asked.given.text("type"), each.word.empty() ? "8" : each.word.c_str()) &&
        is_among(asked.given.text("ccy"), listed[each.on].settle()))
      rows.offer(each.id, each.at_ms(), each);
  return rows.finish([&listed](const funding_payment& paid) { return encode_bill(listed[paid.on], paid); });
}

} // namespace cafnode::sim::okx
