#pragma once

#include "apps/ctl/commands.hpp"

#include <string>

namespace cafnode::ctl {

/// What `exchange check` is told.
struct exchange_check_request {
  std::string file;
  std::string exchange;   // empty: the file's only one
  std::string connection; // whose key and proxies are used; empty: the first with a login
  std::string instrument; // empty: the venue's usual one
  bool is_live = false;   // any host may be dialled
};

/// Ends with `failed` if an assumption fails, and with `order_left` whenever an order may still be open.
[[nodiscard]] exit_code check_exchange(const options& chosen, const exchange_check_request& request);

} // namespace cafnode::ctl
