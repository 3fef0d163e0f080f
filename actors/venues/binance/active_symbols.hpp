#pragma once

#include "actors/venues/listing_state.hpp"
#include "actors/venues/machine.hpp"
#include "actors/venues/order.hpp"
#include "runtime/base/time.hpp"

#include <chrono>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>

namespace cafnode::binance {

/// The symbols in which the account has orders, or may have some that no list shows yet. Binance cancels by symbol
/// only: a mass cancel and the countdown must name each.
class active_symbols {
public:
  /// For so long an order may be there unseen, and news of one that has ended may still come.
  static constexpr std::chrono::seconds doubt_lasts{70};
  static constexpr std::size_t symbols_max = 2048;
  static constexpr std::size_t orders_max = 8192; // of one symbol

  /// `keeps_orders`: a symbol stays active for as long as it has orders, and not only while they are young.
  active_symbols(bool keeps_orders, const venues::machine_config& config);

  /// An order is about to be placed.
  void placing(std::string_view symbol, base::time_point now);

  void heard(const venues::order_report& order, base::time_point now);

  /// It hears of each symbol that becomes active.
  [[nodiscard]] venues::listing_state& listing() const noexcept { return *listing_; }

  /// All open orders were listed and `heard`: those that were not, and are not young, have ended unseen.
  void listed(base::time_point asked);

  /// Forgets the others.
  [[nodiscard]] std::set<std::string> names(base::time_point now);

  /// Whether a symbol was added since the last call of `forget_news`.
  [[nodiscard]] bool has_news() const noexcept { return has_news_; }

  void forget_news() noexcept { has_news_ = false; }

private:
  struct order_mark {
    base::time_point heard{};
    bool is_over = false;
  };

  struct symbol_state {
    base::time_point doubted{};
    std::map<std::string, order_mark> orders; // by id
  };

  symbol_state* touch(std::string_view symbol, base::time_point now);

  bool keeps_orders_;
  bool has_news_ = false;
  std::map<std::string, symbol_state, std::less<>> symbols_;
  std::shared_ptr<venues::listing_state> listing_; // never null
};

} // namespace cafnode::binance
