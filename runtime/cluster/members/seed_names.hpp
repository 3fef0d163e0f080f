#pragma once

#include "runtime/cluster/members/membership.hpp"

#include <map>
#include <string>
#include <vector>

namespace cafnode::cluster {

/// The seeds that are host names. One name may stand for many nodes, and for other ones later, so each is looked up
/// again and again, and each of its addresses is a seed of the membership. Pure: the caller does the look-ups.
class seed_names {
public:
  static constexpr std::chrono::seconds refresh_every{5};
  static constexpr std::chrono::seconds retry_after{1}; // a look-up that failed
  /// An address stays a seed for so long after the last answer that had it: name servers may answer with a subset.
  static constexpr std::chrono::seconds kept_for{30};
  static constexpr std::size_t addresses_max = 256; // of one name

  /// Whether `seed` is HOST:PORT with a host that is no IP address.
  [[nodiscard]] static bool is_name(std::string_view seed);

  /// Takes those of `seeds` that are names.
  explicit seed_names(const std::vector<std::string>& seeds);

  /// The names to look up now. Each is given once until `looked_up` reports on it.
  [[nodiscard]] std::vector<std::string> to_look_up(base::time_point now);

  /// `addresses` are IP:PORT. None: the look-up failed, and what is known of the name stays.
  void looked_up(const std::string& name, const std::vector<std::string>& addresses, base::time_point now);

  /// Makes the known addresses seeds of `members`. A name that a member advertises is that member's alone.
  void apply_to(membership& members) const;

  /// Where a node with a log may still be: names without a known address, and seeds that have not answered.
  [[nodiscard]] std::vector<std::string> unanswered(const membership& members) const;

private:
  struct entry {
    std::map<std::string, base::time_point> addresses; // when each was last in an answer
    base::time_point due{};
    bool is_pending = false;
  };

  std::map<std::string, entry> names_;
};

} // namespace cafnode::cluster
