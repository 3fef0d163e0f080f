#include "sim/engine/listing.hpp"

#include <algorithm>

namespace cafnode::sim {

namespace {

constexpr std::int64_t minute_ms = 60'000;
constexpr std::size_t candles_max = 1'440;

/// Both measures of a trade's size: {base coin, quote currency}.
std::pair<numeric, numeric> sizes_of(const instrument& what, const trade& made) {
  const numeric size = multiply(made.amount, what.multiplier);
  if (what.style == pay_style::inverse)
    return {divide(size, made.price), size};
  return {size, multiply(size, made.price)};
}

} // namespace

numeric listing::lowest_price(std::int64_t band_permille) const {
  if (what.kind == instrument_kind::option)
    return what.tick;
  if (what.is_spread())
    return floor_to(mark, what.tick) - floor_to(scale(index, band_permille, 1'000), what.tick);
  return std::max(what.tick, floor_to(scale(mark, 1'000 - band_permille, 1'000), what.tick));
}

numeric listing::highest_price(std::int64_t band_permille) const {
  if (what.kind == instrument_kind::option)
    return ceil_to(scale(mark, 3, 2) + numeric::scaled(2, 2),
                   what.tick_steps.empty() ? what.tick : what.tick_steps.back().tick);
  if (what.is_spread())
    return ceil_to(mark, what.tick) + ceil_to(scale(index, band_permille, 1'000), what.tick);
  return ceil_to(scale(mark, 1'000 + band_permille, 1'000), what.tick);
}

numeric listing::price_of(trigger_source source) const {
  if (source == trigger_source::last_price)
    return last.is_zero() ? first_mark : last;
  return source == trigger_source::mark_price ? mark : index;
}

std::vector<candle> listing::candles_of(std::int64_t span_ms, std::int64_t from_ms, std::int64_t to_ms) const {
  std::vector<candle> bars;
  for (const auto& minute : candles) {
    const auto start = minute.start_ms - minute.start_ms % span_ms;
    if (start < from_ms || start > to_ms)
      continue;
    if (bars.empty() || bars.back().start_ms != start)
      bars.push_back({start, minute.open, minute.high, minute.low, {}, {}, {}});
    auto& bar = bars.back();
    bar.high = std::max(bar.high, minute.high);
    bar.low = std::min(bar.low, minute.low);
    bar.close = minute.close;
    bar.volume += minute.volume;
    bar.cost += minute.cost;
    bar.trades += minute.trades;
  }
  return bars;
}

void listing::record(const trade& made) {
  trades.add(made);
  const auto start = made.at_ms - made.at_ms % minute_ms;
  if (candles.empty() || candles.back().start_ms != start)
    candles.push_back({start, made.price, made.price, made.price, made.price, {}, {}});
  while (candles.size() > candles_max)
    candles.pop_front();
  auto& bar = candles.back();
  bar.high = std::max(bar.high, made.price);
  bar.low = std::min(bar.low, made.price);
  bar.close = made.price;
  const auto [coins, cost] = sizes_of(what, made);
  bar.volume += coins;
  bar.cost += cost;
  ++bar.trades;
  last = made.price;
  ++changes;
}

listings::listings(std::vector<instrument> instruments, const exchange_options& options)
    : tape_max_{options.tape_max}, chain_tape_max_{options.chain_tape_max} {
  for (auto& each : instruments)
    put(all_.size(), std::move(each));
}

listing& listings::put(std::size_t number, instrument listed) {
  if (number == all_.size()) {
    all_.emplace_back();
    instruments_.emplace_back();
  } else {
    by_name_.erase(instruments_[number].name);
  }
  const bool is_of_chain = listed.kind == instrument_kind::option && !listed.has_makers;
  all_[number] = std::make_unique<listing>(listed, number, is_of_chain ? chain_tape_max_ : tape_max_);
  by_name_.emplace(listed.name, number);
  if (listed.style != pay_style::spot && !listed.is_spread())
    all_[number]->open_interest = listed.max_amount; // what the others hold
  instruments_[number] = std::move(listed);
  return *all_[number];
}

const listing* listings::find(std::string_view name) const {
  const auto found = by_name_.find(name);
  return found == by_name_.end() ? nullptr : all_[found->second].get();
}

listing* listings::find(std::string_view name) {
  const auto found = by_name_.find(name);
  return found == by_name_.end() ? nullptr : all_[found->second].get();
}

std::vector<numeric> listings::marks() const {
  std::vector<numeric> prices;
  prices.reserve(all_.size());
  for (const auto& each : all_)
    prices.push_back(each->mark);
  return prices;
}

} // namespace cafnode::sim
