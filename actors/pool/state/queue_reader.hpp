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
  /// Takes out the entries after this one, for a caller that applies them itself; none: some are missing.
  [[nodiscard]] std::optional<std::vector<batch>> take_after(std::uint64_t base);

private:
  std::uint64_t first_ = 0;
  std::vector<batch> entries_;
};

/// Picks out the entries of other levels, which no node applies. Pure.
class level_filter {
public:
  /// Each value of the queue in turn. False: its level is another one.
  [[nodiscard]] bool passes(std::uint64_t number, const consensus::value& value);

  /// The number of the last entry of an earlier level; 0: there is none. A state that has not come so far waits for
  /// migrate/ to convert the log.
  [[nodiscard]] std::uint64_t last_earlier() const noexcept { return last_earlier_; }

  [[nodiscard]] bool has_later() const noexcept { return has_later_; }

private:
  std::uint64_t last_earlier_ = 0;
  bool has_later_ = false;
  bool has_todays_ = false;
};

/// What a value of the queue says. An abandoned piece of a checkpoint is emptied, and says nothing.
[[nodiscard]] batch entry_in(const consensus::value& value);

/// Null: this entry is something else.
[[nodiscard]] const command::checkpoint* piece_in(const batch& entry) noexcept;

} // namespace cafnode::pool
