#pragma once

#include "actors/pool/state/pool_state.hpp"
#include "runtime/consensus/log/value_table.hpp"

namespace cafnode::pool {

inline constexpr std::string_view pool_queue = "queue/pools/";

/// Where the beginning of the queue is trimmed away: gathers entries until a whole checkpoint and all that came after
/// it are among them. Pure; bounded by the log.
class queue_reader {
public:
  /// The state after this entry, once it can be known.
  [[nodiscard]] std::optional<pool_state> take(std::uint64_t number, batch entry);
  /// The state after the entries so far, from a whole checkpoint; none: entries after it are missing.
  [[nodiscard]] std::optional<pool_state> take(const command::checkpoint& whole);

private:
  std::uint64_t first_ = 0;
  std::vector<batch> entries_;
};

/// What a value of the queue says. An abandoned piece of a checkpoint is emptied, and says nothing.
[[nodiscard]] batch entry_in(const consensus::value& value);

/// Null: this entry is something else.
[[nodiscard]] const command::checkpoint* piece_in(const batch& entry) noexcept;

} // namespace cafnode::pool
