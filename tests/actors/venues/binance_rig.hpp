#pragma once

#include "actors/venues/binance/venue.hpp"
#include "tests/actors/venues/rest_rig.hpp"

#include <algorithm>

namespace cafnode::test::binance_rig {

using namespace rest_rig;

inline const std::string the_key = "kY7pq91ma19a5s61cv6aZ81va65sdf19v8a65a1Qw";
inline const std::string key_answer = R"({"listenKey":")" + the_key + "\"}";

/// As the order socket and REST write an order.
inline std::string order_row(fields changes = {}) {
  return object({{"orderId", "=11"},
                 {"clientOrderId", "a"},
                 {"symbol", "BTCUSDT"},
                 {"side", "BUY"},
                 {"status", "NEW"},
                 {"price", "100.5"},
                 {"origQty", "2"},
                 {"executedQty", "0"},
                 {"updateTime", "=7"},
                 {"type", "LIMIT"},
                 {"timeInForce", "GTC"},
                 {"positionSide", "BOTH"}},
                std::move(changes));
}

inline std::string update(fields changes = {}) {
  return R"({"e":"ORDER_TRADE_UPDATE","E":8,"o":)" +
         object({{"i", "=11"},
                 {"c", "a"},
                 {"s", "BTCUSDT"},
                 {"S", "BUY"},
                 {"X", "NEW"},
                 {"x", "NEW"},
                 {"p", "100.5"},
                 {"q", "2"},
                 {"z", "0"},
                 {"T", "=7"},
                 {"o", "LIMIT"},
                 {"f", "GTC"},
                 {"ps", "BOTH"},
                 {"t", "=0"},
                 {"L", "0"},
                 {"l", "0"}},
                std::move(changes)) +
         "}";
}

inline std::string trade_row(int id, int order_id, std::int64_t at_ms = start_ms) {
  return object({{"id", "=" + std::to_string(id)},
                 {"orderId", "=" + std::to_string(order_id)},
                 {"symbol", "BTCUSDT"},
                 {"time", "=" + std::to_string(at_ms)},
                 {"side", "SELL"},
                 {"price", "100.5"},
                 {"qty", "1"}});
}

inline std::string error_body(int code, const std::string& message = "said") {
  return object({{"code", "=" + std::to_string(code)}, {"msg", message}});
}

inline machine_config trading() {
  machine_config config;
  config.client_id = "key";
  config.client_secret = base::secret{"secret"};
  config.cancel_on_disconnect = false;
  config.heartbeat_interval = 100h; // so that time can pass without signs of life
  return config;
}

inline machine_config watching(std::vector<std::string> channels) {
  auto config = trading();
  config.auth = auth_method::none;
  config.channels = std::move(channels);
  return config;
}

class rig final : public machine_rig {
public:
  explicit rig(machine_config config = trading(), base::duration clock_ahead = {})
      : machine_rig{binance::make_machine(std::move(config)), clock_ahead} {}

  void open_lane(lane, const lane_spec& where) override { dialed = where.path; }

  bool send_held(request_id, lane to, std::string_view frame) override {
    if (is_writer)
      send(to, frame);
    return is_writer;
  }

  std::string answer(const std::string& body, int status = 200) { return reply({0, status, body}); }

  void tell_time() { answer(R"({"serverTime":)" + std::to_string(exchange_ms()) + "}"); }

  void go_live() {
    tell_time();
    answer(key_answer);
    answer(R"({"dualSidePosition":false})");
    venue->lane_opened(1, now, *this);
    REQUIRE(is_resumed());
    events.clear();
  }

  void confirm(lane on, int id = 1) { feed(on, R"({"result":null,"id":)" + std::to_string(id) + "}"); }

  void accept(request_id id, const std::string& row, const std::string& more = {}) {
    feed(0, R"({"id":)" + std::to_string(id) + R"(,"status":200,"result":)" + row + more + "}");
  }

  void refuse(request_id id, int code, int status = 400, const std::string& message = "said") {
    feed(0, object({{"id", id == 0 ? "=null" : "=" + std::to_string(id)},
                    {"status", "=" + std::to_string(status)},
                    {"error", "=" + error_body(code, message)}}));
  }

  request_id place(std::int64_t valid_until_ms = 0, const std::string& symbol = "BTCUSDT") {
    return venue->place({.instrument = symbol,
                         .amount = number("2"),
                         .price = number("100.5"),
                         .label = "a",
                         .valid_until_ms = valid_until_ms},
                        now, *this);
  }

  request_id edit() {
    return venue->edit({.order_id = "11",
                        .amount = number("2"),
                        .price = number("101"),
                        .instrument = "BTCUSDT",
                        .side = side::sell,
                        .label = "a"},
                       now, *this);
  }

  std::string dialed;
};

} // namespace cafnode::test::binance_rig
