#include "sim/dialects/common/cancel_timers.hpp"

#include <algorithm>

namespace cafnode::sim {

void cancel_timers::set(const std::string& account, const std::string& scope, std::chrono::milliseconds span,
                        std::uint64_t connection) {
  watch(); // a renewal that is too late saves nothing
  if (span.count() == 0)
    timers_.erase({account, scope});
  else
    timers_[{account, scope}] = {host_.now().steady + span, connection};
  host_.audit.record(
      "cancel_timer_set",
      {{"connection", connection}, {"account", account}, {rules_.scope_name, scope}, {"ms", span.count()}});
}

std::int64_t cancel_timers::count_others(const std::string& account, const std::string& scope) const {
  return std::count_if(timers_.begin(), timers_.end(), [&account, &scope](const auto& each) {
    return each.first.first == account && each.first.second != scope && !each.first.second.empty();
  });
}

void cancel_timers::watch() {
  const base::time_point now = host_.now().steady;
  for (const auto& [key, one] : timers_) {
    if (one.due > now || host_.faults.strike(fault_type::no_cod, one.connection, key.first))
      continue;
    const auto late = host_.faults.strike(fault_type::late_cod, one.connection, key.first);
    const std::int64_t late_ms = late ? std::clamp<std::int64_t>(late->number("ms", 5'000), 0, 1'000'000'000) : 0;
    host_.after(std::chrono::milliseconds{rules_.delay_ms + late_ms},
                [this, which = key, connection = one.connection] { fire(which, connection); });
  }
  std::erase_if(timers_, [now](const auto& each) { return each.second.due <= now; });
}

void cancel_timers::run_out(const std::string& account) {
  for (auto& [key, one] : timers_)
    if (account.empty() || key.first == account)
      one.due = host_.now().steady;
  watch();
}

/// Once it has run out, setting the timer again does not stop it.
void cancel_timers::fire(const timer_key& key, std::uint64_t connection) {
  std::int64_t count = 0;
  for (const order* each : core_.orders().live(key.first)) {
    if (!rules_.covers(*each, key.second))
      continue;
    host_.after(std::chrono::milliseconds{rules_.cancel_every_ms * count++}, [this, id = each->id, on = each->on] {
      if (order* open = core_.orders().find(id, on); open != nullptr && open->is_live())
        core_.cancel_for(*open, cancel_reason::disconnect, host_.now());
      rules_.publish();
    });
  }
  host_.audit.record(
      "cancelled_on_disconnect",
      {{"connection", connection}, {"account", key.first}, {rules_.scope_name, key.second}, {"orders", count}});
}

} // namespace cafnode::sim
