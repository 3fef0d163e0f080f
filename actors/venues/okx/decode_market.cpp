#include "actors/venues/okx/decode_market.hpp"

#include <array>

namespace cafnode::okx {

namespace {

constexpr key_set<5> book_keys{"book", 3, {"bids", "asks", "ts", "seqId", "prevSeqId"}};
constexpr key_set<8> ticker_keys{"ticker", 2, {"instId", "ts", "bidPx", "bidSz", "askPx", "askSz", "last", "markPx"}};
constexpr key_set<6> trade_keys{"trade", 6, {"instId", "side", "px", "sz", "ts", "tradeId"}};

bool read_sequence(reader& in, std::string_view key, std::int64_t& to) {
  return venues::parse_plain_whole(in.token(), to) ? step_over(in) : in.whole(key, to);
}

} // namespace

[[gnu::flatten]] bool read_book(reader& in, book_data& to) {
  to.sequence = 0;
  to.previous = -1;
  to.at_ms = 0;
  const auto read = [&](std::size_t key, std::string_view name) {
    if (key < 2)
      return read_levels(in, name, key == 0 ? to.bids : to.asks);
    return key == 2 ? read_whole(in, name, to.at_ms) : read_sequence(in, name, key == 3 ? to.sequence : to.previous);
  };
  if (!in.expect('[', "data"))
    return false;
  if (in.peek() == ']')
    return in.fail(fault_kind::wrong_shape, "is empty", "data");
  return in.walk(book_keys, read) &&
         (in.peek() == ',' ? in.fail(fault_kind::wrong_shape, "has several books", "data") : in.expect(']', "data"));
}

bool read_row(reader& in, venues::ticker& to) {
  const std::array prices{&to.best_bid, &to.best_bid_amount, &to.best_ask, &to.best_ask_amount, &to.last};
  return in.walk(ticker_keys, [&](std::size_t key, std::string_view name) {
    if (key < 2)
      return key == 0 ? in.text(name, to.instrument) : read_whole(in, name, to.at_ms);
    return key == 7 ? read_rounded(in, name, to.mark) : read_exact_or_blank(in, name, *prices[key - 2]);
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
      return read_whole(in, name, to.at_ms);
    default:
      to.trade_seq = number_in(quoted(in));
      return true;
    }
  });
}

} // namespace cafnode::okx
