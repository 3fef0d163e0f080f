#include "gateway/market/feed_item.hpp"

namespace cafnode::gateway {

namespace {

/// Items are large, and so are filled in their place.
market_update& add_update(std::vector<feed_item>& items, topic_kind kind, std::string_view name) {
  auto& added = items.emplace_back();
  added.name = {kind, std::string{name}};
  return added.update;
}

void fill_levels(std::vector<price_level>& to, const auto& changes) {
  to.reserve(changes.size());
  for (const auto& each : changes)
    to.push_back({each.price, each.change == venues::level_change::removed ? numeric{} : each.amount});
}

void add_book(std::vector<feed_item>& items, const venues::book_changed& book) {
  auto& update = add_update(items, topic_kind::book, book.instrument);
  fill_levels(update.levels.bids, book.bids);
  fill_levels(update.levels.asks, book.asks);
  update.is_snapshot = book.snapshot;
  update.change_id = book.change_id;
  update.at_ms = book.at_ms;
  update.bid_edge = book.bid_edge;
  update.ask_edge = book.ask_edge;
}

void add_ticker(std::vector<feed_item>& items, const venues::ticker& ticker, std::string_view frame) {
  auto& update = add_update(items, topic_kind::ticker, ticker.instrument);
  update.ticker = {
      ticker.best_bid, ticker.best_bid_amount, ticker.best_ask, ticker.best_ask_amount, ticker.last, ticker.mark,
      ticker.index};
  update.at_ms = ticker.at_ms;
  update.quote_at_ms = ticker.quote_at_ms.value_or(ticker.at_ms);
  update.mark_at_ms = ticker.mark_at_ms.value_or(ticker.at_ms);
  update.states_mark = ticker.states_mark;
  update.has_mark_stream = ticker.mark_at_ms.has_value();
  update.frame = std::string{frame};
}

void add_trade(std::vector<feed_item>& items, const venues::public_trade& trade, std::string_view frame) {
  if (items.empty() || items.back().name.kind != topic_kind::trades)
    items.push_back({.name = {topic_kind::trades, {}}, .update = {.at_ms = trade.at_ms, .frame = std::string{frame}}});
  items.back().name.name = trade.instrument;
  items.back().update.trades.push_back({trade.taker, trade.price, trade.amount, trade.trade_seq, trade.at_ms});
}

} // namespace

void add_feed_items(std::vector<feed_item>& items, const venues::event& happened, std::string_view frame,
                    base::moment now) {
  const auto first = static_cast<std::ptrdiff_t>(items.size());
  if (const auto* ticker = std::get_if<venues::ticker>(&happened)) {
    add_ticker(items, *ticker, frame);
  } else if (const auto* book = std::get_if<venues::book_changed>(&happened)) {
    add_book(items, *book);
  } else if (const auto* gap = std::get_if<venues::book_gap>(&happened)) {
    items.push_back({feed_item::kind::gap, {topic_kind::book, std::string{gap->instrument}}});
  } else if (const auto* trade = std::get_if<venues::public_trade>(&happened)) {
    add_trade(items, *trade, frame);
  } else if (const auto* other = std::get_if<venues::raw_notification>(&happened)) {
    add_update(items, topic_kind::other, other->channel).frame = frame;
  } else if (const auto* missing = std::get_if<venues::subscription_missing>(&happened)) {
    for (const auto& channel : missing->channels)
      items.push_back({feed_item::kind::missing, {topic_kind::other, channel}, {}, missing->why});
  }
  for (auto each = items.begin() + first; each != items.end(); ++each) {
    each->update.received = now.steady;
    each->update.received_ms = base::to_unix_ms(now.wall);
  }
}

} // namespace cafnode::gateway
