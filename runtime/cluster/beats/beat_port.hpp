#pragma once

#include "runtime/base/descriptor.hpp"
#include "runtime/base/result.hpp"
#include "runtime/cluster/beats/beat.hpp"

#include <array>
#include <cstdint>
#include <functional>
#include <memory>
#include <netinet/in.h>
#include <optional>
#include <span>
#include <string>
#include <sys/socket.h>

namespace cafnode::cluster {

/// An address and a port.
struct beat_place {
  sockaddr_storage where{};
  socklen_t size = 0;
};

/// "10.0.0.7:7700" or "[::1]:7700"; none: it is neither.
[[nodiscard]] std::optional<beat_place> read_place(const std::string& text);

/// The UDP port of the heartbeats. Datagrams go and come many at a time, since most of what they cost is the call.
/// Takes no memory once it is made. One thread.
class beat_port {
public:
  /// Takes an open socket over.
  explicit beat_port(int socket) noexcept : socket_{socket} {}

  struct parcel {
    std::span<const unsigned char> text;
    const beat_place* to = nullptr;
  };

  /// The fault says why the port cannot be had.
  [[nodiscard]] static base::result<std::unique_ptr<beat_port>, std::string> open(const std::string& address,
                                                                                  std::uint16_t port);

  /// How many went.
  std::uint64_t send(std::span<const parcel> all);

  /// Unlike the others, from any thread.
  void send_one(const parcel& one) const noexcept;

  /// Calls `each` for what has come, with when the system has got it. Not for all at once: whoever floods the port gets
  /// no processor for it.
  void hear(const std::function<void(std::span<const unsigned char>, std::uint64_t came_us)>& each);

private:
  static constexpr std::size_t batch = 16;
  static constexpr std::size_t text_max = beat_bytes_max + 1; // longer ones are cut, and so no heartbeats

  base::descriptor socket_;
  std::array<mmsghdr, batch> messages_{};
  std::array<iovec, batch> parts_{};
  std::array<std::array<unsigned char, text_max>, batch> texts_{};
  std::array<std::array<char, 64>, batch> extras_{};
};

/// Of the steady clock, as heartbeats carry it.
[[nodiscard]] std::uint64_t steady_us() noexcept;

} // namespace cafnode::cluster
