#pragma once

#include "actors/pool/state/pool_tables.hpp"

#include <optional>
#include <string>

namespace cafnode::pool {

/// Paces the connections of one node that have to log out and in again. A renewal is a planned move to the same node,
/// so orders keep their places. Live connections go one at a time, and none goes for a while after one has failed:
/// settings that do not work then cost one connection a move. Pure.
class renewal_queue {
public:
  static constexpr std::chrono::seconds pause_after_failure{60};

  explicit renewal_queue(std::string node) : node_{std::move(node)} {}

  /// Forgets the renewals that are over.
  void look(const pool_tables& tables, base::time_point now);
  /// The command that renews this stale connection; none: not now.
  [[nodiscard]] std::optional<command::assign> begin(const std::string& connection, const connection_row& row);

  /// There are other settings: what has failed says nothing of them.
  void forget_failure() { failure_.clear(); }

  /// Empty: no renewal has failed lately.
  [[nodiscard]] const std::string& failure() const noexcept { return failure_; }

  /// A connection that is being renewed; empty: none.
  [[nodiscard]] std::string under_way() const { return epochs_.empty() ? "" : epochs_.begin()->first; }

private:
  std::string node_;
  by_name<std::uint64_t> epochs_; // that each is leaving
  std::string failure_;
  base::time_point failed_{};
};

} // namespace cafnode::pool
