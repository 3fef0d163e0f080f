#include "actors/venues/binance/decode_stop.hpp"

#include "actors/venues/wire/json_tree.hpp"

namespace cafnode::binance {

namespace {

struct algo_keys {
  std::string_view id, label, symbol, side, type, status, amount, price, trigger_price, source, reduce_only, made_id;
};

constexpr algo_keys long_algo_keys{"algoId",       "clientAlgoId", "symbol",     "side",
                                   "orderType",    "algoStatus",   "quantity",   "price",
                                   "triggerPrice", "workingType",  "reduceOnly", "actualOrderId"};
constexpr algo_keys short_algo_keys{"aid", "caid", "s", "S", "o", "X", "q", "p", "tp", "wt", "R", "ai"};

void read_algo_state(const std::string& status, const std::string& reason, algo_row& to) {
  auto& stop = to.order;
  if (status == "REJECTED" || (status == "EXPIRED" && to.made_id.empty())) {
    // Only the stream gives a reason. Without one the position may still be open, which has to raise an alarm.
    const bool lacks_position = reason.find("Reduce") != std::string::npos;
    stop.state = venues::order_state::cancelled;
    stop.cancel_reason = lacks_position ? "reduce_only" : (reason.empty() ? status : reason).substr(0, 64);
  } else if (!to.made_id.empty() || status == "TRIGGERING" || status == "TRIGGERED" || status == "FINISHED") {
    stop.state = venues::order_state::triggered;
  } else if (status == "CANCELED") {
    stop.state = venues::order_state::cancelled;
    stop.cancel_reason = to_string(venues::cancel_cause::user);
  } else if (status == "NEW") {
    stop.state = venues::order_state::untriggered;
  }
}

bool read_algo(venues::json::reader& in, const venues::json::tree& row, const algo_keys& keys, algo_row& to) {
  const auto& type = row[keys.type].text;
  const bool is_market = type.ends_with("_MARKET");
  const auto price = is_market ? base::numeric{} : venues::exact_in(row[keys.price]);
  const auto trigger_price = venues::exact_in(row[keys.trigger_price]);
  auto& stop = to.order;
  stop.order_id = row[keys.id].text;
  stop.label = row[keys.label].text;
  stop.instrument = row[keys.symbol].text;
  if (stop.order_id.empty() || stop.instrument.empty() || !price || (!trigger_price && !type.starts_with("TRAILING")))
    return in.fail(venues::fault_kind::wrong_shape, "lacks its id, its symbol or a price", "algo order");
  stop.trigger = {trigger_price.value_or(base::numeric{}),
                  type.starts_with("TAKE_PROFIT") ? venues::stop_kind::take_profit : venues::stop_kind::stop_loss,
                  row[keys.source].text == "MARK_PRICE" ? venues::price_source::mark : venues::price_source::last};
  stop.side = row[keys.side].text == "BUY" ? venues::side::buy : venues::side::sell;
  stop.kind = is_market ? venues::order_kind::market : venues::order_kind::limit;
  stop.price = *price;
  stop.amount = venues::exact_in(row[keys.amount]).value_or(base::numeric{});
  if (stop.amount.is_zero()) // it closes a whole position
    stop.lacks |= venues::field_amount;
  stop.reduce_only = row[keys.reduce_only].text == "true";
  if (row[keys.made_id].text != "0")
    to.made_id = row[keys.made_id].text;
  read_algo_state(row[keys.status].text, row["rm"].text, to);
  return true;
}

} // namespace

bool read_row(venues::json::reader& in, algo_row& to) {
  venues::json::tree row;
  if (!read_tree(in, row) || !read_algo(in, row, long_algo_keys, to))
    return false;
  to.order.created_ms = venues::whole_in(row["createTime"]);
  to.order.updated_ms = venues::whole_in(row["updateTime"]);
  return true;
}

bool read_algo_update(venues::json::reader& in, algo_row& to) {
  venues::json::tree event;
  if (!read_tree(in, event) || !read_algo(in, event["o"], short_algo_keys, to))
    return false;
  to.order.updated_ms = venues::whole_in(event["T"]);
  to.order.created_ms = to.order.state == venues::order_state::untriggered ? to.order.updated_ms : 0;
  return true;
}

} // namespace cafnode::binance
