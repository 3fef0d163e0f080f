#include "sim/dialects/binance/order_actions.hpp"

#include "sim/dialects/binance/encode_account.hpp"
#include "sim/dialects/binance/engine_terms.hpp"
#include "sim/dialects/binance/errors.hpp"
#include "sim/dialects/common/requests.hpp"

#include <fmt/format.h>

namespace cafnode::sim::binance {

api_reply order_actions::place(const order_sender& by, const order_row& row, bool wants_result) {
  order_request asked = request_of(row, exchange_.listing_of(*row.on));
  asked.account = by.tag.account;
  asked.connection = socket_of(by.tag);
  asked.valid_until_ms = by.deadline_ms;
  if (!exchange_.core().check(asked, host_.now())) // else the engine refuses it, and logs that
    if (api_status why = check_new(asked, row); why.failed()) {
      note_rejected(host_, asked, why);
      return {std::move(why)};
    }
  const order_result outcome = exchange_.place(asked, row);
  if (!outcome)
    return {error_of(outcome.fault())};
  order_row told = row_of(*outcome.value().placed);
  if (!wants_result) {
    told.status = "NEW";
    told.filled = told.filled_value = told.average = {};
  }
  return answer_with(told);
}

api_status order_actions::check_new(const order_request& asked, const order_row& row) {
  const account_records& records = exchange_.state_of(asked.account).records;
  if (records.open_count(*row.on) >= options_.open_orders_max)
    return error_of(-2025);
  const bool closes_side = row.position_idx != 0 && (row.position_idx == 2) == row.is_buy;
  if (closes_side && absolute(records.position(*row.on, row.position_idx, base::time_point::max()).size) < row.qty)
    return error_of(-2022);
  if (asked.tif == time_in_force::fill_or_kill &&
      asked.at->book.fillable(asked.direction, row.price, row.qty) < row.qty)
    return error_of(-5021);
  if (row.reduce_only || closes_side)
    return {};
  return check_value(row.qty, row.type == "MARKET" ? asked.at->mark : row.price);
}

api_status order_actions::check_value(numeric qty, numeric price) const {
  if (multiply(qty, price) >= whole(options_.notional_min))
    return {};
  return {-4164, fmt::format("Order's notional must be no smaller than {} (unless you choose reduce only).",
                             options_.notional_min)};
}

api_reply order_actions::modify(const order_sender& by, const order_name& named, const order_change& change) {
  order* open = find_open(by.tag.account, named);
  if (open == nullptr)
    return {error_of(-2013)};
  edit_request asked;
  asked.amount = change.qty;
  asked.price = change.price;
  asked.valid_until_ms = by.deadline_ms;
  const check_result why = exchange_.core().check_edit(*open, asked, host_.now());
  const bool is_below_filled = why && why->kind == refusal_kind::already_filled;
  const bool cancels = is_below_filled || (why && why->kind == refusal_kind::post_only_would_trade);
  if (!why || cancels)
    if (api_status refused = check_change(*open, change); refused.failed())
      return {std::move(refused)};
  if (is_below_filled)
    exchange_.core().cancel(*open, socket_of(by.tag), host_.now(), cancel_reason::edit_below_filled);
  else if (const auto outcome = exchange_.edit(*open, asked, socket_of(by.tag), change.modify_id); !outcome)
    return {error_of(outcome.fault())};
  if (cancels && options_.cancelling_edit_is_refused)
    return {error_of(*why)};
  order_row told = row_of(*open);
  told.modify_id = change.modify_id;
  return answer_with(told);
}

api_status order_actions::check_change(const order& open, const order_change& change) const {
  if (change.is_buy != (open.direction == side::buy))
    return error_of(-1117);
  if (open.edits >= options_.edits_max)
    return error_of(-5026);
  if (change.reduce_only && !open.reduce_only)
    return error_of(-5047);
  if (change.qty == open.amount && change.price == open.price)
    return error_of(-5027);
  return change.reduce_only ? api_status{} : check_value(change.qty, change.price);
}

api_reply order_actions::cancel(const order_sender& by, const order_name& named) {
  order* open = find_open(by.tag.account, named);
  if (open == nullptr)
    return {error_of(-2011)};
  exchange_.core().cancel(*open, socket_of(by.tag), host_.now());
  return answer_with(row_of(*open));
}

api_reply order_actions::cancel_all(const order_sender& by, const symbol_row& on, bool of_algos) {
  for (order* each : exchange_.core().orders().live(by.tag.account))
    if (each->on == on.number && is_trigger(each->type) == of_algos)
      exchange_.core().cancel(*each, socket_of(by.tag), host_.now());
  return {.result = R"({"code":200,"msg":"The operation of cancel all open order is done."})"};
}

api_reply order_actions::place_algo(const order_sender& by, const algo_row& row) {
  order_request asked = request_of(row, exchange_.listing_of(*row.on));
  asked.account = by.tag.account;
  asked.connection = socket_of(by.tag);
  asked.valid_until_ms = by.deadline_ms;
  if (exchange_.core().orders().stop_count(asked.account) >= options_.stops_max) {
    note_rejected(host_, asked, error_of(-4045));
    return {error_of(-4045)};
  }
  const order_result outcome = exchange_.place(asked, row);
  if (!outcome)
    return {error_of(outcome.fault())};
  return {.result = encode_algo(exchange_.find_algo(asked.account, outcome.value().placed->id)->row.latest())};
}

api_reply order_actions::cancel_algo(const order_sender& by, const order_name& named) {
  const auto* known = exchange_.find_algo(by.tag.account, named.id, named.label);
  if (known == nullptr || !known->row.latest().is_open())
    return {error_of(-2011)};
  const algo_row row = known->row.latest();
  exchange_.core().cancel(*exchange_.core().orders().find(row.id, row.on->number), socket_of(by.tag), host_.now());
  return {.result =
              fmt::format(R"({{"algoId":{},"clientAlgoId":"{}","code":"200","msg":"success"}})", row.id, row.label)};
}

order* order_actions::find_open(const std::string& account, const order_name& named) {
  const auto* known = named.find_in(exchange_.state_of(account).records);
  if (known == nullptr || !known->row.latest().is_open())
    return nullptr;
  return exchange_.core().orders().find(known->row.latest().id, named.on->number);
}

order_row order_actions::row_of(const order& known) {
  return exchange_.state_of(known.account).records.with_id(exchange_.symbols()[known.on], known.id)->row.latest();
}

api_reply order_actions::answer_with(const order_row& row) const {
  return {.result = encode_answer(row, options_.answers_have_averages)};
}

} // namespace cafnode::sim::binance
