#include "actors/venues/bybit/decode_rest.hpp"

#include "actors/venues/account_figures.hpp"

#include <algorithm>
#include <array>

namespace cafnode::bybit {

namespace {

constexpr key_set<4> rest_keys{"answer", 1, {"retCode", "retMsg", "time", "result"}};
constexpr key_set<9> instrument_keys{"instrument",
                                     4,
                                     {"symbol", "status", "priceFilter", "lotSizeFilter", "contractType", "settleCoin",
                                      "quoteCoin", "deliveryTime", "baseCoin"}};
constexpr key_set<10> filter_keys{"filter",
                                  0,
                                  {"tickSize", "minOrderQty", "qtyStep", "basePrecision", "minNotionalValue",
                                   "minOrderAmt", "maxOrderQty", "maxLimitOrderQty", "maxMktOrderQty",
                                   "maxMarketOrderQty"}};
constexpr key_set<6> wallet_keys{"wallet",
                                 1,
                                 {"coin", "totalInitialMargin", "totalMaintenanceMargin", "totalWalletBalance",
                                  "totalMarginBalance", "totalAvailableBalance"}};
constexpr key_set<8> coin_keys{
    "coin",
    2,
    {"coin", "walletBalance", "equity", "locked", "totalOrderIM", "totalPositionIM", "spotBorrow", "totalPositionMM"}};
constexpr key_set<1> cancelled_keys{"order", 1, {"orderId"}};
constexpr key_set<1> dcp_keys{"result", 0, {"dcpInfos"}};
constexpr key_set<3> dcp_info_keys{"dcpInfos", 2, {"product", "dcpStatus", "timeWindow"}};

bool read_filter(reader& in, instrument_row& row) {
  auto& to = row.rules;
  const std::array fields{&to.tick,      &to.amount_min, &to.amount_step, &to.amount_step,       &to.value_min,
                          &to.value_min, &to.amount_max, &to.amount_max,  &to.market_amount_max, &to.market_amount_max};
  return in.walk(filter_keys, [&](std::size_t key, std::string_view name) {
    if (!is_too_fine(in))
      return read_exact_or_blank(in, name, *fields[key]);
    row.too_fine = name;
    return true;
  });
}

bool read_coin(reader& in, venues::balance_report& to) {
  std::array<base::numeric, 3> held{};
  base::numeric borrowed;
  const bool read = in.walk(coin_keys, [&](std::size_t key, std::string_view name) {
    if (key == 7)
      return read_balance_figure(in, 1, to);
    return key == 0 ? in.text(name, to.currency)
                    : read_rounded(in, name,
                                   key == 1   ? to.balance
                                   : key == 2 ? to.equity
                                   : key == 6 ? borrowed
                                              : held[key - 3]);
  });
  if (to.maintenance_margin) // all three are blank under portfolio margin
    to.initial_margin = held[1] + held[2];
  to.balance = to.balance - borrowed; // `walletBalance` includes it
  // Bybit states what is available for the whole account only.
  to.available = std::max(to.balance, base::numeric{});
  for (const auto part : held)
    to.available = to.available - std::clamp(part, base::numeric{}, to.available);
  return read;
}

} // namespace

bool read_rest_head(reader& in, rest_head& to) {
  reader::mark result = nullptr;
  const bool read = in.walk(rest_keys, [&](std::size_t key, std::string_view name) {
    if (key == 3)
      result = in.here();
    return key == 0   ? in.whole(name, to.code)
           : key == 1 ? read_word(in, name, to.message)
                      : key == 3 || read_whole(in, name, to.exchange_ms);
  });
  if (!read)
    return false;
  if (!in.at_end())
    return in.fail(fault_kind::not_json, "goes on behind its end", "answer");
  if (result == nullptr)
    return to.code != 0 || in.fail(fault_kind::wrong_shape, "is not there", "result");
  in.go_to(result);
  return true;
}

bool read_row(reader& in, instrument_row& to) {
  std::array<std::string_view, 9> words{};
  auto& rules = to.rules;
  const bool read = in.walk(instrument_keys, [&](std::size_t key, std::string_view name) {
    if (key == 2 || key == 3)
      return read_filter(in, to);
    return key == 7 ? read_whole(in, name, rules.expires_ms) : read_word(in, name, words[key]);
  });
  const auto status = words[1];
  const auto contract_type = words[4];
  rules.name = words[0];
  rules.kind = contract_type.empty() ? "spot" : "future";
  rules.currency = words[5].empty() ? words[6] : words[5];
  rules.base_currency = words[8];
  rules.quote_currency = words[6];
  rules.settlement_currency = words[5];
  rules.is_inverse = contract_type.starts_with("Inverse");
  rules.contract = rules.amount_step;
  if (contract_type.empty())
    rules.amount_min = rules.amount_step; // spot checks the value alone
  rules.state = status == "Trading"  ? venues::instrument_state::open
                : status == "Closed" ? venues::instrument_state::over
                                     : venues::instrument_state::paused;
  return read;
}

bool read_row(reader& in, wallet_row& to) {
  return in.walk(wallet_keys, [&](std::size_t key, std::string_view name) {
    if (key != 0)
      return read_balance_figure(in, key - 1, to.total);
    return in.records(name, to.coins, [&in](venues::balance_report& coin) { return read_coin(in, coin); });
  });
}

bool read_row(reader& in, cancelled_row& to) {
  return in.walk(cancelled_keys, [&](std::size_t, std::string_view name) { return in.text(name, to.order_id); });
}

bool read_dcp_window(reader& in, std::string_view product, std::int64_t& to) {
  const auto read_info = [&] {
    std::array<std::string_view, 2> words{};
    std::int64_t window = 10; // Bybit's default
    const bool read = in.walk(dcp_info_keys, [&](std::size_t key, std::string_view name) {
      return key == 2 ? read_whole(in, name, window) : read_word(in, name, words[key]);
    });
    if (words[0] == product && words[1] == "ON")
      to = std::clamp<std::int64_t>(window, 3, 300);
    return read;
  };
  return in.is_null() || in.walk(dcp_keys, [&](std::size_t, std::string_view name) {
    return in.is_null() || in.each(name, read_info);
  });
}

} // namespace cafnode::bybit
