#pragma once

#include "chaos/members/member_world.hpp"
#include "runtime/cluster/members/seed_names.hpp"

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

/// One life of a cluster's membership; for the sources of this folder only.
namespace cafnode::chaos {

using namespace std::chrono_literals;
using base::time_point;
using cluster::member_state;
using cluster::membership;
using std::chrono::milliseconds;

/// One process of a node.
struct member_process {
  std::string name;
  std::string address;
  std::uint64_t id = 0;
  membership members;
  time_point frozen_until{};
  bool is_impostor = false;
  time_point began{};
  std::set<cluster::life> forgotten{};
  std::map<std::uint64_t, int> turned_away{}; // how often, by the id of the other process
  std::vector<cluster::member_row> shown{};   // when the judge has looked last
  cluster::seed_names names{{}};
};

/// One link, as each of its ends has it.
struct member_link {
  std::uint64_t number;
  std::uint64_t ends[2]; // ids of the processes
  std::string names[2];
  bool is_known[2] = {false, false}; // to that end's membership
  time_point made{};
  bool is_broken = false;        // no byte will pass any more
  time_point stalled_since[2]{}; // towards that end; zero: bytes pass
};

class member_life {
public:
  explicit member_life(const members_options& options);
  members_verdict run();

private:
  // -- time -----------------------------------------------------------------------------------------------------------

  void at(time_point when, std::function<void()> what) { agenda_.emplace(std::pair{when, ++turns_}, std::move(what)); }

  /// On a process, once it is not frozen; never when it has ended by then.
  void on(std::uint64_t id, milliseconds after, std::function<void(member_process&)> what);
  void tell(const std::string& text);

  static double seconds(time_point when) { return std::chrono::duration<double>(when.time_since_epoch()).count(); }

  void violated(const std::string& what);

  // -- processes ------------------------------------------------------------------------------------------------------

  member_process* find(std::uint64_t id);
  member_process* named(const std::string& name);
  void start(const std::string& name, bool is_impostor);
  void end(member_process& one, const char* how);

  /// As the agent of a node does it, again and again.
  void turn(member_process& one);

  // -- the network ----------------------------------------------------------------------------------------------------

  bool passes(const std::string& from, const std::string& to) const { return !cuts_.contains({from, to}); }

  milliseconds way() { return milliseconds{chance_.between(1, chance_.chance(1, 20) ? 400 : 120)}; }

  void send_all(member_process& one);
  void look_up(member_process& one, const std::string& name);
  void dial(member_process& one, const std::string& address);
  void greet(member_process& there, std::uint64_t from, const cluster::member& who, const std::string& address,
             const std::shared_ptr<bool>& is_over);
  void join(member_process& one, member_link& made, int end);

  /// What both ends of each link notice: heartbeats that come or not, and the end of a link.
  void beat();
  void notice(const std::shared_ptr<member_link>& each, int end);

  // -- faults ---------------------------------------------------------------------------------------------------------

  void disturbed(const std::string& name) { disturbed_[name] = now_; }

  const std::string& any() { return names_[static_cast<std::size_t>(chance_.between(0, std::ssize(names_) - 1))]; }

  void cut(const std::string& from, const std::string& to, milliseconds span);
  void fault();
  void freeze(member_process& one, milliseconds span);

  /// Another process with the same certificate, on another machine.
  void steal(const std::string& name, milliseconds span);
  void forget(const std::string& name);
  void heal();

  // -- the judge ------------------------------------------------------------------------------------------------------

  bool is_settled(const std::string& name);

  /// Whoever lives, and was left alone for a while, is never called down by another one that was left alone.
  void judge_meanwhile();
  static const cluster::member_row* row_of(const std::vector<cluster::member_row>& rows, const std::string& name);

  /// Nobody is called down while one reaches it whose word can be heard.
  void judge_word(const member_process& by);

  /// A node that finds all its seeds answered, and so may found a log, knows of every node that the seed name has.
  void judge_seeds(const member_process& one);

  /// Who is linked and well is up, whoever else takes its name.
  void judge_link(const member_link& each);

  /// Nor is its link ended; and the only run of a node that lives is not taken for an earlier one again and again.
  void judge_cut(member_process& by, const member_link& each);

  /// Whether nothing has happened to it, or to its two ends, for a while.
  bool is_sound(const member_link& each, int end);

  /// When something last happened to this process, and not to another one of its name.
  time_point process_disturbed(const member_process& one) const;
  bool has_impostor(const std::string& name) const;
  void judge_end();
  void judge_view(member_process& one);

  base::rng chance_;
  bool tells_;
  bool has_seed_name_; // the only seed is one name with the addresses of all nodes
  members_verdict verdict_;
  time_point now_{};
  time_point end_{};
  std::uint64_t turns_ = 0;
  std::uint64_t beats_ = 0;
  std::multimap<std::pair<time_point, std::uint64_t>, std::function<void()>> agenda_;
  std::vector<std::string> names_;
  std::map<std::uint64_t, member_process> processes_;
  std::map<std::uint64_t, std::uint64_t> ticks_;
  std::map<std::string, std::vector<std::string>> remembered_; // addresses, on the disk of each node
  std::deque<std::shared_ptr<member_link>> links_;
  std::set<std::pair<std::string, std::string>> cuts_; // from, to
  std::map<std::string, time_point> disturbed_;
};

} // namespace cafnode::chaos
