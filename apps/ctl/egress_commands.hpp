#pragma once

#include "apps/ctl/commands.hpp"

#include <string>

namespace cafnode::ctl {

struct egress_request {
  std::string target;       // a proxy or a group; empty: all
  std::string wait = "15s"; // for the outcome; "0": not at all
  bool is_undo = false;
  bool by_force = false;
};

[[nodiscard]] exit_code list_egress(const options& chosen, const egress_request& request);
[[nodiscard]] exit_code show_egress(const options& chosen, const egress_request& request);
[[nodiscard]] exit_code undrain_egress(const options& chosen, const egress_request& request);
[[nodiscard]] exit_code lift_egress(const options& chosen, const egress_request& request);

// Each waits for the outcome, and ends with `timed_out` if that is not complete in time.

/// Ends with `failed` if a check fails.
[[nodiscard]] exit_code check_egress(const options& chosen, const egress_request& request);
[[nodiscard]] exit_code rotate_egress(const options& chosen, const egress_request& request);

/// Follows the connections of every node of the cluster.
[[nodiscard]] exit_code drain_egress(const options& chosen, const egress_request& request);

} // namespace cafnode::ctl
