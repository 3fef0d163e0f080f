#pragma once

#include "runtime/base/time.hpp"

#include <set>
#include <string>
#include <vector>

namespace cafnode::session {
class board;
} // namespace cafnode::session

namespace cafnode::trading {

/// The findings of `ledger::verify` for the connections that run on this node. Any thread.
[[nodiscard]] std::vector<std::string> verify_connections(const session::board& connections);

/// Decides when a node verifies its state, and which findings raise an alert. Pure.
class state_audit {
public:
  static constexpr std::chrono::seconds every{60};

  explicit state_audit(base::time_point now) : due_{now + every} {}

  [[nodiscard]] bool is_due(base::time_point now) const noexcept { return now >= due_; }

  /// The text of an alert; empty: there is nothing new. A finding counts when it shows twice in a row, since an expiry
  /// reaches the ledgers and the rules in separate entries.
  [[nodiscard]] std::string take(const std::vector<std::string>& findings, base::time_point now);

private:
  base::time_point due_;
  std::set<std::string> seen_;    // in the last audit
  std::set<std::string> alerted_; // of those
};

} // namespace cafnode::trading
