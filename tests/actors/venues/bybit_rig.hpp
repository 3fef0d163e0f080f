#pragma once

#include "actors/venues/bybit/venue.hpp"
#include "tests/actors/venues/rest_rig.hpp"

namespace cafnode::test::bybit_rig {

using namespace rest_rig;

inline std::string order_row(fields changes = {}) {
  return object({{"orderId", "o1"},
                 {"orderLinkId", "a"},
                 {"symbol", "BTCUSDT"},
                 {"side", "Buy"},
                 {"orderStatus", "New"},
                 {"price", "100.5"},
                 {"qty", "2"},
                 {"cumExecQty", "0"},
                 {"updatedTime", "7"},
                 {"orderType", "Limit"},
                 {"cancelType", "UNKNOWN"},
                 {"rejectReason", "EC_NoError"}},
                std::move(changes));
}

inline std::string fill_row(fields changes = {}) {
  return object({{"execId", "e1"},
                 {"orderId", "o1"},
                 {"orderLinkId", "a"},
                 {"symbol", "BTCUSDT"},
                 {"side", "Sell"},
                 {"execType", "Trade"},
                 {"execPrice", "100.5"},
                 {"execQty", "1"},
                 {"execTime", "7"}},
                std::move(changes));
}

inline std::string page(const std::string& rows, const std::string& cursor = {}) {
  return R"({"list":[)" + rows + R"(],"nextPageCursor":")" + cursor + "\"}";
}

inline machine_config trading(bybit_category category = bybit_category::linear) {
  machine_config config;
  config.client_id = "key";
  config.client_secret = base::secret{"secret"};
  config.cancel_on_disconnect = false;
  config.own.bybit.category = category;
  return config;
}

inline machine_config watching(std::vector<std::string> channels, bybit_category category = bybit_category::linear) {
  auto config = trading(category);
  config.auth = auth_method::none;
  config.channels = std::move(channels);
  return config;
}

class rig final : public machine_rig {
public:
  explicit rig(machine_config config = trading(), base::duration clock_ahead = {})
      : machine_rig{bybit::make_machine(std::move(config)), clock_ahead} {}

  void push(const std::string& topic, const std::string& rows) {
    feed(0, R"({"topic":")" + topic + R"(","data":[)" + rows + "]}");
  }

  [[nodiscard]] std::string body(const std::string& result, int code = 0) const {
    return R"({"retCode":)" + std::to_string(code) + R"(,"retMsg":"said","result":)" + result + R"(,"time":)" +
           std::to_string(exchange_ms()) + "}";
  }

  std::string answer(const std::string& result, int code = 0) { return reply({0, 200, body(result, code)}); }

  void answer_order(request_id id, int code, const std::string& message = "said") {
    feed(1, object({{"reqId", std::to_string(id)},
                    {"retCode", "=" + std::to_string(code)},
                    {"retMsg", message},
                    {"op", "order.create"}}));
  }

  void confirm(int id, const std::string& op = "subscribe", bool success = true) {
    feed(0, object({{"req_id", std::to_string(id)}, {"op", op}, {"success", success ? "=true" : "=false"}}));
  }

  void log_in() {
    answer("{}");
    feed(0, R"({"success":true,"op":"auth"})");
    feed(1, R"({"retCode":0,"op":"auth"})");
  }

  void go_live() {
    log_in();
    confirm(1);
    while (!asked.empty())
      answer(page(""));
    REQUIRE(is_resumed());
    events.clear();
    sent.clear();
  }

  request_id place(std::int64_t valid_until_ms = 0) {
    return venue->place({.instrument = "BTCUSDT",
                         .amount = number("2"),
                         .price = number("100.5"),
                         .label = "a",
                         .valid_until_ms = valid_until_ms},
                        now, *this);
  }
};

} // namespace cafnode::test::bybit_rig
