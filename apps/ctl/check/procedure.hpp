#pragma once

#include "apps/ctl/check/check_session.hpp"

namespace cafnode::exchange_check {

struct finding {
  std::string_view name; // stable, for programs
  assessment outcome;
};

struct check_report {
  std::vector<finding> findings;     // of every assumption, always in one order
  std::vector<tracked_order> orders; // those that are not over are left behind, or may be
  std::optional<connection_end> login_failure;
  far_order order;           // as it was placed; all zero if no price was read
  std::string trade_label{}; // what the labels of the orders begin with that are meant to trade; empty: there are none
  bool may_leave_position = false;
};

/// Logs in, reads, tries far orders, and takes them away again. Blocks for some seconds.
[[nodiscard]] check_report run_check(check_settings settings);

} // namespace cafnode::exchange_check
