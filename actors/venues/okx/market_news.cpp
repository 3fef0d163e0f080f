#include "actors/venues/okx/market_news.hpp"

#include "actors/venues/okx/encode.hpp"

#include <algorithm>

namespace cafnode::okx {

void market_news::send_request(bool subscribes, venues::request_id id, std::span<const std::string> names) {
  requested_at_.push_back(link_.now().steady);
  while (requested_at_.back() - requested_at_.front() > std::chrono::hours{1})
    requested_at_.pop_front();
  set_request_gap(requested_at_.size() < quick_requests_max ? std::chrono::seconds{} : slow_gap);
  link_.send(venues::first_lane, write_topics(subscribes ? "subscribe" : "unsubscribe", id, names));
}

std::string market_news::instrument_of(std::string_view name) const {
  const auto dot = name.find('.');
  return dot == std::string_view::npos ? std::string{} : std::string{name.substr(dot + 1)};
}

/// The mark price has a channel of its own.
std::vector<std::string> market_news::helpers_of(std::string_view name) const {
  if (link_.is_spot() || !name.starts_with("tickers."))
    return {};
  return {"mark-price." + instrument_of(name)};
}

std::string_view market_news::name_of(std::string_view channel, std::string_view instrument) {
  name_ = channel;
  if (!instrument.empty())
    (name_ += '.') += instrument;
  return name_;
}

void market_news::on_answer(const frame_head& head) {
  if (head.event == "error")
    answered(number_in(head.request), false, failure_of("a subscription", head.code.value_or(0), head.message).text);
  else
    confirmed(number_in(head.request), name_of(head.channel, head.instrument));
}

void market_news::tell(const decoded_frame& frame) {
  const auto& head = frame.head;
  auto* of = find(name_of(head.channel, head.instrument));
  if (of == nullptr)
    return link_.complain({fault_kind::foreign_channel, "not subscribed here: " + name_.substr(0, 100)});
  if (!of->flows())
    return;
  if (head.kind == channel_kind::book || head.kind == channel_kind::whole_book)
    return tell_book(*of, frame);
  if (head.kind == channel_kind::trades) {
    for (const auto& trade : frame.trades)
      link_.out().emit(trade);
    return;
  }
  if (head.kind != channel_kind::ticker && of->is_wanted)
    link_.out().emit(venues::raw_notification{name_, head.raw_data});
  if (head.kind == channel_kind::ticker || head.kind == channel_kind::mark)
    tell_ticker(*of, frame);
}

/// `seqId` stays while nothing changes, and may fall after OKX's maintenance: only `prevSeqId` makes the chain.
void market_news::tell_book(topic& of, const decoded_frame& frame) {
  const auto& book = frame.book;
  auto& feed = of.feed;
  const auto sequence = static_cast<std::uint64_t>(std::max<std::int64_t>(book.sequence, 0));
  const bool is_snapshot = frame.head.kind == channel_kind::whole_book || frame.head.action == "snapshot";
  if (!is_snapshot) {
    if (frame.head.action != "update") {
      link_.complain({fault_kind::unknown_word, name_.substr(0, 100) + ": is neither snapshot nor update"});
      return lose(frame.head);
    }
    const bool follows = feed.has_snapshot && static_cast<std::uint64_t>(book.previous) == feed.update;
    if (feed.has_snapshot && sequence == feed.update && (!follows || (book.bids.empty() && book.asks.empty())))
      return; // a repeat, or a sign of life
    if (awaits_snapshot(of))
      return;
    if (!follows)
      return lose(frame.head);
  }
  const auto previous = is_snapshot ? 0 : feed.change_id;
  feed.has_snapshot = true;
  feed.update = sequence;
  feed.change_id = std::max(sequence, previous + 1);
  link_.out().emit(
      venues::book_changed{of.instrument, is_snapshot, feed.change_id, previous, book.bids, book.asks, book.at_ms});
}

/// Spot has no mark price: that is its last price.
void market_news::tell_ticker(topic& of, const decoded_frame& frame) {
  if (frame.tickers.empty() || frame.tickers.back().instrument != of.instrument)
    return;
  of.feed = {.has_snapshot = true, .ticker = frame.tickers.back()};
  of.feed.ticker.instrument = {};
  const auto* prices = find(name_of("tickers", of.instrument));
  if (prices == nullptr || !prices->flows() || !prices->feed.has_snapshot)
    return;
  const auto* mark = find(name_of("mark-price", of.instrument));
  auto whole = prices->feed.ticker;
  whole.instrument = of.instrument;
  whole.quote_at_ms = whole.at_ms;
  if (!link_.is_spot())
    whole.mark_at_ms = mark != nullptr ? mark->feed.ticker.at_ms : 0;
  whole.at_ms = std::max(whole.at_ms, of.feed.ticker.at_ms);
  whole.mark = link_.is_spot() ? whole.last : mark != nullptr ? mark->feed.ticker.mark : base::numeric{};
  link_.out().emit(whole);
}

void market_news::on_unreadable(const frame_head& head, const venues::protocol_fault& fault) {
  if (!gives_up(std::string{name_of(head.channel, head.instrument)}, fault))
    lose(head);
}

void market_news::lose(const frame_head& head) {
  auto* of =
      head.kind == channel_kind::book && head.event.empty() ? find(name_of(head.channel, head.instrument)) : nullptr;
  if (of == nullptr || !of->flows())
    return;
  renew(*of);
  link_.out().emit(venues::book_gap{of->instrument});
}

} // namespace cafnode::okx
