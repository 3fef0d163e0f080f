#pragma once

#include "runtime/base/time.hpp"

#include <optional>
#include <string>

namespace cafnode::venues {

/// What a node's connections with one key know of the account's settings, where the exchange tells them only a few
/// times a second.
struct shared_settings {
  struct answer {
    base::time_point asked{};
    std::string position_mode{};
    std::string level{};
    bool auto_borrows = false;
    bool borrows_on_spot = false;
    std::string text{}; // as the exchange wrote it
  };

  std::optional<answer> latest;
  base::time_point next_turn{};       // of any connection to ask
  base::time_point refused_until{};   // the exchange has refused the last request for its rate
  bool has_other_margin_mode = false; // a position or a trade was seen in the mode that the node does not trade in
};

} // namespace cafnode::venues
