#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// What the nodes of a cluster know of each other.
namespace cafnode::cluster {

/// One run of a node, fresh at each start. The number tells which of two runs is the later one, the id, which is drawn,
/// which of two that took the same number. A node that hears of a later run of itself takes a higher number: no clock
/// has to be right.
struct life {
  std::uint64_t number = 0;
  std::uint64_t id = 0;

  friend auto operator<=>(const life&, const life&) = default;
};

/// What a node says of itself.
enum class standing : std::uint8_t { up = 0, draining = 1, left = 2 };

/// How one node sees another.
enum class sight : std::uint8_t {
  alive = 0,  // linked, and its heartbeats come
  silent = 1, // linked, and they do not
  cut_off = 2 // no link
};

/// What a node says of another one.
struct sighting {
  std::string node;
  std::uint64_t life_id = 0; // of the run that it sees so
  sight how = sight::cut_off;
  std::uint32_t round_trip_us = 0; // 0: not measured

  friend bool operator==(const sighting&, const sighting&) = default;
};

/// How far an exchange is from a node: the mean time of its heartbeats, there and back.
struct exchange_latency {
  std::string exchange;
  std::uint32_t round_trip_us = 0;
};

/// How a node does. Whole numbers only: it crosses nodes.
struct health {
  std::uint32_t cpu_permille = 0;    // of one core, by this process
  std::uint32_t memory_permille = 0; // of the machine's that is in use
  std::uint32_t disk_permille = 0;   // of the state folder's disk that is in use; 0: none is used
  std::uint32_t connections = 0;
  std::uint32_t live = 0;
  std::uint32_t failed = 0;         // have ended, and are not live again yet
  std::uint32_t answer_mean_us = 0; // heartbeats of exchanges
  std::uint32_t answer_p99_us = 0;
  std::uint32_t lateness_us = 0;               // how late its heartbeat thread was at worst, in the last seconds
  std::optional<std::uint32_t> clock_error_us; // at most, as its kernel says; none: nothing keeps its clock right
  std::vector<exchange_latency> exchanges;
};

/// A node as it describes itself. Nobody else changes that: of two descriptions the one of the later life counts, and
/// of one life the higher revision.
struct member {
  std::string node;
  std::string region;
  std::string address; // where its links are taken, "10.0.0.7:7700"
  std::string version; // of the program
  cluster::life life;
  std::uint64_t revision = 0;
  standing said = standing::up;
  cluster::health health;
  std::vector<sighting> sees;
};

/// A member that an operator has taken off the list; up to this number of its life it does not come back.
struct forgotten {
  std::string node;
  std::uint64_t number = 0;
};

/// What one node tells another.
struct gossip {
  std::vector<member> members;
  std::vector<cluster::forgotten> forgotten;
  std::int64_t sent_us = 0; // by the teller's wall clock
};

/// What an operator wants of a member.
enum class member_act : std::uint8_t { drain, undrain, forget };

struct member_wish {
  member_act act = member_act::drain;
  std::string node;
};

/// What a user is told of a member. A node that is slow or frozen is `suspect`, one that this node cannot reach while
/// others may is `unreachable`, and `down` is what nobody reaches.
enum class member_state : std::uint8_t { up, draining, suspect, unreachable, down, left };

inline constexpr std::array<std::string_view, 6> state_words{"up",          "draining", "suspect",
                                                             "unreachable", "down",     "left"};

[[nodiscard]] constexpr bool is_heard(member_state state) noexcept {
  return state == member_state::up || state == member_state::draining;
}

[[nodiscard]] constexpr std::string_view word_of(member_state state) noexcept {
  return state_words[static_cast<std::size_t>(state)];
}

} // namespace cafnode::cluster
