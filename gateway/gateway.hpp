#pragma once

#include "gateway/client_socket.hpp"
#include "runtime/net/http_server.hpp"

#include <memory>
#include <string>

namespace cafnode::gateway {

class shadow_http;

/// A node's front door for strategies: the native API, Deribit's API, and the market data for both. It translates, and
/// leaves every decision on an order to the order service. Of the event loop's thread.
class gateway {
public:
  explicit gateway(gateway_inputs inputs);
  gateway(const gateway&) = delete;
  gateway& operator=(const gateway&) = delete;
  /// Once its event loop runs nothing more.
  ~gateway();

  /// `url` is where clients reach it: "ws://127.0.0.1:7610".
  void start(std::string url);
  /// A client's request.
  void serve(const net::http_request& request, std::shared_ptr<net::http_reply> reply);
  /// A request of the control API.
  void answer(const net::http_request& request, const std::shared_ptr<net::http_reply>& reply);
  /// Sends its clients away, with this reason. Their leases go on.
  void drain(const std::string& why);

private:
  void upgrade(const net::http_request& request, net::http_reply& reply, bool is_native);
  void make_room();
  /// Whether it would refuse another socket. Shows that to the node, too.
  bool note_if_full();
  void answer_readiness(const net::http_request& request, net::http_reply& reply);
  /// Has `take_news` run soon. It is for any thread.
  [[nodiscard]] std::function<void()> waker();
  void note_changed_orders();
  void take_news();
  void tick();
  void tick_sockets();
  void hurry();
  void close_all(close_code code, const std::string& reason, bool only_logged_in);

  std::shared_ptr<gateway_context> context_;
  std::unique_ptr<shadow_http> http_;
  std::string url_;
  std::shared_ptr<orders::order_stream> stream_;
  std::uint64_t rules_version_ = 0;
  std::uint64_t orders_noted_ = 0; // the number of an event in `stream_`
  std::uint64_t tick_turn_ = 0;
  bool is_busy_ = false;
  bool was_current_ = false;
};

} // namespace cafnode::gateway
