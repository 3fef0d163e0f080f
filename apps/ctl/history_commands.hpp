#pragma once

#include "apps/ctl/commands.hpp"

namespace cafnode::ctl {

/// The arguments of `cafctl history`. Empty: not given.
struct history_request {
  std::string from;
  std::string to;
  std::string key;
  std::string pool;
  std::string instrument;
  bool as_csv = false;
};

/// Prints page after page. A list with a gap ends with `failed`, so that a script does not take it for complete.
[[nodiscard]] exit_code list_history(const options& chosen, const std::string& kind, const history_request& request);

} // namespace cafnode::ctl
