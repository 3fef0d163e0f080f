#pragma once

#include "actors/risk/mark_board.hpp"
#include "actors/venues/market_data.hpp"
#include "gateway/directory.hpp"
#include "gateway/market/exchange_market.hpp"
#include "gateway/market/expiry_memory.hpp"
#include "gateway/market/read_cache.hpp"
#include "runtime/base/token_bucket.hpp"

#include <map>
#include <memory>

namespace cafnode::gateway {

struct market_fault {
  venues::refusal_reason reason = venues::refusal_reason::other;
  std::string text;
};

using topic_result = base::result<std::shared_ptr<topic>, market_fault>;

/// Called once, perhaps at once.
template<class Data>
using on_data = std::function<void(const base::result<Data, market_fault>&)>;

class polled_topics;

/// All that a node takes from exchanges for its strategies and its price limits: each channel once, and only while
/// somebody wants it.
class market_service {
public:
  /// What a subscription costs of its socket's rate if it is refused for the key's share.
  static constexpr std::int64_t refusal_cost = 10;

  /// `on_news` is called after topics have changed.
  market_service(const event_loop& loop, directory& names, risk::mark_board& marks, bool is_raw,
                 std::shared_ptr<egress::board> proxies, relay_finder find_relay, std::function<void()> on_news);

  /// `reader` is charged for it: a key's name, or one with `#` for those without a key. `exchange` may be empty if the
  /// node has only one.
  [[nodiscard]] topic_result subscribe(std::string_view reader, std::string_view exchange, const topic_name& name);
  /// A channel of the pool's account, by the exchange's own name.
  [[nodiscard]] topic_result subscribe(std::string_view reader, const trading_pool& pool, const std::string& channel);

  /// For a node that is relayed to: its price limits read the mark price of a ticker that it has subscribed.
  void want_mark(std::string_view exchange, const std::string& instrument);

  /// `done` is called once, perhaps at once. The question's name is filled in.
  void read_public(const std::string& exchange, exchange_read wanted, read_cache::question asked, on_read done);
  void read_private(const trading_pool& pool, exchange_read wanted, read_cache::question asked, on_read done);

  // In the same words for every venue. `caller` is charged as in `read_cache::question`.
  void read_stats(const std::string& caller, std::string_view exchange, const std::string& instrument,
                  on_data<venues::instrument_stats> done);
  /// The oldest first. The last candle may still change.
  void read_candles(const std::string& caller, std::string_view exchange, venues::candle_query wanted,
                    on_data<std::vector<venues::candle>> done);
  /// Of the pool's account. Exchanges list a payment late, so let lists overlap and compare the IDs.
  void read_funding(const std::string& caller, const trading_pool& pool, std::int64_t since_ms,
                    on_data<venues::funding_page> done);
  /// Of the pool's account. Empty where the exchange reports a delivery as a trade.
  void read_deliveries(const std::string& caller, const trading_pool& pool, const std::string& currency,
                       std::int64_t since_ms, on_data<std::vector<venues::delivery>> done);
  /// After `no_answer` the leverage may have been set.
  void set_leverage(const std::string& caller, const trading_pool& pool, const std::string& instrument,
                    base::numeric leverage, on_read done);

  void tick();
  /// Drops every connection.
  void stop();

  [[nodiscard]] bool is_idle() const;
  /// Null: nothing of that exchange is wanted.
  [[nodiscard]] const exchange_market* find(std::string_view exchange) const;
  void describe(json_writer& out) const;

private:
  struct account_session {
    account_session(const event_loop& loop, const std::string& account, const source_spec& spec,
                    std::function<void(const topic*)> on_news);

    topic_table topics;
    supervised_source source;
  };

  [[nodiscard]] base::result<exchange_market*, market_fault> market_of(std::string_view exchange);
  [[nodiscard]] account_session* session_of(const trading_pool& pool);
  void take_news(const topic* changed);
  void keep_mark(const std::string& exchange, const std::string& instrument, base::time_point now);
  void take_mark(const topic& ticker, base::time_point now);
  [[nodiscard]] std::optional<market_fault> why_unlisted(const topic_table& topics, const topic_name& name);
  /// The exchange that has this instrument.
  [[nodiscard]] base::result<std::shared_ptr<const conf::exchange_config>, market_fault>
  exchange_with(std::string_view exchange, const std::string& instrument);
  [[nodiscard]] topic_result subscribe_polled(std::string_view reader, std::string_view exchange,
                                              const topic_name& name);
  void tick_soon();
  void follow_configuration();

  const event_loop& loop_;
  directory& names_;
  risk::mark_board& marks_;
  bool is_raw_;
  std::shared_ptr<egress::board> proxies_; // may be null
  relay_finder find_relay_;
  std::function<void()> on_news_;
  std::map<std::string, std::shared_ptr<exchange_market>, std::less<>> markets_; // by exchange
  std::map<std::string, std::unique_ptr<account_session>> accounts_;             // by exchange and account
  expiry_memory expiries_;
  read_cache reads_;
  base::token_bucket hints_;                                     // for the search of similar names, which takes long
  std::map<std::string, std::shared_ptr<polled_topics>> polled_; // by exchange
  std::uint64_t settings_sent_ = 0;
  base::time_point room_warned_until_{};
  bool is_tick_posted_ = false;
};

} // namespace cafnode::gateway
