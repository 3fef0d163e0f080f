#pragma once

#include "tests/sim/dialects/dialect_bench.hpp"

namespace cafnode::sim::bybit::test {

using namespace sim::dialect_test;

/// Bybit in virtual time, with a trade socket and a subscribed private socket of sim-key. Each way takes 1 ms, and each
/// call waits `pause`. The market stands still and is empty unless `market_tick_ms` is given.
class bench : public dialect_bench {
public:
  explicit bench(object settings = {}, std::int64_t market_tick_ms = 0);

  peer& log_in(const std::string& path, const std::string& key = "sim-key");
  [[nodiscard]] json login_request(const std::string& key, const std::string& secret, std::int64_t expires_ms) const;

  json subscribe(peer& on, boost::json::array topics);

  /// `args` are added to, or replace, those of a limit buy of 0.01 linear BTCUSDT at 50000.
  [[nodiscard]] object order_request(std::string_view op, const object& args, std::int64_t age_ms = 0) const;

  json create(const object& args = {}) { return ask(*trade, order_request("order.create", args)); }

  json amend(const object& args) { return ask(*trade, order_request("order.amend", args)); }

  json cancel(std::string_view label) { return ask(*trade, order_request("order.cancel", {{"orderLinkId", label}})); }

  /// Creates an order that must be taken, and gives its id.
  std::string place(std::string_view label, object args = {});

  /// A signed GET, or POST if there is a body.
  [[nodiscard]] http_call signed_call(const std::string& target, const std::string& body = "",
                                      std::int64_t age_ms = 0) const;

  json get(const std::string& target) { return call(signed_call(target)); }

  json post(const std::string& target, const object& body);

  json list(const std::string& target) { return get(target).at_pointer("/result/list"); }

  [[nodiscard]] texts statuses() const { return column(stream->rows("order"), "/orderStatus"); }

  peer* trade = nullptr;
  peer* stream = nullptr;
};

[[nodiscard]] inline std::int64_t code_of(const json& answer) {
  return answer.at("retCode").as_int64();
}

inline const std::string realtime = "/v5/order/realtime?category=linear&settleCoin=USDT";
inline const std::string history = "/v5/order/history?category=linear";
inline const std::string executions = "/v5/execution/list?category=linear";
inline const std::string positions = "/v5/position/list?category=linear&symbol=BTCUSDT";

} // namespace cafnode::sim::bybit::test
