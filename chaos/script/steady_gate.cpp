#include "chaos/script/steady_gate.hpp"

#include "chaos/script/read_check.hpp"
#include "conf/scalar.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::chaos {

steady_gate::steady_gate(const steady_state& wanted, run_phase phase, run_record& record, std::int64_t from_us)
    : wanted_{&wanted}, record_{&record}, first_check_{record.checks.size()}, from_us_{from_us} {
  for (const auto& one : wanted.checks) {
    recorded_check check;
    check.phase = phase;
    check.id = one.id;
    check.wants = fmt::format("{} within {}", to_text(one), conf::write_duration(wanted.within));
    check.most_us = std::chrono::microseconds{wanted.within}.count();
    record.checks.push_back(std::move(check));
  }
}

void steady_gate::see(const scene& now, std::int64_t at_us) {
  // What was answered before this began, or is not answered now, says nothing.
  const bool holds = now.heard_us() >= from_us_ && now.silent().empty() &&
                     std::ranges::all_of(wanted_->checks, [&](const script_check& one) { return now.holds(one); });
  if (!holds)
    since_us_.reset();
  else if (!since_us_)
    since_us_ = std::max(at_us, from_us_);
}

steady_gate::answer steady_gate::weigh(std::int64_t now_us) const {
  const auto hold_us = std::chrono::microseconds{wanted_->hold}.count();
  const auto within_us = std::chrono::microseconds{wanted_->within}.count();
  if (since_us_ && now_us - *since_us_ >= hold_us)
    return answer::met;
  // What began to hold in time may hold on for a moment longer than the bound.
  const bool has_time = since_us_ ? *since_us_ - from_us_ <= within_us : now_us - from_us_ < within_us;
  return has_time ? answer::waiting : answer::missed;
}

steady_gate::answer steady_gate::decide(const scene& now, std::int64_t now_us, std::int64_t began_us) {
  const auto decided = weigh(now_us);
  if (decided == answer::waiting)
    return decided;
  const bool is_only_late =
      std::ranges::all_of(wanted_->checks, [&now](const script_check& check) { return now.holds(check); });
  for (std::size_t i = 0; i < wanted_->checks.size(); ++i) {
    auto& check = record_->checks[first_check_ + i];
    const auto silent = now.silent().empty() && is_only_late ? "it was not seen to hold in time" : now.silent();
    const bool holds = decided == answer::met || (silent.empty() && now.holds(wanted_->checks[i]));
    check.result = holds ? finding::passed : finding::failed;
    check.found = holds ? std::string{} : silent.empty() ? now.found(wanted_->checks[i]) : silent;
    check.from_us = from_us_ - began_us;
    check.at_us = (decided == answer::met ? *since_us_ : now_us) - began_us;
  }
  return decided;
}

} // namespace cafnode::chaos
