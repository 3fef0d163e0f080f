#include "actors/venues/wire/json_index.hpp"

#include <simdjson.h>

#include <algorithm>
#include <array>
#include <bit>
#include <utility>

#if defined(__x86_64__)
#include <immintrin.h>
#endif

// The method is that of Langdale and Lemire, "Parsing Gigabytes of JSON per Second" (2019): 64 bytes become one mask
// for each class of characters, and arithmetic on the masks finds what lies outside of strings.
namespace cafnode::venues::json {

namespace {

constexpr std::size_t block_bytes = 64;

/// Bit i is about byte i of a block.
struct block_masks {
  std::uint64_t quotes = 0;
  std::uint64_t backslashes = 0;
  std::uint64_t operators = 0; // brackets, commas and colons
  std::uint64_t spaces = 0;
  std::uint64_t unusual = 0; // control characters, tabs and line ends among them, and all beyond ASCII
};

/// Of each character: byte k is 1 if it belongs to the k-th member of `block_masks`.
constexpr auto character_classes = [] {
  std::array<std::uint64_t, 256> classes{};
  const auto add = [&classes](unsigned member, std::string_view characters) {
    for (const char c : characters)
      classes[static_cast<unsigned char>(c)] = std::uint64_t{1} << (8 * member);
  };
  add(0, "\"");
  add(1, "\\");
  add(2, "{}[],:");
  add(3, " ");
  for (std::size_t c = 0; c < classes.size(); ++c)
    classes[c] |= c < ' ' || c > 127 ? std::uint64_t{1} << 32U : 0;
  return classes;
}();

struct portable_steps {
  static block_masks classify(const char* block) noexcept {
    block_masks masks;
#pragma GCC unroll 8
    for (std::size_t at = 0; at < block_bytes; at += 8) {
      std::uint64_t eight = 0;
#pragma GCC unroll 8
      for (std::size_t each = 0; each < 8; ++each)
        eight |= character_classes[static_cast<unsigned char>(block[at + each])] << each;
      const auto bits_of = [&](unsigned member) { return (eight >> (8 * member) & 0xffU) << at; };
      masks = {masks.quotes | bits_of(0), masks.backslashes | bits_of(1), masks.operators | bits_of(2),
               masks.spaces | bits_of(3), masks.unusual | bits_of(4)};
    }
    return masks;
  }

  /// Bit i is the parity of the bits up to i.
  static std::uint64_t running_parity(std::uint64_t bits) noexcept {
#pragma GCC unroll 6
    for (unsigned shift = 1; shift < block_bytes; shift *= 2)
      bits ^= bits << shift;
    return bits;
  }

  /// Gives the end of what it wrote. Up to three offsets too many save most branches; the next block overwrites them.
  static std::uint32_t* write(std::uint64_t marks, std::uint32_t offset, std::uint32_t* to) noexcept {
    auto* const end = to + std::popcount(marks);
    while (marks != 0) {
#pragma GCC unroll 4
      for (int each = 0; each < 4; ++each, marks &= marks - 1)
        *to++ = offset + static_cast<std::uint32_t>(std::countr_zero(marks));
    }
    return end;
  }
};

/// Takes the blocks of one text in their order, and writes the offsets.
class block_scanner {
public:
  /// `to` has room for an offset a byte, and a block more.
  explicit block_scanner(std::uint32_t* to) noexcept : to_{to} {}

  template<class Steps>
  void take(const char* block, std::uint32_t offset) noexcept {
    auto masks = Steps::classify(block);
    if ((masks.backslashes | escaped_) != 0) [[unlikely]]
      masks.quotes &= ~escaped_by(masks.backslashes);
    // From an opening quote to before its closing one.
    const auto inside = Steps::running_parity(masks.quotes) ^ in_string_;
    in_string_ = 0 - (inside >> 63U);
    if (masks.unusual != 0) [[unlikely]]
      masks.spaces |= spaces_among(masks.unusual, inside, block);
    const auto values = ~(masks.operators | masks.spaces);
    const auto words = values & ~masks.quotes;
    const auto starts = values & ~(words << 1U | in_word_);
    in_word_ = words >> 63U;
    to_ = Steps::write((masks.operators | starts) & ~(inside ^ masks.quotes), offset, to_);
  }

