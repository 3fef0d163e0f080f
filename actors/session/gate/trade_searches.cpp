#include "actors/session/gate/trade_searches.hpp"

#include <utility>

namespace cafnode::session::gate {

void trade_searches::add(const std::string& instrument, std::int64_t since_ms) {
  reads_singly_ = reads_singly_ && !empty();
  auto& earliest = waiting_.try_emplace(instrument, since_ms).first->second;
  earliest = std::min(earliest, since_ms);
}

const orders::question& trade_searches::next(const venues::wide_lists& lists) {
  if (running_)
    return running_->next;
  auto& made = running_.emplace();
  made.next.kind = orders::question_kind::fills_since;
  std::tie(made.next.instrument, made.next.since_ms) = *waiting_.begin();
  const std::string wide{reads_singly_ ? std::string_view{} : lists.of(made.next.instrument)};
  const auto is_member = [&](const auto& search) { return lists.of(search.first) == wide; };
  if (wide.empty() || std::cmp_less_equal(std::ranges::count_if(waiting_, is_member), venues::wide_lists::singly_max)) {
    waiting_.erase(waiting_.begin());
    return made.next;
  }
  std::ranges::copy_if(waiting_, std::inserter(made.members, made.members.end()), is_member);
  std::erase_if(waiting_, is_member);
  for (const auto& [instrument, since_ms] : made.members)
    made.next.since_ms = std::min(made.next.since_ms, since_ms);
  made.next.instrument = wide;
  made.questions_left = 10 * questions_max;
  return made.next;
}

bool trade_searches::is_wanted(const std::string& instrument, std::int64_t at_ms) const {
  if (!running_ || running_->members.empty())
    return running_.has_value();
  const auto member = running_->members.find(instrument);
  return member != running_->members.end() && at_ms >= member->second;
}

void trade_searches::answered(std::int64_t next_ms) {
  if (--running_->questions_left == 0 || next_ms <= running_->next.since_ms)
    running_.reset();
  else
    running_->next.since_ms = next_ms;
}

void trade_searches::failed() {
  for (const auto& [instrument, since_ms] : running_->members)
    add(instrument, std::max(since_ms, running_->next.since_ms));
  reads_singly_ = reads_singly_ || !running_->members.empty();
  if (!running_->members.empty() || --running_->questions_left == 0)
    running_.reset();
}

} // namespace cafnode::session::gate
