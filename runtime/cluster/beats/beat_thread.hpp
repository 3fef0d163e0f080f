#pragma once

#include "runtime/base/result.hpp"
#include "runtime/cluster/beats/detector.hpp"

#include <memory>

namespace cafnode::cluster {

/// A detector at a UDP port, on a thread of its own that runs ahead of all others where the host allows it. Any thread.
class beat_thread : public detector {
public:
  /// Nothing shorter is a silence from now on, however punctual the hosts are.
  virtual void wait_at_least(std::chrono::microseconds least) = 0;

  /// Sends a datagram from its port to somebody who is no partner yet.
  virtual void send(const std::string& address, std::span<const unsigned char> datagram) = 0;
};

/// The callbacks run one at a time on an ordinary thread: a slow one delays news, and no datagram.
struct beat_options {
  std::string address; // no name
  std::uint16_t port = 0;
  std::uint64_t life_id = 0;
  detector::on_news on_news;

  /// Gets the datagrams that are no partner's heartbeats, and calls nothing of the thread. May be empty.
  std::function<void(std::span<const unsigned char>)> on_stranger = {};

  std::chrono::microseconds interval{}; // see beat_timing
};

/// The fault says why the port cannot be had.
[[nodiscard]] base::result<std::unique_ptr<beat_thread>, std::string> make_beat_thread(beat_options options);

} // namespace cafnode::cluster
