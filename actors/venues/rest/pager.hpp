#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <unordered_set>

namespace cafnode::venues::rest {

/// Follows the cursors of one paged list. Pages are no snapshot: a row may come twice, and a broken exchange may page
/// for ever.
class pager {
public:
  /// So many pages in a row may bring nothing new.
  static constexpr std::size_t idle_pages_max = 3;

  enum class verdict : std::uint8_t {
    more, // ask with that cursor
    done,
    repeats,  // a cursor came twice, or the pages bring nothing new
    too_long, // `pages_max` were read, and there are more
  };

  /// `first_cursor`: where the reading begins, if not at the start.
  explicit pager(std::size_t pages_max, std::string_view first_cursor = {});

  /// Whether a row of the present page was not seen before.
  [[nodiscard]] bool is_new(std::string_view row_key);

  /// The present page has rows that are not kept: it is not idle.
  void skipped_rows() noexcept { has_news_ = true; }

  /// Ends a page. `cursor` leads to the next; empty: there is none. `is_short`: the page had room for more rows, so
  /// nothing lies behind it if it comes again.
  [[nodiscard]] verdict turn(std::string_view cursor, bool is_short = false);

private:
  std::size_t pages_left_;
  std::size_t idle_pages_ = 0;
  bool has_news_ = false;
  bool has_asked_again_ = false;
  std::unordered_set<std::string> cursors_;
  std::unordered_set<std::string> rows_;
};

} // namespace cafnode::venues::rest
