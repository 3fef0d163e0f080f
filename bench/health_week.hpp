#pragma once

#include "actors/pool/forecast/forecaster.hpp"
#include "runtime/base/rng.hpp"

#include <array>

namespace cafnode::bench {

/// A measurement that rises until its node fails.
struct slow_fault {
  std::size_t node = 0;
  pool::trend_kind kind = pool::trend_kind::memory;
  std::int64_t begins_s = 0;
  std::int64_t fails_s = 0; // it has reached its limit
  double power = 1;         // of the time: above 1, the rise speeds up
  double steps = 0;         // in which it rises; 0: smoothly
  std::int64_t orders = 0;  // that rest on the node
};

/// The measurements of three nodes for a week, second by second, drawn from a seed. One node at a time has a slow fault
/// of 2 minutes to 6 hours. All have noise, a daily wave and harmless episodes, and at times all worsen at once. Pure.
class health_week {
public:
  static constexpr std::size_t nodes = 3;
  static constexpr std::size_t kinds = 6;
  static constexpr std::int64_t seconds = std::int64_t{7} * 86'400;

  explicit health_week(std::uint64_t seed);

  /// Goes on by one second.
  void advance();

  [[nodiscard]] std::int64_t now_s() const noexcept { return now_s_; }

  [[nodiscard]] const std::vector<pool::measurement>& measured(std::size_t node) const { return measured_[node]; }

  /// The one under way, up to the second of its failure; else the next.
  [[nodiscard]] const slow_fault& fault() const noexcept { return fault_; }

private:
  enum class shape : std::uint8_t { spike, plateau, sawtooth, wild, missing, frozen };

  struct episode {
    shape is = shape::spike;
    std::int64_t begins_s = 0;
    std::int64_t ends_s = 0;
    double height = 0; // as a part of the way from the usual level to the limit
  };

  struct signal {
    double usual = 0; // as a part of the limit
    double noise = 0; // likewise
    double wave = 0;  // likewise
    episode harmless{};
    double last = 0;
  };

  [[nodiscard]] double uniform(double least, double most);
  [[nodiscard]] std::int64_t log_uniform(double least, double most);
  [[nodiscard]] double rise_of(const episode& one) const;
  [[nodiscard]] double rise_by_fault(std::size_t node, pool::trend_kind kind) const;
  void draw_fault();
  void draw_episode(signal& of);
  void measure(std::size_t node, pool::trend_kind kind, double daytime);

  base::rng chance_;
  std::int64_t now_s_ = 0;
  slow_fault fault_;
  episode common_; // of the exchange's latency, on all nodes
  std::array<std::array<signal, kinds>, nodes> signals_{};
  std::array<std::vector<pool::measurement>, nodes> measured_{};
};

} // namespace cafnode::bench
