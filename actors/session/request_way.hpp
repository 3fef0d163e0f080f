#pragma once

#include <array>
#include <cstdint>
#include <string_view>

namespace cafnode::session {

/// Whether a request at the home of a direct pool goes ahead of the log, or why it waits.
enum class request_way : std::uint8_t {
  ahead,
  key,        // no block names its key
  instrument, // or its instrument
  backlog,    // the log lacks too many records
  reserve,    // it needs more of a limit than is reserved
  expired,    // the block ends too soon
  kind,       // such a request always waits: a stop, a repetition, one without a key or without `early`
};

inline constexpr std::array<std::string_view, 7> request_way_names{"ahead",   "key",     "instrument", "backlog",
                                                                   "reserve", "expired", "kind"};

} // namespace cafnode::session
