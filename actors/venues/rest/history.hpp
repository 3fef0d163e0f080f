#pragma once

#include "actors/venues/rest/paged_list.hpp"

#include <deque>
#include <string>

namespace cafnode::venues::rest {

/// A stretch of time whose trades are read from a list that has the newest first.
struct fill_span {
  static constexpr std::size_t pages_max = 50;
  static constexpr int cuts_max = 8;

  request_id id = 0;
  std::string instrument;
  std::int64_t from_ms = 0;
  std::int64_t until_ms = 0; // 0: until now
  int cuts = 0;

  /// After a list that was too long, what was read is the newest and the oldest is wanted. Keeps the first half of the
  /// time up to the newest trade, or of `span_max_ms`; then a quarter of that, and so on, since each try costs all
  /// pages. False: the list stands as it is.
  [[nodiscard]] bool cut(const list_outcome<fill_report>& list, std::int64_t span_max_ms);

  /// The answer, the oldest first; takes the rows.
  [[nodiscard]] fills_listed listed(list_outcome<fill_report>& list) const;
};

/// Pages of closed orders by their offsets, from a list with cursors. Only the latest cursors are kept.
class closed_pages {
public:
  static constexpr std::size_t cursors_max = 64;

  struct wanted {
    request_id id = 0;
    std::string instrument;
    std::size_t offset = 0;
    std::size_t skipped = 0; // without a cursor the list is read from its start
    std::string cursor = {};

    /// The first page is one request, however short it is: a look for a marker needs no more.
    [[nodiscard]] std::size_t rows_enough(std::size_t per_page) const noexcept {
      return offset == 0 ? 1 : skipped + per_page;
    }
  };

  [[nodiscard]] wanted begin(request_id id, std::string_view instrument, std::size_t offset) const;

  /// The answer; takes the rows.
  [[nodiscard]] orders_listed listed(const wanted& page, list_outcome<order_report>& list);

private:
  std::deque<wanted> next_pages_;
};

} // namespace cafnode::venues::rest
