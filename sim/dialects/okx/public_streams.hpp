#pragma once

#include "sim/dialects/common/market_view.hpp"
#include "sim/dialects/common/subscriber_set.hpp"
#include "sim/dialects/okx/session.hpp"

namespace cafnode::sim::okx {

/// books, books5, bbo-tbt, trades, tickers, mark-price, index-tickers, funding-rate, open-interest and candles. A
/// channel that nobody hears costs nothing.
class public_streams {
public:
  public_streams(host_services& host, backend& exchange) : host_{host}, exchange_{exchange} {}

  [[nodiscard]] bool knows(const subscription& wanted) const { return source_of(wanted) != nullptr; }

  /// Sends the snapshot. The subscription must be known.
  void subscribe(client& to, const subscription& wanted);
  void unsubscribe(const client& from, const std::string& name);

  /// Sends what has changed, each channel at its own pace. Fault: gap.
  void publish();

private:
  struct stream {
    subscription wanted;
    const instrument_row* on = nullptr;
    std::size_t depth = 0; // of a book
    subscriber_set subscribers{};
    base::time_point due{};
    base::time_point sent{};
    book_view book{};          // as the subscribers have it
    std::uint64_t changes = 0; // of the source, at the last look
    std::int64_t sequence = 0;
    candle_cursor candles{};
  };

  [[nodiscard]] const instrument_row* source_of(const subscription& wanted) const;
  [[nodiscard]] std::uint64_t changes_of(const stream& of);
  [[nodiscard]] frame_text snapshot_of(const stream& of);
  [[nodiscard]] frame_text book_frame(const stream& of, const book_view& levels, std::int64_t previous);
  [[nodiscard]] std::string price_row(const stream& of);
  void publish_changes(stream& of);
  void publish_candles(stream& of);
  void send_update(stream& of, const book_view& levels, std::int64_t steps);
  void publish_trades(const stream& of, const std::vector<trade>& trades);

  host_services& host_;
  backend& exchange_;
  std::map<std::string, stream> streams_;
};

} // namespace cafnode::sim::okx
