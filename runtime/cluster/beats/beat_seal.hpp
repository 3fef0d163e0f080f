#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>

namespace cafnode::cluster {

/// Known to both ends of one link, and gone with it.
using beat_key = std::array<unsigned char, 32>;

/// Makes the sums of heartbeats: HMAC-SHA256, cut to 16 bytes. The key is worked in once; then a sum takes no memory,
/// and a quarter of the time.
class beat_seal {
public:
  static constexpr std::size_t bytes = 16;
  using sum = std::array<unsigned char, bytes>;

  beat_seal() = default; // makes no sum that anybody shares
  explicit beat_seal(const beat_key& key);

  [[nodiscard]] sum of(std::span<const unsigned char> text) const;

private:
  using state = std::array<std::uint32_t, 8>; // of SHA-256, after one block

  state inner_{};
  state outer_{};
};

} // namespace cafnode::cluster
