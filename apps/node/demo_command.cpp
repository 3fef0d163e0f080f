#include "apps/node/demo_command.hpp"

#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <string>
#include <sysexits.h>
#include <unistd.h>
#include <vector>

namespace cafnode::node {

int run_demo(std::span<char* const> arguments) {
  const auto programs = std::filesystem::read_symlink("/proc/self/exe").parent_path();
  const char* chosen = std::getenv("CAFNODE_DEMO_SCRIPTS");
  const auto scripts = chosen != nullptr && *chosen != '\0'
                           ? std::filesystem::path{chosen}
                           : (programs / CAFNODE_BIN_TO_DATA / "demo").lexically_normal();
  const auto launcher = scripts / "launcher.py";
  if (::access(launcher.c_str(), R_OK) != 0) {
    std::fprintf(stderr, "caf-node: the demo needs %s: %s; install the whole package, or run scripts/run.sh\n",
                 launcher.c_str(), std::strerror(errno));
    return EX_UNAVAILABLE;
  }
  std::vector<std::string> words{"python3",
                                 "-B",
                                 launcher,
                                 "--bin",
                                 programs,
                                 "--libexec",
                                 (programs / CAFNODE_BIN_TO_LIBEXEC).lexically_normal()};
  words.insert(words.end(), arguments.begin(), arguments.end());
  std::vector<char*> pointers;
  for (auto& word : words)
    pointers.push_back(word.data());
  pointers.push_back(nullptr);
  ::execvp(pointers.front(), pointers.data());
  std::fprintf(stderr, "caf-node: the demo needs python3 on the PATH: %s\n", std::strerror(errno));
  return EX_UNAVAILABLE;
}

} // namespace cafnode::node
