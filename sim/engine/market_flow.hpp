#pragma once

#include "runtime/base/rng.hpp"
#include "sim/engine/matching.hpp"

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace cafnode::sim {

/// The others on the exchange: indexes that walk at random around where they began, makers that keep a book around
/// them, and takers that trade against whatever rests, accounts' orders included. The same seed and the same times give
/// the same market.
class market_flow {
public:
  market_flow(const exchange_options& options, listings& floor, matching& engine);

  /// Does every tick that has come due, at most 50 per call: after a long pause the market does not race to catch up.
  void step(base::moment now);

  /// Draws no chance in a still market.
  void move(listing& at, const price_move& asked, base::moment now);

  /// Gives a new instrument its prices.
  void open(listing& added);

  /// Sets the mark of an expiring option to what it pays out, unless `move` holds the mark.
  void settle(listing& expiring) const;

private:
  struct quotes {
    std::map<numeric, std::unique_ptr<order>> bids;
    std::map<numeric, std::unique_ptr<order>> asks;
    std::vector<std::unique_ptr<order>> liquidity; // these three are set by `move`
    std::optional<numeric> mark;
    std::optional<numeric> index;
  };

  void tick(base::moment now);
  void walk();
  void price(listing& at) const;
  void price_in_turn(listing& at) const;
  /// How much further from the mark others quote.
  [[nodiscard]] numeric gap_of(const listing& at) const;
  void requote(listing& at, base::moment now);
  void drop_stale(std::map<numeric, std::unique_ptr<order>>& mine, numeric low, numeric high, base::moment now);
  void quote(listing& at, side of, numeric price, base::moment now);
  void add_liquidity(listing& at, side of, numeric price, numeric amount, base::moment now);
  void send_taker(listing& at, base::moment now);
  numeric size_for(const listing& at);

  base::rng& chance_of(const listing& at) { return at.what.index == "pepe" ? cheap_coin_chance_ : chance_; }

  exchange_options options_;
  listings& floor_;
  matching& engine_;
  base::rng chance_;
  base::rng cheap_coin_chance_; // apart, so that a seed gives the other markets the same with and without that coin
  base::time_point next_{};
  bool started_ = false;
  std::size_t ticks_ = 0;
  numeric btc_;
  numeric eth_;
  std::vector<quotes> quotes_;
};

} // namespace cafnode::sim
