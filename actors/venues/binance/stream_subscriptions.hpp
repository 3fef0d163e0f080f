#pragma once

#include "actors/venues/binance/connection.hpp"
#include "actors/venues/binance/encode.hpp"
#include "actors/venues/rest/subscriptions.hpp"

#include <algorithm>

namespace cafnode::binance {

/// Requests for a sign of life have this id or a higher one, on every lane.
inline constexpr venues::request_id first_probe_id = 1'000'000'000;

/// BTCUSDT for `btcusdt@depth`.
[[nodiscard]] inline std::string symbol_of_stream(std::string_view name) {
  std::string symbol{name.substr(0, name.find('@'))};
  std::transform(symbol.begin(), symbol.end(), symbol.begin(),
                 [](char c) { return c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c; });
  return symbol;
}

/// The streams of one lane. Binance closes a socket that sends more than ten messages in a second.
class stream_subscriptions final : public venues::rest::subscriptions {
public:
  static constexpr std::size_t streams_per_request = 100;
  static constexpr std::size_t streams_max = 1024;
  static constexpr std::chrono::milliseconds request_gap{250};

  stream_subscriptions(connection& shared, venues::lane lane)
      : subscriptions{shared, streams_per_request, request_gap}, lane_{lane} {}

private:
  void send_request(bool subscribes, venues::request_id id, std::span<const std::string> names) override {
    link().send(lane_, write_plain(id, subscribes ? "SUBSCRIBE" : "UNSUBSCRIBE", names));
  }

  [[nodiscard]] std::string instrument_of(std::string_view name) const override { return symbol_of_stream(name); }

  [[nodiscard]] std::string_view why_too_many(std::size_t streams, std::size_t) const override {
    return streams <= streams_max
               ? ""
               : "the channels of one connection are more than 1024 streams, of which a ticker takes "
                 "two: spread them over several";
  }

  void on_resumed() override {} // the connection is, when both lanes are

  venues::lane lane_;
};

} // namespace cafnode::binance
