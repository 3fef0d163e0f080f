#pragma once

#include <array>
#include <bit>
#include <cstring>
#include <string_view>

#ifdef __SSE2__
#include <emmintrin.h>
#endif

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
#ifdef __SSE2__
  for (__m128i bytes{}; size + sizeof bytes <= text.size(); size += sizeof bytes) {
    std::memcpy(&bytes, text.data() + size, sizeof bytes);
    const auto are = [&bytes](char sign) { return _mm_cmpeq_epi8(bytes, _mm_set1_epi8(sign)); };
    const auto low = _mm_cmplt_epi8(bytes, _mm_set1_epi8(' ')); // signed, so also those beyond ASCII
    if (const auto others = _mm_movemask_epi8(low | are('"') | are('\\') | are('\x7f')); others != 0)
      return {text.data(), size + static_cast<std::size_t>(std::countr_zero(static_cast<unsigned>(others)))};
  }
#endif
  while (size < text.size() && is_plain[static_cast<unsigned char>(text[size])])
    ++size;
  return {text.data(), size};
}

} // namespace cafnode::base
