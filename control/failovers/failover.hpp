#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

// The record of failovers, as the cluster's log keeps it. Fields are only ever appended.
namespace cafnode::control {

inline constexpr std::string_view failovers_key = "failovers";

struct failover_step {
  std::string name;
  std::int64_t end_us = 0; // after the failover's start; it begins where the step before has ended

  friend bool operator==(const failover_step&, const failover_step&) = default;
};

/// How the master's role or one connection has come to another node.
struct failover_lane {
  static constexpr std::size_t steps_max = 10;

  std::string connection{}; // empty: the master's role
  std::string node{};       // that has taken it over; empty: none yet
  std::uint64_t orders = 0;
  std::vector<failover_step> steps{};
  bool is_done = false;

  [[nodiscard]] std::int64_t end_us() const noexcept { return steps.empty() ? 0 : steps.back().end_us; }

  friend bool operator==(const failover_lane&, const failover_lane&) = default;
};

/// All its times are by the clock of `recorder`.
struct failover {
  static constexpr std::size_t lanes_max = 8;

  std::uint64_t number = 0; // 0: the log does not have it
  std::string node{};
  std::uint64_t life_id = 0;
  bool is_node_lost = false; // else the node was heard all the time, and has only lost what the lanes name
  std::string why{};
  std::int64_t at_ms = 0;
  std::string recorder{};
  bool is_over = false;               // no lane is followed any more, whether it is done or not
  std::vector<failover_lane> lanes{}; // the master's role, and then the slowest first
  std::uint64_t lanes_left_out = 0;

  friend bool operator==(const failover&, const failover&) = default;
};

/// `failovers` are oldest first. The oldest are left out until the rest fits one value of the log.
[[nodiscard]] std::string encode_failovers(std::vector<failover> failovers);
/// Empty: the bytes are no such list.
[[nodiscard]] std::vector<failover> decode_failovers(std::string_view bytes);

} // namespace cafnode::control
