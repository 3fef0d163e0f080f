#pragma once

#include "control/stream/subscription_hub.hpp"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

namespace cafnode::control {

/// JSON values by key, with the version at which each last changed. A reader that is behind gets only the latest value
/// of each row, however many it has missed. Pure.
class state_table {
public:
  using rows = std::map<std::string, std::string>;

  /// Removals that are remembered. A reader that has missed older ones gets a snapshot.
  static constexpr std::size_t removals_max = 1'024;

  /// Makes the table equal to `wanted`. The version rises if that changes anything, and at the first call.
  void replace(rows wanted);

  /// 0 before the first `replace`.
  [[nodiscard]] std::uint64_t version() const noexcept { return version_; }

  /// The `snapshot` or `delta` message that takes subscription `id` from version `seen` (0: nothing) to the present.
  [[nodiscard]] std::string message_since(std::uint64_t seen, std::string_view id) const;

private:
  struct row {
    std::string json;
    std::uint64_t version = 0;
  };

  std::map<std::string, row> rows_;
  std::deque<std::pair<std::uint64_t, std::string>> removals_; // version and key, oldest first
  std::uint64_t version_ = 0;
  std::uint64_t deltas_from_ = 1; // the oldest version from which all removals are known
};

/// A snapshot of `table` once it has content, then its deltas.
[[nodiscard]] std::unique_ptr<feed> follow_table(std::shared_ptr<const state_table> table, std::string id);

} // namespace cafnode::control
