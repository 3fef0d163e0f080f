#pragma once

#include <bit>
#include <functional>
#include <string>

namespace cafnode::session {

/// Names a connection in what it shares with others of its account; never null, and never to be read through. The
/// address of its context would not do: after a move another connection may get it.
[[nodiscard]] inline const void* connection_key(const std::string& path) {
  return std::bit_cast<const void*>(std::hash<std::string>{}(path) | 1U);
}

} // namespace cafnode::session
