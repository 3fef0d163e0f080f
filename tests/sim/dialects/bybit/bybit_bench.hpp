#pragma once

#include "sim/virtual/virtual_exchange.hpp"

#include <boost/json/value.hpp>
#include <doctest/doctest.h>

#include <list>
#include <string>
#include <vector>

template<>
struct doctest::StringMaker<std::vector<std::string>> {
  static String convert(const std::vector<std::string>& all) {
    std::string text;
    for (const std::string& each : all)
      text.append(each).append(";");
    return text.c_str();
  }
};

namespace cafnode::sim::bybit::test {

using namespace std::chrono_literals;
using json = boost::json::value;
using object = boost::json::object;
using texts = std::vector<std::string>;

/// The value at a JSON pointer as text, a string without its quotes; "absent" when there is none.
[[nodiscard]] std::string text_at(const json& in, std::string_view pointer);

/// The same of each row.
[[nodiscard]] texts column(const json& rows, std::string_view pointer);

/// One connection, with all that it has received.
struct peer final : client_events {
  void on_answer(int code, std::string_view text) override {
    status = code;
    body = text;
  }

  void on_open() override {}

  void on_text(std::string_view text) override;

  void on_binary() override {}

  void on_end(int, std::string_view) override { has_ended = true; }

  /// The frames of a topic, and the rows in them.
  [[nodiscard]] json frames_of(std::string_view topic) const;
  [[nodiscard]] json rows(std::string_view topic) const;

  std::unique_ptr<memory_client> line;
  std::vector<json> frames;
  int status = 0;
  std::string body;
  bool has_ended = false;
};

/// Bybit in virtual time, with a trade socket and a subscribed private socket of sim-key. Each way takes 1 ms, and each
/// call waits `pause`. The market stands still and is empty unless `market_tick_ms` is given.
class bench {
public:
  explicit bench(object settings = {}, std::int64_t market_tick_ms = 0);

  peer& connect(const std::string& address = "127.0.0.1");
  peer& open(const std::string& path);
  peer& log_in(const std::string& path, const std::string& key = "sim-key");
  [[nodiscard]] json login_request(const std::string& key, const std::string& secret, std::int64_t expires_ms) const;

  /// The first frame without a topic that follows; null when there is none.
  json ask(peer& on, const json& request);
  json subscribe(peer& on, boost::json::array topics);

  /// `args` are added to, or replace, those of a limit buy of 0.01 linear BTCUSDT at 50000.
  [[nodiscard]] object order_request(std::string_view op, const object& args, std::int64_t age_ms = 0) const;

  json create(const object& args = {}) { return ask(*trade, order_request("order.create", args)); }

  json amend(const object& args) { return ask(*trade, order_request("order.amend", args)); }

  json cancel(std::string_view label) { return ask(*trade, order_request("order.cancel", {{"orderLinkId", label}})); }

  /// Creates an order that must be taken, and gives its id.
  std::string place(std::string_view label, object args = {});
  void fill(const std::string& id, std::string_view amount = "0");

  /// A signed GET, or POST if there is a body.
  [[nodiscard]] http_call signed_call(const std::string& target, const std::string& body = "",
                                      std::int64_t age_ms = 0) const;
  json call(const http_call& what);

  json get(const std::string& target) { return call(signed_call(target)); }

  json post(const std::string& target, const object& body);

  json list(const std::string& target) { return get(target).at_pointer("/result/list"); }

  void control(const std::string& path, const object& body);
  void fault(std::string_view type, object params = {}, std::int64_t count = 0);
  [[nodiscard]] std::size_t audited(std::string_view kind) const;

  [[nodiscard]] std::int64_t now_ms() const { return base::to_unix_ms(exchange.now().wall); }

  [[nodiscard]] texts statuses() const { return column(stream->rows("order"), "/orderStatus"); }

  virtual_exchange exchange;
  base::duration pause = 110ms; // within the limit of 10 orders a second
  std::list<peer> peers;
  peer* http = nullptr;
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
