#pragma once

#include "sim/dialects/bybit/backend.hpp"
#include "sim/dialects/bybit/session.hpp"
#include "sim/dialects/common/subscriber_set.hpp"

namespace cafnode::sim::bybit {

/// orderbook.DEPTH.SYMBOL, tickers.SYMBOL, kline.INTERVAL.SYMBOL and publicTrade.SYMBOL. A topic that nobody hears
/// costs nothing.
class public_streams {
public:
  public_streams(host_services& host, backend& exchange) : host_{host}, exchange_{exchange} {}

  [[nodiscard]] bool knows(category group, std::string_view name) const { return parse(group, name).has_value(); }

  /// Sends the snapshot. The topic must be known.
  void subscribe(client& to, const std::string& name);
  void unsubscribe(const client& from, const std::string& name);

  /// Sends what has changed, each topic at its own pace. Fault: gap.
  void publish();

private:
  enum class feed : std::uint8_t { book, ticker, trades, candles };

  struct stream {
    feed kind = feed::trades;
    const symbol_row* on = nullptr;
    std::string name{};
    std::size_t depth = 0;
    subscriber_set subscribers{};
    base::time_point due{};
    base::time_point sent{};
    book_view book{}; // as the subscribers have it
    std::uint64_t update = 0;
    std::uint64_t seq = 0;
    ticker_fields ticker{};
    std::string interval{};
    candle_cursor candles{};
  };

  [[nodiscard]] std::optional<stream> parse(category group, std::string_view name) const;
  [[nodiscard]] frame_text book_frame(const stream& of, std::string_view type, const book_view& levels) const;
  [[nodiscard]] frame_text ticker_frame(const stream& of, const ticker_fields& before) const;
  void publish_book(stream& of);
  void publish_ticker(stream& of);
  void publish_candles(stream& of);
  void publish_trades(const stream& of, const std::vector<trade>& trades);

  host_services& host_;
  backend& exchange_;
  std::map<std::pair<category, std::string>, stream> streams_;
};

} // namespace cafnode::sim::bybit
