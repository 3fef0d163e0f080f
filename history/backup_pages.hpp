#pragma once

#include "history/batch.hpp"

namespace cafnode::history {

/// Walks through a history that is being written, and makes the items of a backup. The last item has the spans and
/// cursors as they were before any row was read, so a restored node collects or asks for what the backup lacks. Pure.
class backup_pages {
public:
  /// None: all items were given.
  [[nodiscard]] std::optional<query> next_query() const;

  /// Takes the answer to that query, and gives the next item.
  [[nodiscard]] batch take(batch page);

  /// The rest cannot be read. The backup ends without its last item.
  void give_up() noexcept { is_over_ = true; }

private:
  query wanted_{.is_copy = true};
  batch last_;
  bool is_over_ = false;
};

/// Whether it is the last item. A backup without one has only a part of the history.
[[nodiscard]] inline bool ends_backup(const batch& item) noexcept {
  return item.next.empty();
}

/// For a node other than the one that saved it.
void drop_own_rows(batch& item);

} // namespace cafnode::history
