#pragma once

#include "actors/venues/order.hpp"
#include "gateway/market/order_book.hpp"
#include "gateway/market/topic_health.hpp"
#include "runtime/base/time.hpp"

#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

namespace cafnode::gateway {

enum class topic_kind : std::uint8_t {
  ticker,
  book,
  trades,
  other, // a channel by the exchange's own name, passed on as it comes
  stats, // funding, open interest, an option's volatility and greeks
  candles,
};

struct topic_name {
  topic_kind kind = topic_kind::ticker;
  std::string name; // the instrument; of `other`, the channel; of `candles`, see `candle_topic`

  friend bool operator==(const topic_name&, const topic_name&) = default;

  friend bool operator<(const topic_name& left, const topic_name& right) {
    return std::tie(left.kind, left.name) < std::tie(right.kind, right.name);
  }
};

/// `period` is a word of `venues::candle_periods`.
[[nodiscard]] inline topic_name candle_topic(std::string instrument, std::string_view period) {
  return {topic_kind::candles, std::move(instrument.append(" ").append(period))};
}

struct ticker_values {
  numeric bid;
  numeric bid_amount;
  numeric ask;
  numeric ask_amount;
  numeric last;
  numeric mark;
  numeric index;
};

struct market_trade {
  venues::side taker = venues::side::buy;
  numeric price;
  numeric amount;
  std::uint64_t number = 0;
  std::int64_t at_ms = 0;
};

/// One message of a topic, shared by its readers. Only the members of its kind are set.
struct market_update {
  ticker_values ticker{};
  book_levels levels{};
  bool is_snapshot = false;
  std::uint64_t change_id = 0;
  std::uint64_t previous_id = 0; // of the message that its reader got before
  std::vector<market_trade> trades{};
  std::uint64_t missed = 0; // trades before these that a relaying node has left out
  std::int64_t at_ms = 0;
  std::int64_t quote_at_ms = 0;    // of a ticker's best prices; 0: not known
  std::int64_t mark_at_ms = 0;     // of its mark price; likewise
  bool has_mark_stream = false;    // the mark price comes apart from the other fields
  bool states_mark = false;        // see venues::ticker
  base::time_point mark_expires{}; // price limits may use it until then
  numeric bid_edge{};              // see order_book::set_edges
  numeric ask_edge{};
  base::time_point received{};
  std::int64_t received_ms = 0; // the same by the node's wall clock
  std::string frame{};          // as the exchange sent it; empty for books. Of stats and candles: their JSON members

  /// The text that `render` gives, made once for all readers of one `style`.
  template<class Render>
  [[nodiscard]] const std::string& text(const std::string& style, Render render) const {
    for (const auto& [known, made] : texts)
      if (known == style)
        return made;
    return texts.emplace_back(style, render()).second;
  }

  mutable std::vector<std::pair<std::string, std::string>> texts{};
};

using shared_update = std::shared_ptr<const market_update>;

class topic_reader;

/// One channel of one exchange: what the node knows of it, and who reads it. Pure.
class topic {
public:
  topic(std::string exchange, topic_name name);

  /// For a book, a snapshot after the first becomes the change that leads to it. False: it is a change of a book
  /// that has never had a snapshot, which its source has to bring.
  bool publish(market_update&& update);
  /// Its source subscribes again. Trades have no snapshot, so an empty list of them says that they are no longer stale.
  void resume_trades(std::int64_t at_ms);
  /// Its source is gone, or has left a gap. The next update ends that; for a book, the next snapshot.
  void set_stale(std::string_view why, base::time_point now);
  /// The exchange does not have this channel, or it cannot be served for the reason `why`.
  void set_unknown(base::time_point now, std::string_view why = {});
  /// Empties a book that has been stale for too long.
  void clear_book(std::int64_t at_ms);

  [[nodiscard]] const std::string& exchange() const noexcept { return exchange_; }

  [[nodiscard]] const topic_name& name() const noexcept { return name_; }

