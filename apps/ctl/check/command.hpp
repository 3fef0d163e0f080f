#pragma once

#include "apps/ctl/commands.hpp"

#include <functional>
#include <string>

namespace cafnode::ctl {

/// What `exchange check` is told.
struct exchange_check_request {
  std::string file;
  std::string exchange;   // empty: the file's only one
  std::string connection; // whose key and proxies are used; empty: the first with a login
  std::string instrument; // empty: the venue's usual one
  bool is_live = false;   // any host may be dialled
  std::string record{};   // the file for its frames; empty: none, unless it trades
  bool trades = false;
};

/// Ends with `failed` if an assumption fails, and with `order_left` whenever an order may still be open.
[[nodiscard]] exit_code check_exchange(const options& chosen, const exchange_check_request& request);

/// What a check has found.
struct check_outcome {
  exit_code code = exit_code::ok;
  std::string report; // as `exchange check` prints it: text or JSON
  // If the code is `ok`, the exchange has taken a buy like this, far below the market.
  std::string instrument;
  std::string amount;
  std::string price;
};

/// The same, but `write` prints the outcome. It is not called if the check cannot begin.
[[nodiscard]] exit_code check_exchange(const options& chosen, const exchange_check_request& request,
                                       const std::function<void(const check_outcome&)>& write);

} // namespace cafnode::ctl
