#include "sim/dialects/binance/errors.hpp"

#include <fmt/format.h>

#include <map>

namespace cafnode::sim::binance {

api_status error_of(int code) {
  static const std::map<int, std::string_view> messages{
      {-1000, "Unknown error, please check your request or try again later."},
      {-1001, "Service Unavailable."},
      {-1006, "An unexpected response was received from the message bus. Execution status unknown."},
      {-1007, "Timeout waiting for response from backend server. Send status unknown; execution status unknown."},
      {-1008, "Request throttled by system-level protection. Please try again."},
      {-1015, "Too many new orders."},
      {-1021, "Timestamp for this request is outside of the recvWindow."},
      {-1022, "Signature for this request is not valid."},
      {-1106, "Parameter 'reduceonly' sent when not required."},
      {-1115, "Invalid timeInForce."},
      {-1116, "Invalid orderType."},
      {-1117, "Invalid side."},
      {-1120, "Invalid interval."},
      {-1121, "Invalid symbol."},
      {-1125, "This listenKey does not exist."},
      {-1127, "Lookup interval is too big."},
      {-1128, "Combination of optional parameters invalid."},
      {-1131, "recvWindow must be less than 60000"},
      {-2011, "Unknown order sent."},
      {-2013, "Order does not exist."},
      {-2014, "API-key format invalid."},
      {-2015, "Invalid API-key, IP, or permissions for action."},
      {-2019, "Margin is insufficient."},
      {-2021, "Order would immediately trigger."},
      {-2022, "ReduceOnly Order is rejected."},
      {-2025, "Reach max open order limit."},
      {-2028, "Leverage is smaller than permitted: insufficient margin balance."},
      {-4001, "Price less than 0."},
      {-4003, "Quantity less than or equal to zero."},
      {-4004, "Quantity less than min quantity."},
      {-4005, "Quantity greater than max quantity."},
      {-4006, "Stop price less than zero."},
      {-4014, "Price not increased by tick size."},
      {-4015, "Client order id is not valid."},
      {-4021, "Invalid depth limit."},
      {-4023, "Qty not increased by step size."},
      {-4028, "Leverage is not valid."},
      {-4045, "Reach max stop order limit."},
      {-4056, "HMAC_SHA256 API key is not supported."},
      {-4059, "No need to change position side."},
      {-4061, "Order's position side does not match user's setting."},
      {-4067, "Position side cannot be changed if there exists open orders."},
      {-4068, "Position side cannot be changed if there exists position."},
      {-4108, "Symbol is on delivering or delivered or settling or closed or pre-trading."},
      {-4116, "ClientOrderId is duplicated."},
      {-4120, "Order type not supported for this endpoint. Please use the Algo Order API endpoints instead."},
      {-4131, "The counterparty's best price does not meet the PERCENT_PRICE filter limit."},
      {-4400, "Futures Trading Quantitative Rules violated, only reduceOnly order is allowed, please try again later."},
      {-5000, "Path or method is invalid."},
      {-5021, "Due to the order could not be filled immediately, the FOK order has been rejected."},
      {-5022, "Due to the order could not be executed as maker, the Post Only order will be rejected."},
      {-5026, "Exceed maximum modify order limit."},
      {-5027, "No need to modify the order."},
      {-5028, "Timestamp for this request is outside of the ME recvWindow."},
      {-5047, "The original order is not a reduce-only order."}};
  const auto found = messages.find(code);
  return {code, std::string{found == messages.end() ? "The request was rejected." : found->second}};
}

api_status error_of(const refusal& why) {
  using enum refusal_kind;
  static const std::map<refusal_kind, int> codes{
      {deadline_passed, -5028},    {duplicate_label, -4116},       {amount_not_positive, -4003},
      {amount_off_step, -4023},    {amount_too_low, -4004},        {amount_too_high, -4005},
      {price_not_positive, -4001}, {price_off_tick, -4014},        {too_many_orders, -2025},
      {nothing_to_reduce, -2022},  {not_enough_funds, -2019},      {post_only_would_trade, -5022},
      {order_closed, -2013},       {trigger_too_high, -2021},      {trigger_too_low, -2021},
      {trigger_off_tick, -4014},   {invalid_trigger_price, -4006}, {too_many_stops, -4045},
      {book_beyond_band, -4131}};
  if (why.kind == price_too_high)
    return {-4016, fmt::format("Limit price can't be higher than {}.", why.limit.to_string())};
  if (why.kind == price_too_low)
    return {-4024, fmt::format("Limit price can't be lower than {}.", why.limit.to_string())};
  const auto found = codes.find(why.kind);
  return error_of(found == codes.end() ? -2010 : found->second);
}

api_status bad_parameter(std::string_view name, std::string_view /*why*/) {
  return {-1102, fmt::format("Mandatory parameter '{}' was not sent, was empty/null, or malformed.", name)};
}

int http_status_of(int code) {
  static const std::map<int, int> statuses{{0, 200},     {-1000, 503}, {-1001, 503}, {-1003, 429}, {-1006, 500},
                                           {-1007, 408}, {-1008, 503}, {-1015, 429}, {-2014, 401}, {-2015, 401}};
  const auto found = statuses.find(code);
  return found == statuses.end() ? 400 : found->second;
}

} // namespace cafnode::sim::binance
