#pragma once

#include <array>
#include <chrono>

namespace cafnode::cluster {

/// What a host can keep of its promises to be in time.
struct beat_timing {
  bool is_punctual = false;                 // heartbeats may go every 3 ms
  std::chrono::microseconds least{150'000}; // the shortest silence that it can tell from its own stumbling
  int slower = 1; // than every 10 ms, so many times: for simulated lives that are about something else
  std::chrono::microseconds interval{}; // between heartbeats to every partner, as configured; 0: by distance
};

/// The self-test of a host: how late the thread of the heartbeats wakes up, and what follows from it. It promises
/// little until the first test is over, and goes on testing for as long as it runs. Pure.
class punctuality {
public:
  using microseconds = std::chrono::microseconds;

  static constexpr microseconds first_test{100'000};
  static constexpr microseconds later_tests{5'000'000};

  /// `is_real_time`: the thread runs ahead of all ordinary ones.
  explicit punctuality(bool is_real_time) noexcept : is_real_time_{is_real_time} {}

  /// The thread wanted to sleep for `span`, and woke up `late`. True: a test is over, and `timing` may be another one.
  bool woke(microseconds span, microseconds late) noexcept;

  [[nodiscard]] bool is_tested() const noexcept { return is_tested_; }

  [[nodiscard]] const beat_timing& timing() const noexcept { return timing_; }

  /// Of this test and the one before.
  [[nodiscard]] microseconds worst() const noexcept;

private:
  bool is_real_time_;
  bool is_tested_ = false;
  beat_timing timing_;
  microseconds tested_for_{};
  std::array<microseconds, 3> latest_{}; // the worst first. One or two are a process that was stopped, three a habit
  microseconds worst_before_{};
};

} // namespace cafnode::cluster
