#include "clients/cpp/market_buffer.hpp"

#include <algorithm>

namespace cafnode::strategy {

namespace {

template<class Side>
void change_levels(Side& side, const std::vector<level>& changes) {
  for (const auto& [price, amount] : changes)
    if (amount.is_zero())
      side.erase(price);
    else
      side[price] = amount;
}

template<class Side>
std::vector<level> list_of(const Side& side) {
  std::vector<level> listed;
  listed.reserve(side.size());
  for (const auto& [price, amount] : side)
    listed.push_back({price, amount});
  return listed;
}

} // namespace

event& market_buffer::fresh_slot(topic which) {
  unknown_.erase(which);
  doubted_.erase(which);
  return unread_[std::move(which)];
}

void market_buffer::put(ticker news) {
  auto& slot = fresh_slot({market_channel::ticker, news.exchange, news.instrument});
  slot = std::move(news);
}

void market_buffer::put(trade_list news) {
  auto& slot = fresh_slot({market_channel::trades, news.exchange, news.instrument});
  if (const auto* unread = std::get_if<trade_list>(&slot)) {
    news.trades.insert(news.trades.begin(), unread->trades.begin(), unread->trades.end());
    news.missed += unread->missed;
  }
  if (news.trades.size() > trades_max) {
    news.missed += news.trades.size() - trades_max;
    news.trades.erase(news.trades.begin(), news.trades.end() - trades_max);
  }
  slot = std::move(news);
}

void market_buffer::put(stale news) {
  const topic which{news.channel, news.exchange, news.instrument, news.period};
  if (news.reason == "unknown_instrument")
    unknown_.insert(which);
  doubted_.erase(which);
  unread_[which] = std::move(news);
}

void market_buffer::put(budget news) {
  auto& slot = unread_[news.pool];
  slot = std::move(news);
}

void market_buffer::put(market_stats news) {
  auto& slot = fresh_slot({market_channel::stats, news.exchange, news.instrument});
  slot = std::move(news);
}

void market_buffer::put(candle_list news) {
  auto& slot = fresh_slot({market_channel::candles, news.exchange, news.instrument, news.period});
  auto& all = news.candles;
  if (const auto* unread = std::get_if<candle_list>(&slot))
    all.insert(all.end(), unread->candles.begin(), unread->candles.end());
  std::ranges::stable_sort(all, {}, &candle::start_ms); // the newer state of a candle comes first, and stays
  const auto is_same = [](const candle& one, const candle& other) { return one.start_ms == other.start_ms; };
  all.erase(std::unique(all.begin(), all.end(), is_same), all.end());
  if (all.size() > candles_max)
    all.erase(all.begin(), all.end() - candles_max);
  slot = std::move(news);
}

void market_buffer::put(account_summary news) {
  unread_[std::monostate{}] = std::move(news);
}

void market_buffer::put(const book& change, bool is_snapshot) {
  topic which{market_channel::book, change.exchange, change.instrument};
  auto& kept = books_[which];
  if (is_snapshot)
    kept = {};
  change_levels(kept.bids, change.bids);
  change_levels(kept.asks, change.asks);
  fresh_slot(std::move(which)) = book{change.exchange, change.instrument, change.at_ms, {}, {}, change.received_ms};
}

void market_buffer::forget(const topic& which) {
  unread_.erase(which);
  books_.erase(which);
  unknown_.erase(which);
  doubted_.erase(which);
}

event market_buffer::take() {
  auto [which, taken] = unread_.take_oldest();
  if (auto* whole = std::get_if<book>(&taken)) {
    const auto& kept = books_.at(std::get<topic>(which));
    whole->bids = list_of(kept.bids);
    whole->asks = list_of(kept.asks);
  }
  return std::move(taken);
}

} // namespace cafnode::strategy
