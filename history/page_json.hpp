#pragma once

#include "history/batch.hpp"

namespace cafnode::history {

/// A page as both APIs give it: the rows under the name of their kind, `gaps`, `begins_ms` and `next`.
[[nodiscard]] std::string page_json(row_kind kind, const batch& page);

} // namespace cafnode::history
