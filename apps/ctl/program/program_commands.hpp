#pragma once

#include "apps/ctl/commands.hpp"
#include "apps/ctl/find.hpp"

#include <string>
#include <vector>

namespace cafnode::ctl {

/// As they were typed; empty: not given.
struct serve_options {
  std::string key;
  std::vector<std::string> command;
  std::string secret_file;
  std::string gateway;
};

/// Returns when it is asked to stop, or if the node refuses the program for good.
[[nodiscard]] exit_code serve_program(const options& chosen, const node_wish& node, const serve_options& wanted);
[[nodiscard]] exit_code list_programs(const options& chosen);
[[nodiscard]] exit_code show_program_exits(const options& chosen, const std::string& name);

} // namespace cafnode::ctl
