#include "chaos/run_again.hpp"

#include "conf/scalar.hpp"

#include <algorithm>
#include <string_view>

namespace cafnode::chaos {

namespace {

/// What a shell makes nothing else of stands as it is, the rest in single quotes.
std::string shell_word(std::string_view text) {
  constexpr std::string_view plain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-+./:=,@%";
  if (!text.empty() && text.find_first_not_of(plain) == std::string_view::npos)
    return std::string{text};
  std::string word = "'";
  for (const char letter : text)
    letter == '\'' ? word += "'\\''" : word += letter;
  return word + "'";
}

} // namespace

std::string command_again(const run_options& options, std::uint64_t seed) {
  auto line = "caf-chaos run " + shell_word(options.script);
  const auto add = [&line](std::string_view flag, const std::string& value) {
    if (!value.empty())
      line.append(" ").append(flag).append(" ").append(shell_word(value));
  };
  add("--world", options.world);
  add("--venue", options.venue ? std::string{conf::word_of(*options.venue)} : "");
  add("--seed", std::to_string(seed));
  add("--for", options.lasts.count() > 0 ? conf::write_duration(options.lasts) : "");
  add("--node", options.node);
  const auto& cluster = options.cluster;
  if (cluster.addr && cluster.addr->empty())
    line += " --addr";
  if (options.is_remote()) {
    add("--addr", cluster.addr.value_or(""));
    add("--token-file", cluster.token_file);
    add("--trade-token-file", cluster.trade_token_file);
    add("--ca-file", cluster.ca_file);
    add("--exchange-token-file", cluster.exchange_token_file);
    add("--exchange-ca-file", cluster.exchange_ca_file);
    add("--pool", cluster.pool);
  }
  add("--exchange", options.exchange);
  add("--audit", options.audit);
  add("--programs", options.programs);
  return options.omits_workload ? line + " --no-workload" : line;
}

} // namespace cafnode::chaos
