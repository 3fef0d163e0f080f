#pragma once

#include "clients/cpp/address.hpp"
#include "clients/cpp/record_fields.hpp"

#include <chrono>

namespace cafnode::strategy {

/// The addresses of a cluster, what logins have shown of them, and the order in which to try them. An address is known
/// by its index. Pure.
class node_list {
public:
  using time_point = std::chrono::steady_clock::time_point;
  using indexes = std::vector<std::size_t>;

  static constexpr std::chrono::seconds home_pause{5}; // between two tries to reach the same home

  explicit node_list(const std::vector<node_address>& addresses);

  [[nodiscard]] std::size_t size() const noexcept { return nodes_.size(); }

  [[nodiscard]] const node_address& address(std::size_t index) const { return nodes_[index].address; }

  /// From the one that was used last.
  [[nodiscard]] indexes in_turn() const;

  /// Those that may be another node's, in turn.
  [[nodiscard]] indexes others_than(const std::string& node) const;

  void put_first(std::size_t index) noexcept { first_ = index; }

  void pass_over_first() noexcept { first_ = (first_ + 1) % nodes_.size(); }

  /// Call it at a login, and again when that node is left: from then on it counts the lease down.
  void note_login(std::size_t index, const welcome& result, time_point now);
  /// Those that may still count the lease down.
  [[nodiscard]] indexes holders_besides(const std::string& node, time_point now) const;

  /// Whether that home has not just been tried.
  [[nodiscard]] bool may_seek(const std::string& home, time_point now) const noexcept;
  /// The addresses of that node, or else those that have not told their names.
  [[nodiscard]] indexes candidates_for(const std::string& home) const;
  /// True the first time that a home is at none of the addresses.
  bool note_missed(const std::string& home, time_point now);

private:
  struct entry {
    node_address address;
    std::string name{};
    time_point holds_until{};
  };

  [[nodiscard]] indexes named(const std::string& name) const;

  std::vector<entry> nodes_;
  std::size_t first_ = 0;
  std::string sought_;
  time_point sought_at_{};
};

} // namespace cafnode::strategy
