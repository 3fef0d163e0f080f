#include "control/cluster/placement_price.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace std::chrono_literals;

SCENARIO("both placements are priced by the round trips, whichever is in use") {
  const std::string regions = "tsftt"; // the first three vote
  const std::map<std::string, std::uint32_t> trips_us{{"tt", 800}, {"st", 74'000}, {"ft", 230'000}, {"fs", 160'000}};
  consensus::log_status log;
  log.master = "0";
  log.lease = 50ms;
  log.write_took = 1ms;
  cluster::cluster_view view;
  for (std::size_t from = 0; from < regions.size(); ++from) {
    auto& one = view.rows.emplace_back().about;
    one.node = std::to_string(from);
    log.seats.push_back(
        {{from + 1, one.node, {regions[from]}, from < 3 ? consensus::suffrage::voter : consensus::suffrage::learner}});
    for (std::size_t to = 0; to < regions.size(); ++to)
      if (const auto [low, high] = std::minmax(regions[from], regions[to]); to != from)
        one.sees.push_back({std::to_string(to), 0, cluster::sight::alive, trips_us.at(std::string{low, high})});
  }
  const auto price = [&](bool is_metro) {
    return control::price_of(control::roster_for(is_metro, log).value(), log, view);
  };
  CHECK(price(false).value().commit == 75ms);
  CHECK(price(false)->takeover == 597ms);
  CHECK(price(false)->survives_region);
  CHECK(price(true).value().voters == std::vector<std::string>{"0", "3", "4"});
  CHECK(price(true)->takeover == 51'700us);
  CHECK_FALSE(price(true)->survives_region);
  view.rows[1].about.sees.clear();
  CHECK_FALSE(price(false));
}
