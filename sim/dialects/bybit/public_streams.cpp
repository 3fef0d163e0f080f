#include "sim/dialects/bybit/public_streams.hpp"

#include "sim/dialects/bybit/encode_account.hpp"
#include "sim/dialects/bybit/params.hpp"
#include "sim/host/delivery.hpp"

#include <fmt/format.h>

namespace cafnode::sim::bybit {

namespace {

/// Bybit's pace for each depth; zero for a depth that it does not have.
std::chrono::milliseconds pace_of(std::size_t depth) {
  return std::chrono::milliseconds{depth == 1 ? 10 : depth == 50 ? 20 : depth == 200 ? 100 : depth == 1'000 ? 200 : 0};
}

} // namespace

std::optional<public_streams::stream> public_streams::parse(category group, std::string_view name) const {
  const std::size_t dot = name.rfind('.');
  const symbol_row* on = dot == std::string_view::npos ? nullptr : exchange_.find(group, name.substr(dot + 1));
  if (on == nullptr)
    return std::nullopt;
  const std::string_view head = name.substr(0, dot);
  if (head == "tickers" || head == "publicTrade")
    return stream{head == "tickers" ? feed::ticker : feed::trades, on, std::string{name}};
  if (constexpr std::string_view kline = "kline.";
      head.starts_with(kline) && period_named(head.substr(kline.size()), intervals) != 0)
    return stream{
        .kind = feed::candles, .on = on, .name = std::string{name}, .interval = std::string{head.substr(kline.size())}};
  constexpr std::string_view book = "orderbook.";
  const auto depth =
      static_cast<std::size_t>(head.starts_with(book) ? read_integer(head.substr(book.size())).value_or(0) : 0);
  if (pace_of(depth).count() == 0)
    return std::nullopt;
  return stream{feed::book, on, std::string{name}, depth};
}

void public_streams::subscribe(client& to, const std::string& name) {
  const category group = session_of(to).group;
  stream& of = streams_.try_emplace({group, name}, *parse(group, name)).first->second;
  if (of.subscribers.empty()) {
    of.book = exchange_.book_of(*of.on, of.depth);
    of.seq = exchange_.book_seq(*of.on);
    of.update = std::max(of.update + 1, of.seq);
    of.sent = host_.now().steady;
    if (of.kind == feed::ticker)
      of.ticker = fields_of(exchange_.ticker_of(*of.on), group != category::spot);
  }
  of.subscribers.add(host_, to, name);
  if (of.kind == feed::book || of.kind == feed::ticker)
    deliver_market_data(host_, to, name,
                        of.kind == feed::book ? book_frame(of, "snapshot", of.book) : ticker_frame(of, {}));
}

void public_streams::unsubscribe(const client& from, const std::string& name) {
  if (const auto found = streams_.find({session_of(from).group, name}); found != streams_.end())
    found->second.subscribers.remove(from);
}

void public_streams::publish() {
  const std::vector<trade> trades = exchange_.take_trades();
  const base::time_point now = host_.clock.now().steady;
  std::erase_if(streams_, [](const auto& each) { return each.second.subscribers.empty(); });
  for (auto& [key, each] : streams_) {
    if (each.kind == feed::trades)
      publish_trades(each, trades);
    else if (each.due <= now && each.kind == feed::candles)
      publish_candles(each);
    else if (each.due <= now)
      each.kind == feed::book ? publish_book(each) : publish_ticker(each);
  }
}

frame_text public_streams::book_frame(const stream& of, std::string_view type, const book_view& levels) const {
  const std::int64_t now = now_ms(host_);
  const std::string data = encode_book(*of.on, levels, of.update, of.seq);
  if (of.depth == 1 || of.on->group == category::spot) // these have `ts` first
    return make_frame(
        fmt::format(R"({{"topic":"{}","ts":{},"type":"{}","data":{{{}}},"cts":{}}})", of.name, now, type, data, now));
  return make_frame(
      fmt::format(R"({{"topic":"{}","type":"{}","ts":{},"data":{{{}}},"cts":{}}})", of.name, type, now, data, now));
}

frame_text public_streams::ticker_frame(const stream& of, const ticker_fields& before) const {
  return make_frame(fmt::format(R"({{"topic":"{}","type":"{}","data":{},"cs":{},"ts":{}}})", of.name,
                                before.empty() ? "snapshot" : "delta", encode_ticker(*of.on, of.ticker, before),
                                exchange_.book_seq(*of.on), now_ms(host_)));
}

void public_streams::publish_book(stream& of) {
  const base::time_point now = host_.clock.now().steady;
  const bool repeats = of.depth == 1 && now - of.sent >= std::chrono::seconds{3};
  if (of.seq == exchange_.book_seq(*of.on) && !repeats)
    return;
  of.seq = exchange_.book_seq(*of.on);
  const book_view before = std::exchange(of.book, exchange_.book_of(*of.on, of.depth));
  const book_view changes = changes_between(before, of.book);
  if (changes.empty() && !repeats)
    return;
  of.sent = now;
  of.due = now + pace_of(of.depth);
  if (!changes.empty())
    of.update += static_cast<std::uint64_t>(host_.chance.between(1, settings_of(host_).book_u_step_max));
  if (of.depth == 1) // snapshots have no gaps, and must not use up a fault that is meant for a deeper book
    return of.subscribers.send(host_, book_frame(of, "snapshot", of.book));
  if (!of.subscribers.send_update(host_, book_frame(of, "delta", changes)))
    return;
  of.update = 1;
  of.subscribers.send(host_, book_frame(of, "snapshot", of.book));
}

void public_streams::publish_ticker(stream& of) {
  const bool is_spot = of.on->group == category::spot; // snapshots only
  of.due = host_.clock.now().steady + std::chrono::milliseconds{100};
  const ticker_fields before = std::exchange(of.ticker, fields_of(exchange_.ticker_of(*of.on), !is_spot));
  if (before != of.ticker)
    of.subscribers.send(host_, ticker_frame(of, is_spot ? ticker_fields{} : before));
}

void public_streams::publish_trades(const stream& of, const std::vector<trade>& trades) {
  constexpr std::array<std::string_view, 4> ticks{"PlusTick", "ZeroPlusTick", "MinusTick", "ZeroMinusTick"};
  std::string rows;
  for (const trade& each : trades)
    if (each.on == of.on->number)
      fmt::format_to(std::back_inserter(rows),
                     "{}"
                     R"({{"T":{},"s":"{}","S":"{}","v":"{}","p":"{}","L":"{}","i":"{}","BT":false,"seq":{}}})",
                     rows.empty() ? "" : ",", each.at_ms, of.on->symbol, each.direction == side::buy ? "Buy" : "Sell",
                     each.amount.to_string(), padded(each.price, of.on->tick),
                     ticks.at(static_cast<std::size_t>(each.tick_direction)), each.id, each.seq);
  if (!rows.empty())
    of.subscribers.send(host_, make_frame(fmt::format(R"({{"topic":"{}","type":"snapshot","ts":{},"data":[{}]}})",
                                                      of.name, now_ms(host_), rows)));
}

void public_streams::publish_candles(stream& of) {
  const std::int64_t now = now_ms(host_);
  of.due = host_.clock.now().steady + std::chrono::seconds{1};
  for (const candle& bar : of.candles.advance(exchange_.listing_of(*of.on), period_named(of.interval, intervals), now))
    of.subscribers.send(host_,
                        make_frame(fmt::format(R"({{"topic":"{}","type":"snapshot","ts":{},"data":[{}]}})", of.name,
                                               now, encode_kline_event(*of.on, bar, of.interval, now))));
}

} // namespace cafnode::sim::bybit
