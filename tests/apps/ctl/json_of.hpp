#pragma once

#include "runtime/exact_json/value.hpp"

namespace cafnode::test {

/// Ends the program if `text` is not JSON, so that a slip in a test does not pass for a missing field.
inline exact_json::value json_of(std::string_view text) {
  return exact_json::parse_json(text).value();
}

} // namespace cafnode::test
