#pragma once

#include "sim/dialects/binance/backend.hpp"
#include "sim/dialects/binance/session.hpp"
#include "sim/dialects/common/subscriber_set.hpp"

namespace cafnode::sim::binance {

/// The streams of /public and /market. A name that is unknown, or of the other class, is taken and stays silent.
class market_streams {
public:
  market_streams(host_services& host, backend& exchange);
  market_streams(const market_streams&) = delete;
  market_streams& operator=(const market_streams&) = delete;

  /// Frames are combined or raw as the session is at the time of `subscribe`.
  void subscribe(const client& to, const std::string& name);
  void unsubscribe(const client& from, const std::string& name);
  void publish();

  enum class feed : std::uint8_t {
    diffs,
    top_levels,
    best_prices,
    trades,
    aggregate_trades,
    mark,
    day,
    short_day,
    candles
  };

  /// What follows the symbol in a stream's name, and what it means.
  struct stream_type {
    std::string_view suffix;
    feed kind = feed::diffs;
    socket_kind served_on = socket_kind::books;
    std::int64_t pace_ms = 0;
    std::size_t depth = 0;
  };

private:
  struct stream {
    const stream_type* type = nullptr;
    const symbol_row* on = nullptr;
    subscriber_set raw{};
    subscriber_set combined{};
    base::time_point due{};
    std::uint64_t sent_id = 0;  // the book's id in the last event
    std::uint64_t first_id = 0; // of the first change since; 0: there was none
    // Also levels that have changed back: a snapshot may have been taken in between.
    std::set<std::pair<side, numeric>> touched{};
    book_view best{};
    candle_cursor candles{};
  };

  void on_level(const symbol_row& on, side of, numeric price, std::uint64_t book_id);
  void publish_book(const std::string& name, stream& of);
  void send(const std::string& name, const stream& of, const std::string& payload);

  host_services& host_;
  backend& exchange_;
  std::map<std::string, stream> streams_;
};

} // namespace cafnode::sim::binance
