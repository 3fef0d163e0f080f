#pragma once

#include "tests/sim/dialects/dialect_bench.hpp"

namespace cafnode::sim::okx::test {

using namespace sim::dialect_test;

/// OKX in virtual time, with a private socket of sim-key that hears orders and positions.
class bench : public dialect_bench {
public:
  explicit bench(object settings = {}, std::int64_t market_tick_ms = 0);

  peer& log_in();
  [[nodiscard]] json login_request(const std::string& secret = "sim-secret",
                                   const std::string& passphrase = "sim-passphrase", std::int64_t age_s = 0) const;
  json subscribe(peer& on, object argument);

  /// `args` are added to, or replace, those of a limit buy of 1 BTC-USDT-SWAP at 50000.
  [[nodiscard]] object order_request(std::string_view op, const object& args, std::int64_t valid_ms = 1'000) const;

  json create(const object& args = {}) { return ask(*socket, order_request("order", args)); }

  json amend(const object& args) { return ask(*socket, order_request("amend-order", args)); }

  json cancel(std::string_view label) { return ask(*socket, order_request("cancel-order", {{"clOrdId", label}})); }

  /// Creates an order that must be taken, and gives its id.
  std::string place(std::string_view label, object args = {});

  /// A signed GET of a path below /api/v5/, or a POST if there is a body.
  [[nodiscard]] http_call signed_call(const std::string& path, const std::string& body = "",
                                      std::int64_t age_ms = 0) const;

  json get(const std::string& path) { return call(signed_call(path)); }

  json post(const std::string& path, const json& body);

  json list(const std::string& path) { return get(path).at("data"); }

  json arm(std::string_view seconds, std::string_view tag) {
    return post("trade/cancel-all-after", object{{"timeOut", seconds}, {"tag", tag}});
  }

  /// One member of each order update so far.
  [[nodiscard]] texts updates(const std::string& name) const { return column(socket->rows("orders"), "/" + name); }

  [[nodiscard]] texts open_labels() { return column(list("trade/orders-pending"), "/clOrdId"); }

  peer* socket = nullptr;
};

/// The `sCode` of the first order if there is one, else the `code`.
[[nodiscard]] int code_of(const json& answer);

inline const std::string by_label = "trade/order?instId=BTC-USDT-SWAP&clOrdId=";

} // namespace cafnode::sim::okx::test
