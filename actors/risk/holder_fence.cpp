#include "actors/risk/holder_fence.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

namespace cafnode::risk {

namespace {

constexpr std::chrono::seconds unheld_alert_after{5};

std::string unheld_text(const std::string& key, const key_line& line) {
  if (line.hosts.empty())
    return fmt::format("no strategy holds the exclusive key {0}: start one, or retire it with `cafctl key revoke {0}`",
                       key);
  if (std::ranges::any_of(line.hosts | std::views::values, &program_host::is_offered))
    return fmt::format("no copy of the program {0} holds its key: see `cafctl program logs {0}`", key);
  return fmt::format("no host runs the program {0}: start `cafctl program serve {0}`, or retire it with `cafctl key "
                     "revoke {0}`",
                     key);
}

} // namespace

bool is_fenced(const rule_book& rules, std::uint64_t holder) {
  // The holders of all keys have their numbers from one count, so no request needs its key for this.
  return holder != 0 && holder <= rules.last_lease() &&
         !std::ranges::contains(rules.lines() | std::views::values, holder, &key_line::holder);
}

bool is_passing(const rule_book& rules, const strategy_lease& lease) {
  const auto* line = entry_of(rules.lines(), lease.key);
  return line != nullptr && line->lease == lease.number && line->is_passing();
}

bool is_waiting(const rule_book& rules, const strategy_lease& lease) {
  const auto* line = entry_of(rules.lines(), lease.key);
  return line != nullptr && line->lease != lease.number;
}

bool has_waiting_copy(const rule_book& rules, std::string_view key) {
  return std::ranges::any_of(rules.leases() | std::views::values,
                             [&](const strategy_lease& lease) { return lease.key == key && is_waiting(rules, lease); });
}

const strategy_lease* lease_of_copy(const rule_book& rules, std::string_view key, std::string_view copy) {
  for (const auto& [number, lease] : rules.leases())
    if (lease.key == key && copy_in(lease.session) == copy)
      return &lease;
  return nullptr;
}

bool has_room_for_program(const rule_book& rules, std::string_view key) {
  const auto is_other = [key](const auto& line) { return line.first != key && !line.second.hosts.empty(); };
  return std::cmp_less(std::ranges::count_if(rules.lines(), is_other), rule_book::programs_max);
}

std::vector<alert_condition> unheld_keys(const rule_book& rules) {
  std::vector<alert_condition> alerts;
  for (const auto& [key, line] : rules.lines())
    if (line.lease == 0 && (line.last_holder != 0 || !line.hosts.empty()))
      alerts.push_back({.kind = happened::key_unheld,
                        .subject = key_scope(key),
                        .text = unheld_text(key, line),
                        .raised_after = unheld_alert_after});
  return alerts;
}

} // namespace cafnode::risk
