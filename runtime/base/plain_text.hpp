#pragma once

#include <array>
#include <string_view>

namespace cafnode::base {

/// Up to the first byte that is not printable ASCII, or that JSON escapes.
[[nodiscard]] inline std::string_view plain_start_of(std::string_view text) noexcept {
  static constexpr auto is_plain = [] {
    std::array<bool, 256> all{};
    for (std::size_t each = ' '; each <= '~'; ++each)
      all[each] = each != '"' && each != '\\';
    return all;
  }();
  std::size_t size = 0;
  while (size < text.size() && is_plain[static_cast<unsigned char>(text[size])])
    ++size;
  return {text.data(), size};
}

} // namespace cafnode::base
