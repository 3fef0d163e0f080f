#include "runtime/base/shell_command.hpp"

#include <array>
#include <csignal>
#include <cstdlib>
#include <fcntl.h>
#include <spawn.h>
#include <unistd.h>

namespace cafnode::base {

int spawn_shell(pid_t& child, std::string command, std::vector<std::string> variables, int output) {
  const auto* path = std::getenv("PATH"); // NOLINT(concurrency-mt-unsafe): nothing sets variables
  variables.push_back(std::string{"PATH="} + (path != nullptr ? path : "/usr/bin:/bin"));
  std::vector<char*> environment;
  environment.reserve(variables.size() + 1);
  for (auto& each : variables)
    environment.push_back(each.data());
  environment.push_back(nullptr);
  std::string shell = "/bin/sh";
  std::string flag = "-c";
  const std::array<char*, 4> words{shell.data(), flag.data(), command.data(), nullptr};
  posix_spawnattr_t how;
  posix_spawn_file_actions_t files;
  sigset_t none;
  sigset_t all;
  ::sigemptyset(&none);
  ::sigfillset(&all);
  ::posix_spawnattr_init(&how);
  ::posix_spawnattr_setsigmask(&how, &none);
  ::posix_spawnattr_setsigdefault(&how, &all);
  ::posix_spawnattr_setflags(&how, POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETPGROUP);
  ::posix_spawn_file_actions_init(&files);
  if (output >= 0) {
    ::posix_spawn_file_actions_adddup2(&files, output, STDOUT_FILENO);
    ::posix_spawn_file_actions_addopen(&files, STDIN_FILENO, "/dev/null", O_RDONLY, 0);
    ::posix_spawn_file_actions_addopen(&files, STDERR_FILENO, "/dev/null", O_WRONLY, 0);
  }
  ::posix_spawn_file_actions_addclosefrom_np(&files, 3);
  const int error = ::posix_spawn(&child, words[0], &files, &how, words.data(), environment.data());
  ::posix_spawn_file_actions_destroy(&files);
  ::posix_spawnattr_destroy(&how);
  return error;
}

} // namespace cafnode::base
