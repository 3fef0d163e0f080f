#pragma once

#include "runtime/cluster/beats/beat_bell.hpp"
#include "runtime/cluster/beats/beat_thread.hpp"
#include "runtime/cluster/beats/spsc_ring.hpp"

#include <algorithm>
#include <map>
#include <mutex>
#include <thread>

namespace cafnode::cluster {

/// A copy of a datagram of at most `beat_bytes_max` bytes; of a longer one, enough to tell that it is none of ours.
struct datagram_copy {
  std::array<unsigned char, beat_bytes_max + 1> bytes{};
  std::size_t size = 0;

  [[nodiscard]] static datagram_copy of(std::span<const unsigned char> datagram) noexcept {
    datagram_copy copy;
    copy.size = std::min(datagram.size(), copy.bytes.size());
    std::copy_n(datagram.begin(), copy.size, copy.bytes.begin());
    return copy;
  }

  [[nodiscard]] std::span<const unsigned char> view() const noexcept { return {bytes.data(), size}; }
};

/// Runs the callbacks of the real-time heartbeat thread on an ordinary thread. They lock mutexes and allocate, and a
/// heartbeat must not wait for whoever holds those.
class beat_dispatcher {
public:
  static constexpr std::size_t news_max = 512;

  /// Uses `on_news` and `on_stranger` of `options`.
  explicit beat_dispatcher(beat_options options);
  beat_dispatcher(const beat_dispatcher&) = delete;
  beat_dispatcher& operator=(const beat_dispatcher&) = delete;
  ~beat_dispatcher();

  /// Any thread but the real-time one. An empty carrier is none; the one before is not called after this returns.
  void set_carrier(link_number link, detector::carrier stream);

  // The real-time thread's: none of these waits. What finds no room is dropped.

  /// False: dropped.
  [[nodiscard]] bool post_news(const beat_news& news) noexcept;
  void post_stranger(std::span<const unsigned char> datagram) noexcept;
  void post_stream_beat(link_number link, const beat_datagram& beat) noexcept;

  /// Has what was posted dispatched.
  void flush() noexcept;

private:
  struct stream_beat {
    link_number link = 0;
    beat_datagram beat{};
  };

  void run();
  void carry(const stream_beat& due);

  const beat_options options_;
  beat_bell bell_;
  bool has_posted_ = false; // since the last flush
  std::atomic<bool> ends_{false};
  spsc_ring<beat_news, news_max> news_;
  spsc_ring<datagram_copy, 64> strangers_;
  spsc_ring<stream_beat, beat_table::partners_max> stream_beats_;
  std::mutex carriers_mutex_;
  std::map<link_number, detector::carrier> carriers_;
  std::thread thread_; // last: it uses all of the above
};

} // namespace cafnode::cluster
