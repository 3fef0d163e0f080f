#include "actors/pool/topology/layout_search.hpp"

#include "runtime/base/rng.hpp"

#include <algorithm>
#include <tuple>

namespace cafnode::pool {

std::int64_t layout_search::price_of(std::size_t pool, std::size_t node, std::int64_t number) const {
  return latencies_[pool][node] + (number > problem_->pools[pool].sites[node].now ? problem_->gain_min_us : 0);
}

std::int64_t layout_search::price_of(const connection_layout& layout, const layout_move& move) const {
  return price_of(move.pool, move.to, layout.count(move.pool, move.to) + 1) -
         price_of(move.pool, move.from, layout.count(move.pool, move.from));
}

std::int64_t layout_search::latency_sum_us(const connection_layout& layout) const {
  std::int64_t sum = 0;
  for (std::size_t pool = 0; pool < latencies_.size(); ++pool)
    for (std::size_t node = 0; node < latencies_[pool].size(); ++node)
      sum += layout.count(pool, node) * latencies_[pool][node];
  return sum;
}

std::int64_t layout_search::cost_us(const connection_layout& layout) const {
  std::int64_t moved = 0;
  for (std::size_t pool = 0; pool < latencies_.size(); ++pool)
    for (std::size_t node = 0; node < latencies_[pool].size(); ++node)
      moved += std::max<std::int64_t>(0, layout.count(pool, node) - problem_->pools[pool].sites[node].now);
  return latency_sum_us(layout) + moved * problem_->gain_min_us;
}

std::optional<connection_layout> layout_search::deal(std::size_t variant) const {
  const auto& pools = problem_->pools;
  connection_layout layout{*problem_};
  for (std::size_t pool = 0; pool < pools.size(); ++pool)
    for (std::size_t node = 0; node < problem_->nodes.size(); ++node)
      layout.add(pool, node, pools[pool].sites[node].pinned);
  for (std::size_t each = 0; each < pools.size(); ++each)
    if (!deal_pool(layout, (variant + each) % pools.size(), variant))
      return std::nullopt;
  return rebalance(layout) ? std::optional{std::move(layout)} : std::nullopt;
}

bool layout_search::deal_pool(connection_layout& layout, std::size_t pool, std::size_t variant) const {
  base::rng chance{variant * problem_->pools.size() + pool};
  std::vector<std::int64_t> drawn(problem_->nodes.size());
  if (variant >= problem_->pools.size())
    std::ranges::generate(drawn, [&chance] { return chance.between(0, 2); });
  const auto rank = [&](std::size_t node) {
    return std::tuple{layout.crowding(pool, node), drawn[node], price_of(pool, node, layout.count(pool, node) + 1)};
  };
  std::size_t left = 0;
  for (const auto& each : problem_->pools[pool].sites)
    left += each.now - each.pinned;
  for (; left > 0; --left) {
    std::optional<std::size_t> best;
    for (std::size_t node = 0; node < problem_->nodes.size(); ++node)
      if ((!best || rank(node) < rank(*best)) && layout.has_room(pool, node))
        best = node;
    if (!best)
      return false;
    layout.add(pool, *best, 1);
  }
  return true;
}

/// False: it does not come to rest.
bool layout_search::rebalance(connection_layout& layout) const {
  constexpr int moves_max = 1'000;
  for (int moves = 0; moves < moves_max; ++moves) {
    std::optional<layout_move> next;
    for (std::size_t pool = 0; !next && pool < problem_->pools.size(); ++pool)
      next = layout.balancing_move(pool);
    if (!next)
      return true;
    layout.apply(*next);
  }
  return false;
}

/// Also those that another move would have to make room for.
std::vector<layout_search::priced_move> layout_search::moves_by_price(const connection_layout& layout) const {
  std::vector<priced_move> all;
  for (std::size_t pool = 0; pool < problem_->pools.size(); ++pool) {
    const auto& sites = problem_->pools[pool].sites;
    for (std::size_t from = 0; from < sites.size(); ++from)
      for (std::size_t to = 0; layout.count(pool, from) > sites[from].pinned && to < sites.size(); ++to)
        if (const layout_move move{pool, from, to}; to != from && sites[to].room != 0)
          all.emplace_back(price_of(layout, move), move);
  }
  std::ranges::stable_sort(all, {}, &priced_move::first);
  return all;
}

/// One after the other. False: the layout is as it was.
bool layout_search::try_moves(connection_layout& layout, std::initializer_list<layout_move> moves) const {
  std::int64_t change = 0;
  bool is_allowed = true;
  for (const auto& each : moves) {
    is_allowed = is_allowed && layout.is_possible(each);
    change += price_of(layout, each);
    layout.apply(each);
  }
  const auto pools = problem_->pools.size();
  for (std::size_t each = 0; is_allowed && change < 0 && each < pools; ++each)
    is_allowed = !layout.balancing_move((moves.begin()->pool + each) % pools);
  if (is_allowed && change < 0)
    return true;
  for (const auto& each : moves)
    layout.apply({each.pool, each.to, each.from});
  return false;
}

bool layout_search::improve_once(connection_layout& layout, std::size_t& tries_left) const {
  const auto all = moves_by_price(layout);
  tries_left -= std::min(tries_left, all.size() / 4 + 1);
  for (auto first = all.begin(); first != all.end() && first->first < 0 && tries_left > 0; ++first, --tries_left)
    if (try_moves(layout, {first->second}))
      return true;
  for (auto first = all.begin(); first != all.end() && first->first < 0; ++first)
    for (auto second = first; second != all.end() && first->first + second->first < 0 && tries_left > 0; ++second) {
      --tries_left;
      if (layout.is_possible(first->second) ? try_moves(layout, {first->second, second->second})
                                            : try_moves(layout, {second->second, first->second}))
        return true;
    }
  return false;
}

std::size_t layout_search::improve(connection_layout& layout, std::size_t tries_max) const {
  auto tries_left = tries_max;
  while (tries_left > 0 && improve_once(layout, tries_left))
    continue;
  return tries_max - tries_left;
}

} // namespace cafnode::pool
