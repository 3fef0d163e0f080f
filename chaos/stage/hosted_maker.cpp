#include "chaos/stage/hosted_maker.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <fstream>

namespace cafnode::chaos {

base::result<program, std::string> serve(const hosted_maker& maker) {
  // A checkout has its programs in build/PRESET/bin, or in build/bin.
  const std::array clients{maker.programs / "../share/caf-node/python", maker.programs / "../../../clients/python",
                           maker.programs / "../../clients/python"};
  const auto client = std::ranges::find_if(clients, [](const auto& folder) { return is_directory(folder); });
  if (client == clients.end())
    return base::failure{fmt::format("the Python client is not installed beside {}", maker.programs.string())};
  std::vector<std::string> words{"--ignore-environment",
                                 "PYTHONDONTWRITEBYTECODE=1",
                                 "PYTHONPATH=" + client->string(),
                                 maker.programs / "cafctl",
                                 "program",
                                 "serve",
                                 maker.key,
                                 "--secret-file",
                                 maker.secret_file,
                                 "--gateway",
                                 maker.gateways,
                                 "--",
                                 "/usr/bin/python3",
                                 *client / "examples/market_maker.py",
                                 "--spread=1"};
  words.append_range(maker.arguments);
  return program::run({"/usr/bin/env", std::move(words), maker.log});
}

std::string create_exclusive_key(const json_caller& node, std::string_view key, std::string_view pool,
                                 const std::filesystem::path& secret_file) {
  const auto made =
      node.call("POST", "/api/v1/keys", fmt::format(R"({{"name":"{}","pools":["{}"],"exclusive":true}})", key, pool));
  if (!made)
    return made.fault().text;
  std::ofstream file{secret_file};
  std::error_code ignored;
  permissions(secret_file, std::filesystem::perms::owner_read | std::filesystem::perms::owner_write, ignored);
  file << text_in(made.value(), "secret");
  return file.flush() ? std::string{} : fmt::format("{} cannot be written", secret_file.string());
}

std::vector<std::string> hosts_in_state(const json_caller& node, std::string_view key, std::string_view state) {
  std::vector<std::string> hosts;
  const auto listed = node.call("GET", "/api/v1/programs");
  if (!listed)
    return hosts;
  for (const auto& offered : list_in(listed.value(), "programs"))
    for (const auto& host : list_in(offered, "hosts"))
      if (text_in(offered, "name") == key && text_in(host, "state") == state)
        hosts.push_back(text_in(host, "node"));
  return hosts;
}

} // namespace cafnode::chaos
