#pragma once

#include "chaos/stage/json_caller.hpp"
#include "chaos/stage/program.hpp"

namespace cafnode::chaos {

/// The shipped Python maker, as `cafctl program serve` runs it on one host.
struct hosted_maker {
  std::filesystem::path programs; // the folder of cafctl
  std::string key;
  std::filesystem::path secret_file;
  std::string gateways; // as in CAF_GATEWAY, the host's own first
  std::vector<std::string> arguments;
  std::filesystem::path log;
};

/// Gives the runner. The maker quotes so far from the mark that it trades with nobody.
[[nodiscard]] base::result<program, std::string> serve(const hosted_maker& maker);

/// Makes an exclusive key for the pool, and writes its secret to the file. Empty: done.
[[nodiscard]] std::string create_exclusive_key(const json_caller& node, std::string_view key, std::string_view pool,
                                               const std::filesystem::path& secret_file);

/// Of the program's hosts, those whose copy is in that state, such as "holding" or "waiting".
[[nodiscard]] std::vector<std::string> hosts_in_state(const json_caller& node, std::string_view key,
                                                      std::string_view state);

} // namespace cafnode::chaos
