#include "chaos/judge/standby_times.hpp"

#include "chaos/judge/rules.hpp"

namespace cafnode::chaos {

/// A new process begins on standby without a word: that time counts from when it meets the others.
void excuse_standby(testimony& told, const std::string& node) {
  std::int64_t since_us = 0;
  bool is_master = false;
  for (const auto& each : told.events) {
    if (each.node != node)
      continue;
    const bool is_new_run = each.what.kind == "node_changed" && field_of(each.what, "from") == "unknown";
    const bool is_role = each.what.kind == "role_changed";
    if (is_master && (is_new_run || (is_role && field_of(each.what, "from") == "MASTER")))
      since_us = each.at_us;
    is_master = is_role ? field_of(each.what, "to") == "MASTER" : is_master;
    if (is_role && is_master)
      told.troubles.push_back({since_us, each.at_us, std::string{standby_trouble}, node});
  }
  if (!is_master)
    told.troubles.push_back({since_us, -1, std::string{standby_trouble}, node});
}

} // namespace cafnode::chaos
