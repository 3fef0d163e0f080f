#pragma once

#include <optional>
#include <string>
#include <vector>

namespace cafnode::ctl {

struct runner_failure {
  std::string text;
  std::string hint{};
  bool is_refused = false; // by the node; else the command line or the environment is wrong
};

/// Offers the command at the first node of CAF_GATEWAY, with the key and the secret that the environment names, and
/// runs one copy at a time as that node says. A copy goes on while the node is away. Returns after SIGTERM or SIGINT,
/// once the copy has ended. None: it was asked to stop.
[[nodiscard]] std::optional<runner_failure> run_program(const std::vector<std::string>& command);

} // namespace cafnode::ctl
