#include "history/backup_pages.hpp"

#include <utility>

namespace cafnode::history {

std::optional<query> backup_pages::next_query() const {
  return is_over_ ? std::nullopt : std::optional{wanted_};
}

batch backup_pages::take(batch page) {
  auto cursors = std::exchange(page.cursors, {});
  if (wanted_.kind == row_kind::fills && wanted_.after.empty())
    last_.cursors = std::move(cursors);
  for (auto& missing : std::exchange(page.gaps, {}))
    if (wanted_.after.empty() && missing.reason != gap_reason::pending)
      last_.gaps.push_back(std::move(missing));
  wanted_.after = page.next;
  if (!page.next.empty())
    return page;
  if (wanted_.kind != row_kind::days) {
    wanted_.kind = wanted_.kind == row_kind::fills ? row_kind::orders : row_kind::days;
    page.next = to_string(wanted_.kind);
    return page;
  }
  is_over_ = true;
  page.gaps = std::move(last_.gaps);
  page.cursors = std::move(last_.cursors);
  return page;
}

void drop_own_rows(batch& item) {
  const auto is_own = [](const auto& row) { return row.source == own_source; };
  std::erase_if(item.fills, is_own);
  std::erase_if(item.orders, is_own);
  std::erase_if(item.days, is_own);
  std::erase_if(item.gaps, is_own);
  std::erase_if(item.cursors, is_own);
}

} // namespace cafnode::history
