#include "chaos/search/required_hazards.hpp"

#include "actors/venues/registry.hpp"
#include "chaos/etcd/virtual_etcd.hpp"
#include "chaos/run/hedge_load.hpp"
#include "chaos/run/pool_monitor.hpp"
#include "chaos/run/push_load.hpp"
#include "chaos/strategies/account_trial.hpp"
#include "chaos/strategies/amount_trial.hpp"
#include "chaos/strategies/protection_trial.hpp"
#include "chaos/strategies/restore_trial.hpp"
#include "chaos/strategies/stop_checker.hpp"
#include "chaos/strategies/succession_trial.hpp"
#include "chaos/strategies/takeover_trial.hpp"

namespace cafnode::chaos {

std::vector<required_hazard> hazards_of(const run_choice& choice) {
  std::vector<required_hazard> all;
  const auto add = [&all](const auto& names, std::uint64_t runs) {
    for (const std::string_view name : names)
      all.push_back({name, runs});
  };
  if (choice.kind == run_kind::hedges) {
    add(hedge_hazards, 300);
    return all;
  }
  if (choice.kind == run_kind::accounts) {
    add(account_hazards, 40);
    if (choice.size.venue == conf::venue::deribit)
      add(std::array{"future_expired", "future_delisted"}, 40);
    return all;
  }
  if (choice.kind == run_kind::protection) {
    add(protection_hazards, 40);
    add(restore_hazards, 10);
    add(amount_hazards, 40);
    return all;
  }
  if (choice.kind == run_kind::succession) {
    add(succession_hazards, 20);
    return all;
  }
  if (choice.kind == run_kind::takeover) {
    add(takeover_hazards, 20);
    return all;
  }
  if (choice.kind == run_kind::stops) {
    add(stop_hazards, 100);
    return all;
  }
  if (choice.kind != run_kind::nodes) {
    add(pool_hazards, 1'000);
    add(strategy_teeth, 1'000);
    add(direct_teeth, 3'000);
    add(push_teeth, 1'000);
    add(pool_checks, 100);
  }
  if (choice.kind == run_kind::etcd)
    add(etcd_fault_names, 1'000);
  all.push_back({"liquidated", 300});
  if (choice.kind != run_kind::nodes)
    add(std::array{"position_restricted", "position_set", "position_set_refused", "position_told", "position_doubted",
                   "outside_held"},
        1'000);
  if (venues::find_venue(conf::word_of(choice.size.venue))->address.region_status != 0)
    all.push_back({"region_refused", 1'000});
  return all;
}

std::vector<std::string_view> undrawn_in_home_runs(conf::venue venue) {
  std::vector<std::string_view> names{"held_to_bound", "halted_alone", "lease_ended_alone", "no_instrument_data",
                                      "ban_knocked",   "ban_earned",   "cancel_overruled"};
  if (venue == conf::venue::deribit) // nearly all runs end before its first heartbeat
    names.emplace_back("heartbeat_missed");
  else
    names.insert(names.end(), {"placed_again", "strategy_restored", "not_restored"});
  return names;
}

std::vector<required_hazard> hazards_of_home_runs(conf::venue venue) {
  std::vector<required_hazard> all;
  const auto add = [&all, undrawn = undrawn_in_home_runs(venue)](const auto& names, std::uint64_t runs) {
    for (const std::string_view name : names)
      if (std::ranges::count(undrawn, name) == 0)
        all.push_back({name, runs});
  };
  add(pool_hazards, 1'000);
  add(strategy_teeth, 1'000);
  add(direct_teeth, 1'000);
  add(pool_checks, 100);
  return all;
}

} // namespace cafnode::chaos
