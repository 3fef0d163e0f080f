#include "actors/venues/rest/pager.hpp"

#include <utility>

namespace cafnode::venues::rest {

pager::pager(std::size_t pages_max, std::string_view first_cursor) : pages_left_{pages_max} {
  cursors_.emplace(first_cursor);
}

bool pager::is_new(std::string_view row_key) {
  const bool added = rows_.emplace(row_key).second;
  has_news_ = has_news_ || added;
  return added;
}

pager::verdict pager::turn(std::string_view cursor, bool is_short) {
  idle_pages_ = std::exchange(has_news_, false) ? 0 : idle_pages_ + 1;
  if (cursor.empty())
    return verdict::done;
  const bool is_known = !cursors_.emplace(cursor).second;
  if (is_known && is_short && idle_pages_ != 0)
    return verdict::done;
  // A reading that began at that cursor has seen its page only once.
  if ((is_known && (!is_short || std::exchange(has_asked_again_, true))) || idle_pages_ > idle_pages_max)
    return verdict::repeats;
  if (pages_left_ <= 1)
    return verdict::too_long;
  --pages_left_;
  return verdict::more;
}

} // namespace cafnode::venues::rest
