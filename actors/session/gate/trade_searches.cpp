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
  auto& made = running_.emplace(search{});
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
  made.pages_left = 10 * pages_max;
  return made.next;
}

bool trade_searches::is_wanted(const std::string& instrument, std::int64_t at_ms) const {
  if (!running_ || running_->members.empty())
    return running_.has_value();
  const auto member = running_->members.find(instrument);
  return member != running_->members.end() && at_ms >= member->second;
}

trade_searches::start_times trade_searches::answered(std::int64_t next_ms) {
  running_->next.since_ms = next_ms;
  running_->failures_left = failures_max;
  if (next_ms == 0)
    running_.reset();
  else if (--running_->pages_left == 0)
    return take_rest();
  return {};
}

bool trade_searches::failed() {
  if (running_->members.empty()) {
    if (--running_->failures_left == 0)
      running_.reset();
    return !running_;
  }
  for (const auto& [instrument, since_ms] : take_rest())
    add(instrument, since_ms);
  reads_singly_ = true;
  return false;
}

trade_searches::start_times trade_searches::take_rest() {
  auto rest = std::move(running_->members);
  if (rest.empty())
    rest.emplace(running_->next.instrument, 0);
  for (auto& [instrument, since_ms] : rest)
    since_ms = std::max(since_ms, running_->next.since_ms);
  running_.reset();
  return rest;
}

} // namespace cafnode::session::gate
