#include "history/backup_pages.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::history {

std::optional<query> backup_pages::next_query() const {
  return is_over_ ? std::nullopt : std::optional{wanted_};
}

batch backup_pages::take(batch page) {
  auto cursors = std::exchange(page.cursors, {});
  auto spans = std::exchange(page.spans, {});
  if (wanted_.kind == row_kind::fills && wanted_.after.empty()) {
    last_.cursors = std::move(cursors);
    last_.spans = std::move(spans);
  }
  for (auto& missing : std::exchange(page.gaps, {}))
    if (wanted_.after.empty() && missing.reason == gap_reason::expired)
      last_.gaps.push_back(std::move(missing));
  wanted_.after = page.next;
  if (!page.next.empty())
    return page;
  if (wanted_.kind != row_kinds.back()) {
    wanted_.kind = *std::next(std::ranges::find(row_kinds, wanted_.kind));
    page.next = to_string(wanted_.kind);
    return page;
  }
  is_over_ = true;
  page.gaps = std::move(last_.gaps);
  page.cursors = std::move(last_.cursors);
  page.spans = std::move(last_.spans);
  return page;
}

void drop_own_rows(batch& item) {
  const auto is_own = [](const auto& row) { return row.source == own_source; };
  std::erase_if(item.fills, is_own);
  std::erase_if(item.orders, is_own);
  std::erase_if(item.days, is_own);
  std::erase_if(item.changes, is_own);
  std::erase_if(item.spans, is_own);
  std::erase_if(item.gaps, is_own);
  std::erase_if(item.cursors, is_own);
}

} // namespace cafnode::history
