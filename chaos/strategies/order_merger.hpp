#pragma once

#include "chaos/strategies/strategy_history.hpp"

#include <set>

namespace cafnode::chaos {

/// Makes one view of early events, answers and the numbered stream, by the rules of clients/python. Pure.
class order_merger {
public:
  /// What the strategy is shown of it; none: nothing new.
  [[nodiscard]] std::optional<told_order> take(told_order told, bool is_early);

private:
  struct known_order {
    orders::order_view view;
    bool is_ahead = false;         // the numbered stream has not confirmed its terms
    std::uint64_t terms_epoch = 0; // of the owner that has told its terms
  };

  /// False: it is nothing new.
  [[nodiscard]] static bool merge(known_order& known, orders::order_view view, bool is_early);

  std::map<std::string, known_order> orders_;            // by order_id
  std::set<std::pair<std::string, std::string>> trades_; // with their order_id
};

} // namespace cafnode::chaos
