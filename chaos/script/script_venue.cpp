#include "chaos/script/script_venue.hpp"

#include "chaos/plan/venues/simulated_venue.hpp"
#include "sim/dialects/venues.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::chaos {

void rename_exchange(script& made, conf::venue written_for) {
  const auto rename = [&](std::string& path) { path = renamed(path, written_for, made.stage.venue); };
  const auto in_fault = [&](fault_order& order) {
    rename(order.target);
    if (order.params.contains("change"))
      rename(order.params["change"]);
  };
  const auto in_check = [&](script_check& check) {
    rename(check.name);
    rename(check.of);
  };
  for (auto* checks : {&made.guard, &made.invariants, &made.steady.checks})
    std::ranges::for_each(*checks, in_check);
  for (auto& step : made.steps) {
    std::ranges::for_each(step.faults, in_fault, &script_fault::what);
    std::ranges::for_each(step.expects, in_check, &script_expectation::what);
  }
  for (auto& each : made.random.faults)
    in_fault(each.what.what);
  if (made.sweep)
    in_fault(made.sweep->fault.what);
}

std::optional<std::string> why_not_on(conf::venue venue, const fault_order& order) {
  constexpr std::string_view head = "exchange_";
  const auto type = order.type.starts_with(head) ? sim::fault_named(order.type.substr(head.size())) : std::nullopt;
  if (!type || std::ranges::count(sim::venue_named(conf::word_of(venue)).faults, *type) != 0)
    return std::nullopt;
  return fmt::format("the venue {} has no fault {}", conf::word_of(venue), order.type);
}

} // namespace cafnode::chaos
