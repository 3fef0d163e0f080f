#include "actors/venues/bybit/market_news.hpp"

#include <algorithm>

namespace cafnode::bybit {

namespace {

/// A spot ticker has neither bid and ask nor a mark price: they are the top of the book, and the last price.
void tell_whole_ticker(connection& link, subscriptions& topics, const topic& of, std::int64_t at_ms) {
  auto whole = of.feed.ticker;
  whole.instrument = of.instrument;
  whole.at_ms = at_ms;
  if (link.category() == venues::bybit_category::spot) {
    whole.mark = whole.last;
    whole.mark_at_ms = of.feed.ticker.at_ms;
    if (const auto* book = topics.find("orderbook.1." + of.instrument); book != nullptr && book->feed.has_snapshot) {
      const auto& top = book->feed.ticker;
      whole.best_bid = top.best_bid;
      whole.best_bid_amount = top.best_bid_amount;
      whole.best_ask = top.best_ask;
      whole.best_ask_amount = top.best_ask_amount;
    }
  }
  link.out().emit(whole);
}

void take_top(std::span<const venues::book_level> levels, bool is_snapshot, base::numeric& price,
              base::numeric& amount) {
  const auto best = std::find_if(levels.begin(), levels.end(), [](const auto& one) { return !one.amount.is_zero(); });
  if (!is_snapshot && levels.empty())
    return;
  price = best == levels.end() ? base::numeric{} : best->price;
  amount = best == levels.end() ? base::numeric{} : best->amount;
}

void tell_book(connection& link, subscriptions& topics, topic& of, const decoded_frame& frame) {
  const auto& book = frame.book;
  auto& feed = of.feed;
  const bool is_snapshot = frame.head.type == "snapshot" || book.update == 1; // 1: Bybit's service has restarted
  if (!is_snapshot && (feed.has_snapshot ? book.update == feed.update : topics.awaits_snapshot(of)))
    return;
  if (!is_snapshot && (!feed.has_snapshot || book.update != feed.update + 1))
    return lose_market_news(link, topics, frame.head.topic);
  const auto previous = is_snapshot ? 0 : feed.change_id;
  feed.has_snapshot = true;
  feed.update = book.update;
  feed.change_id = std::max(book.sequence != 0 ? book.sequence : book.update, previous + 1);
  if (of.is_wanted)
    link.out().emit(venues::book_changed{of.instrument, is_snapshot, feed.change_id, previous, book.bids, book.asks,
                                         frame.head.at_ms});
  if (!of.serves_ticker)
    return;
  take_top(book.bids, is_snapshot, feed.ticker.best_bid, feed.ticker.best_bid_amount);
  take_top(book.asks, is_snapshot, feed.ticker.best_ask, feed.ticker.best_ask_amount);
  if (const auto* ticker = topics.find("tickers." + of.instrument);
      ticker != nullptr && ticker->flows() && ticker->feed.has_snapshot)
    tell_whole_ticker(link, topics, *ticker, frame.head.at_ms);
}

void tell_ticker(connection& link, subscriptions& topics, topic& of, const decoded_frame& frame) {
  if (frame.head.type == "snapshot")
    of.feed = {.has_snapshot = true};
  if (topics.awaits_snapshot(of))
    return;
  if (!of.feed.has_snapshot)
    return topics.renew(of);
  frame.ticker.apply_to(of.feed.ticker); // Bybit: a field that a delta leaves out has not changed
  of.feed.ticker.at_ms = frame.head.at_ms;
  tell_whole_ticker(link, topics, of, frame.head.at_ms);
}

} // namespace

void tell_market_news(connection& link, subscriptions& topics, const decoded_frame& frame) {
  const auto& head = frame.head;
  auto* of = topics.find(head.topic);
  if (of == nullptr)
    return link.complain(
        {fault_kind::foreign_channel, "not subscribed here: " + std::string{head.topic.substr(0, 100)}});
  if (!of->flows())
    return;
  if (head.kind == topic_kind::trades) {
    for (const auto& trade : frame.trades)
      link.out().emit(trade);
    return;
  }
  const bool is_book = head.kind == topic_kind::book;
  if (!is_book && head.kind != topic_kind::ticker)
    return link.out().emit(venues::raw_notification{head.topic, head.raw_data});
  const bool has_type = head.type == "delta" || head.type == "snapshot";
  if (has_type && (is_book ? frame.book.instrument : frame.ticker.instrument) == of->instrument)
    return is_book ? tell_book(link, topics, *of, frame) : tell_ticker(link, topics, *of, frame);
  link.complain({has_type ? fault_kind::wrong_shape : fault_kind::unknown_word,
                 std::string{head.topic.substr(0, 100)} +
                     (has_type ? ": speaks of another instrument" : ": is neither snapshot nor delta")});
  lose_market_news(link, topics, head.topic);
}

void lose_market_news(connection& link, subscriptions& topics, std::string_view name) {
  auto* of = topics.find(name);
  const auto kind = kind_of_topic(name);
  if (of == nullptr || !of->flows() || (kind != topic_kind::book && kind != topic_kind::ticker))
    return;
  topics.renew(*of);
  if (kind == topic_kind::book && of->is_wanted)
    link.out().emit(venues::book_gap{of->instrument});
}

} // namespace cafnode::bybit
