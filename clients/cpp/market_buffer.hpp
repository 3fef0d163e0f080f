#pragma once

#include "clients/cpp/recent_map.hpp"
#include "clients/cpp/records.hpp"

#include <limits>
#include <set>
#include <tuple>
#include <utility>

namespace cafnode::strategy {

struct topic {
  market_channel channel = market_channel::ticker;
  std::string exchange;
  std::string instrument;
  std::string period{}; // of candles

  friend bool operator<(const topic& one, const topic& other) noexcept {
    return std::tie(one.channel, one.exchange, one.instrument, one.period) <
           std::tie(other.channel, other.exchange, other.instrument, other.period);
  }
};

/// The newest unread state of each channel, each budget and the account, so that nothing is acted on late. Pure.
class market_buffer {
public:
  static constexpr std::size_t trades_max = 1'000; // unread, of one instrument
  static constexpr std::size_t candles_max = 300;  // likewise

  void put(ticker news);
  void put(trade_list news);
  void put(stale news);
  void put(budget news);
  void put(market_stats news);
  void put(candle_list news);
  void put(account_summary news);
  /// An amount of 0 removes a level.
  void put(const book& change, bool is_snapshot);
  void forget(const topic& which);

  /// The doubt lasts until the next news of that channel.
  void doubt(const topic& channel) { doubted_.insert(channel); }

  [[nodiscard]] std::set<topic> take_doubted() { return std::exchange(doubted_, {}); }

  [[nodiscard]] bool empty() const noexcept { return unread_.empty(); }

  /// What has waited longest. It must not be empty.
  [[nodiscard]] event take();

  /// Whether a node has said that the exchange lacks this channel.
  [[nodiscard]] bool is_unknown(const topic& which) const { return unknown_.contains(which); }

private:
  struct levels {
    std::map<number, number, std::greater<>> bids;
    std::map<number, number> asks;
  };

  event& fresh_slot(topic which);

  /// By topic, by the pool of a budget, or the account: bounded by the subscriptions. A book gets its levels when it is
  /// taken.
  recent_map<std::variant<topic, std::string, std::monostate>, event> unread_{std::numeric_limits<std::size_t>::max()};
  std::map<topic, levels> books_;
  std::set<topic> unknown_;
  std::set<topic> doubted_;
};

} // namespace cafnode::strategy
