#pragma once

#include "history/rows.hpp"

#include <vector>

namespace cafnode::history {

/// With `text_bytes_max`, so many rows fit into one item of a backup and into one answer to another node.
inline constexpr std::size_t copied_rows_max = 300;
inline constexpr std::size_t text_bytes_max = 200;

/// Rows on their way into the file or out of it.
struct batch {
  std::vector<fill_row> fills{};
  std::vector<order_row> orders{};
  std::vector<day_row> days{};
  std::vector<profit_point> points{};
  std::vector<gap> gaps{}; // on the way in, they are taken out of the whole spans after `spans` were added
  std::vector<cursor> cursors{};
  std::string next{}; // of a page: the `after` of the next; empty: it is the last
  std::vector<change_row> changes{};
  std::vector<whole_span> spans{};
  std::int64_t begins_ms = 0; // of a page: when its oldest ledger began; 0: not known. It is not encoded

  friend bool operator==(const batch&, const batch&) = default;
};

/// Which rows are wanted, oldest first. An empty text filters nothing.
struct query {
  row_kind kind = row_kind::fills;
  std::int64_t from_ms = 0;
  std::int64_t to_ms = no_end; // the first moment that is not wanted
  std::string source{};
  std::string key{};
  std::string instrument{};         // of days, empty means the sums over all instruments, unless `is_copy`
  std::vector<std::string> pools{}; // empty: all
  std::int64_t first_number = 0;    // not 0: the fills of `source` from this number on, by number instead of by time
  std::int64_t last_number = no_end;
  std::string after{};
  std::size_t limit = copied_rows_max;
  bool is_copy = false; // for a backup or another node: the rows of a table; without `source`, also cursors and spans
};

/// The name of its list and of its table.
[[nodiscard]] std::string_view to_string(row_kind kind) noexcept;

/// Where a row stands in the order of time. It is the same on every node, so any node can continue a list of pools.
[[nodiscard]] std::string place_of(const fill_row& fill);
[[nodiscard]] std::string place_of(const order_row& order);
[[nodiscard]] std::string place_of(const day_row& day);
[[nodiscard]] std::string place_of(const change_row& change);
/// Before all rows of that moment, and after all earlier rows.
[[nodiscard]] std::string place_at(std::int64_t at_ms);
/// Whether this can be the `next` of a page.
[[nodiscard]] bool is_place(std::string_view text) noexcept;

/// A change's `id`, from all that tells it from other changes.
[[nodiscard]] std::string id_of_change(const change_row& change, std::string_view occasion);

template<class Archive, class Row>
auto fields(Archive& all, Row& row) -> decltype(void(Row::table)) {
  Row::columns(row, [&all](std::string_view, auto& value) { all(value); });
}

/// For backups and other nodes. The bytes begin with `format`.
[[nodiscard]] std::string encode(const batch& rows);
/// None: it is damaged, or of another format.
[[nodiscard]] std::optional<batch> decode(std::string_view bytes);

} // namespace cafnode::history
