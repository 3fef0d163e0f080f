#include "actors/venues/bybit/decode_market.hpp"

namespace cafnode::bybit {

namespace {

constexpr key_set<5> book_keys{"book", 4, {"s", "b", "a", "u", "seq"}};
constexpr key_set<9> ticker_keys{"ticker",
                                 1,
                                 {"symbol", "bid1Price", "bid1Size", "ask1Price", "ask1Size", "lastPrice", "markPrice",
                                  "indexPrice", "usdIndexPrice"}};
constexpr key_set<6> trade_keys{"trade", 5, {"s", "S", "p", "v", "T", "seq"}};

} // namespace

void ticker_data::apply_to(venues::ticker& whole) const {
  const std::array fields{&whole.best_bid, &whole.best_bid_amount, &whole.best_ask, &whole.best_ask_amount, &whole.last,
                          &whole.mark,     &whole.index,           &whole.index};
  for (std::size_t i = 0; i < fields.size(); ++i)
    *fields[i] = values[i].value_or(*fields[i]);
}

[[gnu::flatten]] bool read_book(reader& in, book_data& to) {
  to.sequence = 0;
  return in.walk(book_keys, [&](std::size_t key, std::string_view name) {
    if (key == 0)
      return in.text(name, to.instrument);
    if (key > 2)
      return in.whole(name, key == 3 ? to.update : to.sequence);
    return read_levels(in, name, key == 1 ? to.bids : to.asks);
  });
}

bool read_ticker(reader& in, ticker_data& to) {
  to = {};
  return in.walk(ticker_keys, [&](std::size_t key, std::string_view name) {
    if (key == 0)
      return in.text(name, to.instrument);
    auto& value = to.values[key - 1].emplace();
    return key <= 5 ? read_exact_or_blank(in, name, value) : read_rounded(in, name, value);
  });
}

bool read_row(reader& in, venues::public_trade& to) {
  return in.walk(trade_keys, [&](std::size_t key, std::string_view name) {
    switch (key) {
    case 0:
      return in.text(name, to.instrument);
    case 1:
      return read_side(in, name, to.taker);
    case 2:
      return read_exact(in, name, to.price);
    case 3:
      return read_exact(in, name, to.amount);
    case 4:
      return in.whole(name, to.at_ms);
    default:
      return in.whole(name, to.trade_seq);
    }
  });
}

} // namespace cafnode::bybit