  [[nodiscard]] std::uint32_t* end() const noexcept { return to_; }

  [[nodiscard]] bool has_escapes() const noexcept { return has_escapes_; }

  [[nodiscard]] simdjson::error_code fault(std::string_view text) const noexcept {
    if (in_string_ != 0)
      return simdjson::UNCLOSED_STRING;
    if (has_control_in_string_)
      return simdjson::UNESCAPED_CHARS;
    return is_ascii_ || simdjson::validate_utf8(text) ? simdjson::SUCCESS : simdjson::UTF8_ERROR;
  }

private:
  std::uint64_t escaped_by(std::uint64_t backslashes) noexcept {
    has_escapes_ = true;
    auto escaped = std::exchange(escaped_, 0);
    for (backslashes &= ~escaped; backslashes != 0;) {
      const auto first = backslashes & (0 - backslashes);
      escaped |= first << 1U;
      escaped_ = first >> 63U;
      backslashes &= ~(first | first << 1U);
    }
    return escaped;
  }

  std::uint64_t spaces_among(std::uint64_t unusual, std::uint64_t inside, const char* block) noexcept {
    std::uint64_t spaces = 0;
    for (; unusual != 0; unusual &= unusual - 1) {
      const auto bit = unusual & (0 - unusual);
      const auto c = static_cast<unsigned char>(block[std::countr_zero(bit)]);
      is_ascii_ = is_ascii_ && c < ' ';
      has_control_in_string_ = has_control_in_string_ || (c < ' ' && (inside & bit) != 0);
      spaces |= c == '\t' || c == '\n' || c == '\r' ? bit : 0;
    }
    return spaces;
  }

  std::uint32_t* to_;
  std::uint64_t in_string_ = 0; // all bits, or none
  std::uint64_t in_word_ = 0;   // 1: the last block ended in a number or a word
  std::uint64_t escaped_ = 0;   // 1: it ended in a backslash that escapes
  bool has_escapes_ = false;
  bool has_control_in_string_ = false;
  bool is_ascii_ = true;
};

template<class Steps>
block_scanner scan_blocks(std::string_view text, std::uint32_t* to) noexcept {
  std::array<char, block_bytes> last{};
  last.fill(' ');
  const auto whole = text.size() - text.size() % block_bytes;
  std::copy(text.data() + whole, text.data() + text.size(), last.data());
  block_scanner scanner{to};
  for (std::size_t at = 0; at < text.size(); at += block_bytes) {
    const char* block = at < whole ? text.data() + at : last.data();
    scanner.take<Steps>(block, static_cast<std::uint32_t>(at));
  }
  return scanner;
}

#if defined(__x86_64__)
/// Of each byte: the positions of its set bits, the lowest first.
constexpr auto set_bits = [] {
  std::array<std::array<std::uint8_t, 8>, 256> all{};
  for (unsigned byte = 0; byte < all.size(); ++byte)
    for (unsigned rest = byte, count = 0; rest != 0; rest &= rest - 1)
      all[byte][count++] = static_cast<std::uint8_t>(std::countr_zero(rest));
  return all;
}();

// NOLINTBEGIN(portability-simd-intrinsics): other processors take portable_steps
struct avx2_steps {
  [[gnu::target("avx2")]] static __m256i is(__m256i bytes, char c) noexcept {
    return _mm256_cmpeq_epi8(bytes, _mm256_set1_epi8(c));
  }

  [[gnu::target("avx2")]] static __m256i is_operator(__m256i bytes) noexcept {
    const auto curled = bytes | _mm256_set1_epi8('{' - '[');
    return is(curled, '{') | is(curled, '}') | is(bytes, ',') | is(bytes, ':');
  }

  [[gnu::target("avx2")]] static std::uint64_t mask_of(__m256i low, __m256i high) noexcept {
    return static_cast<std::uint32_t>(_mm256_movemask_epi8(low)) |
           std::uint64_t{static_cast<std::uint32_t>(_mm256_movemask_epi8(high))} << 32U;
  }

