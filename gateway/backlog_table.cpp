#include "gateway/backlog_table.hpp"

#include <algorithm>
#include <tuple>

namespace cafnode::gateway {

void backlog_table::send(const std::shared_ptr<net::ws_session>& to, std::string text) {
  if (!to->is_open())
    return;
  const auto size = text.size();
  const auto before = to->queued_bytes();
  to->send(std::move(text));
  if (to->queued_bytes() == 0)
    return;
  const auto now = clock_.now().steady;
  auto& known = index_[to.get()];
  if (known == nullptr)
    known = &rows_.emplace_back(backlog{to.get(), to, now});
  auto& row = *known;
  row.session = to; // a new session may have the address of one that is gone
  note(row, before, now);
  row.large += size >= large_from ? size : 0;
  row.first = before == 0 && size < large_from ? size : row.first;
  row.is_dropped = !to->is_open(); // by its own bound
  note(row, row.is_dropped ? 0 : to->queued_bytes(), now);
  if (bytes_ > bytes_max)
    recount();
  const auto blame = [now](const backlog& each) {
    const auto piled = each.bytes - each.first - each.large;
    return std::tuple{each.bytes != 0, now - each.moved_at >= stalled_after, piled > piled_allowed ? piled : 0,
                      now - each.moved_at};
  };
  while (bytes_ > bytes_max)
    drop(*std::ranges::max_element(rows_, {}, blame));
}

bool backlog_table::admits(std::size_t size) {
  if (size < large_from)
    return true;
  recount();
  const auto now = clock_.now().steady;
  std::size_t large = 0;
  for (const auto& each : rows_)
    large += each.large;
  for (auto& each : rows_)
    if (large + size > large_bytes_max && each.large != 0 && now - each.moved_at >= stalled_after) {
      large -= each.large;
      drop(each);
    }
  return large + size <= large_bytes_max;
}

void backlog_table::recount() {
  if (rows_.empty())
    return;
  const auto now = clock_.now().steady;
  for (auto at = rows_.begin(); at != rows_.end();) {
    const auto session = at->is_dropped ? nullptr : at->session.lock();
    note(*at, session ? session->queued_bytes() : 0, now);
    if (at->bytes == 0)
      index_.erase(at->address);
    at = at->bytes == 0 ? rows_.erase(at) : std::next(at);
  }
}

void backlog_table::note(backlog& row, std::size_t queued, base::time_point now) {
  if (queued < row.bytes || row.bytes == 0)
    row.moved_at = now;
  row.first = queued < row.bytes ? 0 : std::min(row.first, queued);
  bytes_ = bytes_ - row.bytes + queued;
  row.bytes = queued;
  row.large = std::min(row.large, queued - row.first);
}

void backlog_table::drop(backlog& row) {
  if (const auto session = row.session.lock())
    session->drop();
  row.is_dropped = true;
  note(row, 0, row.moved_at);
  ++dropped_;
}

} // namespace cafnode::gateway
