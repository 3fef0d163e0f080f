#pragma once

#include "actors/venues/binance/book_sync.hpp"
#include "actors/venues/binance/rest_client.hpp"
#include "actors/venues/binance/stream_subscriptions.hpp"

#include <array>
#include <map>
#include <memory>

namespace cafnode::binance {

/// The channels of a connection without a login. Streams tell only what changes, so the start of a book and of a
/// ticker is asked for by REST. A ticker is put together from three streams, on both lanes.
class market_feeds {
public:
  static constexpr std::chrono::seconds retry_min{1};
  static constexpr std::chrono::seconds retry_max{8};
  static constexpr std::chrono::seconds missing_retry{30};

  explicit market_feeds(rest_client& rest);

  /// These from now on. The first call ends in `stage::resumed`, once each is subscribed or refused.
  void want(std::span<const std::string> channels);

  /// Gives the id of the request that the frame answers, unless that is a subscription; else 0.
  venues::request_id receive(venues::lane from, std::string_view text, reader& in);

  void tick();
  [[nodiscard]] std::optional<base::time_point> next_due() const;

  [[nodiscard]] bool is_resumed() const noexcept { return is_resumed_; }

private:
  /// What one stream is used for.
  struct feed {
    std::string instrument;
    stream_kind kind = stream_kind::other;
    bool is_wanted = false;                   // by the owner, under this name
    std::shared_ptr<venues::ticker> ticker{}; // that it has a part of
    book_sync book{};
    bool has_start = false; // of a ticker's part
    bool is_asked = false;
    bool is_missing = false;
    base::time_point not_before{}; // of the next request
    base::duration pause{};        // between requests; it grows while they follow each other

    [[nodiscard]] bool needs_start() const noexcept;
  };

  using feed_map = std::map<std::string, feed, std::less<>>;

  feed& keep(const std::string& name, feed_map& old);
  void settle();
  void ask_start(const std::string& name, feed& of);
  void on_start(const std::string& name, const std::string& path, const rest_outcome& answer);
  void tell(feed& of, const stream_frame& frame);
  void tell_ticker(feed& of, const venues::ticker& prices);

  rest_client& rest_;
  connection& link_;
  std::array<stream_subscriptions, 2> lanes_;
  feed_map feeds_;
  std::optional<base::time_point> due_;
  bool is_resumed_ = false;
};

} // namespace cafnode::binance
