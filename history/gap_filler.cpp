#include "history/gap_filler.hpp"

#include "history/gaps.hpp"

#include <algorithm>

namespace cafnode::history {

std::optional<gap_filler::request>
gap_filler::next_request(const std::vector<gap>& gaps, const std::vector<std::string>& nodes, base::time_point now) {
  if (is_waiting_)
    return std::nullopt;
  while (!round_.empty() && std::ranges::count(gaps, round_.front().missing) == 0)
    finish_task(now);
  // A new gap, or a node that is back, is worth a prompt try.
  if (round_.empty() && (gaps != known_gaps_ || nodes != known_nodes_)) {
    known_gaps_ = gaps;
    known_nodes_ = nodes;
    backoff_.reset();
    round_due_ = std::min(round_due_, now + pauses.first);
  }
  if (round_.empty() && now >= round_due_)
    for (const auto& missing : gaps)
      if (missing.reason == gap_reason::missed && missing.source == pools_source)
        for (const auto& node : nodes)
          round_.push_back({missing, {node, query_for(missing)}});
  is_waiting_ = !round_.empty();
  return is_waiting_ ? std::optional{round_.front().asking} : std::nullopt;
}

std::vector<whole_span> gap_filler::on_answer(const batch* page, base::time_point now) {
  is_waiting_ = false;
  auto& current = round_.front();
  auto& wanted = current.asking.wanted;
  // A node that is behind does not know its own gaps yet.
  if (page == nullptr || std::ranges::count(page->gaps, gap_reason::pending, &gap::reason) != 0) {
    finish_task(now);
    return {};
  }
  for (const auto& theirs : page->gaps)
    add_gap(current.their_gaps, theirs);
  if (page->next.empty()) {
    auto filled = filled_parts(current.missing, current.their_gaps);
    finish_task(now);
    return filled;
  }
  if (page->next > wanted.after)
    wanted.after = page->next;
  else
    finish_task(now);
  return {};
}

void gap_filler::finish_task(base::time_point now) {
  round_.pop_front();
  if (round_.empty())
    round_due_ = now + backoff_.next(chance_);
}

} // namespace cafnode::history
