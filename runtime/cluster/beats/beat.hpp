#pragma once

#include "runtime/cluster/beats/beat_role.hpp"
#include "runtime/cluster/beats/beat_seal.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>

/// Heartbeats between nodes: small datagrams, each with a sum that only the two ends of a link can make.
namespace cafnode::cluster {

struct beat {
  std::uint64_t from = 0;     // id of the sender's life
  std::uint64_t to = 0;       // likewise of the receiver's
  std::uint64_t number = 0;   // rises: what does not was replayed, or comes late
  std::uint64_t sent_us = 0;  // by the sender's steady clock
  std::uint64_t echo_us = 0;  // `sent_us` of the latest heartbeat that the sender has got; 0: none yet
  std::uint64_t held_us = 0;  // since then
  std::uint64_t every_us = 0; // the next ones come so soon after each other
  beat_role role{};
  std::uint64_t least_us = 0;    // the sender's host may keep it from sending for nearly so long
  bool misses_datagrams = false; // of the receiver: it wants heartbeats over the stream, too
  std::uint32_t datagrams = 0;   // sent to the receiver so far
  bool reports_loss = false;     // a datagram of the receiver was lost lately
};

constexpr std::size_t beat_bytes = 128;
constexpr std::size_t beat_bytes_max = 256; // a later version may say more, before the sum

using beat_datagram = std::array<unsigned char, beat_bytes>;

[[nodiscard]] beat_datagram sealed(const beat& what, const beat_seal& seal);

/// Who sent it, as it says; none: it is no heartbeat.
[[nodiscard]] std::optional<std::uint64_t> sender_of(std::span<const unsigned char> datagram);

/// None: it was not made with this key.
[[nodiscard]] std::optional<beat> opened(std::span<const unsigned char> datagram, const beat_seal& seal);

} // namespace cafnode::cluster
