#include "actors/venues/error_table.hpp"

#include "runtime/base/invariant.hpp"

#include <algorithm>

namespace cafnode::venues {

error_table::error_table(std::initializer_list<row> rows) {
  for (const auto& [meaning, members] : rows)
    for (const auto& [first, last] : members)
      for (int code = std::min(first, last); code <= std::max(first, last); ++code) {
        const bool is_new = meanings_.emplace(code, meaning).second;
        CAFNODE_INVARIANT(is_new, "an error code has two meanings");
      }
}

error_meaning error_table::meaning_of(std::int64_t code) const {
  const auto found = meanings_.find(code);
  return found != meanings_.end() ? found->second : error_meaning{.is_unlisted = true};
}

} // namespace cafnode::venues
