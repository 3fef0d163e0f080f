#include "chaos/members_command.hpp"

#include "chaos/members/member_world.hpp"
#include "chaos/members/traffic.hpp"

#include <CLI/CLI.hpp>
#include <fmt/format.h>

#include <memory>

namespace cafnode::chaos {

namespace {

struct members_wish {
  std::uint64_t first = 1, seeds = 1000, replay = 0;
  std::size_t traffic = 0;
  std::string mutant;
};

void add(members_verdict& all, const members_verdict& life) {
  all.restarts += life.restarts;
  all.cuts += life.cuts;
  all.one_way_cuts += life.one_way_cuts;
  all.freezes += life.freezes;
  all.leaves += life.leaves;
  all.impostors += life.impostors;
  all.forgotten += life.forgotten;
  all.raised += life.raised;
  all.names_taken += life.names_taken;
  all.links += life.links;
}

int replay(const members_wish& wish) {
  const auto life = live_as_members({wish.replay, wish.mutant, true});
  fmt::print("{}seed {}: fingerprint {:016x}, {} violations\n", life.story, wish.replay, life.fingerprint,
             life.violations.size());
  return life.violations.empty() ? 0 : 1;
}

int tell_traffic(const members_wish& wish) {
  fmt::print("| {} nodes | links, at most | packets per second, at most | kB per second, at most | the median | a "
             "death is known to all after |\n|---|---|---|---|---|---|\n",
             wish.traffic);
  for (const bool has_relays : {false, true}) {
    const auto sent = simulate_traffic({wish.traffic, has_relays, wish.first});
    fmt::print("| {} | {} | {} | {} | {} | {} |\n", has_relays ? "relays" : "every pair", sent.links,
               sent.packets_per_second, sent.bytes_per_second / 1000, sent.median_bytes_per_second / 1000,
               sent.uninformed == 0 ? fmt::format("{} ms", sent.death_known_after.count()) : "never");
  }
  return 0;
}

int run(const members_wish& wish) {
  if (wish.traffic != 0)
    return tell_traffic(wish);
  if (wish.replay != 0)
    return replay(wish);
  members_verdict all;
  std::uint64_t broken = 0;
  for (auto seed = wish.first; seed < wish.first + wish.seeds; ++seed) {
    const auto life = live_as_members({seed, wish.mutant});
    add(all, life);
    if (life.violations.empty())
      continue;
    ++broken;
    fmt::print("seed {}: {}\n", seed, life.violations.front());
  }
  fmt::print("{} lives of a cluster: {} links, {} restarts, {} cuts, {} one way, {} freezes, {} leaves, {} "
             "stolen names, {} forgotten; {} took a higher number, {} were refused a name\n",
             wish.seeds, all.links, all.restarts, all.cuts, all.one_way_cuts, all.freezes, all.leaves, all.impostors,
             all.forgotten, all.raised, all.names_taken);
  if (broken == 0)
    fmt::print("no rule was broken\n");
  else
    fmt::print("{} broke a rule; `caf-chaos members --replay SEED` tells the story of one\n", broken);
  return broken == 0 ? 0 : 1;
}

} // namespace

void add_members_command(CLI::App& app, std::function<int()>& chosen) {
  auto* members = app.add_subcommand("members", "Lives of a cluster: who is in it, whatever happens to its nodes");
  const auto wish = std::make_shared<members_wish>();
  members->add_option("--first", wish->first, "The first seed")
      ->capture_default_str()
      ->check(CLI::Range(1, 2'000'000'000));
  members->add_option("--seeds", wish->seeds, "How many lives")
      ->capture_default_str()
      ->check(CLI::Range(1, 10'000'000));
  members->add_option("--replay", wish->replay, "One life again, with all that happens")
      ->check(CLI::Range(1, 2'010'000'000));
  members->add_option("--mutant", wish->mutant, "With this mistake switched on");
  members->add_option("--traffic", wish->traffic, "Instead: what so many nodes would send, with relays and without")
      ->check(CLI::Range(6, 1'000));
  members->callback([wish, &chosen] { chosen = [wish] { return run(*wish); }; });
}

} // namespace cafnode::chaos
