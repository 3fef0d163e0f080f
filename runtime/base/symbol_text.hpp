#pragma once

#include "runtime/base/json_text.hpp"

#include <string_view>

namespace cafnode::base {

/// Whether the text can be the name of an instrument. `is_allowed` decides for ASCII. Beyond that it takes the
/// characters of any script, but not the spaces, dashes and invisible marks that come with pasted text.
template<class Test>
[[nodiscard]] bool is_symbol_text(std::string_view text, Test is_allowed) {
  const auto is_letter = [](std::string_view one) { // UTF-8 sorts as its code points do
    return (one >= "\u00c0" && one < "\u2000") || (one >= "\u3040" && one < "\ue000") || one.size() == 4;
  };
  while (!text.empty()) {
    const auto length = static_cast<unsigned char>(text.front()) < 0x80 ? 1 : utf8_length(text);
    if (length == 1 ? !is_allowed(text.front()) : !is_letter(text.substr(0, length)))
      return false;
    text.remove_prefix(length);
  }
  return true;
}

} // namespace cafnode::base
