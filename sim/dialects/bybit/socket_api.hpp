#pragma once

#include "sim/dialects/bybit/dcp.hpp"
#include "sim/dialects/bybit/order_gateway.hpp"
#include "sim/dialects/bybit/public_streams.hpp"

namespace cafnode::sim::bybit {

/// The requests of /v5/trade, /v5/private and /v5/public/CATEGORY. Each kind of socket answers in a shape of its own.
class socket_api {
public:
  socket_api(host_services& host, access_control& access, order_gateway& orders, public_streams& market,
             dcp& protection)
      : host_{host}, access_{access}, orders_{orders}, market_{market}, dcp_{protection} {}

  /// Null, and refused, for another path or a bad `max_active_time`.
  [[nodiscard]] std::unique_ptr<socket_session> open(client& from, const http_call& call);

  void on_message(client& from, std::string_view text);

  /// Answers what could not be read as a request.
  void refuse(client& from, std::string_view why);

private:
  /// What an answer repeats of its request.
  struct request_head {
    std::string op;
    std::string id;
  };

  void ping(client& from, const request_head& head);
  void log_in(client& from, const request_head& head, const params& request);
  void trade_request(client& from, const request_head& head, const params& request);
  void change_topics(client& from, const request_head& head, const params& request);
  [[nodiscard]] status check_topics(const session& state, bool subscribes, const std::vector<std::string>& names) const;
  void answer(client& to, const request_head& head, const status& outcome);
  void answer_order(client& to, const request_head& head, const admission& outcome, const std::string& result);
  void reply(client& to, const std::string& op, std::string text);

  host_services& host_;
  access_control& access_;
  order_gateway& orders_;
  public_streams& market_;
  dcp& dcp_;
};

} // namespace cafnode::sim::bybit
