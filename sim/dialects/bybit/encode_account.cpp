#include "sim/dialects/bybit/encode_account.hpp"

#include "runtime/base/rng.hpp"
#include "sim/engine/number.hpp"

#include <fmt/format.h>

namespace cafnode::sim::bybit {

namespace {

std::string_view trigger_by_of(const order_row& row) {
  if (!row.is_stop())
    return "";
  if (row.trigger_by == trigger_source::last_price)
    return "LastPrice";
  return row.trigger_by == trigger_source::mark_price ? "MarkPrice" : "IndexPrice";
}

std::string_view side_of(const order_row& row) {
  return row.is_buy ? "Buy" : "Sell";
}

std::string_view type_of(const order_row& row) {
  return row.is_market ? "Market" : "Limit";
}

std::string encode_coin(const coin_row& row) {
  const numeric equity = row.balance + row.unrealized;
  return fmt::format(
      R"({{"coin":"{}","equity":"{}","usdValue":"{}","walletBalance":"{}","availableToWithdraw":"",)"
      R"("availableToBorrow":"","borrowAmount":"0","accruedInterest":"0","totalOrderIM":"{}",)"
      R"("totalPositionIM":"{}","totalPositionMM":"{}","unrealisedPnl":"{}","cumRealisedPnl":"0","bonus":"0",)"
      R"("collateralSwitch":true,"marginCollateral":true,"locked":"0","spotHedgingQty":"0","spotBorrow":"0"}})",
      row.coin, equity.to_string(), multiply(equity, row.usd_price).to_string(), row.balance.to_string(),
      row.order_margin.to_string(), row.position_margin.to_string(), row.maintenance_margin.to_string(),
      row.unrealized.to_string());
}

} // namespace

numeric value_of(const symbol_row& on, numeric qty, numeric price) {
  return on.group == category::inverse ? divide(qty, price) : multiply(qty, price);
}

std::string uuid_of(std::uint64_t number) {
  base::rng mix{number}; // its first output is a bijection of the seed
  const std::uint64_t unique = mix.next();
  const std::uint64_t more = mix.next();
  return fmt::format("{:08x}-{:04x}-4{:03x}-8{:03x}-{:04x}{:08x}", unique >> 32U, more & 0xffffU,
                     (more >> 16U) & 0xfffU, (more >> 28U) & 0xfffU, more >> 48U, unique & 0xffffffffU);
}

std::string encode_order(const order_row& row, medium over) {
  const symbol_row& on = *row.on;
  const std::string own =
      over == medium::rest
          ? R"("isLeverage":"")"
          : fmt::format(
                R"("category":"{}","closedPnl":"{}","feeCurrency":"","rpiTakerAccess":false,"rpiMatchedQty":"0")",
                name_of(on.group), row.profit.to_string());
  // Clients tell spot from contracts by `tpslMode`. A quantity in the quote coin was converted at the gateway.
  const std::string_view by_category = on.group == category::spot ? R"("marketUnit":"baseCoin")" : R"("tpslMode":"")";
  const std::string fees =
      row.filled.is_zero() ? "" : fmt::format(R"("{}":"{}")", on.fee_coin(row.is_buy), row.fee.to_string());
  return fmt::format(
      R"({{{},"symbol":"{}","orderId":"{}","orderLinkId":"{}","blockTradeId":"","side":"{}","positionIdx":{},)"
      R"("orderStatus":"{}","cancelType":"{}","rejectReason":"{}","timeInForce":"{}","price":"{}","qty":"{}",)"
      R"("avgPrice":"{}","leavesQty":"{}","leavesValue":"{}","cumExecQty":"{}","cumExecValue":"{}",)"
      R"("cumExecFee":"{}","orderType":"{}","stopOrderType":"{}","orderIv":"","triggerPrice":"{}","takeProfit":"",)"
      R"("stopLoss":"","tpTriggerBy":"","slTriggerBy":"","triggerDirection":{},"triggerBy":"{}",)"
      R"("lastPriceOnCreated":"","reduceOnly":{},"closeOnTrigger":{},"smpType":"None","smpGroup":0,)"
      R"("smpOrderId":"",{},"tpLimitPrice":"","slLimitPrice":"","placeType":"","createdTime":"{}",)"
      R"("updatedTime":"{}","cumFeeDetail":{{{}}}}})",
      own, on.symbol, row.id, row.label, side_of(row), row.position_idx, row.status, row.cancel_type, row.reject_reason,
      row.time_in_force, padded(row.price, on.tick), padded(row.qty, on.qty_step),
      row.filled.is_zero() ? "" : row.average.to_string(), row.leaves().to_string(),
      value_of(on, row.leaves(), row.price).to_string(), row.filled.to_string(), row.filled_value.to_string(),
      row.fee.to_string(), type_of(row), row.is_stop() ? "Stop" : "",
      row.is_stop() ? padded(row.trigger_price, on.tick) : "", row.trigger_direction, trigger_by_of(row),
      row.reduce_only, row.closes_on_trigger, by_category, row.created_ms, row.updated_ms, fees);
}

std::string encode_execution(const execution_row& row, medium over) {
  const order_row& of = row.order;
  const std::string own =
      over == medium::rest
          ? R"("extraFees":"")"
          : fmt::format(R"("category":"{}","execPnl":"{}","isLeverage":"0","marketUnit":"","createType":"{}",)"
                        R"("extraFees":[])",
                        name_of(of.on->group), row.profit.to_string(),
                        of.is_stop() ? "CreateByStopOrder" : "CreateByUser");
  return fmt::format(
      R"({{{},"symbol":"{}","closedSize":"{}","execFee":"{}","execId":"{}","execPrice":"{}","execQty":"{}",)"
      R"("execType":"{}","execValue":"{}","feeRate":"{}","tradeIv":"","markIv":"","blockTradeId":"",)"
      R"("markPrice":"{}","indexPrice":"","underlyingPrice":"","leavesQty":"{}","orderId":"{}",)"
      R"("orderLinkId":"{}","orderPrice":"{}","orderQty":"{}","orderType":"{}","stopOrderType":"{}",)"
      R"("side":"{}","execTime":"{}","isMaker":{},"seq":{},"feeCurrency":"{}"}})",
      own, of.on->symbol, row.closed.to_string(), row.fee.to_string(), row.id, row.price.to_string(),
      row.qty.to_string(), row.type, value_of(*of.on, row.qty, row.price).to_string(), row.fee_rate.to_string(),
      row.mark.to_string(), of.leaves().to_string(), of.id, of.label, of.price.to_string(), of.qty.to_string(),
      row.type == "Trade" ? type_of(of) : "UNKNOWN", of.is_stop() ? "Stop" : "UNKNOWN", side_of(of), row.at_ms,
      row.is_maker, row.seq, of.on->fee_coin(of.is_buy));
}

std::string encode_position(const position_row& row, medium over) {
  const symbol_row& on = *row.on;
  const numeric value = value_of(on, absolute(row.size), row.entry);
  const numeric rise = value_of(on, row.size, row.mark) - value_of(on, row.size, row.entry);
  const std::string margin = row.margin.initial.to_string();
  const std::string maintenance = row.margin.maintenance.to_string();
  const std::string own = over == medium::rest ? fmt::format(R"("avgPrice":"{}")", row.entry.to_string())
                                               : fmt::format(R"("category":"{}","entryPrice":"{}")", name_of(on.group),
                                                             row.entry.to_string());
  const std::string_view held = row.size > numeric{} ? "Buy" : "Sell";
  return fmt::format(
      R"({{{},"positionIdx":{},"tradeMode":0,"riskId":1,"riskLimitValue":"2000000","symbol":"{}","side":"{}",)"
      R"("size":"{}","leverage":"{}","breakEvenPrice":"","positionValue":"{}","positionBalance":"0",)"
      R"("markPrice":"{}","positionIM":"{}","positionIMByMp":"{}","positionMM":"{}","positionMMByMp":"{}",)"
      R"("takeProfit":"0","stopLoss":"0","trailingStop":"0","unrealisedPnl":"{}","curRealisedPnl":"{}",)"
      R"("cumRealisedPnl":"{}","sessionAvgPrice":"","createdTime":"{}","updatedTime":"{}","tpslMode":"Full",)"
      R"("liqPrice":"{}","bustPrice":"","positionStatus":"Normal","adlRankIndicator":0,"autoAddMargin":0,)"
      R"("leverageSysUpdatedTime":"","mmrSysUpdatedTime":"","seq":{},"isReduceOnly":false}})",
      own, row.position_idx, on.symbol, row.size.is_zero() ? "" : held, absolute(row.size).to_string(),
      row.margin.leverage.to_string(), value.to_string(), row.mark.to_string(), margin, margin, maintenance,
      maintenance, (on.group == category::inverse ? -rise : rise).to_string(), row.realized.to_string(),
      row.realized.to_string(), row.updated_ms, row.updated_ms,
      row.margin.liquidation_price.is_zero() ? "" : row.margin.liquidation_price.to_string(), row.seq);
}

std::string encode_wallet(std::span<const coin_row> coins) {
  numeric balance;
  numeric unrealized;
  numeric margin;
  numeric maintenance;
  std::string list;
  for (const coin_row& each : coins) {
    balance += multiply(each.balance, each.usd_price);
    unrealized += multiply(each.unrealized, each.usd_price);
    margin += multiply(each.order_margin + each.position_margin, each.usd_price);
    maintenance += multiply(each.maintenance_margin, each.usd_price);
    list.append(list.empty() ? "" : ",").append(encode_coin(each));
  }
  const numeric equity = balance + unrealized;
  return fmt::format(
      R"({{"accountType":"UNIFIED","accountIMRate":"{0}","accountIMRateByMp":"{0}","accountMMRate":"{1}",)"
      R"("accountMMRateByMp":"{1}","accountLTV":"0","totalEquity":"{2}","totalWalletBalance":"{3}",)"
      R"("totalMarginBalance":"{2}","totalAvailableBalance":"{4}","totalPerpUPL":"{5}","totalInitialMargin":"{6}",)"
      R"("totalInitialMarginByMp":"{6}","totalMaintenanceMargin":"{7}","totalMaintenanceMarginByMp":"{7}",)"
      R"("coin":[{8}]}})",
      divide(margin, equity).to_string(), divide(maintenance, equity).to_string(), equity.to_string(),
      balance.to_string(), (equity - margin).to_string(), unrealized.to_string(), margin.to_string(),
      maintenance.to_string(), list);
}

std::string encode_order_ids(std::string_view id, std::string_view label) {
  return fmt::format(R"({{"orderId":"{}","orderLinkId":"{}"}})", id, label);
}

std::string encode_settlement(const symbol_row& on, const funding_payment& paid) {
  return fmt::format(
      R"({{"id":"{0}_{1}","symbol":"{0}","category":"{2}","side":"{3}","transactionTime":"{4}","type":"{12}",)"
      R"("transSubType":"","qty":"{5}","size":"{6}","currency":"{7}","tradePrice":"{8}","funding":"{13}","fee":"0",)"
      R"("cashFlow":"{14}","change":"{9}","cashBalance":"{10}","feeRate":"{11}","bonusChange":"","tradeId":"",)"
      R"("orderId":"","orderLinkId":"","extraFees":""}})",
      on.symbol, paid.id, name_of(on.group), paid.size > numeric{} ? "Buy" : "Sell", paid.at_ms(),
      absolute(paid.size).to_string(), paid.size.to_string(), on.settle, paid.mark.to_string(), paid.amount.to_string(),
      paid.balance.to_string(), paid.rate.to_string(), paid.word.empty() ? "SETTLEMENT" : paid.word.c_str(),
      paid.word.empty() ? paid.amount.to_string() : "", paid.word.empty() ? "0" : paid.amount.to_string());
}

} // namespace cafnode::sim::bybit
