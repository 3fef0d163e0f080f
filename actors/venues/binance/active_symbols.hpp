#pragma once

#include "actors/venues/machine.hpp"
#include "actors/venues/order.hpp"
#include "runtime/base/time.hpp"

#include <chrono>
#include <map>
#include <memory>
#include <optional>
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
  static constexpr std::size_t used_max = 8;      // symbols that are listed one by one

  /// `keeps_orders`: a symbol stays active for as long as it has orders, and not only while they are young.
  active_symbols(bool keeps_orders, const venues::machine_config& config);

  /// An order is about to be placed.
  void placing(std::string_view symbol, base::time_point now);

  void heard(const venues::order_report& order, base::time_point now);

  /// An order of this symbol is looked for, so a list must not leave the symbol out.
  void use(std::string_view symbol);

  /// Every symbol that an order was placed, heard of or looked for in. Empty: there is none, or more than `used_max`.
  [[nodiscard]] std::set<std::string> used() const;

  /// All open orders were listed and `heard`: those that were not, and are not young, have ended unseen.
  void listed(base::time_point asked);

  /// When the whole account was last listed, by this connection or an earlier one of its session.
  [[nodiscard]] std::optional<base::time_point> whole_asked() const noexcept { return listing_->whole_asked; }

  void listed_whole(base::time_point asked) noexcept { listing_->whole_asked = asked; }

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
  std::shared_ptr<venues::listing_state> listing_; // has one instrument more than `used_max` at most
};

} // namespace cafnode::binance
