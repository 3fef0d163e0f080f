#include "trading/pools/edit_guard.hpp"

#include "runtime/base/points.hpp"

#include <algorithm>

namespace cafnode::pool {

namespace {

constexpr std::uint64_t tickets_per_ms = 1000;

} // namespace

edit_guard::verdict edit_guard::admit(const std::string& connection, std::uint64_t intent, const edit_stamp& edit,
                                      std::int64_t sent_after_ms, std::int64_t now_ms) {
  const auto [at, is_first] = last_.try_emplace({connection, intent});
  auto& last = at->second;
  if (!is_first && !CAFNODE_MUTANT(late_edit_passes)) {
    const bool is_same_origin = edit.origin == last.stamp.origin;
    // The time on the way is not in the age, so only the span in which an edit was made is known.
    const auto last_made_by = last.passed_ms - last.stamp.age_ms;
    if (is_same_origin ? edit.sequence < last.stamp.sequence : now_ms - edit.age_ms < last_made_by)
      return verdict::superseded;
    const auto quoted = edit.ticket <= last_ticket_ ? edit.ticket : 0;
    const bool was_sent_later = sent_after_ms > last.passed_ms || quoted > last.ticket;
    const auto made_after = std::max(sent_after_ms, static_cast<std::int64_t>(quoted / tickets_per_ms)) - edit.age_ms;
    if (!is_same_origin && (!was_sent_later || made_after + simultaneous_ms < last_made_by))
      return verdict::send_again;
  }
  last = {edit, now_ms, ticket(now_ms)};
  return verdict::pass;
}

std::uint64_t edit_guard::ticket(std::int64_t now_ms) noexcept {
  last_ticket_ =
      std::max(last_ticket_ + 1, static_cast<std::uint64_t>(std::max<std::int64_t>(now_ms, 0)) * tickets_per_ms);
  return last_ticket_;
}

void edit_guard::forget_old(std::int64_t now_ms) {
  constexpr std::int64_t every_ms = 5'000;
  if (now_ms - forgot_ms_ < every_ms)
    return;
  forgot_ms_ = now_ms;
  std::erase_if(last_, [now_ms](const auto& each) { return now_ms - each.second.passed_ms > memory_ms; });
}

} // namespace cafnode::pool
