#pragma once

#include "runtime/base/backoff.hpp"
#include "runtime/base/time.hpp"
#include "runtime/cluster/members/greeting.hpp"
#include "runtime/cluster/members/link_number.hpp"
#include "runtime/cluster/members/member.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace cafnode::cluster {

/// How another member is seen by one that is linked with this node.
struct witness {
  std::string node;
  sight how = sight::cut_off;
};

/// A member as a user is told of it.
struct member_row {
  member about;
  cluster::member_state state = cluster::member_state::up;
  base::time_point since;          // in that state, as far as this node knows
  bool is_self = false;            //
  std::uint32_t round_trip_us = 0; // to it; 0: not measured
  std::vector<witness> seen_by;    // what the other members say of it
  bool is_refused = false;         // its host has answered this node's last dial: nobody listens there
};

/// What came of a link that this node dialed.
enum class dial_end : std::uint8_t {
  linked,
  answered, // it said something else than welcome
  refused,  // the machine is there, and nobody listens on it: the process is gone
  failed
};

/// Who is in the cluster, and how each is: what one node knows of it. Nodes are found by asking addresses, then by
/// what those who are found tell. Every two nodes get one link; the one whose name comes first dials it.
///
/// Pure: time is an argument, and links are somebody else's.
class membership {
public:
  /// So long after the last link was lost, and while nobody else reaches it, a member is called down.
  static constexpr std::chrono::seconds down_after{5};
  static constexpr base::backoff_config dial_pace{std::chrono::milliseconds{200}, std::chrono::milliseconds{5'000}, 50};

  /// `self` says who this node is. `seeds` are the addresses to begin with.
  membership(member self, const std::vector<std::string>& seeds, std::uint64_t seed);

  /// What `addresses` gave in an earlier run: dialed like seeds, until who was there is forgotten.
  void recall(const std::vector<std::string>& addresses);

  /// The addresses that the seed names stand for now (see seed_names): seeds in place of those of the last call.
  void set_resolved_seeds(const std::vector<std::string>& addresses);

  /// Whether this node, or a member that has not left, gives this as its address.
  [[nodiscard]] bool is_advertised(std::string_view address) const;

  // -- links ----------------------------------------------------------------------------------------------------------

  /// The addresses to dial now. Each is dialed once until `dialed` tells how that ended.
  [[nodiscard]] std::vector<std::string> to_dial(base::time_point now);

  void dialed(const std::string& address, dial_end how, base::time_point now);

  /// `who` has dialed this node: what it is told. Only `welcome` makes a link.
  [[nodiscard]] greeting_answer greeted(const member& who, base::time_point now);

  /// What the other end said to this node at `address`.
  void answered(const std::string& address, const greeting_answer& said, base::time_point now);

  /// Links that have to be ended: the other end has made a new one, or is another process now.
  [[nodiscard]] std::vector<link_number> to_cut();

  /// `life_id` is that of the run at the other end.
  void linked(link_number link, const std::string& node, std::uint64_t life_id, base::time_point now);
  void unlinked(link_number link, base::time_point now);

  /// Whether heartbeats come in time from the other end, and how long the way there and back takes; 0: not measured.
  void heard(link_number link, bool in_time, std::uint32_t round_trip_us);

  // -- what is told ---------------------------------------------------------------------------------------------------

  void told(const gossip& news, base::time_point now);
  [[nodiscard]] gossip to_tell() const;
  [[nodiscard]] std::vector<forgotten> forgotten_nodes() const;

  /// Whether this run is the latest that is known of the node.
  [[nodiscard]] bool is_latest(std::string_view node, std::uint64_t life_id) const;

  /// Where the others are: what to begin with after a restart, beside the seeds.
  [[nodiscard]] std::vector<std::string> addresses() const;

  /// The seeds, and what was recalled, where no node has answered yet and none is known to be.
  [[nodiscard]] std::vector<std::string> unanswered() const;

  // -- what this node says of itself ----------------------------------------------------------------------------------

  void feel(const health& now);
  void say(standing what);

  [[nodiscard]] const member& self() const noexcept { return self_; }

  // -- for users ------------------------------------------------------------------------------------------------------

  /// Takes a member off the list for good, unless it lives. The text says why not; empty: it is done.
  [[nodiscard]] std::string forget(std::string_view node, base::time_point now);

  /// Judges anew how each member is; to be called a few times a second.
  void review(base::time_point now);

  /// All members by name, this one among them, as they were judged last.
  [[nodiscard]] std::vector<member_row> rows() const;

  /// What an operator has to know: that another process has this node's name, for example. Empty: nothing.
  [[nodiscard]] const std::string& trouble() const noexcept { return trouble_; }

private:
  struct known {
    member about;
    link_number link = 0;        // 0: there is none
    std::uint64_t linked_id = 0; // of the life at its other end
    bool is_silent = false;
    bool is_refused = false; // since its link was lost, its machine has said that nobody listens there
    std::uint32_t round_trip_us = 0;
    base::time_point awaited_until{}; // it was welcomed, and its link is being made
    base::time_point cut_off_since;
    base::time_point heard_until; // the last review at which it was not silent
    cluster::member_state state = cluster::member_state::unreachable;
    base::time_point since;
  };

  struct route {
    base::backoff pace;
    base::time_point due;
    bool is_dialed = false;
    bool is_seed = false;
    bool is_recalled = false;
    bool is_resolved = false; // a seed only while a seed name stands for it
    std::string leads_to{};   // the node that answered there last
  };

  [[nodiscard]] static sight sight_of(const known& one) noexcept;
  [[nodiscard]] static bool is_linked(const known& one) noexcept;
  [[nodiscard]] bool is_heard_elsewhere(const known& one) const;
  [[nodiscard]] bool is_gone(const known& one) const;
  [[nodiscard]] cluster::member_state judge(const known& one, base::time_point now) const;
  [[nodiscard]] bool wants_link(const std::string& address, const route& there) const;
  [[nodiscard]] greeting_answer answer(verdict what, std::uint64_t number = 0) const;
  void hear_of_self(const member& told);
  void take_in(const member& told, base::time_point now);
  void renew(known& one, const member& told, base::time_point now);
  void take_off(const forgotten& gone, base::time_point now);
  known* at_end_of(link_number link);
  void look_again();
  route& route_to(const std::string& address, base::time_point now);

  member self_;
  base::rng chance_;
  std::map<std::string, known, std::less<>> others_;
  std::map<std::string, route, std::less<>> routes_; // by address
  std::map<std::string, std::uint64_t, std::less<>> forgotten_;
  std::vector<link_number> cut_;
  base::time_point reviewed_{};
  std::string trouble_;
};

} // namespace cafnode::cluster
