#pragma once

#include <string>
#include <sys/types.h>
#include <vector>

namespace cafnode::base {

/// Starts `sh -c COMMAND` in a process group of its own, without this process's descriptors, blocked or ignored signals
/// and variables: secrets are among those. It gets PATH and `variables` ("NAME=value"). With an `output` descriptor it
/// writes there, and has no input and no standard error. Gives 0 or an errno.
[[nodiscard]] int spawn_shell(pid_t& child, std::string command, std::vector<std::string> variables, int output = -1);

} // namespace cafnode::base