  [[gnu::target("avx2")]] static block_masks classify(const char* block) noexcept {
    const auto low = _mm256_loadu_si256(reinterpret_cast<const __m256i*>(block));
    const auto high = _mm256_loadu_si256(reinterpret_cast<const __m256i*>(block + block_bytes / 2));
    const auto space = _mm256_set1_epi8(' ');
    return {mask_of(is(low, '"'), is(high, '"')), mask_of(is(low, '\\'), is(high, '\\')),
            mask_of(is_operator(low), is_operator(high)), mask_of(is(low, ' '), is(high, ' ')),
            mask_of(_mm256_cmpgt_epi8(space, low), _mm256_cmpgt_epi8(space, high))};
  }

  [[gnu::target("avx2,pclmul")]] static std::uint64_t running_parity(std::uint64_t bits) noexcept {
    const auto product = _mm_clmulepi64_si128(_mm_cvtsi64_si128(static_cast<long long>(bits)), _mm_set1_epi8(-1), 0);
    return static_cast<std::uint64_t>(_mm_cvtsi128_si64(product));
  }

  /// Eight offsets for each eight bytes, without a branch; those that are too many are overwritten by the next.
  [[gnu::target("avx2,popcnt")]] static std::uint32_t* write(std::uint64_t marks, std::uint32_t offset,
                                                             std::uint32_t* to) noexcept {
    auto first = _mm256_set1_epi32(static_cast<int>(offset));
#pragma GCC unroll 8
    for (std::size_t at = 0; at < block_bytes; at += 8) {
      const std::uint64_t eight = marks >> at & 0xffU;
      const auto positions = _mm_loadl_epi64(reinterpret_cast<const __m128i*>(set_bits[eight].data()));
      _mm256_storeu_si256(reinterpret_cast<__m256i*>(to), _mm256_add_epi32(first, _mm256_cvtepu8_epi32(positions)));
      to += std::popcount(eight);
      first = _mm256_add_epi32(first, _mm256_set1_epi32(8));
    }
    return to;
  }
};

// NOLINTEND(portability-simd-intrinsics)

[[gnu::target("avx2,bmi,pclmul,popcnt"), gnu::flatten]] block_scanner scan_with_avx2(std::string_view text,
                                                                                     std::uint32_t* to) noexcept {
  return scan_blocks<avx2_steps>(text, to);
}

bool has_avx2() noexcept {
  return __builtin_cpu_supports("avx2") && __builtin_cpu_supports("bmi") && __builtin_cpu_supports("pclmul");
}
#else
constexpr auto scan_with_avx2 = scan_blocks<portable_steps>;

bool has_avx2() noexcept {
  return false;
}
#endif

} // namespace

structure_index::structure_index(bool portable) : uses_avx2_{!portable && has_avx2()} {}

std::span<const std::uint32_t> structure_index::build(std::string_view text, const char*& why) {
  if (text.size() > frame_bytes_max) {
    why = simdjson::error_message(simdjson::CAPACITY);
    return {};
  }
  if (offsets_room_ < text.size() + block_bytes) {
    const auto room = std::bit_ceil(text.size() + block_bytes);
    offsets_ = std::make_unique_for_overwrite<std::uint32_t[]>(room); // NOLINT(modernize-avoid-c-arrays)
    offsets_room_ = room;
  }
  auto* const first = offsets_.get();
  const auto scanned = uses_avx2_ ? scan_with_avx2(text, first) : scan_blocks<portable_steps>(text, first);
  has_escapes_ = scanned.has_escapes();
  const auto fault = scanned.end() == first ? simdjson::EMPTY : scanned.fault(text);
  why = fault != simdjson::SUCCESS ? simdjson::error_message(fault) : nullptr;
  if (why != nullptr)
    return {};
  *scanned.end() = static_cast<std::uint32_t>(text.size());
  return {first, scanned.end()};
}

} // namespace cafnode::venues::json
