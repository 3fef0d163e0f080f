#include "actors/venues/binance/decode_market.hpp"

#include "actors/venues/binance/decode_answer.hpp"

#include <array>

namespace cafnode::binance {

namespace {

using namespace venues::rest::fields;

constexpr key_set<2> stream_keys{"frame", 0, {"stream", "data"}};
constexpr key_set<6> depth_keys{"depth", 5, {"b", "a", "u", "s", "pu", "E"}};
constexpr key_set<4> snapshot_keys{"depth", 3, {"bids", "asks", "lastUpdateId", "E"}};
constexpr key_set<6> public_trade_keys{"trade", 6, {"s", "p", "q", "m", "a", "T"}};
constexpr key_set<3> last_price_keys{"ticker", 3, {"s", "E", "c"}};
constexpr key_set<4> mark_price_keys{"markPrice", 3, {"s", "E", "p", "i"}};
constexpr key_set<6> best_price_keys{"bookTicker", 6, {"s", "E", "b", "B", "a", "A"}};
constexpr key_set<4> rest_best_price_keys{"bookTicker", 4, {"bidPrice", "bidQty", "askPrice", "askQty"}};
constexpr key_set<1> rest_last_price_keys{"ticker", 1, {"lastPrice"}};
constexpr key_set<1> exchange_keys{"exchangeInfo", 1, {"symbols"}};
constexpr key_set<8> symbol_keys{
    "symbol",
    3,
    {"symbol", "status", "filters", "contractType", "marginAsset", "deliveryDate", "baseAsset", "quoteAsset"}};
constexpr key_set<7> filter_keys{
    "filter", 1, {"filterType", "tickSize", "minQty", "stepSize", "notional", "maxQty", "minPrice"}};

base::numeric& best_price_field(venues::ticker& of, std::size_t index) {
  return *std::array{&of.best_bid, &of.best_bid_amount, &of.best_ask, &of.best_ask_amount}[index];
}

bool read_depth(reader& in, stream_frame& to) {
  auto& depth = to.depth;
  depth.at_ms = 0;
  return in.walk(depth_keys, [&](std::size_t key, std::string_view name) {
    return key < 2    ? read_levels(in, name, key == 0 ? depth.bids : depth.asks)
           : key == 3 ? read_word(in, name, to.instrument)
           : key == 5 ? in.whole(name, depth.at_ms)
                      : in.whole(name, key == 2 ? depth.last_id : depth.previous_id);
  });
}

bool read_public_trade(reader& in, stream_frame& to) {
  auto& trade = to.trade;
  bool buyer_made = false;
  const bool is_read = in.walk(public_trade_keys, [&](std::size_t key, std::string_view name) {
    return key == 0   ? read_word(in, name, to.instrument)
           : key < 3  ? read_exact(in, name, key == 1 ? trade.price : trade.amount)
           : key == 3 ? in.flag(name, buyer_made)
           : key == 4 ? in.whole(name, trade.trade_seq)
                      : in.whole(name, trade.at_ms);
  });
  trade.instrument = to.instrument;
  trade.taker = buyer_made ? venues::side::sell : venues::side::buy;
  return is_read;
}

/// The keys are the symbol, the time, and then those that `field` has a place for.
template<std::size_t N, class Field>
bool read_prices(reader& in, const key_set<N>& keys, stream_frame& to, Field field) {
  to.prices = {};
  return in.walk(keys, [&](std::size_t key, std::string_view name) {
    return key == 0   ? read_word(in, name, to.instrument)
           : key == 1 ? in.whole(name, to.prices.at_ms)
                      : read_rounded(in, name, field(to.prices, key - 2));
  });
}

[[gnu::noinline]] bool read_other_data(reader& in, stream_frame& to) {
  const auto last = [](venues::ticker& of, std::size_t) -> base::numeric& { return of.last; };
  const auto mark = [](venues::ticker& of, std::size_t at) -> base::numeric& { return at == 0 ? of.mark : of.index; };
  const auto begin = in.here();
  if (const bool is_read = in.raw(to.raw_data); !is_read || to.kind == stream_kind::other)
    return is_read;
  in.go_to(begin);
  return to.kind == stream_kind::trades       ? read_public_trade(in, to)
         : to.kind == stream_kind::last_price ? read_prices(in, last_price_keys, to, last)
         : to.kind == stream_kind::mark_price ? read_prices(in, mark_price_keys, to, mark)
                                              : read_prices(in, best_price_keys, to, best_price_field);
}

bool read_data(reader& in, stream_frame& to) {
  return to.kind == stream_kind::depth ? read_depth(in, to) : read_other_data(in, to);
}

/// MARKET_LOT_SIZE has the same keys as LOT_SIZE, and the type may come last.
bool read_filter(reader& in, venues::instrument_rules& to) {
  std::string_view type;
  std::string_view too_fine;
  std::array<base::numeric, 7> values{};
  const bool is_read = in.walk(filter_keys, [&](std::size_t key, std::string_view name) {
    if (key == 0 || !is_too_fine(in))
      return key == 0 ? read_word(in, name, type) : read_exact(in, name, values[key]);
    too_fine = name;
    return true;
  });
  if (type == "PRICE_FILTER") {
    to.tick = values[1];
    to.price_min = values[6];
  } else if (type == "LOT_SIZE") {
    to.amount_min = values[2];
    to.amount_step = to.contract = values[3];
    to.amount_max = values[5];
  } else if (type == "MARKET_LOT_SIZE") {
    to.market_amount_max = values[5];
    return is_read;
  } else if (type == "MIN_NOTIONAL") {
    to.value_min = values[4];
  } else {
    return is_read;
  }
  if (!too_fine.empty())
    to.unusable = "its " + std::string{too_fine} + " has more than 18 decimal places";
  return is_read;
}

bool read_symbol(reader& in, venues::instrument_rules& rules) {
  std::array<std::string_view, 8> words{};
  const bool is_read = in.walk(symbol_keys, [&](std::size_t key, std::string_view name) {
    if (key == 2)
      return in.each(name, [&] { return read_filter(in, rules); });
    return key == 5 ? read_whole(in, name, rules.expires_ms) : read_word(in, name, words[key]);
  });
  const auto status = words[1];
  rules.name = words[0];
  if (!rules.unusable.empty())
    rules.unusable.insert(0, rules.name.substr(0, 64) + " cannot be traded: ");
  rules.kind = "future";
  rules.currency = rules.settlement_currency = words[4];
  rules.base_currency = words[6];
  rules.quote_currency = words[7];
  constexpr std::int64_t year_2100_ms =
      4'102'444'800'000; // perpetuals have a date in that year, until they are delisted
  rules.expires_ms = rules.expires_ms >= year_2100_ms ? 0 : rules.expires_ms;
  rules.state = status == "TRADING"                          ? venues::instrument_state::open
                : status == "CLOSE" || status == "DELIVERED" ? venues::instrument_state::over
                                                             : venues::instrument_state::paused;
  return is_read;
}

} // namespace

stream_kind kind_of_stream(std::string_view name) noexcept {
  std::size_t at = 0;
  while (at < name.size() && name[at] != '@')
    ++at;
  const auto rest = at == 0 || name.front() == '!' ? std::string_view{} : name.substr(at);
  return rest.starts_with("@depth@") || rest == "@depth"   ? stream_kind::depth
         : rest == "@bookTicker"                           ? stream_kind::best_prices
         : rest == "@aggTrade"                             ? stream_kind::trades
         : rest == "@ticker"                               ? stream_kind::last_price
         : rest == "@markPrice@1s" || rest == "@markPrice" ? stream_kind::mark_price
                                                           : stream_kind::other;
}

[[gnu::flatten]] bool read_stream_frame(reader& in, stream_frame& to) {
  to.stream = {};
  reader::mark data = nullptr;
  bool is_data_read = false;
  const bool is_read = in.walk(stream_keys, [&](std::size_t key, std::string_view name) {
    if (key == 1) {
      data = in.here();
      is_data_read = !to.stream.empty();
      return !is_data_read || read_data(in, to);
    }
    const bool has_name = read_word(in, name, to.stream);
    to.kind = kind_of_stream(to.stream);
    return has_name;
  });
  if (!is_read || !is_whole(in))
    return false;
  if (is_data_read || to.stream.empty())
    return true;
  if (data == nullptr)
    return in.fail(fault_kind::wrong_shape, "is not there", "data", to.stream);
  in.go_to(data);
  return read_data(in, to);
}

bool read_snapshot(reader& in, depth_data& to) {
  return in.walk(snapshot_keys, [&](std::size_t key, std::string_view name) {
    return key < 2    ? read_levels(in, name, key == 0 ? to.bids : to.asks)
           : key == 2 ? in.whole(name, to.last_id)
                      : in.whole(name, to.at_ms);
  });
}

bool read_rest_prices(reader& in, stream_kind kind, venues::ticker& to) {
  if (kind == stream_kind::last_price)
    return in.walk(rest_last_price_keys,
                   [&](std::size_t, std::string_view name) { return read_rounded(in, name, to.last); });
  return in.walk(rest_best_price_keys, [&](std::size_t key, std::string_view name) {
    return read_rounded(in, name, best_price_field(to, key));
  });
}

bool read_instruments(reader& in, std::vector<venues::instrument_rules>& to) {
  return in.walk(exchange_keys, [&](std::size_t, std::string_view name) {
    return in.records(name, to, [&in](venues::instrument_rules& row) { return read_symbol(in, row); });
  });
}

} // namespace cafnode::binance
