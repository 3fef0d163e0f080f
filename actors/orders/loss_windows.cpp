#include "actors/orders/loss_windows.hpp"

#include <algorithm>

namespace cafnode::orders {

namespace {

/// The last confirmed window stays: it is the true one if no later request has arrived.
void drop_oldest_window(std::vector<loss_windows::window>& windows) {
  const auto is_confirmed = [](const loss_windows::window& each) { return each.held_since_ms != 0; };
  const bool keeps_first =
      is_confirmed(windows.front()) && std::none_of(windows.begin() + 1, windows.end(), is_confirmed);
  windows.erase(windows.begin() + (keeps_first ? 1 : 0));
}

} // namespace

void loss_windows::add(const command::timer_set& set) {
  auto& windows = timers_[set.instrument];
  if (set.latest_ms == 0 && set.earliest_ms != 0) { // the request that was announced so has failed
    const auto announced = std::ranges::find_if(
        windows, [&set](const window& each) { return each.held_since_ms == 0 && each.earliest_ms == set.earliest_ms; });
    if (announced != windows.end())
      windows.erase(announced);
    if (windows.empty())
      timers_.erase(set.instrument);
    return;
  }
  window added{set.earliest_ms, set.latest_ms, set.set_ms};
  const auto is_replaced = [&set](const window& each) { return set.set_ms != 0 && each.earliest_ms > set.set_ms; };
  for (const auto& each : windows)
    if (is_replaced(each) && each.held_since_ms != 0)
      added.held_since_ms = std::min(added.held_since_ms, each.held_since_ms);
  std::erase_if(windows, is_replaced);
  windows.push_back(added);
  if (windows.size() > per_timer_max)
    drop_oldest_window(windows);
  if (timers_.size() > timers_max)
    timers_.erase(std::min_element(timers_.begin(), timers_.end(), [](const auto& one, const auto& other) {
      return one.second.back().latest_ms < other.second.back().latest_ms;
    }));
}

void loss_windows::add(const command::label_cancelled& cancelled) {
  labels_.push_back(cancelled);
  if (labels_.size() > labels_max)
    labels_.pop_front();
}

std::vector<loss_windows::window> loss_windows::windows_of(std::string_view instrument) const {
  std::vector<window> all;
  for (const auto name : {instrument, std::string_view{}})
    if (const auto found = timers_.find(name); found != timers_.end())
      all.insert(all.end(), found->second.begin(), found->second.end());
  return all;
}

std::optional<std::int64_t> loss_windows::fired_from(std::string_view instrument, std::int64_t at_ms) const {
  std::optional<std::int64_t> from_ms;
  for (const auto& each : windows_of(instrument))
    if (each.earliest_ms <= at_ms && at_ms <= each.latest_ms)
      from_ms = std::min(from_ms.value_or(at_ms), each.earliest_ms);
  return from_ms;
}

std::optional<loss_windows::window> loss_windows::last_run_out(std::string_view instrument, std::int64_t by_ms) const {
  std::optional<window> last;
  for (const auto& each : windows_of(instrument))
    if (each.held_since_ms != 0 && each.earliest_ms < by_ms && (!last || last->earliest_ms < each.earliest_ms))
      last = each;
  return last;
}

bool loss_windows::was_held(std::string_view instrument, std::int64_t from_ms, std::int64_t until_ms) const {
  return std::ranges::any_of(windows_of(instrument), [from_ms, until_ms](const window& each) {
    return each.held_since_ms != 0 && each.held_since_ms < from_ms && until_ms < each.earliest_ms;
  });
}

bool loss_windows::was_cancelling(std::string_view label, std::int64_t at_ms) const {
  return std::ranges::any_of(labels_, [label, at_ms](const command::label_cancelled& each) {
    return each.label == label && each.earliest_ms <= at_ms && at_ms <= each.latest_ms;
  });
}

} // namespace cafnode::orders
