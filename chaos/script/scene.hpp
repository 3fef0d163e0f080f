#pragma once

#include "chaos/script/script.hpp"
#include "chaos/stage/stage.hpp"

#include <cstdint>
#include <functional>
#include <limits>
#include <map>
#include <set>
#include <string>
#include <string_view>

namespace cafnode::chaos {

/// What is known of all nodes at one moment. Events tell what changes, and when; looks tell figures, and what events
/// left out: where two looks in a row agree on what no event has touched, they are believed.
class scene {
public:
  void take(const told_event& happened);
  void take(const sight& seen, std::int64_t at_us);

  /// That the first node does not answer and was not told to be down, in words: what is known of connections and actors
  /// is old then. Empty: it is not so.
  [[nodiscard]] std::string silent() const;

  /// Until when all is known: the latest look that was answered.
  [[nodiscard]] std::int64_t heard_us() const noexcept { return heard_us_; }

  /// Whether a check of a state or a figure is so; never asked of events.
  [[nodiscard]] bool holds(const script_check& what) const;

  /// False if the check names actors that no tree has now: it would hold for lack of a subject.
  [[nodiscard]] bool has_subject(const script_check& what) const;

  /// Whether an actor runs. An actor of a pool's connection may do so on any node.
  [[nodiscard]] bool is_running(std::string_view actor) const;

  /// Whether the nodes are a cluster in which no node says that it is master.
  [[nodiscard]] bool lacks_master() const;

  /// What is the case instead, for a person: "c1 is dialing".
  [[nodiscard]] std::string found(const script_check& what) const;

  [[nodiscard]] std::uint64_t count(std::string_view name) const;

  /// What a check of a count or a metric looks at.
  [[nodiscard]] std::uint64_t figure(const script_check& what) const;

  [[nodiscard]] const sight& latest() const noexcept { return seen_; }

private:
  using states = std::map<std::string, std::string, std::less<>>;

  void set_actor(const std::string& path, const std::string& state);
  void set_phase(std::string_view path, const std::string& phase);
  void lose_node(const std::string& name);
  void forget_actors_but(const sight& seen);
  void forget_connections_but(const std::vector<seen_connection>& seen, std::int64_t at_us);
  void believe(states& known, std::string name, const std::string& state, std::int64_t at_us);

  [[nodiscard]] const states& of(const script_check& what) const;

  states phases_;                                                 // by connection
  states actors_;                                                 // by path
  std::map<std::string, std::string, std::less<>> connection_at_; // by path
  states roles_;                                                  // of nodes
  states views_;                                                  // of nodes, by who sees whom: "node-1>node-2"
  std::string first_;                                             // the node that has the connections
  sight seen_;
  states looked_;                                 // what the look before said
  std::map<std::string, std::int64_t> looked_us_; // when it was first read so
  std::set<std::string> touched_;                 // by events since then
  bool has_looked_ = false;
  std::set<std::string> up_; // nodes that were seen, and not told to be down since
  std::int64_t heard_us_ = std::numeric_limits<std::int64_t>::min();
};

/// The text of a field of an event; empty: it has none, or no text.
[[nodiscard]] std::string text_field(const observe::event& from, std::string_view key);

/// Whether an event is what a check of events means.
[[nodiscard]] bool is_meant(const script_check& what, const observe::event& happened);

/// The finding of a check that never had a subject.
[[nodiscard]] std::string no_subject_text(const script_check& what);

/// Its epoch and its steps; empty: it is no takeover.
[[nodiscard]] std::string takeover_text(const observe::event& happened);

} // namespace cafnode::chaos
