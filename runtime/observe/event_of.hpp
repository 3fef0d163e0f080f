#pragma once

#include "runtime/observe/event.hpp"

#include <string_view>
#include <utility>

namespace cafnode::observe {

/// An event that belongs to no operation, and that the log has not numbered yet.
[[nodiscard]] inline event event_of(base::moment at, std::string_view kind, std::string subject, std::string cause,
                                    field_list fields = {}) {
  return {0, at, std::string{kind}, std::move(subject), std::move(cause), {}, std::move(fields)};
}

} // namespace cafnode::observe
