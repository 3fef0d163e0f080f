#pragma once

#include <optional>
#include <string>

namespace cafnode::chaos {

/// What the command line says of a running cluster and its simulator; empty: not said.
struct cluster_line {
  std::optional<std::string> addr{}; // empty: found as cafctl finds a node without --addr
  std::string token_file{};
  std::string trade_token_file{};
  std::string ca_file{};
  std::string exchange_token_file{};
  std::string exchange_ca_file{};
  std::string pool{};
};

} // namespace cafnode::chaos
