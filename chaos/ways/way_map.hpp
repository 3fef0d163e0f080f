#pragma once

#include "chaos/ways/distances.hpp"
#include "runtime/base/rng.hpp"
#include "runtime/base/time.hpp"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace cafnode::chaos {

/// One direction between two nodes, by their places.
struct way {
  std::size_t from = 0;
  std::size_t to = 0;

  [[nodiscard]] way back() const noexcept { return {to, from}; }

  friend bool operator==(const way&, const way&) = default;
};

/// The ways that a target names: "a>b" is one, "a+b" both between the two, "a" all to and from it; nothing, or "all" in
/// the place of a name, is everybody. Empty: it names none.
[[nodiscard]] std::vector<way> ways_named(std::string_view target, const std::vector<std::string>& nodes);

/// "a>b" for each.
[[nodiscard]] std::vector<std::string> names_of(const std::vector<way>& ways, const std::vector<std::string>& nodes);

/// What is wrong on a way for a while.
struct way_weather {
  std::chrono::microseconds delay{};
  std::chrono::microseconds jitter{}; // up to so much more
  std::int64_t lost_percent = 0;      // TCP sends it again, later
  std::int64_t doubled_percent = 0;   // of datagrams
  std::int64_t passed_percent = 0;    // of datagrams, by later ones
  std::int64_t kbit_per_second = 0;   // 0: no limit
  bool is_cut = false;
  bool lacks_udp = false;
};

/// What is done at once to the TCP connections that there are; later ones are not touched.
enum class line_blow : std::uint8_t {
  none,
  reset,    // both ends hear RST
  half_open // from now on the way swallows all, even their end, and nobody hears of it
};

struct way_fault {
  std::vector<way> ways;
  way_weather weather;
  line_blow blow = line_blow::none;
};

/// All ways between some nodes: when what is sent over them arrives, if it does. Pure.
class way_map {
public:
  /// A connection that is cut for so long, either way, is given up by both of its ends (TCP_USER_TIMEOUT of a link).
  static constexpr std::chrono::seconds given_up_after{5};

  /// `regions`: of each node, its place in region_names.
  way_map(const std::vector<std::size_t>& regions, distances apart, std::uint64_t seed);

  /// Faults on one way add up. Gives the number that heals it; never 0.
  std::uint64_t begin(const way_fault& fault, base::time_point now);
  void heal(std::uint64_t fault, base::time_point now);

  [[nodiscard]] bool is_cut(way over) const { return of(over).weather.is_cut; }

  /// Whether TCP has given up, by now, a connection between the two that was made then.
  [[nodiscard]] bool is_given_up(way over, base::time_point made, base::time_point now) const;

  /// When the datagram arrives, and its double.
  [[nodiscard]] std::array<std::optional<base::time_point>, 2> datagram(way over, std::size_t bytes,
                                                                        base::time_point now);

  /// When bytes of a connection arrive at the earliest: they wait for those before them, and for the end of a cut.
  [[nodiscard]] base::time_point segment(way over, std::size_t bytes, base::time_point now);

private:
  struct state {
    base::rng chance;
    std::chrono::microseconds length;
    way_weather weather{};
    base::time_point cut_since{};
    base::time_point busy_until{};
  };

  [[nodiscard]] const state& of(way over) const { return ways_[over.from * nodes_ + over.to]; }

  state& of(way over) { return ways_[over.from * nodes_ + over.to]; }

  void sum_up(way over, base::time_point now);
  static base::time_point travel(state& over, std::size_t bytes, base::time_point now);

  std::size_t nodes_;
  std::vector<state> ways_;
  std::map<std::uint64_t, way_fault> faults_;
  std::uint64_t last_fault_ = 0;
};

} // namespace cafnode::chaos
