#pragma once

#include "clients/cpp/address.hpp"
#include "clients/cpp/record_fields.hpp"

#include <chrono>

namespace cafnode::strategy {

/// The addresses of a cluster, what logins have shown of them, and the order in which to try them. An address is known
/// by its index. Pure.
class node_list {
public:
  using duration = std::chrono::steady_clock::duration;
  using time_point = std::chrono::steady_clock::time_point;
  using indexes = std::vector<std::size_t>;

  static constexpr std::size_t addresses_max = 64;     // with those that nodes have told
  static constexpr std::chrono::seconds home_pause{5}; // between two tries to reach the same node
  static constexpr std::chrono::milliseconds near{10}; // a smaller difference between round trips is noise
  static constexpr std::chrono::minutes trip_good_for{10};
  static constexpr std::chrono::seconds visit_pause_min{1}; // after a visit has failed; it doubles
  static constexpr std::chrono::seconds visit_pause_max{30};

  [[nodiscard]] static bool is_clearly_quicker(duration trip, duration than) noexcept {
    return trip * 3 / 2 + near < than;
  }

  explicit node_list(const std::vector<node_address>& addresses);

  /// Takes what the node at `teller` says of the others.
  void learn(const std::vector<gateway_entry>& gateways, std::size_t teller);

  [[nodiscard]] node_address address(std::size_t index) const { return nodes_[index].address; }

  /// The quickest first. A node that is at an address of the user's is dialed only there.
  [[nodiscard]] indexes in_turn() const;

  /// Those that may be another node's, in turn.
  [[nodiscard]] indexes others_than(const std::string& node) const;

  /// Something else than a node of this cluster may be there, so its refusal ends nothing.
  [[nodiscard]] bool is_hearsay(std::size_t index) const noexcept {
    return !nodes_[index].is_given && !nodes_[index].has_answered;
  }

  /// Call it at a login, and again when that node is left: from then on it counts the lease down.
  void note_login(std::size_t index, const welcome& result, time_point now);
  void note_trip(std::size_t index, duration trip, time_point now);
  /// Puts it behind its equals.
  void note_failure(std::size_t index, time_point now);

  [[nodiscard]] bool is_visit_due(std::size_t index, time_point now) const noexcept {
    return now >= nodes_[index].visit_from;
  }

  /// The name of the quickest node, if that is worth a move; else empty.
  [[nodiscard]] std::string quicker_than(duration trip) const;
  /// Those that may still count the lease down.
  [[nodiscard]] indexes holders_besides(const std::string& node, time_point now) const;

  /// Whether that node has not just been tried.
  [[nodiscard]] bool may_seek(const std::string& node, time_point now) const noexcept;
  /// The addresses at which that node has answered, or else those at which it may.
  [[nodiscard]] indexes candidates_for(const std::string& node) const;
  /// True the first time that it has answered at none of the addresses.
  bool note_missed(const std::string& node, time_point now);

private:
  struct entry {
    node_address address;
    bool is_given = true;
    std::string name{};
    bool has_answered = false;
    std::optional<duration> trip{};
    time_point holds_until{};
    time_point visit_from{};
    duration visit_pause = visit_pause_min;
  };

  [[nodiscard]] indexes named(const std::string& name) const;

  std::vector<entry> nodes_;
  indexes order_; // among equals
  std::string sought_;
  time_point sought_at_{};
};

} // namespace cafnode::strategy
