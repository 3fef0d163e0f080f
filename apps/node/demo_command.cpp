#include "apps/node/demo_command.hpp"

#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <string>
#include <string_view>
#include <sysexits.h>
#include <unistd.h>
#include <vector>

namespace cafnode::node {

std::string ordinary_setting(const node_options& options) {
  constexpr std::string_view prefixes[] = {"CAF_NODE_",          "CAF_DERIBIT_",           "NODE_REGION=",
                                           "NODE_ADDRESS=",      "HEARTBEAT_INTERVAL_MS=", "HEARTBEAT_TIMEOUT_MS=",
                                           "PROXY_CONFIG_FILE=", "STATE_DIRECTORY=",       "RUNTIME_DIRECTORY=",
                                           "NOTIFY_SOCKET="};
  for (char** entry = environ; *entry != nullptr; ++entry)
    for (const auto prefix : prefixes)
      if (const std::string_view variable = *entry; variable.starts_with(prefix))
        return "$" + std::string{variable.substr(0, variable.find('='))};
  for (const auto& each : options.overrides)
    if (each.path != "node.region")
      return each.label;
  if (!options.config_file.empty())
    return "--config";
  if (!options.state_folder.empty())
    return "--state";
  if (!options.counter_folder.empty())
    return "--counter";
  if (!options.is_private)
    return "--no-private";
  return options.insecure_dev ? "--insecure-dev" : options.json ? "--json" : "";
}

int run_demo(const std::vector<std::string>& arguments) {
  const auto programs = std::filesystem::read_symlink("/proc/self/exe").parent_path();
  const char* chosen = std::getenv("CAFNODE_DEMO_SCRIPTS");
  const auto scripts = chosen != nullptr && *chosen != '\0'
                           ? std::filesystem::path{chosen}
                           : (programs / CAFNODE_BIN_TO_DATA / "demo").lexically_normal();
  const auto launcher = scripts / "launcher.py";
  if (::access(launcher.c_str(), R_OK) != 0) {
    std::fprintf(
        stderr,
        "caf-node: the demo and the local trial need %s: %s; install the whole package, or run scripts/run.sh\n",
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
  std::fprintf(stderr, "caf-node: the demo and the local trial need python3 on the PATH: %s\n", std::strerror(errno));
  return EX_UNAVAILABLE;
}

} // namespace cafnode::node
