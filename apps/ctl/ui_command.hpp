#pragma once

#include "apps/ctl/commands.hpp"

#include <chrono>

namespace cafnode::ctl {

struct ui_options {
  std::chrono::milliseconds valid_for{120'000};
  std::chrono::milliseconds lasts{std::chrono::hours{12}};
  bool read_only = false;
  bool print_only = false;
};

/// Prints a login link for the node's dashboard, and opens it where there is a desktop.
[[nodiscard]] exit_code open_dashboard(const options& chosen, const ui_options& wanted);

} // namespace cafnode::ctl
