#pragma once

#include "actors/venues/order.hpp"
#include "actors/venues/refusal_reason.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace cafnode::gateway {

/// A question to an exchange that changes no order.
struct exchange_read {
  enum class kind : std::uint8_t { any, positions, balances, leverage };

  kind what = kind::any;
  std::string method{};     // of `any`, in the exchange's own API; of `leverage`, the instrument
  std::string params{};     // a JSON object
  base::numeric leverage{}; // to be set
  bool is_urgent = false;   // a flatten waits for it, so it takes the credits that other reads leave to orders
};

struct read_result {
  venues::refusal_reason reason = venues::refusal_reason::none; // none: it is answered
  std::string text{};                                           // why not
  std::string result{}; // JSON; with `exchange_refused`, the exchange's whole frame
  std::vector<venues::position_report> positions{};
  std::vector<venues::balance_report> balances{};
  std::optional<venues::balance_report> total{};       // see venues::balances_listed
  std::vector<venues::position_report> of_all_modes{}; // see venues::positions_listed
};

using on_read = std::function<void(const read_result&)>;

} // namespace cafnode::gateway
