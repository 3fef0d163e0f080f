#include "actors/risk/lease_timers.hpp"

#include "actors/orders/trading_thread.hpp"
#include "actors/risk/holder_fence.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::risk {

namespace {

/// For a strategy to come back to a node that restarted before it was missed.
constexpr std::chrono::milliseconds inherited_min{1000};

} // namespace

void lease_timers::start(const std::string& key, const std::string& session, std::chrono::milliseconds timeout,
                         base::time_point now) {
  orders::expect_trading_thread();
  countdowns_[{key, session}] = {timeout, now + timeout};
}

void lease_timers::start_ahead(const std::string& key, const std::string& session, std::chrono::milliseconds timeout,
                               base::time_point now) {
  orders::expect_trading_thread();
  countdowns_[{key, session}] = {.timeout = timeout, .until = now + timeout, .is_ahead = true};
}

bool lease_timers::is_running(const std::string& key, const std::string& session, base::time_point now) const {
  const auto found = countdowns_.find(by_names::names{key, session});
  return found != countdowns_.end() && found->second.until > now && !found->second.is_inherited;
}

bool lease_timers::renew(const std::string& key, const std::string& session, base::time_point now) {
  const auto found = countdowns_.find(by_names::names{key, session});
  if (found == countdowns_.end() || found->second.until <= now || found->second.is_inherited || found->second.is_ahead)
    return false;
  found->second.until = now + found->second.timeout;
  found->second.has_moved = false;
  return true;
}

void lease_timers::stop(const std::string& key, const std::string& session, base::time_point at) {
  if (const auto found = countdowns_.find(by_names::names{key, session}); found != countdowns_.end())
    found->second.until = std::min(found->second.until, at);
}

void lease_timers::note_moved(const std::string& key, const std::string& session) {
  if (const auto found = countdowns_.find(by_names::names{key, session}); found != countdowns_.end())
    found->second.has_moved = true;
}

bool lease_timers::has_moved(const std::string& key, const std::string& session) const {
  const auto found = countdowns_.find(by_names::names{key, session});
  return found != countdowns_.end() && found->second.has_moved;
}

std::vector<command::any> lease_timers::due(const rule_book& rules, const std::string& node, base::time_point now) {
  orders::expect_trading_thread();
  const bool has_restarted = !std::exchange(has_looked_, true);
  std::vector<command::any> commands;
  for (const auto& [number, lease] : rules.leases()) {
    if (is_passing(rules, lease)) // the key_planner hands it on, or ends it
      continue;
    const bool is_held = std::ranges::count(lease.holders, node) != 0;
    auto found = countdowns_.find(by_names::names{lease.key, lease.session});
    if (found == countdowns_.end() && is_held) {
      const std::chrono::milliseconds timeout{lease.timeout_ms};
      const auto rest = timeout - node_loss_grace;
      const auto left = has_restarted || rest.count() <= 0 ? std::max(rest, inherited_min) : rest;
      found = countdowns_.emplace(std::pair{lease.key, lease.session}, countdown{timeout, now + left, true}).first;
    }
    if (found == countdowns_.end())
      continue;
    const auto& timer = found->second;
    if (timer.until <= now && is_held)
      commands.emplace_back(command::release_lease{number, lease.session});
    else if (timer.until > now && !timer.is_inherited && (!is_held || lease.is_orphan))
      commands.emplace_back(command::hold_lease{lease.key, lease.session, timer.timeout.count(), false});
  }
  std::erase_if(countdowns_, [&](const auto& each) {
    if (each.second.until > now && !each.second.is_inherited)
      return false;
    const auto* lease = rules.find_lease(each.first.first, each.first.second);
    return lease == nullptr || std::ranges::count(lease->holders, node) == 0;
  });
  return commands;
}

std::set<std::uint64_t> lease_timers::run_out(const rule_book& rules, const std::string& node, base::time_point now) {
  std::set<std::uint64_t> numbers;
  for (const auto& each : due(rules, node, now))
    if (const auto* released = std::get_if<command::release_lease>(&each))
      numbers.insert(released->number);
  return numbers;
}

} // namespace cafnode::risk
