#include "actors/orders/closed_order_scans.hpp"

#include <algorithm>
#include <limits>

namespace cafnode::orders {

bool closed_order_scans::may_begin(const std::string& instrument, base::time_point now) const {
  const auto found = latest_.find(instrument);
  const auto scanned = found == latest_.end() ? std::nullopt : found->second.scanned;
  return !is_running(instrument) && (!scanned || now - *scanned >= again_after);
}

void closed_order_scans::begin(const std::string& instrument, base::time_point now) {
  running_[instrument] = {now};
  latest_[instrument].scanned = now;
}

std::optional<question> closed_order_scans::next(base::time_point now) {
  for (auto& [instrument, each] : running_)
    if (each.due && *each.due <= now) {
      each.due.reset();
      question page;
      page.kind = question_kind::closed_orders;
      page.instrument = instrument;
      page.offset = each.offset;
      return page;
    }
  return std::nullopt;
}

std::optional<base::time_point> closed_order_scans::due() const {
  std::optional<base::time_point> first;
  for (const auto& [instrument, each] : running_)
    if (each.due && (!first || *each.due < *first))
      first = each.due;
  return first;
}

void closed_order_scans::put_back(const std::string& instrument, base::time_point at) {
  if (const auto found = running_.find(instrument); found != running_.end())
    found->second.due = at;
}

// Orders that close meanwhile push the others back: some come twice, none is left out.
void closed_order_scans::turn_page(const std::string& instrument, std::size_t rows, base::time_point now) {
  const auto found = running_.find(instrument);
  if (found == running_.end() || ++found->second.pages >= pages_max)
    return end(instrument);
  // Look-ups wait for a scan. So a long one, which has spent the credits too, is not followed by another at once.
  latest_[instrument].scanned = now + again_after;
  found->second.offset += rows;
  found->second.due = now;
}

void closed_order_scans::listed(const question& asked, std::int64_t at_ms, std::int64_t shown_ms) {
  auto& latest = latest_[asked.instrument];
  if (asked.offset == 0)
    (asked.is_old ? latest.old_ms : latest.recent_ms) = at_ms;
  if (asked.offset == 0)
    latest.shown_ms = shown_ms;
}

void closed_order_scans::marked(const std::string& instrument, marking how, std::int64_t at_ms) {
  auto& latest = latest_[instrument];
  latest.marked_ms = how == marking::sent ? at_ms : 0;
  latest.withheld_ms = how == marking::sent ? latest.withheld_ms : at_ms;
  latest.has_ended = how == marking::needless;
}

void closed_order_scans::poll(const std::string& instrument, base::time_point now, std::int64_t at_ms) {
  latest_[instrument].polled_ms = at_ms;
  if (may_begin(instrument, now))
    begin(instrument, now);
  else // the first page alone
    running_.try_emplace(instrument, scan{now, pages_max - 1});
}

void closed_order_scans::add_evidence(const std::string& instrument, evidence& known) const {
  if (const auto found = latest_.find(instrument); found != latest_.end()) {
    known.closed_ms = found->second.recent_ms;
    known.old_closed_ms = found->second.old_ms;
    known.marked_ms = found->second.marked_ms;
    known.withheld_ms = found->second.withheld_ms;
    known.polled_ms = found->second.polled_ms;
    known.shown_ms = found->second.has_ended ? std::numeric_limits<std::int64_t>::max() : found->second.shown_ms;
  }
}

} // namespace cafnode::orders
