#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace cafnode::bench {

/// Just enough of Deribit to time a client: it asks for signs of life and measures how long each takes, and pushes
/// ticker frames to other connections. A thread of its own answers all other requests. Clients say by their path what
/// they are:
///
///   /probe/ours, /probe/beast   the first connection on each is asked by `measure`; a later one reads the instruments
///   /load                       gets ten ticker frames per second, once it has subscribed (or at once with /load/bare)
class stub_exchange {
public:
  /// With `ours_logs_in`, our probe is the first connection that lists its open orders: health checks come before it.
  explicit stub_exchange(bool ours_logs_in = false);
  ~stub_exchange();
  stub_exchange(const stub_exchange&) = delete;
  stub_exchange& operator=(const stub_exchange&) = delete;

  [[nodiscard]] std::uint16_t port() const noexcept;

  /// The addresses that connections have come from.
  [[nodiscard]] std::set<std::string> peers() const;

  /// Waits until both probes and `loads` load connections are there. False: they were not within a minute.
  [[nodiscard]] bool wait_for(std::size_t loads);

  struct samples {
    std::vector<double> ours_us;
    std::vector<double> beast_us;
    std::size_t discarded = 0; // rounds in which a client sent a public/test of its own accord
    double load_frames_per_s = 0;
  };

  /// Asks each probe `rounds` times, in a drawn order, after `warm_up` rounds that do not count. From test_request
  /// written to public/test read. Throws std::runtime_error if the answers do not match the questions one to one, or if
  /// the load was not kept up.
  [[nodiscard]] samples measure(std::size_t rounds, std::size_t warm_up = 500);

  /// The same for clients that spin on one core: each is asked in blocks, after a `pause` in which the other one goes
  /// to sleep.
  [[nodiscard]] samples measure_in_blocks(std::size_t rounds, std::chrono::microseconds pause);

private:
  struct machinery;

  std::unique_ptr<machinery> machinery_;
};

} // namespace cafnode::bench
