#pragma once

#include "sim/dialects/binance/market_streams.hpp"
#include "sim/dialects/binance/user_streams.hpp"
#include "sim/dialects/common/rolling_limits.hpp"

namespace cafnode::sim::binance {

/// The sockets of /public, /market and /private: their addresses and their requests.
class stream_socket {
public:
  static constexpr std::size_t streams_max = 1'024;

  stream_socket(host_services& host, market_streams& market, user_streams& users)
      : host_{host}, market_{market}, users_{users} {}

  /// Null: it has answered with an error.
  [[nodiscard]] std::unique_ptr<session> open(client& from, const http_call& call);
  void on_message(client& from, std::string_view text);
  void on_closed(const client& gone);

  void prune() { messages_.prune(host_.now().steady); }

private:
  /// The `result`, or the `error` of a request.
  using outcome = base::result<std::string, api_status>;

  [[nodiscard]] outcome serve(client& from, std::string_view method, const boost::json::array& params);
  [[nodiscard]] outcome change_streams(client& from, bool subscribes, const boost::json::array& params);
  [[nodiscard]] outcome use_property(client& from, bool sets, const boost::json::array& params);
  void attach(client& to, const std::vector<std::string>& names);

  host_services& host_;
  market_streams& market_;
  user_streams& users_;
  rolling_limits messages_{std::chrono::seconds{1}};
};

/// Names of streams as the audit log and the control API show them: a listen key is "user".
[[nodiscard]] std::vector<std::string> shown_streams(std::vector<std::string> names);

} // namespace cafnode::sim::binance
