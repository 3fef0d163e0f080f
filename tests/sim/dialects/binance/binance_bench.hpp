#pragma once

#include "tests/sim/dialects/dialect_bench.hpp"

namespace cafnode::sim::binance::test {

using namespace dialect_test;

/// The key of RFC 8032's second test.
inline const std::string public_key = "-----BEGIN PUBLIC KEY-----\n"
                                      "MCowBQYDK2VwAyEAPUAXw+hDiVqStwqnTRt+vJyYLM8uxJaMwM1V8Sr0Zgw=\n"
                                      "-----END PUBLIC KEY-----\n";

/// Binance in virtual time, with an order socket and a user stream of sim-key.
class bench : public dialect_bench {
public:
  explicit bench(object settings = {}, std::int64_t market_tick_ms = 0);

  /// Signed with sim-key's secret, `age_ms` old and with a window of 1 s.
  [[nodiscard]] object request(std::string_view method, object params, std::int64_t age_ms = 0) const;

  json send(std::string_view method, object params = {}) { return ask(*trade, request(method, std::move(params))); }

  /// `args` are added to, or replace, those of a limit buy of 0.01 BTCUSDT at 50000.
  json place(std::string_view label, const object& args = {});
  json modify(std::string_view label, const object& args);

  json cancel(std::string_view label) {
    return send("order.cancel", {{"symbol", "BTCUSDT"}, {"origClientOrderId", label}});
  }

  json look_up(std::string_view label) {
    return send("order.status", {{"symbol", "BTCUSDT"}, {"origClientOrderId", label}});
  }

  /// Places an order that must be taken, and gives its id.
  std::string rest(std::string_view label, const object& args = {});

  /// Gives sim-key's account the Ed25519 key "ed-key", and logs the order socket on with it.
  json log_on();

  /// A signed HTTP request.
  [[nodiscard]] http_call signed_call(const std::string& verb, const std::string& path,
                                      const std::string& query = "") const;

  json over_rest(const std::string& verb, const std::string& path, const std::string& query = "") {
    return call(signed_call(verb, "/fapi" + path, query));
  }

  json get(const std::string& path, const std::string& query = "") { return over_rest("GET", path, query); }

  /// Of the last HTTP answer, by its name in lower case; "absent" when there is none.
  [[nodiscard]] std::string header(std::string_view name) const;

  /// A member of each ORDER_TRADE_UPDATE so far.
  [[nodiscard]] texts updates(const std::string& member) const {
    return column(stream->frames_of("ORDER_TRADE_UPDATE"), "/o/" + member);
  }

  std::string listen_key;
  peer* trade = nullptr;
  peer* stream = nullptr;
};

/// The error code of an answer of either way; 0 when there is none.
[[nodiscard]] int code_of(const json& answer);

} // namespace cafnode::sim::binance::test
