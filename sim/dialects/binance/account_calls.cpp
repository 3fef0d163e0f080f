#include "sim/dialects/binance/account_calls.hpp"

#include "sim/dialects/binance/encode_account.hpp"
#include "sim/dialects/binance/order_params.hpp"
#include "sim/dialects/binance/signature.hpp"
#include "sim/dialects/common/requests.hpp"

#include <fmt/format.h>

namespace cafnode::sim::binance {

namespace {

/// `{"symbol":NAME,members}` for each symbol that is asked for.
std::string list_by_symbol(const query& asked, std::string_view members) {
  std::string list;
  for (const symbol_row* on : asked.symbols())
    add_row(list, fmt::format(R"({{"symbol":"{}",{}}})", on->symbol, members));
  return "[" + list + "]";
}

session& asking_session(const query& asked) {
  return session_of(*asked.host.find(asked.tag.connection));
}

std::string key_result(const std::string& key) {
  return R"({"listenKey":")" + key + R"("})";
}

} // namespace

std::string list_balances(query& asked) {
  std::string list;
  for (const coin_row& each : balances_of(asked.exchange.core(), asked.tag.account))
    add_row(list, encode_balance(each, asked.tag.account));
  return "[" + list + "]";
}

std::string describe_account(query& asked) {
  std::string assets;
  coin_row usdt;
  for (const coin_row& each : balances_of(asked.exchange.core(), asked.tag.account)) {
    add_row(assets, encode_asset(each));
    if (each.coin == "USDT")
      usdt = each;
  }
  const numeric equity = usdt.balance + usdt.unrealized;
  const numeric initial = usdt.order_margin + usdt.position_margin;
  return fmt::format(R"({{"totalWalletBalance":"{}","totalUnrealizedProfit":"{}","totalMarginBalance":"{}",)"
                     R"("totalInitialMargin":"{}","totalMaintMargin":"{}","availableBalance":"{}","assets":[{}],)"
                     R"("positions":{}}})",
                     usdt.balance.to_string(), usdt.unrealized.to_string(), equity.to_string(), initial.to_string(),
                     usdt.maintenance_margin.to_string(), (equity - initial).to_string(), assets,
                     list_positions(asked));
}

std::string describe_config(query& asked) {
  return fmt::format(R"({{"feeTier":0,"canTrade":true,"canDeposit":true,"canWithdraw":true,"dualSidePosition":{},)"
                     R"("updateTime":0,"multiAssetsMargin":false,"tradeGroupId":-1}})",
                     asked.exchange.is_hedged(asked.tag.account));
}

std::string list_symbol_configs(query& asked) {
  std::string list;
  for (const symbol_row* on : asked.symbols())
    add_row(list,
            fmt::format(R"({{"symbol":"{}","marginType":"CROSSED","isAutoAddMargin":false,"leverage":{},)"
                        R"("maxNotionalValue":"100000000"}})",
                        on->symbol,
                        margin_of(asked.exchange.core(), asked.tag.account, on->number, {}, {}).leverage.to_string()));
  return "[" + list + "]";
}

std::string set_leverage(query& asked) {
  const symbol_row* on = asked.exchange.read_symbol(asked.given);
  const std::int64_t wanted = asked.given.integer("leverage").value_or(0);
  if (wanted < 1 || wanted > 125)
    refuse_with(asked.given, -4028);
  if (asked.given.mistake().failed())
    return {};
  if (!change_leverage(asked.exchange.core(), asked.tag.account, on->number, whole(wanted)))
    refuse_with(asked.given, -2028);
  return fmt::format(R"({{"leverage":{},"maxNotionalValue":"100000000","symbol":"{}"}})", wanted, on->symbol);
}

std::string list_brackets(query& asked) {
  return list_by_symbol(asked, R"("brackets":[{"bracket":1,"initialLeverage":125,"notionalCap":100000000,)"
                               R"("notionalFloor":0,"maintMarginRatio":0.004,"cum":0.0}])");
}

std::string read_position_mode(query& asked) {
  return fmt::format(R"({{"dualSidePosition":{}}})", asked.exchange.is_hedged(asked.tag.account));
}

std::string change_position_mode(query& asked) {
  const bool wanted = asked.given.word("dualSidePosition", {"true", "false"}, true) == "true";
  if (wanted == asked.exchange.is_hedged(asked.tag.account))
    refuse_with(asked.given, -4059);
  if (asked.exchange.core().orders().live_count(asked.tag.account) > 0)
    refuse_with(asked.given, -4067);
  for (const symbol_row& on : asked.exchange.symbols())
    for (int idx = 0; idx <= 2; ++idx)
      if (!asked.records().position(on, idx, base::time_point::max()).size.is_zero())
        refuse_with(asked.given, -4068);
  if (!asked.given.mistake().failed())
    asked.exchange.state_of(asked.tag.account).is_hedged = wanted;
  return R"({"code":200,"msg":"success"})";
}

std::string set_countdown(query& asked) {
  constexpr std::int64_t longest_ms = 1'000'000'000'000; // still within the clock's range
  const symbol_row* on = asked.exchange.read_symbol(asked.given);
  const std::int64_t span_ms = asked.given.integer("countdownTime").value_or(-1);
  if (span_ms < 0 || span_ms > longest_ms)
    asked.given.refuse_param("countdownTime");
  if (asked.given.mistake().failed())
    return {};
  asked.countdowns.set(asked.tag.account, on->symbol, std::chrono::milliseconds{span_ms}, asked.tag.connection);
  return fmt::format(R"({{"symbol":"{}","countdownTime":"{}"}})", on->symbol, span_ms);
}

std::string start_listen_key(query& asked) {
  return key_result(asked.users.start(asked.tag.account));
}

std::string renew_listen_key(query& asked) {
  const auto key = asked.users.renew(asked.tag.account);
  if (!key)
    refuse_with(asked.given, -1125);
  return key_result(key.value_or(""));
}

std::string stop_listen_key(query& asked) {
  asked.users.stop(asked.tag.account);
  return "{}";
}

std::string log_on(query& asked) {
  if (!is_public_key(asked.host.keys.find(asked.key)->client_secret.reveal())) {
    refuse_with(asked.given, -4056);
    return {};
  }
  asking_session(asked).logon_key = asked.key;
  asking_session(asked).logon_ms = now_ms(asked.host);
  return describe_session(asked);
}

std::string describe_session(query& asked) {
  const session& state = asking_session(asked);
  const bool is_on = !state.logon_key.empty();
  return fmt::format(
      R"({{"apiKey":{},"authorizedSince":{},"connectedSince":{},"returnRateLimits":{},"serverTime":{}}})",
      is_on ? quote(state.logon_key) : "null", is_on ? std::to_string(state.logon_ms) : "null", state.connected_ms,
      state.returns_limits, now_ms(asked.host));
}

std::string log_out(query& asked) {
  asking_session(asked).logon_key.clear();
  return describe_session(asked);
}

} // namespace cafnode::sim::binance
