#include "sim/dialects/binance/market_streams.hpp"

#include <array>

namespace cafnode::sim::binance {

namespace {

using feed = market_streams::feed;

constexpr std::array<market_streams::stream_type, 21> stream_types{{
    {"depth", feed::diffs, socket_kind::books, 250},
    {"depth@100ms", feed::diffs, socket_kind::books, 100},
    {"depth@250ms", feed::diffs, socket_kind::books, 250},
    {"depth@500ms", feed::diffs, socket_kind::books, 500},
    {"depth5", feed::top_levels, socket_kind::books, 250, 5},
    {"depth5@100ms", feed::top_levels, socket_kind::books, 100, 5},
    {"depth5@500ms", feed::top_levels, socket_kind::books, 500, 5},
    {"depth10", feed::top_levels, socket_kind::books, 250, 10},
    {"depth10@100ms", feed::top_levels, socket_kind::books, 100, 10},
    {"depth10@500ms", feed::top_levels, socket_kind::books, 500, 10},
    {"depth20", feed::top_levels, socket_kind::books, 250, 20},
    {"depth20@100ms", feed::top_levels, socket_kind::books, 100, 20},
    {"depth20@500ms", feed::top_levels, socket_kind::books, 500, 20},
    {"bookTicker", feed::best_prices, socket_kind::books, 0, 1},
    {"trade", feed::trades, socket_kind::books},
    {"aggTrade", feed::aggregate_trades, socket_kind::market},
    {"markPrice", feed::mark, socket_kind::market, 3'000},
    {"markPrice@1s", feed::mark, socket_kind::market, 1'000},
    {"ticker", feed::day, socket_kind::market, 2'000},
    {"kline_", feed::candles, socket_kind::market, 250},
    {"miniTicker", feed::short_day, socket_kind::market, 2'000},
}};

/// What follows the underscore of a stream of candles.
std::string_view interval_in(std::string_view name) {
  return name.substr(name.rfind('_') + 1);
}

} // namespace

market_streams::market_streams(host_services& host, backend& exchange) : host_{host}, exchange_{exchange} {
  exchange_.listen_to_books([this](const symbol_row& on, side of, numeric price, std::uint64_t book_id) {
    on_level(on, of, price, book_id);
  });
}

void market_streams::subscribe(const client& to, const std::string& name) {
  const session& state = session_of(to);
  for (const symbol_row& on : exchange_.symbols()) {
    const std::string head = lower_case(on.symbol) + "@";
    if (!name.starts_with(head))
      continue;
    std::string_view suffix = std::string_view{name}.substr(head.size());
    if (suffix.starts_with("kline_"))
      suffix = period_named(interval_in(name), intervals) != 0 ? "kline_" : "";
    const auto* type = std::ranges::find(stream_types, suffix, &stream_type::suffix);
    if (type == stream_types.end() || type->served_on != state.kind)
      return;
    stream& of = streams_.try_emplace(name, stream{.type = type, .on = &on, .sent_id = exchange_.market_of(on).book_id})
                     .first->second;
    (state.is_combined ? of.combined : of.raw).add(host_, to, name);
  }
}

void market_streams::unsubscribe(const client& from, const std::string& name) {
  if (const auto found = streams_.find(name); found != streams_.end()) {
    found->second.raw.remove(from);
    found->second.combined.remove(from);
  }
}

void market_streams::on_level(const symbol_row& on, side of, numeric price, std::uint64_t book_id) {
  for (auto& [name, each] : streams_) {
    if (each.on != &on)
      continue;
    if (each.first_id == 0)
      each.first_id = book_id;
    if (each.type->kind == feed::diffs)
      each.touched.emplace(of, price);
  }
}

void market_streams::publish() {
  const std::vector<trade> trades = exchange_.take_trades();
  const base::time_point now = host_.clock.now().steady;
  std::erase_if(streams_, [](const auto& each) { return each.second.raw.empty() && each.second.combined.empty(); });
  for (auto& [name, each] : streams_) {
    const feed kind = each.type->kind;
    if (each.due > now)
      continue;
    each.due = now + std::chrono::milliseconds{each.type->pace_ms};
    if (kind == feed::mark || kind == feed::day || kind == feed::short_day) {
      const market_state state = exchange_.market_of(*each.on);
      send(name, each,
           kind == feed::mark ? encode_mark_event(state) : encode_day_event(state, kind == feed::short_day));
    } else if (kind == feed::trades || kind == feed::aggregate_trades) {
      for (const trade& made : trades)
        if (made.on == each.on->number)
          send(name, each, encode_trade_event(exchange_.market_of(*each.on), made, kind == feed::aggregate_trades));
    } else if (kind == feed::candles) {
      const market_state state = exchange_.market_of(*each.on);
      for (const candle& bar : each.candles.advance(state.at, period_named(interval_in(name), intervals), state.at_ms))
        send(name, each, encode_kline_event(state, bar, interval_in(name)));
    } else if (each.first_id != 0) {
      publish_book(name, each);
    }
  }
}

void market_streams::publish_book(const std::string& name, stream& of) {
  const market_state state = exchange_.market_of(*of.on);
  const std::uint64_t first_id = std::exchange(of.first_id, 0);
  book_view levels = best_levels(state.at.book, of.type->depth);
  for (const auto& [which, price] : std::exchange(of.touched, {}))
    (which == side::buy ? levels.bids : levels.asks).push_back({price, state.at.book.amount_at(which, price)});
  if (of.type->kind != feed::best_prices)
    return send(name, of, encode_depth_event(state, levels, first_id, std::exchange(of.sent_id, state.book_id)));
  if (!changes_between(std::exchange(of.best, levels), levels).empty())
    send(name, of, encode_best_prices_event(state));
}

void market_streams::send(const std::string& name, const stream& of, const std::string& payload) {
  for (const subscriber_set* to : {&of.raw, &of.combined}) {
    if (to->empty())
      continue;
    const frame_text frame = to == &of.raw ? make_frame(payload) : combined_frame(name, payload);
    if (of.type->kind == feed::diffs)
      static_cast<void>(to->send_update(host_, frame)); // Binance's sequence never starts again
    else
      to->send(host_, frame);
  }
}

} // namespace cafnode::sim::binance
