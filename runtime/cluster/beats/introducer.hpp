#pragma once

#include "runtime/cluster/beats/beat.hpp"

#include <string_view>

namespace cafnode::cluster {

/// HKDF with SHA-256 (RFC 5869).
[[nodiscard]] beat_key derive_key(std::span<const unsigned char> secret, std::string_view purpose);

/// Finds out which run of a peer lives, where the two have a secret and no link. It asks with a number that it has
/// never used, and believes only the answer to that: nothing that was recorded earlier brings a dead one back. Pure.
class introducer {
public:
  /// `life_id` is drawn, and not 0.
  introducer(const beat_key& secret, std::string_view own_name, std::uint64_t life_id, std::string_view peer_name);

  /// To be sent again and again while the peer is not heard.
  [[nodiscard]] beat_datagram question() const;

  struct outcome {
    std::optional<beat_datagram> answer; // to be sent to the peer
    bool is_new_life = false;
  };

  /// Any datagram, of anybody.
  [[nodiscard]] outcome hear(std::span<const unsigned char> datagram);

  /// Of the peer; 0: none has answered.
  [[nodiscard]] std::uint64_t life_id() const noexcept { return its_life_; }

  /// For heartbeats between this run and that one, and no others.
  [[nodiscard]] beat_key key() const;

private:
  beat_key secret_;
  beat_seal ours_, theirs_;
  std::uint64_t own_life_;
  std::uint64_t its_life_ = 0;
  std::uint64_t asked_ = 1;
};

} // namespace cafnode::cluster
