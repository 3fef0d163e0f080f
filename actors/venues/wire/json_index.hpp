#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string_view>

namespace cafnode::venues::json {

/// A text beyond this is not taken apart; the link refuses such a frame long before, at its own limit.
inline constexpr std::size_t frame_bytes_max = std::size_t{64} << 20U;

/// Finds where the pieces of a JSON text stand: each bracket, comma and colon, and the start of each text, number and
/// word. Says no to invalid UTF-8, to a text without an end, and to control characters in one. No public parser of
/// simdjson gives this: the on-demand one cannot look back, and the document one turns prices into floating point.
class structure_index {
public:
  /// `portable` uses no vector instructions, as on a processor without AVX2.
  explicit structure_index(bool portable = false);

  /// The offsets, ascending; behind the last one stands `text.size()`. nullptr in `why` when it went well. The offsets
  /// stand until the next call.
  [[nodiscard]] std::span<const std::uint32_t> build(std::string_view text, const char*& why);

  /// Whether the last text that was built has a backslash.
  [[nodiscard]] bool has_escapes() const noexcept { return has_escapes_; }

private:
  // It has room for the worst case. Filling that with zeros would make pages resident that no text needs.
  std::unique_ptr<std::uint32_t[]> offsets_; // NOLINT(modernize-avoid-c-arrays)
  std::size_t offsets_room_ = 0;
  bool uses_avx2_;
  bool has_escapes_ = false;
};

} // namespace cafnode::venues::json
