#include "actors/venues/binance/encode.hpp"

#include "actors/venues/rest/json_params.hpp"
#include "actors/venues/rest/query_string.hpp"
#include "actors/venues/wire/exact_number.hpp"
#include "runtime/base/json_text.hpp"

#include <algorithm>
#include <array>

namespace cafnode::binance {

namespace {

std::string side_word(venues::side side) {
  return side == venues::side::buy ? "BUY" : "SELL";
}

std::string time_in_force_word(const venues::order_request& order) {
  using enum venues::time_in_force;
  return order.post_only ? "GTX" : order.tif == immediate_or_cancel ? "IOC" : order.tif == fill_or_kill ? "FOK" : "GTC";
}

} // namespace

parameters place_parameters(const venues::order_request& order, venues::self_trade_rule self_trade) {
  constexpr std::array<std::string_view, 5> prevention_modes{"", "EXPIRE_MAKER", "EXPIRE_TAKER", "EXPIRE_BOTH", ""};
  const bool is_limit = order.kind == venues::order_kind::limit;
  parameters all{{"newClientOrderId", order.label},
                 {"newOrderRespType", "RESULT"}, // the default says NEW also of an order that is over
                 {"positionSide", "BOTH"},
                 {"quantity", order.amount.to_string()},
                 {"side", side_word(order.side)},
                 {"symbol", order.instrument},
                 {"type", is_limit ? "LIMIT" : "MARKET"}};
  if (is_limit)
    all.insert(all.end(), {{"price", order.price.to_string()}, {"timeInForce", time_in_force_word(order)}});
  if (const auto mode = prevention_modes.at(static_cast<std::size_t>(self_trade)); !mode.empty())
    all.push_back({"selfTradePreventionMode", std::string{mode}});
  if (order.reduce_only)
    all.push_back({"reduceOnly", "true"});
  return all;
}

parameters stop_parameters(const venues::order_request& stop, venues::self_trade_rule self_trade) {
  auto all = place_parameters(stop, self_trade);
  std::erase_if(all, [](const parameter& one) { return one.name == "newClientOrderId" || one.name == "type"; });
  const std::string type = stop.trigger->kind == venues::stop_kind::stop_loss ? "STOP" : "TAKE_PROFIT";
  all.insert(all.end(),
             {{"algoType", "CONDITIONAL"},
              {"clientAlgoId", stop.label},
              {"triggerPrice", stop.trigger->price.to_string()},
              {"type", stop.kind == venues::order_kind::limit ? type : type + "_MARKET"},
              {"workingType", stop.trigger->by == venues::price_source::mark ? "MARK_PRICE" : "CONTRACT_PRICE"}});
  return all;
}

parameter stop_name(const venues::order_ref& stop) {
  return stop.label.empty()
             ? parameter{"algoId", std::string{stop.order_id}, venues::parse_whole(stop.order_id).has_value()}
             : parameter{"clientAlgoId", std::string{stop.label}};
}

parameters modify_parameters(const venues::edit_request& change) {
  auto all = order_parameters({change.instrument, change.order_id, change.label});
  all.insert(
      all.end(),
      {{"price", change.price.to_string()}, {"quantity", change.amount.to_string()}, {"side", side_word(change.side)}});
  if (change.reduce_only) // else the least value of an order applies
    all.push_back({"reduceOnly", "true"});
  return all;
}

parameters order_parameters(const venues::order_ref& order) {
  const auto is_number = venues::parse_whole(order.order_id).has_value();
  return {order.order_id.empty() ? parameter{"origClientOrderId", std::string{order.label}}
                                 : parameter{"orderId", std::string{order.order_id}, is_number},
          {"symbol", std::string{order.instrument}}};
}

std::string_view unsupported_in(const venues::order_request& order) {
  const bool is_market = order.kind == venues::order_kind::market;
  if (order.tif == venues::time_in_force::good_til_day)
    return "Binance has no good-til-day orders";
  if (order.post_only && (is_market || order.tif != venues::time_in_force::good_til_cancelled))
    return "a post-only order at Binance is a limit order that is good til cancelled";
  if (is_market && order.tif == venues::time_in_force::fill_or_kill)
    return "Binance has no fill-or-kill market orders";
  return {};
}

std::string write_signed(venues::request_id id, std::string_view method, parameters all, std::string_view api_key,
                         const signer& secret, receive_window window) {
  all.insert(all.end(), {{"apiKey", std::string{api_key}},
                         {"recvWindow", std::to_string(window.window_ms), true},
                         {"timestamp", std::to_string(window.timestamp_ms), true}});
  std::sort(all.begin(), all.end(), [](const auto& one, const auto& other) { return one.name < other.name; });
  std::string text;
  std::string members;
  for (const auto& [name, value, is_number] : all) {
    text.append(text.empty() ? "" : "&").append(name).append("=").append(value);
    if (is_number)
      members.append(",\"").append(name).append("\":").append(value);
    else
      venues::rest::add_text(members, name, value);
  }
  auto frame = R"({"id":)" + std::to_string(id);
  venues::rest::add_text(frame, "method", method);
  frame.append(R"(,"params":{)").append(members, 1);
  venues::rest::add_text(frame, "signature", secret.sign(text));
  return frame += "}}";
}

void sign_query(std::string& query, const signer& secret, receive_window window) {
  venues::rest::add_parameter(query, "recvWindow", std::to_string(window.window_ms));
  venues::rest::add_parameter(query, "timestamp", std::to_string(window.timestamp_ms));
  venues::rest::add_parameter(query, "signature", secret.sign(query));
}

std::string write_plain(venues::request_id id, std::string_view method, std::span<const std::string> words) {
  auto frame = R"({"id":)" + std::to_string(id);
  venues::rest::add_text(frame, "method", method);
  for (const auto& word : words)
    base::append_json_string(frame.append(&word == words.data() ? R"(,"params":[)" : ","), word);
  return frame.append(words.empty() ? "}" : "]}");
}

} // namespace cafnode::binance
