#include "bench/order_exchange.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <unistd.h>

namespace cafnode::bench {

namespace {

std::int64_t now_us() {
  const auto since = std::chrono::system_clock::now().time_since_epoch();
  return std::chrono::duration_cast<std::chrono::microseconds>(since).count();
}

std::string result_for(std::string_view request) {
  if (asks_for("public/auth", request))
    return R"({"access_token":"a","expires_in":900,"refresh_token":"r","scope":"connection","token_type":"bearer"})";
  if (const auto channels = request.find("\"channels\":"); channels != std::string_view::npos)
    return std::string{request.substr(channels + 11, request.find(']', channels) - channels - 10)};
  if (asks_for("public/test", request))
    return R"({"version":"1.2.26"})";
  return asks_for("/get_", request) ? "[]" : "\"ok\"";
}

} // namespace

std::string_view value_of(std::string_view key, std::string_view request) {
  const auto at = request.find(key);
  if (at == std::string_view::npos)
    return "0";
  const auto begin = at + key.size();
  return request.substr(begin, request.find_first_of(",\"}", begin) - begin);
}

bool asks_for(std::string_view method, std::string_view request) {
  return request.find(method) != std::string_view::npos;
}

std::string reply_to(std::string_view request) {
  return reply_with(result_for(request), request);
}

std::string reply_with(std::string_view result, std::string_view request) {
  return fmt::format(R"({{"jsonrpc":"2.0","id":{0},"result":{1},"usIn":{2},"usOut":{2}}})",
                     value_of("\"id\":", request), result, now_us());
}

stub_order::stub_order(std::string_view request, std::uint64_t order_id)
    : id{std::to_string(order_id)},
      label{value_of("\"label\":\"", request)},
      price{value_of("\"price\":", request)},
      direction{asks_for("private/sell", request) ? "sell" : "buy"},
      is_immediate{asks_for("immediate_or_cancel", request)},
      state{is_immediate ? "cancelled" : "open"},
      created_ms{now_us() / 1000},
      updated_ms{created_ms} {}

void stub_order::change_to(std::string_view new_state) {
  state = new_state;
  updated_ms = std::max(updated_ms + 1, now_us() / 1000);
}

std::string stub_order::text() const {
  const bool is_filled = state == "filled";
  return fmt::format(
      R"({{"label":"{}","price":{},"amount":10.0,"direction":"{}",)"
      R"("time_in_force":"{}","instrument_name":"BTC-PERPETUAL","order_id":"{}",)"
      R"("creation_timestamp":{},"filled_amount":{},"last_update_timestamp":{},"post_only":false,"reduce_only":false,)"
      R"("average_price":{},"order_state":"{}","order_type":"limit"}})",
      label, price, direction, is_immediate ? "immediate_or_cancel" : "good_til_cancelled", id, created_ms,
      is_filled ? "10.0" : "0.0", updated_ms, is_filled ? price : "0.0", state);
}

std::string stub_order::reply(std::string_view request) const {
  return reply_with(asks_for("private/cancel", request) ? text() : R"({"order":)" + text() + R"(,"trades":[]})",
                    request);
}

std::string ended_order(std::string_view order, std::uint64_t order_id) {
  stub_order ended{order, order_id};
  ended.is_immediate = true;
  ended.state = "cancelled";
  return ended.reply(order);
}

order_exchange::order_exchange() : listener_{listen_on_loopback(port_)} {}

order_exchange::~order_exchange() {
  ::close(listener_);
}

void order_exchange::answer(std::string_view request) {
  ours_->write(reply_to(request));
}

void order_exchange::welcome_ours() {
  ours_ = std::make_unique<order_wire>(listener_);
  for (bool is_last = false; !is_last;) {
    const std::string request{ours_->read()};
    is_last = asks_for("get_open_orders", request);
    answer(request);
  }
}

std::string_view order_exchange::next_order() {
  auto request = ours_->read();
  while (!asks_for("\"private/buy\"", request)) {
    answer(request);
    request = ours_->read();
  }
  return request;
}

void order_exchange::answer_order(std::string_view order) {
  ours_->write(ended_order(order, ++last_order_));
}

} // namespace cafnode::bench
