#include "actors/pool/state/outbox.hpp"

namespace cafnode::pool {

std::uint64_t outbox::push(command::any what, bool wants_witness) {
  waiting_.emplace_back(std::move(what), wants_witness);
  return ++pushed_;
}

void outbox::end_batch() {
  if (!waiting_.empty())
    waiting_.back().ends_batch = true;
}

std::optional<std::string> outbox::next(std::uint64_t seen, base::time_point now) {
  if (sent_ == open_.size()) {
    if (waiting_.empty() || open_.size() >= window)
      return std::nullopt;
    auto& made = open_.emplace_back(under_way{{node_, run_, ++batches_}, now, now}).what;
    std::size_t bytes = 0;
    for (bool is_full = false; !is_full && !waiting_.empty(); waiting_.pop_front()) {
      auto& first = waiting_.front();
      bytes += size_of(first.what);
      if (bytes > batch_bytes && !made.commands.empty())
        break;
      made.wants_witness |= first.wants_witness;
      made.commands.push_back(std::move(first.what));
      is_full = first.ends_batch || made.commands.size() == batch_commands;
    }
  }
  auto& one = open_[sent_++];
  one.what.seen = seen;
  one.last_sent = now;
  return written(one.what);
}

void outbox::withdraw(std::uint64_t place) {
  auto at = committed_;
  const auto visit = [&](command::any& each) {
    if (++at == place)
      each = command::sign{};
  };
  for (auto& one : open_)
    for (auto& each : one.what.commands)
      visit(each);
  for (auto& each : waiting_)
    visit(each.what);
}

base::time_point outbox::taken(std::uint64_t number, base::time_point now) {
  base::time_point sent{};
  for (; !open_.empty() && open_.front().what.number <= number; open_.pop_front()) {
    sent = open_.front().first_sent;
    const auto took = std::min<base::duration>(now - open_.front().last_sent, std::chrono::seconds{1});
    commit_time_ += (took - commit_time_) / (committed_ == 0 ? 1 : 8);
    committed_ += open_.front().what.commands.size();
    sent_ -= sent_ > 0 ? 1 : 0;
  }
  return sent;
}

bool outbox::is_overdue(base::time_point now) const noexcept {
  return !open_.empty() && now - open_.front().last_sent > std::chrono::milliseconds{300} + 2 * commit_time_;
}

} // namespace cafnode::pool
