#include "sim/dialects/okx/encode_account.hpp"

#include "sim/dialects/common/request_params.hpp"
#include "sim/dialects/okx/json_text.hpp"

namespace cafnode::sim::okx {

namespace {

std::string_view side_of(const order_row& row) {
  return row.is_buy ? "buy" : "sell";
}

std::string_view position_side(int position_idx) {
  return position_idx == 0 ? "net" : position_idx == 1 ? "long" : "short";
}

std::string blank_if_zero(numeric value) {
  return value.is_zero() ? "" : value.to_string();
}

std::string blank_if_zero(std::int64_t value) {
  return value == 0 ? "" : std::to_string(value);
}

std::string_view liquidity_of(const fill_part& fill) {
  return fill.trade_id.empty() ? "" : fill.is_maker ? "M" : "T";
}

/// What REST and the channel have in common.
std::string order_members(const order_row& row, const fill_part& fill) {
  const instrument_row& on = *row.on;
  return members_of({{"instType", on.type},
                     {"instId", on.id},
                     {"ordId", row.id},
                     {"clOrdId", row.label},
                     {"tag", row.tag},
                     {"px", row.has_price() ? row.price.to_string() : ""},
                     {"sz", row.size},
                     {"ordType", row.type},
                     {"side", side_of(row)},
                     {"tdMode", row.mode},
                     {"state", row.state},
                     {"accFillSz", row.filled},
                     {"fillPx", blank_if_zero(fill.price)},
                     {"tradeId", fill.trade_id},
                     {"fillSz", fill.size},
                     {"fillTime", blank_if_zero(fill.at_ms)},
                     {"fee", row.fee},
                     {"feeCcy", on.fee_coin(row.is_buy)},
                     {"rebate", "0"},
                     {"rebateCcy", on.settle()},
                     {"pnl", row.profit},
                     {"lever", row.leverage},
                     {"algoId", row.algo_id},
                     {"algoClOrdId", row.algo_label},
                     {"source", row.source},
                     {"category", row.category},
                     {"cancelSource", row.cancel_source},
                     {"reduceOnly", row.reduce_only ? "true" : "false"},
                     {"stpMode", "cancel_maker"},
                     {"tgtCcy", on.is_spot() && !row.has_price() ? "base_ccy" : ""},
                     {"tradeQuoteCcy", on.is_spot() ? on.quote : ""},
                     {"isTpLimit", "false"},
                     {"cTime", row.created_ms},
                     {"uTime", row.updated_ms}},
                    "attachAlgoClOrdId ccy pxType pxUsd pxVol quickMgnType slOrdPx slTriggerPx "
                    "slTriggerPxType stpId tpOrdPx tpTriggerPx tpTriggerPxType") +
         R"(,"attachAlgoOrds":[],"linkedAlgoOrd":{"algoId":""})";
}

std::string encode_coin(const coin_row& row, std::int64_t at_ms) {
  const numeric equity = row.balance + row.unrealized;
  const numeric frozen = row.order_margin + row.position_margin;
  const numeric available = equity - frozen;
  return object_of({{"ccy", row.coin},
                    {"eq", equity},
                    {"cashBal", row.balance},
                    {"availBal", available},
                    {"availEq", available},
                    {"frozenBal", frozen},
                    {"ordFrozen", row.order_margin},
                    {"imr", row.position_margin},
                    {"mmr", row.maintenance_margin},
                    {"mgnRatio", blank_if_zero(divide(equity, row.maintenance_margin))},
                    {"upl", row.unrealized},
                    {"eqUsd", multiply(equity, row.usd_price)},
                    {"uTime", at_ms}},
                   "interest liab");
}

} // namespace

std::string encode_order(const order_row& row) {
  return object_of({{"avgPx", blank_if_zero(row.average)}, {"posSide", position_side(row.position_idx)}},
                   "cancelSourceReason", order_members(row, row.last));
}

std::string encode_update(const order_update& update, const listing& at) {
  const order_row& row = update.order;
  const fill_part fill = update.has_fill ? row.last : fill_part{};
  return object_of({{"avgPx", row.average},
                    {"posSide", row.on->is_spot() ? "" : position_side(row.position_idx)},
                    {"notionalUsd", row.on->notional(row.size, row.price)},
                    {"execType", liquidity_of(fill)},
                    {"fillFee", fill.fee},
                    {"fillFeeCcy", update.has_fill ? row.on->fee_coin(row.is_buy) : ""},
                    {"fillPnl", fill.profit},
                    {"fillNotionalUsd", blank_if_zero(row.on->notional(fill.size, fill.price))},
                    {"fillMarkPx", blank_if_zero(fill.mark)},
                    {"fillIdxPx", blank_if_zero(fill.index)},
                    {"lastPx", at.last},
                    {"reqId", update.request_id},
                    {"amendResult", update.amend_result},
                    {"amendSource", update.amend_result == "0" ? "1" : ""},
                    {"code", update.failure.code},
                    {"msg", update.failure.failed() ? update.failure.message : ""}},
                   "fillFwdPx fillMarkVol fillPxUsd fillPxVol", order_members(row, fill));
}

std::string encode_fill(const fill_row& row) {
  const order_row& of = row.order;
  const fill_part& fill = of.last;
  return object_of({{"instType", of.on->type},
                    {"instId", of.on->id},
                    {"tradeId", fill.trade_id},
                    {"ordId", of.id},
                    {"clOrdId", of.label},
                    {"billId", row.bill_id},
                    {"subType", row.sub_type},
                    {"tag", of.tag},
                    {"fillPx", fill.price},
                    {"fillSz", fill.size},
                    {"fillIdxPx", fill.index},
                    {"fillMarkPx", fill.mark},
                    {"fillPnl", fill.profit},
                    {"side", side_of(of)},
                    {"posSide", position_side(of.position_idx)},
                    {"execType", liquidity_of(fill)},
                    {"feeCcy", of.on->fee_coin(of.is_buy)},
                    {"fee", fill.fee},
                    {"feeRate", fill.fee_rate},
                    {"tradeQuoteCcy", of.on->is_spot() ? of.on->quote : ""},
                    {"fillTime", fill.at_ms},
                    {"ts", fill.at_ms}},
                   "fillFwdPx fillMarkVol fillPxUsd fillPxVol");
}

std::string encode_position(const position_row& row, const listing& at, std::int64_t at_ms) {
  const instrument_row& on = *row.on;
  const numeric value = on.settled_value(row.size, at.mark);
  const numeric gain = value - on.settled_value(row.size, row.entry);
  const numeric unrealized = on.is_inverse() ? -gain : gain;
  const numeric margin = row.margin.initial;
  return object_of(
      {{"instType", on.type},
       {"instId", on.id},
       {"mgnMode", row.mode},
       {"posId", (307'173'036'051'017'730U + on.number * 3) + static_cast<std::size_t>(row.position_idx)},
       {"posSide", position_side(row.position_idx)},
       {"pos", row.position_idx == 0 ? row.size : absolute(row.size)},
       {"ccy", on.settle()},
       {"avgPx", blank_if_zero(row.entry)},
       {"markPx", at.mark},
       {"idxPx", at.index},
       {"last", at.last},
       {"upl", unrealized},
       {"uplRatio", divide(unrealized, margin)},
       {"lever", row.margin.leverage},
       {"liqPx", blank_if_zero(row.margin.liquidation_price)},
       {"imr", margin},
       {"margin", margin},
       {"mmr", row.margin.maintenance},
       {"notionalUsd", on.notional(absolute(row.size), at.mark)},
       {"realizedPnl", row.profit + row.fee + row.funding},
       {"pnl", row.profit},
       {"fee", row.fee},
       {"fundingFee", row.funding},
       {"liqPenalty", "0"},
       {"adl", "1"},
       {"tradeId", row.trade_id},
       {"cTime", row.created_ms},
       {"uTime", row.updated_ms},
       {"pTime", at_ms}},
      "availPos baseBorrowed baseInterest bizRefId bizRefType clSpotInUseAmt deltaBS deltaPA gammaBS gammaPA "
      "hedgedPos interest liab liabCcy maxSpotInUseAmt mgnRatio nonSettleAvgPx optVal "
      "pendingCloseOrdLiabVal posCcy quoteBorrowed quoteInterest settledPnl spotInUseAmt spotInUseCcy thetaBS "
      "thetaPA uplLastPx uplRatioLastPx vegaBS vegaPA",
      R"("closeOrderAlgo":[])");
}

std::string encode_balance(std::span<const coin_row> coins, std::int64_t at_ms, std::int64_t account_level) {
  numeric total;
  numeric initial;
  numeric maintenance;
  std::string details;
  for (const coin_row& each : coins) {
    total += multiply(each.balance + each.unrealized, each.usd_price);
    initial += multiply(each.order_margin + each.position_margin, each.usd_price);
    maintenance += multiply(each.maintenance_margin, each.usd_price);
    add_row(details, encode_coin(each, at_ms));
  }
  // Coins are margined together from level 3 on.
  const auto joint = [account_level](numeric value) { return account_level >= 3 ? value.to_string() : ""; };
  return object_of({{"totalEq", total},
                    {"isoEq", "0"},
                    {"uTime", at_ms},
                    {"adjEq", joint(total)},
                    {"imr", joint(initial)},
                    {"mmr", joint(maintenance)}},
                   "mgnRatio notionalUsd ordFroz upl", R"("details":[)" + details + "]");
}

std::string encode_algo(const algo_row& row) {
  const order_row& of = row.order;
  const std::string trigger = row.trigger_price.to_string();
  const std::string price = of.has_price() ? of.price.to_string() : "-1";
  const std::string_view source = price_type_of(row.trigger_by);
  const auto if_leg = [&row](std::string_view leg, std::string_view text) { return row.leg == leg ? text : ""; };
  const bool has_fired = row.state == "effective" || row.state == "order_failed";
  return object_of({{"instType", row.on->type},
                    {"instId", row.on->id},
                    {"algoId", row.id},
                    {"algoClOrdId", row.label},
                    {"ordId", of.id},
                    {"tag", of.tag},
                    {"ordType", row.type()},
                    {"side", side_of(of)},
                    {"posSide", position_side(of.position_idx)},
                    {"tdMode", of.mode},
                    {"sz", of.size},
                    {"lever", of.leverage},
                    {"state", row.state},
                    {"reduceOnly", of.reduce_only ? "true" : "false"},
                    {"slTriggerPx", if_leg("sl", trigger)},
                    {"slTriggerPxType", if_leg("sl", source)},
                    {"slOrdPx", if_leg("sl", price)},
                    {"tpTriggerPx", if_leg("tp", trigger)},
                    {"tpTriggerPxType", if_leg("tp", source)},
                    {"tpOrdPx", if_leg("tp", price)},
                    {"triggerPx", if_leg("", trigger)},
                    {"triggerPxType", if_leg("", source)},
                    {"ordPx", if_leg("", price)},
                    {"actualSide", has_fired ? row.leg : ""},
                    {"actualSz", row.placed_size},
                    {"triggerTime", has_fired ? std::to_string(of.updated_ms) : ""},
                    {"failCode", blank_if_zero(row.fail_code)},
                    {"reqId", row.request_id},
                    {"amendResult", row.amend_result},
                    {"amendPxOnTriggerType", "0"},
                    {"cTime", of.created_ms},
                    {"uTime", of.updated_ms}},
                   "activePx actualPx callbackRatio callbackSpread ccy clOrdId closeFraction last tgtCcy",
                   R"("attachAlgoOrds":[],"linkedOrd":{"ordId":""},"ordIdList":[)" +
                       (of.id.empty() ? "" : quote(of.id)) + "]");
}

std::string encode_bill(const instrument_row& on, const funding_payment& paid) {
  return object_of({{"billId", paid.id},
                    {"instType", on.type},
                    {"instId", on.id},
                    {"type", paid.word.empty() ? "8" : paid.word.c_str()},
                    {"subType", paid.amount < numeric{} ? "173" : "174"},
                    {"ccy", on.settle()},
                    {"bal", paid.balance},
                    {"balChg", paid.amount},
                    {"pnl", paid.amount},
                    {"posBal", "0"},
                    {"posBalChg", "0"},
                    {"fee", "0"},
                    {"mgnMode", "cross"},
                    {"sz", absolute(paid.size)},
                    {"px", paid.mark},
                    {"ts", paid.at_ms()}},
                   "clOrdId execType from notes ordId tag to tradeId");
}

} // namespace cafnode::sim::okx
