#include "sim/engine/market_flow.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::sim {

namespace {

constexpr int ticks_max = 50;
const numeric cent = numeric::scaled(1, 2);
constexpr auto pepe_per_eth_price = numeric::scaled(2, 9); // 0.000006 where ether costs 3,000
constexpr auto cheap_lot = whole(1'000'000'000);           // in coins: a level of its book is beyond 64-bit fixed point

/// One step of a walk that is drawn back to where it began.
numeric walked(numeric now, numeric home, std::int64_t chance, std::int64_t volatility) {
  const auto pull = scale(home - now, 1, 2'000);
  const auto moved = now + scale(now, chance * volatility, 100'000) + pull;
  return std::max(floor_to(moved, cent), cent);
}

/// What an option is worth at its expiry, in the base coin.
numeric payout_of(const listing& option) {
  const auto inside = option.what.call ? option.index - option.what.strike : option.what.strike - option.index;
  return std::max(numeric{}, divide(inside, option.index));
}

} // namespace

market_flow::market_flow(const exchange_options& options, listings& floor, matching& engine)
    : options_{options},
      floor_{floor},
      engine_{engine},
      chance_{options.seed},
      cheap_coin_chance_{~options.seed},
      btc_{options.btc_price},
      eth_{options.eth_price},
      quotes_(floor.all().size()) {
  for (auto& each : floor_.all())
    price(*each);
}

void market_flow::step(base::moment now) {
  if (options_.market_tick_ms <= 0)
    return;
  const auto span = std::chrono::milliseconds{options_.market_tick_ms};
  if (!started_) {
    started_ = true;
    next_ = now.steady;
  }
  for (int done = 0; next_ <= now.steady; ++done) {
    if (done == ticks_max) {
      next_ = now.steady + span;
      return;
    }
    tick(now);
    next_ += span;
  }
}

void market_flow::move(listing& at, const price_move& asked, base::moment now) {
  auto& mine = quotes_[at.number];
  for (const auto& each : std::exchange(mine.liquidity, {}))
    engine_.cancel(*each, cancel_reason::none, now);
  if (asked.releases)
    mine.mark = mine.index = std::nullopt;
  if (asked.mark || asked.index) {
    mine.mark = asked.mark.value_or(at.mark);
    mine.index = asked.index.value_or(at.index);
  }
  at.has_gap = asked.has_gap;
  at.fails_stops = asked.fails_stops;
  at.funding_rate = asked.funding_rate.value_or(at.funding_rate);
  price(at);
  ++at.changes;
  if (options_.market_tick_ms > 0 && at.what.has_makers)
    requote(at, now);
  const auto tick = at.what.tick_at(at.mark);
  add_liquidity(at, side::buy, floor_to(at.mark, tick) - tick - gap_of(at), asked.liquidity, now);
  add_liquidity(at, side::sell, floor_to(at.mark, tick) + tick + gap_of(at), asked.liquidity, now);
  if (asked.last)
    engine_.print_trade(at, *asked.last, now);
}

/// `amount` is what rests after the orders that the price has passed are filled.
void market_flow::add_liquidity(listing& at, side of, numeric price, numeric amount, base::moment now) {
  if (amount.is_zero() || price <= numeric{})
    return;
  auto made = std::make_unique<order>();
  made->key = engine_.next_key();
  made->on = at.number;
  made->direction = of;
  made->price = price;
  made->amount = numeric::most();
  engine_.take(*made, price, now);
  made->amount = made->filled + ceil_to(amount, at.what.amount_step);
  engine_.rest(*made);
  quotes_[at.number].liquidity.push_back(std::move(made));
}

void market_flow::tick(base::moment now) {
  walk();
  ++ticks_;
  for (auto& each : floor_.all()) {
    if (each->is_delivered)
      continue;
    if (!each->what.has_makers) {
      price_in_turn(*each);
      continue;
    }
    price(*each);
    requote(*each, now);
    if (chance_of(*each).chance(options_.taker_percent, 100) && !each->has_gap)
      send_taker(*each, now);
  }
}

/// Each tick prices a share of a chain, so that its tickers come evenly. A ticker is due also if the mark is the same.
void market_flow::price_in_turn(listing& at) const {
  const auto turns = static_cast<std::size_t>(options_.chain_tick_ms / options_.market_tick_ms);
  if (turns == 0)
    return price(at);
  if ((ticks_ + at.number) % turns != 0)
    return;
  price(at);
  ++at.changes;
}

void market_flow::open(listing& added) {
  quotes_.resize(floor_.all().size());
  quotes_[added.number] = {};
  price(added);
  ++added.changes;
}

void market_flow::settle(listing& expiring) const {
  price(expiring);
  expiring.mark = quotes_[expiring.number].mark.value_or(payout_of(expiring));
}

void market_flow::walk() {
  btc_ = walked(btc_, options_.btc_price, chance_.between(-1, 1), options_.volatility);
  eth_ = walked(eth_, options_.eth_price, chance_.between(-1, 1), options_.volatility);
}

/// A future stands a little over its index; an option is worth what it would pay out plus a part for time.
void market_flow::price(listing& at) const {
  const auto before = at.mark;
  at.index = at.what.index.starts_with("btc") ? btc_
             : at.what.index == "pepe"        ? product(eth_, pepe_per_eth_price, base::rounding::nearest)
                                              : eth_;
  at.index = quotes_[at.number].index.value_or(at.index);
  at.mark = scale(at.index, (at.what.is_spread() ? 0 : 1'000'000) + at.what.basis_ppm, 1'000'000);
  if (at.what.kind == instrument_kind::option) {
    const auto distance = divide(absolute(at.index - at.what.strike), at.index);
    const auto time_value = std::max(numeric::scaled(2, 3), numeric::scaled(3, 2) - scale(distance, 1, 4));
    at.mark = payout_of(at) + time_value;
  }
  at.mark = quotes_[at.number].mark.value_or(at.mark);
  if (at.first_mark.is_zero())
    at.first_mark = at.mark;
  if (at.mark != before)
    ++at.changes;
}

numeric market_flow::gap_of(const listing& at) const {
  return at.has_gap ? ceil_to(scale(at.mark, 2 * options_.price_band_permille, 1'000), at.what.tick_at(at.mark))
                    : numeric{};
}

void market_flow::requote(listing& at, base::moment now) {
  const auto tick = at.what.tick_at(at.mark);
  const auto best_bid = floor_to(at.mark - tick, tick) - gap_of(at);
  const auto best_ask = best_bid + scale(tick + gap_of(at), 2, 1);
  const auto depth = scale(tick, options_.levels, 1);
  auto& mine = quotes_[at.number];
  drop_stale(mine.bids, std::max(tick, best_bid - depth), best_bid, now);
  drop_stale(mine.asks, best_ask, best_ask + depth, now);
  for (int level = 0; level < options_.levels; ++level) {
    const auto offset = scale(tick, level, 1);
    if (best_bid > offset && !mine.bids.contains(best_bid - offset))
      quote(at, side::buy, best_bid - offset, now);
    if (!mine.asks.contains(best_ask + offset))
      quote(at, side::sell, best_ask + offset, now);
  }
  // Somewhere a maker changes its mind, so that a still index has a moving book, too.
  auto& levels = chance_of(at).chance(1, 2) ? mine.bids : mine.asks;
  if (levels.empty())
    return;
  const auto chosen = std::next(levels.begin(), chance_of(at).between(0, static_cast<std::int64_t>(levels.size()) - 1));
  const auto of = chosen->second->direction;
  const auto where = chosen->first;
  engine_.cancel(*chosen->second, cancel_reason::none, now);
  levels.erase(chosen);
  quote(at, of, where, now);
}

void market_flow::drop_stale(std::map<numeric, std::unique_ptr<order>>& mine, numeric low, numeric high,
                             base::moment now) {
  for (auto each = mine.begin(); each != mine.end();) {
    const bool live = each->second->state == order_state::open;
    if (live && each->first >= low && each->first <= high) {
      ++each;
      continue;
    }
    if (live)
      engine_.cancel(*each->second, cancel_reason::none, now);
    each = mine.erase(each);
  }
}

void market_flow::quote(listing& at, side of, numeric price, base::moment now) {
  if (!price.is_multiple_of(at.what.tick_at(price)))
    return;
  auto made = std::make_unique<order>();
  made->key = engine_.next_key();
  made->on = at.number;
  made->direction = of;
  made->price = price;
  made->amount = size_for(at);
  engine_.take(*made, price, now);
  if (made->state != order_state::open)
    return;
  engine_.rest(*made);
  auto& mine = quotes_[at.number];
  (of == side::buy ? mine.bids : mine.asks)[price] = std::move(made);
}

void market_flow::send_taker(listing& at, base::moment now) {
  order taker;
  taker.key = engine_.next_key();
  taker.on = at.number;
  taker.direction = chance_of(at).chance(1, 2) ? side::buy : side::sell;
  taker.amount = std::max(at.what.min_amount, floor_to(scale(size_for(at), 1, 2), at.what.amount_step));
  engine_.take(taker,
               taker.direction == side::buy ? at.highest_price(options_.price_band_permille)
                                            : at.lowest_price(options_.price_band_permille),
               now);
}

numeric market_flow::size_for(const listing& at) {
  // Counted in a very fine step, a whole book would hold less than an ordinary order.
  const numeric lot = ceil_to(at.what.index == "pepe" ? divide(cheap_lot, at.what.multiplier) : numeric::scaled(1, 4),
                              at.what.amount_step);
  return scale(lot, chance_of(at).between(1, 500), 1);
}

} // namespace cafnode::sim
