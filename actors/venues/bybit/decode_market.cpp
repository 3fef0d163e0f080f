#include "actors/venues/bybit/decode_market.hpp"

namespace cafnode::bybit {

namespace {

constexpr key_set<5> book_keys{"book", 4, {"s", "b", "a", "u", "seq"}};
constexpr key_set<9> ticker_keys{"ticker",
                                 1,
                                 {"symbol", "bid1Price", "bid1Size", "ask1Price", "ask1Size", "lastPrice", "markPrice",
                                  "indexPrice", "usdIndexPrice"}};
constexpr key_set<6> trade_keys{"trade", 5, {"s", "S", "p", "v", "T", "seq"}};

/// ["price", "amount"], and perhaps more.
bool read_level(reader& in, venues::book_level& to) {
  if (!in.expect('[', "level"))
    return false;
  if (in.peek() != ']' && !read_exact(in, "price", to.price))
    return false;
  if (in.peek() == ']')
    return in.fail(fault_kind::wrong_shape, "has too few items", "level");
  if (!in.expect(',', "level") || !read_exact(in, "amount", to.amount))
    return false;
  to.change = to.amount.is_zero() ? venues::level_change::removed : venues::level_change::set;
  while (in.peek() == ',')
    if (!step_over(in) || !in.skip())
      return false;
  return in.expect(']', "level");
}

/// Levels as Bybit writes them, straight from the index. False where anything is different: the reader has not moved.
[[gnu::flatten]] bool read_plain_levels(reader& in, std::vector<venues::book_level>& to) {
  if (in.peek() != '[')
    return false;
  const char* const text = in.bytes();
  const reader::mark end = in.here() + in.marks_left().size();
  const auto number_at = [text](reader::mark at, base::decimal& value) {
    return text[at[0]] == '"' && parse_number({text + at[0] + 1, at[1] - at[0] - 2}, value);
  };
  for (reader::mark at = in.here() + 1; end - at >= 6; at += 6) { // [ price , amount ] and what follows
    base::decimal price;
    base::decimal amount;
    if (text[at[0]] != '[' || text[at[2]] != ',' || text[at[4]] != ']' || !number_at(at + 1, price) ||
        !number_at(at + 3, amount))
      break;
    auto& level = to.emplace_back();
    level.change = amount.is_zero() ? venues::level_change::removed : venues::level_change::set;
    level.price = price;
    level.amount = amount;
    if (text[at[5]] == ',')
      continue;
    if (text[at[5]] != ']')
      break;
    in.go_to(at + 6);
    return true;
  }
  to.clear();
  return false;
}

} // namespace

void ticker_data::apply_to(venues::ticker& whole) const {
  const std::array fields{&whole.best_bid, &whole.best_bid_amount, &whole.best_ask, &whole.best_ask_amount, &whole.last,
                          &whole.mark,     &whole.index,           &whole.index};
  for (std::size_t i = 0; i < fields.size(); ++i)
    *fields[i] = values[i].value_or(*fields[i]);
}

[[gnu::flatten]] bool read_book(reader& in, book_data& to) {
  to.bids.clear();
  to.asks.clear();
  to.sequence = 0;
  return in.walk(book_keys, [&](std::size_t key, std::string_view name) {
    if (key == 0)
      return in.text(name, to.instrument);
    if (key > 2)
      return in.whole(name, key == 3 ? to.update : to.sequence);
    auto& levels = key == 1 ? to.bids : to.asks;
    return read_plain_levels(in, levels) || in.each(name, [&] { return read_level(in, levels.emplace_back()); });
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
