#include "gateway/market/order_book.hpp"

#include <set>
#include <tuple>
#include <utility>

namespace cafnode::gateway {

namespace {

/// Leaves in `change` what it has really changed.
template<class Side>
void apply_to(Side& side, std::vector<price_level>& change) {
  auto done = change.begin();
  for (const auto& each : change) {
    const auto at = side.lower_bound(each.price);
    const bool existed = at != side.end() && at->first == each.price;
    const auto amount = std::max(each.amount, numeric{});
    if (amount == (existed ? at->second : numeric{}))
      continue;
    if (amount.is_zero())
      side.erase(at);
    else if (existed)
      at->second = amount;
    else
      side.emplace_hint(at, each.price, amount);
    *done++ = {each.price, amount, existed};
  }
  change.erase(done, change.end());
  while (side.size() > order_book::levels_max)
    change.push_back({side.extract(std::prev(side.end())).key(), {}, true});
}

template<class Side>
std::vector<price_level> with_removals(const Side& side, std::vector<price_level> whole) {
  std::set<numeric> kept;
  for (const auto& each : whole)
    kept.insert(each.price);
  for (const auto& [price, amount] : side)
    if (!kept.contains(price))
      whole.push_back({price, {}});
  return whole;
}

template<class Side>
std::vector<price_level> best_of(const Side& side, std::size_t depth) {
  std::vector<price_level> best;
  for (auto at = side.begin(); at != side.end() && (depth == 0 || best.size() < depth); ++at)
    best.push_back({at->first, at->second});
  return best;
}

template<class Side>
bool is_known_to(const Side& side, numeric edge, std::size_t depth) {
  if (edge.is_zero())
    return true;
  return side.size() >= depth &&
         !side.key_comp()(edge, std::next(side.begin(), static_cast<std::ptrdiff_t>(depth) - 1)->first);
}

template<class Side>
void merge_into(Side& side, const std::vector<price_level>& change) {
  for (const auto& each : change) {
    const auto at = side.try_emplace(each.price, each).first;
    at->second.amount = each.amount;
    if (!at->second.existed && each.amount.is_zero())
      side.erase(at);
  }
}

template<class Side>
std::vector<price_level> take_all(Side& side) {
  std::vector<price_level> all;
  all.reserve(side.size());
  for (const auto& [price, level] : std::exchange(side, {}))
    all.push_back(level);
  return all;
}

} // namespace

book_levels order_book::apply(book_levels change) {
  apply_to(bids_, change.bids);
  apply_to(asks_, change.asks);
  return change;
}

book_levels order_book::replace(const book_levels& whole) {
  return apply({with_removals(bids_, whole.bids), with_removals(asks_, whole.asks)});
}

book_levels order_book::top(std::size_t depth) const {
  return {best_of(bids_, depth), best_of(asks_, depth)};
}

best_prices order_book::best() const {
  best_prices found;
  if (!bids_.empty())
    std::tie(found.bid, found.bid_amount) = *bids_.begin();
  if (!asks_.empty())
    std::tie(found.ask, found.ask_amount) = *asks_.begin();
  return found;
}

void order_book::set_edges(numeric bid_edge, numeric ask_edge) noexcept {
  bid_edge_ = bid_edge;
  ask_edge_ = ask_edge;
}

bool order_book::knows_best(std::size_t depth) const {
  return is_known_to(bids_, bid_edge_, depth) && is_known_to(asks_, ask_edge_, depth);
}

void merged_changes::add(const book_levels& change) {
  merge_into(bids_, change.bids);
  merge_into(asks_, change.asks);
}

book_levels merged_changes::take() {
  return {take_all(bids_), take_all(asks_)};
}

} // namespace cafnode::gateway
