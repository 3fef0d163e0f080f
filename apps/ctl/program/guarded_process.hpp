#pragma once

#include <string>
#include <sys/types.h>
#include <vector>

namespace cafnode::ctl {

/// A command that runs below a guard process. When the command ends, or this process does in any way, the guard kills
/// all that the command has started. It then ends as the command has. Of the main thread.
struct guarded_process {
  pid_t guard = 0;
  int output = -1; // the command's standard output and standard error; the caller closes it

  /// Sends SIGTERM to the command's process group.
  void ask_to_stop() const noexcept;
  void kill() const noexcept;
};

/// The command gets this process's environment, and these `NAME=value` on top. Throws std::system_error.
[[nodiscard]] guarded_process start_guarded(std::vector<std::string> command, std::vector<std::string> variables);

} // namespace cafnode::ctl
