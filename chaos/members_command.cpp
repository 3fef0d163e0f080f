#include "chaos/members_command.hpp"

#include "chaos/members/members_simulation.hpp"
#include "chaos/members/traffic.hpp"
#include "chaos/simulation_commands.hpp"

#include <CLI/CLI.hpp>
#include <fmt/format.h>

#include <memory>

namespace cafnode::chaos {

namespace {

struct members_wish {
  driver::search_options search;
  std::size_t traffic = 0;
};

int tell_traffic(const members_wish& wish) {
  fmt::print("| {} nodes | links, at most | packets per second, at most | kB per second, at most | the median | a "
             "death is known to all after |\n|---|---|---|---|---|---|\n",
             wish.traffic);
  for (const bool has_relays : {false, true}) {
    const auto sent = simulate_traffic({wish.traffic, has_relays, wish.search.first});
    fmt::print("| {} | {} | {} | {} | {} | {} |\n", has_relays ? "relays" : "every pair", sent.links,
               sent.packets_per_second, sent.bytes_per_second / 1000, sent.median_bytes_per_second / 1000,
               sent.uninformed == 0 ? fmt::format("{} ms", sent.death_known_after.count()) : "never");
  }
  return 0;
}

int run(const members_wish& wish) {
  if (wish.traffic != 0)
    return tell_traffic(wish);
  members_simulation subject;
  return driver::search(subject, wish.search, standard_console());
}

} // namespace

void add_members_command(CLI::App& app, std::function<int()>& chosen) {
  const auto wish = std::make_shared<members_wish>();
  auto* members = &add_search_command(app, members_simulation{}.info(), wish->search);
  members->add_option("--traffic", wish->traffic, "Only print the traffic of this many nodes, with and without relays")
      ->check(CLI::Range(6, 1'000));
  members->callback([wish, &chosen] { chosen = [wish] { return run(*wish); }; });
}

} // namespace cafnode::chaos
