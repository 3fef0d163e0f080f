#include "gateway/market/feed_item.hpp"

namespace cafnode::gateway {

namespace {

book_levels levels_of(const venues::book_changed& change) {
  book_levels levels;
  for (auto [from, to] : {std::pair{change.bids, &levels.bids}, std::pair{change.asks, &levels.asks}}) {
    to->reserve(from.size());
    for (const auto& each : from)
      to->push_back({each.price, each.change == venues::level_change::removed ? numeric{} : each.amount});
  }
  return levels;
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
    items.push_back({.name = {topic_kind::ticker, std::string{ticker->instrument}},
                     .update = {.ticker = {ticker->best_bid, ticker->best_bid_amount, ticker->best_ask,
                                           ticker->best_ask_amount, ticker->last, ticker->mark, ticker->index},
                                .at_ms = ticker->at_ms,
                                .quote_at_ms = ticker->quote_at_ms.value_or(ticker->at_ms),
                                .mark_at_ms = ticker->mark_at_ms.value_or(ticker->at_ms),
                                .has_mark_stream = ticker->mark_at_ms.has_value(),
                                .frame = std::string{frame}}});
  } else if (const auto* book = std::get_if<venues::book_changed>(&happened)) {
    items.push_back({.name = {topic_kind::book, std::string{book->instrument}},
                     .update = {.levels = levels_of(*book),
                                .is_snapshot = book->snapshot,
                                .change_id = book->change_id,
                                .at_ms = book->at_ms,
                                .bid_edge = book->bid_edge,
                                .ask_edge = book->ask_edge}});
  } else if (const auto* gap = std::get_if<venues::book_gap>(&happened)) {
    items.push_back({feed_item::kind::gap, {topic_kind::book, std::string{gap->instrument}}});
  } else if (const auto* trade = std::get_if<venues::public_trade>(&happened)) {
    add_trade(items, *trade, frame);
  } else if (const auto* other = std::get_if<venues::raw_notification>(&happened)) {
    items.push_back(
        {.name = {topic_kind::other, std::string{other->channel}}, .update = {.frame = std::string{frame}}});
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
