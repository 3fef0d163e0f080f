#include "sim/dialects/okx/public_streams.hpp"

#include "sim/dialects/okx/encode_market.hpp"
#include "sim/dialects/okx/json_text.hpp"

#include <fmt/format.h>

namespace cafnode::sim::okx {

namespace {

std::size_t depth_of(std::string_view channel) {
  return channel == "books" ? 400 : channel == "books5" ? 5 : channel == "bbo-tbt" ? 1 : 0;
}

std::chrono::milliseconds pace_of(std::string_view channel) {
  if (channel == "open-interest")
    return std::chrono::seconds{3};
  return std::chrono::milliseconds{channel == "bbo-tbt" ? 10 : channel == "funding-rate" ? 30'000 : 100};
}

frame_text market_frame(const subscription& wanted, std::string_view row, std::string_view more = {}) {
  return make_frame(fmt::format(R"({{"arg":{{{}}},{}"data":[{}]}})", wanted.members(), more, row));
}

/// 0 unless it is a channel of candles.
std::int64_t candle_span_of(std::string_view channel) {
  constexpr std::string_view head = "candle";
  return channel.starts_with(head) ? period_named(channel.substr(head.size()), bar_names) : 0;
}

} // namespace

const instrument_row* public_streams::source_of(const subscription& wanted) const {
  const std::string& name = wanted.channel;
  if (name == "index-tickers")
    return exchange_.find(wanted.filter.ids + "-SWAP");
  const instrument_row* on = exchange_.find(wanted.filter.ids);
  if (on != nullptr && name == "funding-rate")
    return on->type == "SWAP" ? on : nullptr;
  if (candle_span_of(name) != 0 || (on != nullptr && !on->is_spot() && name == "open-interest"))
    return on;
  return depth_of(name) > 0 || name == "trades" || name == "tickers" || name == "mark-price" ? on : nullptr;
}

void public_streams::subscribe(client& to, const subscription& wanted) {
  stream& of =
      streams_.try_emplace(wanted.name(), stream{wanted, source_of(wanted), depth_of(wanted.channel)}).first->second;
  if (of.subscribers.empty()) {
    of.book = best_levels(exchange_.listing_of(*of.on).book, of.depth);
    of.changes = changes_of(of);
    of.sequence = 1'000'000 + static_cast<std::int64_t>(of.changes);
    of.sent = host_.now().steady;
  }
  of.subscribers.add(host_, to, wanted.channel);
  if (wanted.channel != "trades" && candle_span_of(wanted.channel) == 0)
    deliver_market_data(host_, to, wanted.channel, snapshot_of(of));
}

void public_streams::unsubscribe(const client& from, const std::string& name) {
  if (const auto found = streams_.find(name); found != streams_.end())
    found->second.subscribers.remove(from);
}

void public_streams::publish() {
  const std::vector<trade> trades = exchange_.take_trades();
  std::erase_if(streams_, [](const auto& each) { return each.second.subscribers.empty(); });
  for (auto& [name, each] : streams_) {
    if (each.wanted.channel == "trades")
      publish_trades(each, trades);
    else if (each.due <= host_.clock.now().steady)
      candle_span_of(each.wanted.channel) != 0 ? publish_candles(each) : publish_changes(each);
  }
}

std::uint64_t public_streams::changes_of(const stream& of) {
  return exchange_.book_changes(*of.on) + (of.depth > 0 ? 0 : exchange_.listing_of(*of.on).changes);
}

frame_text public_streams::snapshot_of(const stream& of) {
  if (of.depth == 0)
    return market_frame(of.wanted, price_row(of));
  if (of.wanted.channel == "books")
    return book_frame(of, of.book, -1);
  const std::string more =
      fmt::format(R"({}"seqId":{})", of.depth == 1 ? "" : members_of({{"instId", of.on->id}}) + ",", of.sequence);
  return market_frame(of.wanted, encode_book(of.book, exchange_.listing_of(*of.on), now_ms(host_), more));
}

frame_text public_streams::book_frame(const stream& of, const book_view& levels, std::int64_t previous) {
  const std::string chain = fmt::format(R"("checksum":0,"prevSeqId":{},"seqId":{})", previous, of.sequence);
  return market_frame(of.wanted, encode_book(levels, exchange_.listing_of(*of.on), now_ms(host_), chain),
                      previous < 0 ? R"("action":"snapshot",)" : R"("action":"update",)");
}

std::string public_streams::price_row(const stream& of) {
  const instrument_row& on = *of.on;
  const listing& at = exchange_.listing_of(on);
  const std::int64_t now = now_ms(host_);
  if (of.wanted.channel == "tickers")
    return encode_ticker(on, at, now);
  if (of.wanted.channel == "mark-price")
    return object_of({{"instType", on.type}, {"instId", on.id}, {"markPx", at.mark}, {"ts", now}});
  if (of.wanted.channel == "index-tickers")
    return object_of({{"instId", on.family()}, {"idxPx", at.index}, {"ts", now}},
                     "high24h low24h open24h sodUtc0 sodUtc8");
  if (of.wanted.channel == "open-interest")
    return encode_open_interest(on, at, now);
  return encode_funding_rate(on, at, now, settings_of(host_).funding_every_ms);
}

void public_streams::publish_changes(stream& of) {
  const base::time_point now = host_.clock.now().steady;
  constexpr std::int64_t mark_idle_ms = 10'000; // OKX repeats an unchanged mark price so often
  const auto idle_ms = of.wanted.channel == "mark-price" ? mark_idle_ms : settings_of(host_).book_idle_ms;
  const bool is_idle = now - of.sent >= std::chrono::milliseconds{idle_ms};
  const std::uint64_t before = std::exchange(of.changes, changes_of(of));
  if (before == of.changes && !is_idle)
    return;
  const book_view had = std::exchange(of.book, best_levels(exchange_.listing_of(*of.on).book, of.depth));
  const book_view levels = changes_between(had, of.book);
  if (of.depth > 0 && levels.empty() && !is_idle)
    return;
  of.sent = now;
  of.due = now + pace_of(of.wanted.channel);
  send_update(of, levels, levels.empty() ? 0 : static_cast<std::int64_t>(of.changes - before));
}

/// After maintenance the sequence falls, and the chain holds all the same.
void public_streams::send_update(stream& of, const book_view& levels, std::int64_t steps) {
  const std::int64_t previous = std::exchange(of.sequence, of.sequence + steps);
  if (of.wanted.channel != "books")
    return of.subscribers.send(host_, snapshot_of(of));
  const fault_spec* gap = host_.faults.look(fault_type::gap, 0, "");
  if (gap == nullptr || gap->text("how", "") != "restart") {
    std::ignore = of.subscribers.send_update(host_, book_frame(of, levels, previous));
    return;
  }
  host_.faults.strike(fault_type::gap, 0, "");
  of.sequence = previous > 3 ? 3 : of.sequence;
  of.subscribers.send(host_, book_frame(of, levels, previous));
}

void public_streams::publish_trades(const stream& of, const std::vector<trade>& trades) {
  for (const trade& each : trades)
    if (each.on == of.on->number)
      of.subscribers.send(host_, market_frame(of.wanted, encode_trade(*of.on, each)));
}

void public_streams::publish_candles(stream& of) {
  const std::int64_t now = now_ms(host_);
  const std::int64_t span_ms = candle_span_of(of.wanted.channel);
  of.due = host_.clock.now().steady + std::chrono::seconds{1};
  for (const candle& bar : of.candles.advance(exchange_.listing_of(*of.on), span_ms, now))
    of.subscribers.send(host_, market_frame(of.wanted, encode_candle(*of.on, bar, bar.start_ms + span_ms <= now)));
}

} // namespace cafnode::sim::okx
