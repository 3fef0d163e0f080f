#pragma once

#include "runtime/observe/event.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

namespace cafnode::observe {

/// The latest of some events, and how many they were.
struct counted_event {
  std::uint64_t count = 0;
  event last;
};

using named_events = std::map<std::string, counted_event, std::less<>>;

/// For events that have to outlive the process. Their numbers and their steady times do not, and are 0 when read.
[[nodiscard]] std::string stored_form(const named_events& events);

/// Empty if the bytes cannot be read.
[[nodiscard]] named_events read_stored_events(std::string_view bytes);

} // namespace cafnode::observe
