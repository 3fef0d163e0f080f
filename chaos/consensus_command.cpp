#include "chaos/consensus_command.hpp"

#include "chaos/group/group_search.hpp"

#include <CLI/CLI.hpp>

#include <memory>

namespace cafnode::chaos {

void add_consensus_command(CLI::App& app, std::function<int()>& chosen) {
  auto* lives = app.add_subcommand("consensus", "Lives of the log and its master, among 3, 5 and 7 nodes");
  const auto wish = std::make_shared<group_search>();
  lives->add_option("--first", wish->first, "The first seed")
      ->capture_default_str()
      ->check(CLI::Range(1, 2'000'000'000));
  lives->add_option("--seeds", wish->seeds, "How many lives")->capture_default_str()->check(CLI::Range(1, 100'000'000));
  lives->add_option("--replay", wish->replay, "One life again, with its story; shrunk, if it breaks a rule")
      ->check(CLI::Range(1, 2'100'000'000));
  lives->add_option("--mutant", wish->mutant, "With this mistake switched on");
  lives->add_flag("--mutants", wish->hunts, "Instead: after how many lives each mistake is noticed");
  lives->callback([wish, &chosen] { chosen = [wish] { return search_groups(*wish); }; });
}

} // namespace cafnode::chaos