  /// The exchange and the name as two members of a JSON object.
  [[nodiscard]] const std::string& json_members() const noexcept { return json_members_; }

  [[nodiscard]] bool is_live() const noexcept { return latest_ && !stale_since_; }

  [[nodiscard]] bool is_unknown() const noexcept { return is_unknown_; }

  [[nodiscard]] bool is_cleared() const noexcept { return is_cleared_; }

  [[nodiscard]] const std::optional<base::time_point>& stale_since() const noexcept { return stale_since_; }

  [[nodiscard]] const std::string& why_stale() const noexcept { return why_stale_; }

  [[nodiscard]] bool has_readers() const noexcept { return !readers_.empty(); }

  [[nodiscard]] const order_book& book() const noexcept { return book_; }

  [[nodiscard]] topic_health& health() noexcept { return health_; }

  [[nodiscard]] const topic_health& health() const noexcept { return health_; }

  /// Null: nothing has come yet.
  [[nodiscard]] const shared_update& latest() const noexcept { return latest_; }

  /// Of a book that has had an update.
  [[nodiscard]] market_update snapshot(std::size_t depth) const;

private:
  friend class topic_reader;

  void hand_out(market_update&& update);

  std::string exchange_;
  topic_name name_;
  std::string json_members_;
  order_book book_;
  topic_health health_;
  shared_update latest_;
  std::optional<base::time_point> stale_since_;
  std::string why_stale_;
  bool is_unknown_ = false;
  bool is_cleared_ = false;
  std::vector<topic_reader*> readers_;
};

struct reading_rules {
  std::size_t depth = 0;           // of a book: each message is then a snapshot of so many levels; 0: all, as changes
  base::duration interval{};       // between two messages, at least
  bool hears_stale = true;         // and then gets a snapshot; else only the change that repairs its book
  bool starts_with_latest = false; // as the reader of a ticker always does
};

struct market_news {
  shared_update update;     // null: the topic is stale
  std::uint64_t missed = 0; // trades before these that the reader was too slow for
};

/// One subscriber's place in a topic. A slow one gets the latest ticker, merged changes of a book, and a count of the
/// trades that it has missed. Pure.
class topic_reader {
public:
  static constexpr std::size_t changes_max = 32;
  static constexpr std::size_t messages_max = 256;

  topic_reader(std::shared_ptr<topic> of, reading_rules rules);
  topic_reader(const topic_reader&) = delete;
  topic_reader& operator=(const topic_reader&) = delete;
  ~topic_reader();

  /// Quick; if it is false, `next` gives none.
  [[nodiscard]] bool has_news() const noexcept {
    return owes_stale_ || (needs_snapshot_ ? topic_->is_live() : is_merging_ || !queue_.empty());
  }

  /// `ring` is called whenever it may have got news. It must not change the topic's readers.
  void on_news(std::function<void()> ring) { ring_ = std::move(ring); }

  [[nodiscard]] std::optional<market_news> next(base::time_point now);

  [[nodiscard]] const topic& of() const noexcept { return *topic_; }

  /// Whether it has been told to delete all of a book that it had.
  [[nodiscard]] bool is_emptied() const noexcept { return topic_->is_cleared() && last_id_ != 0 && !has_news(); }

private:
  friend class topic;

  void take(const shared_update& update);
  void take_stale();
  void enqueue(shared_update update);
  [[nodiscard]] shared_update next_of_book();

  std::shared_ptr<topic> topic_;
  reading_rules rules_;
  std::function<void()> ring_ = [] {};
  std::deque<shared_update> queue_; // among trades, a null is where they became stale
  merged_changes merged_;           // they follow the queue
  bool is_merging_ = false;
  bool needs_snapshot_ = false;
  bool owes_stale_ = false;
  std::uint64_t missed_ = 0;
  std::uint64_t last_id_ = 0;
  std::optional<book_levels> last_top_;
  base::time_point not_before_{};
};

} // namespace cafnode::gateway
