#pragma once

#include "runtime/consensus/etcd/context.hpp"

namespace cafnode::consensus::etcd {

/// In `hello::view` of a node whose log is on etcd.
enum class peer_state : std::uint8_t { other = 0, following = 1, rolled_back = 2, denied = 3, other_backup = 4 };

struct peer {
  std::string node;
  log_name log{};
  hello said{};
  sight seen{};

  /// It is heard, and has said who it is.
  [[nodiscard]] bool is_there() const noexcept { return seen.is_heard && !said.region.empty(); }

  [[nodiscard]] bool is(peer_state state) const noexcept { return said.view == static_cast<std::uint64_t>(state); }
};

/// What the other nodes say. It makes takeovers quick and orderly; only etcd makes them safe.
class peer_table {
public:
  /// `policy` is what nodes with the same backend and prefix say.
  explicit peer_table(std::string policy) : policy_{std::move(policy)} {}

  /// Null: there are too many.
  peer* meet(const std::string& node);
  void look_around(surroundings around);

  [[nodiscard]] const peer* find(std::string_view node) const;

  [[nodiscard]] const std::vector<peer>& all() const noexcept { return peers_; }

  [[nodiscard]] const std::string& policy() const noexcept { return policy_; }

  [[nodiscard]] const surroundings& around() const noexcept { return around_; }

  [[nodiscard]] fitness own_fitness() const;

  /// Whether a node is heard that leads this epoch or a later one.
  [[nodiscard]] bool hears_leader(term_number epoch) const;

  /// Whether this node hears most nodes, and none of them hears a master. Else two nodes that reach etcd, but not each
  /// other, would take turns for ever.
  [[nodiscard]] bool agree_on_loss() const;

  /// Those that follow this log, the fittest first.
  [[nodiscard]] std::vector<std::string> ranking(const log_name& log) const;

  /// One that has seen etcd lose a part of this log; null: none has.
  [[nodiscard]] const peer* witness_of_loss(const log_name& log) const;

  /// One with this backend and prefix that is in that state; null: none is.
  [[nodiscard]] const peer* first_in(peer_state state) const;

  /// One with another backend, prefix or log; null: there is none.
  [[nodiscard]] const peer* stranger(const log_name& log) const;

  /// Empty: all nodes are there, and none has a log.
  [[nodiscard]] std::string why_not_found() const;

private:
  [[nodiscard]] bool hears_most() const;

  std::string policy_;
  std::vector<peer> peers_;
  surroundings around_;
  bool has_looked_ = false;
};

} // namespace cafnode::consensus::etcd
