#pragma once

#include "control/failovers/failover.hpp"
#include "runtime/cluster/members/member.hpp"
#include "runtime/consensus/core/election.hpp"
#include "runtime/observe/event.hpp"

#include <list>
#include <map>
#include <optional>
#include <set>

namespace cafnode::control {

/// Follows the failovers that one node sees, and decides what it owes the log. The master writes them. Another node
/// writes only the end of a process that no master has seen, so that each failover stands there once. Pure.
class failover_book {
public:
  /// A shorter silence is no failover, unless something has moved.
  static constexpr std::chrono::seconds lost_after{2};
  /// What a node loses within this time after the last step belongs to the same failover.
  static constexpr std::chrono::seconds joined_within{3};
  /// By then a master has written what it knows.
  static constexpr std::chrono::seconds written_within{5};
  static constexpr std::chrono::minutes followed_max{10};
  static constexpr std::size_t sightings_max = 64;

  explicit failover_book(std::string own_node) : own_node_{std::move(own_node)} {}

  void see_node(const std::string& node, std::uint64_t life_id, cluster::member_state state, base::moment now);
  /// An empty `master` is none. `won` is null unless this node has just taken over.
  void see_master(const std::string& master, const consensus::election* won, base::moment now);
  void see_pool_event(const observe::event& event);
  /// The connections that are live again, and whose orders are not known to be back.
  [[nodiscard]] std::vector<std::string> restoring() const;
  /// The connection has searched the exchange for what a lost home has sent ahead of the log.
  void see_swept(std::string_view connection, base::time_point now);
  /// `adopted` of its orders have rested all the time.
  void see_restored(std::string_view connection, std::uint64_t adopted, base::time_point now);
  /// What the log has now, oldest first.
  void read(std::vector<failover> logged);

  /// What the log should have instead; none: it has what it should.
  [[nodiscard]] std::optional<std::vector<failover>> decide(base::time_point now);
  /// False: only news can change what `decide` gives.
  [[nodiscard]] bool is_busy(base::time_point now) const;
  /// Newest first. While there is no master, it begins with the nodes that this one misses.
  [[nodiscard]] std::vector<failover> shown() const;

private:
  struct sighting {
    failover record;
    base::time_point start;
    base::time_point active_at;     // of its latest news
    std::uint64_t known_number = 0; // the log's latest at its start
    std::vector<std::string> restoring{};
    base::time_point away_since{};
    bool is_away = false;
    bool has_ended = false; // its process, as far as this node can tell
    bool is_owed = false;
    bool is_left_to_others = false;
  };

  struct known_node {
    std::uint64_t life_id = 0;
    bool is_heard = false;
  };

  [[nodiscard]] sighting* current_of(std::string_view node, base::time_point now);
  sighting& open(const std::string& node, const std::string& why, base::moment now);
  [[nodiscard]] std::pair<sighting*, failover_lane*> open_lane_of(std::string_view connection);
  [[nodiscard]] bool owes(sighting& seen, base::time_point now) const;
  [[nodiscard]] failover record_of(const sighting& seen) const;
  [[nodiscard]] bool is_followed(std::uint64_t number) const;

  std::string own_node_;
  std::map<std::string, known_node, std::less<>> nodes_;
  std::string master_;      // empty: none is known
  std::string last_master_; // that was known
  base::time_point master_since_{};
  std::optional<base::time_point> first_master_at_;
  std::set<std::string> assigned_at_start_; // Any other connection was where an earlier run had left it.
  std::list<sighting> sightings_;           // oldest first
  std::vector<failover> logged_;
};

} // namespace cafnode::control
