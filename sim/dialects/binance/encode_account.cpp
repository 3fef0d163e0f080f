#include "sim/dialects/binance/encode_account.hpp"

#include "sim/dialects/common/market_view.hpp"
#include "sim/dialects/common/request_params.hpp"

#include <fmt/format.h>

namespace cafnode::sim::binance {

namespace {

std::string money(numeric value) {
  return padded(value, numeric::scaled(1, 8));
}

numeric unrealized_of(const position_row& row, numeric mark) {
  return multiply(row.size, mark - row.entry);
}

numeric available_of(const coin_row& row) {
  return row.balance + row.unrealized - row.order_margin - row.position_margin;
}

/// The members that answers and queries share.
std::string order_members(const order_row& row, bool with_averages) {
  const symbol_row& on = *row.on;
  const std::string averages = fmt::format(R"("avgPrice":"{}","cumQuote":"{}",)", padded(row.average, on.tick),
                                           padded(row.filled_value, on.tick));
  return fmt::format(
      R"("orderId":{},"symbol":"{}","status":"{}","clientOrderId":"{}","price":"{}","origQty":"{}",)"
      R"("executedQty":"{}",{}"timeInForce":"{}","type":"{}","reduceOnly":{},"closePosition":false,"side":"{}",)"
      R"("positionSide":"{}","stopPrice":"0","workingType":"CONTRACT_PRICE","priceProtect":false,"origType":"{}",)"
      R"("priceMatch":"NONE","selfTradePreventionMode":"EXPIRE_MAKER","goodTillDate":0,"updateTime":{})",
      row.id, on.symbol, row.status, row.label, padded(row.price, on.tick), padded(row.qty, on.step),
      padded(row.filled, on.step), with_averages ? averages : "", row.time_in_force, row.type, row.reduce_only,
      row.side_name(), position_side(row.position_idx), row.type, row.updated_ms);
}

} // namespace

std::string encode_answer(const order_row& row, bool with_averages) {
  return fmt::format(R"({{{},"cumQty":"{}"{}}})", order_members(row, with_averages), padded(row.filled, row.on->step),
                     row.modify_id ? fmt::format(R"(,"modifyId":{})", *row.modify_id) : "");
}

std::string encode_order(const order_row& row) {
  return fmt::format(R"({{{},"time":{}}})", order_members(row, true), row.created_ms);
}

std::string encode_trade(const trade_row& row) {
  const order_row& of = row.order;
  return fmt::format(
      R"({{"symbol":"{}","id":{},"orderId":{},"side":"{}","price":"{}","qty":"{}","realizedPnl":"{}",)"
      R"("quoteQty":"{}","commission":"{}","commissionAsset":"{}","time":{},"positionSide":"{}","buyer":{},)"
      R"("maker":{}}})",
      of.on->symbol, row.id, of.id, of.side_name(), padded(row.price, of.on->tick), padded(row.qty, of.on->step),
      row.profit.to_string(), multiply(row.qty, row.price).to_string(), money(row.fee), of.on->quote, of.updated_ms,
      position_side(of.position_idx), of.is_buy, row.is_maker);
}

std::string encode_commission(const trade_row& row) {
  const order_row& of = row.order;
  return fmt::format(R"({{"symbol":"{}","incomeType":"COMMISSION","income":"{}","asset":"{}","info":"{}","time":{},)"
                     R"("tranId":{},"tradeId":"{}"}})",
                     of.on->symbol, money(-row.fee), of.on->quote, row.id, of.updated_ms, row.id, row.id);
}

std::string encode_position(const position_row& row, numeric mark, const margin_figures& figures, bool with_leverage) {
  const numeric value = multiply(row.size, mark);
  const std::string margin = money(figures.initial);
  return fmt::format(
      R"({{"symbol":"{}","positionSide":"{}","positionAmt":"{}","entryPrice":"{}","breakEvenPrice":"{}",)"
      R"("markPrice":"{}","unRealizedProfit":"{}","liquidationPrice":"{}","isolatedMargin":"0","notional":"{}",)"
      R"("marginAsset":"{}","isolatedWallet":"0","initialMargin":"{}","maintMargin":"{}",)"
      R"("positionInitialMargin":"{}","openOrderInitialMargin":"0","adl":0,"bidNotional":"0","askNotional":"0",)"
      R"("updateTime":{}{}}})",
      row.on->symbol, position_side(row.position_idx), padded(row.size, row.on->step), row.entry.to_string(),
      row.entry.to_string(), money(mark), money(unrealized_of(row, mark)), figures.liquidation_price.to_string(),
      money(value), row.on->quote, margin, money(figures.maintenance), margin, row.updated_ms,
      with_leverage ? fmt::format(R"(,"leverage":"{}","marginType":"cross")", figures.leverage.to_string()) : "");
}

std::string encode_balance(const coin_row& row, const std::string& account) {
  return fmt::format(
      R"({{"accountAlias":{0},"asset":"{1}","balance":"{2}","crossWalletBalance":"{2}","crossUnPnl":"{3}",)"
      R"("availableBalance":"{4}","maxWithdrawAmount":"{4}","marginAvailable":true,"updateTime":0}})",
      quote(account), row.coin, money(row.balance), money(row.unrealized), money(available_of(row)));
}

std::string encode_asset(const coin_row& row) {
  return fmt::format(
      R"({{"asset":"{0}","walletBalance":"{1}","unrealizedProfit":"{2}","marginBalance":"{3}","maintMargin":"{8}",)"
      R"("initialMargin":"{4}","positionInitialMargin":"{5}","openOrderInitialMargin":"{6}",)"
      R"("crossWalletBalance":"{1}","crossUnPnl":"{2}","availableBalance":"{7}","maxWithdrawAmount":"{7}",)"
      R"("updateTime":1569398400000}})",
      row.coin, money(row.balance), money(row.unrealized), money(row.balance + row.unrealized),
      money(row.order_margin + row.position_margin), money(row.position_margin), money(row.order_margin),
      money(available_of(row)), money(row.maintenance_margin));
}

std::string encode_order_update(const trade_row& made, std::string_view execution) {
  const order_row& of = made.order;
  return fmt::format(
      R"({{"e":"ORDER_TRADE_UPDATE","E":{},"T":{},"o":{{"s":"{}","c":"{}","S":"{}","o":"{}","f":"{}","q":"{}",)"
      R"("p":"{}","ap":"{}","sp":"0","x":"{}","X":"{}","i":{},{}"l":"{}","z":"{}","L":"{}","N":"{}","n":"{}",)"
      R"("T":{},"t":{},"b":"0","a":"0","m":{},"R":{},"wt":"CONTRACT_PRICE","ot":"{}","ps":"{}","cp":false,)"
      R"("pP":false,"si":0,"ss":0,"rp":"{}","V":"EXPIRE_MAKER","pm":"NONE","gtd":0,"er":"{}"}}}})",
      of.updated_ms, of.updated_ms, of.on->symbol, of.label, of.side_name(), of.type, of.time_in_force,
      of.qty.to_string(), of.price.to_string(), of.average.to_string(), execution, of.status, of.id,
      of.modify_id ? fmt::format(R"("M":"{}",)", *of.modify_id) : "", made.qty.to_string(), of.filled.to_string(),
      made.price.to_string(), of.on->quote, made.fee.to_string(), of.updated_ms, made.id, made.is_maker, of.reduce_only,
      of.type, position_side(of.position_idx), made.profit.to_string(), of.expiry_reason);
}

std::string encode_trade_lite(const trade_row& made) {
  const order_row& of = made.order;
  return fmt::format(
      R"({{"e":"TRADE_LITE","E":{},"T":{},"s":"{}","q":"{}","p":"{}","m":{},"c":"{}","S":"{}","L":"{}","l":"{}",)"
      R"("t":{},"i":{}}})",
      of.updated_ms, of.updated_ms, of.on->symbol, padded(of.qty, of.on->step), padded(of.price, of.on->tick),
      made.is_maker, of.label, of.side_name(), padded(made.price, of.on->tick), padded(made.qty, of.on->step), made.id,
      of.id);
}

std::string encode_account_update(const position_row& held, numeric mark, numeric balance,
                                  std::optional<numeric> funding, std::int64_t at_ms) {
  const std::string position = fmt::format(
      R"({{"s":"{0}","pa":"{1}","ep":"{2}","bep":"{2}","cr":"{3}","up":"{4}","mt":"cross","iw":"0","ps":"{5}"}})",
      held.on->symbol, held.size.to_string(), held.entry.to_string(), held.realized.to_string(),
      unrealized_of(held, mark).to_string(), position_side(held.position_idx));
  return fmt::format(R"({{"e":"ACCOUNT_UPDATE","E":{0},"T":{0},"a":{{"m":"{1}","B":[{{"a":"{2}","wb":"{3}","cw":"{3}",)"
                     R"("bc":"{4}"}}],"P":[{5}]}}}})",
                     at_ms, funding ? "FUNDING_FEE" : "ORDER", held.on->quote, money(balance),
                     funding.value_or(numeric{}).to_string(), funding ? "" : position);
}

std::string encode_funding_fee(const symbol_row& on, const funding_payment& paid) {
  return fmt::format(R"({{"symbol":"{0}","incomeType":"{5}","income":"{1}","asset":"{2}","info":"{5}",)"
                     R"("time":{3},"tranId":{4},"tradeId":""}})",
                     on.symbol, money(paid.amount), on.quote, paid.at_ms(), paid.id,
                     paid.word.empty() ? "FUNDING_FEE" : paid.word.c_str());
}

std::string encode_algo(const algo_row& row) {
  const order_row& of = row.order;
  const symbol_row& on = *row.on;
  return fmt::format(
      R"({{"algoId":{},"clientAlgoId":"{}","algoType":"CONDITIONAL","orderType":"{}","symbol":"{}","side":"{}",)"
      R"("positionSide":"{}","timeInForce":"{}","quantity":"{}","algoStatus":"{}","actualOrderId":"{}",)"
      R"("actualPrice":"{}","triggerPrice":"{}","price":"{}","icebergQuantity":null,)"
      R"("selfTradePreventionMode":"EXPIRE_MAKER","workingType":"{}","priceMatch":"NONE","closePosition":false,)"
      R"("priceProtect":false,"reduceOnly":{},"createTime":{},"updateTime":{},"triggerTime":{},"goodTillDate":0}})",
      row.id, row.label, row.type, on.symbol, of.side_name(), position_side(of.position_idx), of.time_in_force,
      padded(of.qty, on.step), row.status, of.id, padded(of.average, on.tick), padded(row.trigger_price, on.tick),
      padded(of.price, on.tick), row.working_type, of.reduce_only, of.created_ms, of.updated_ms, row.triggered_ms);
}

std::string encode_algo_update(const algo_row& row) {
  const order_row& of = row.order;
  std::string more = of.id.empty() ? ""
                                   : fmt::format(R"(,"ap":"{}","aq":"{}","act":"{}")", of.average.to_string(),
                                                 of.filled.to_string(), of.type);
  if (!row.failure.empty())
    more.append(R"(,"rm":)").append(quote(row.failure));
  return fmt::format(
      R"({{"e":"ALGO_UPDATE","T":{},"E":{},"o":{{"caid":"{}","aid":{},"at":"CONDITIONAL","o":"{}","s":"{}","S":"{}",)"
      R"("ps":"{}","f":"{}","q":"{}","X":"{}","ai":"{}","tp":"{}","p":"{}","V":"EXPIRE_MAKER","wt":"{}","pm":"NONE",)"
      R"("cp":false,"pP":false,"R":{},"tt":{},"gtd":0{}}}}})",
      of.updated_ms, of.updated_ms, row.label, row.id, row.type, row.on->symbol, of.side_name(),
      position_side(of.position_idx), of.time_in_force, of.qty.to_string(), row.status, of.id,
      row.trigger_price.to_string(), of.price.to_string(), row.working_type, of.reduce_only, row.triggered_ms, more);
}

} // namespace cafnode::sim::binance
