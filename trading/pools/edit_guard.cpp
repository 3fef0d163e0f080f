#include "trading/pools/edit_guard.hpp"

#include "runtime/base/points.hpp"

namespace cafnode::pool {

edit_guard::verdict edit_guard::admit(const std::string& connection, std::uint64_t intent, const edit_stamp& edit,
                                      std::int64_t sent_after_ms, std::int64_t now_ms) {
  const auto [at, is_first] = last_.try_emplace({connection, intent});
  auto& last = at->second;
  if (!is_first && !CAFNODE_MUTANT(late_edit_passes)) {
    const bool is_same_origin = edit.origin == last.stamp.origin;
    // The time on the way is not in the age, so an edit that looks older was made before the last one came in.
    if (is_same_origin ? edit.sequence < last.stamp.sequence
                       : now_ms - edit.age_ms < last.passed_ms - last.stamp.age_ms)
      return verdict::superseded;
    if (!is_same_origin && sent_after_ms <= last.passed_ms && edit.ticket < last.number)
      return verdict::send_again;
  }
  last = {edit, now_ms, ++passed_};
  return verdict::pass;
}

void edit_guard::forget_old(std::int64_t now_ms) {
  constexpr std::int64_t every_ms = 5'000;
  if (now_ms - forgot_ms_ < every_ms)
    return;
  forgot_ms_ = now_ms;
  std::erase_if(last_, [now_ms](const auto& each) { return now_ms - each.second.passed_ms > memory_ms; });
}

} // namespace cafnode::pool
