#pragma once

#include "actors/pool/state/pool_state.hpp"
#include "actors/pool/state/queue_copies.hpp"

namespace cafnode::pool {

/// The master's way out of a full queue, which takes no checkpoint either. It writes the checkpoint beside the queue,
/// trims the queue once the log has all of that copy, and removes the copy once the queue has a newer checkpoint. So
/// the log holds the whole state at every moment, and any next master can go on. A converted log gets
/// its first checkpoint in the same way. One for each epoch; pure.
class queue_rescue {
public:
  static constexpr std::size_t writes_max = 8;            // of pieces, on their way at once
  static constexpr std::size_t converted_writes_max = 32; // likewise, while no order waits behind them
  static constexpr std::size_t removals_max = 256;        // likewise
  static constexpr std::uint64_t trimmed_at_once = 1'000; // the thread of the lease does it
  static constexpr std::chrono::seconds retry_after{1};

  struct view {
    const pool_state& state;
    const queue_copies& copies;
    std::uint64_t checkpoint_base = 0; // of the last whole checkpoint in the queue
    bool is_full = false;              // the queue has refused a write, and taken none since
  };

  queue_rescue(std::uint64_t epoch, std::size_t piece_bytes) : epoch_{epoch}, piece_bytes_{piece_bytes} {}

  /// What to write to the log now. Nothing while the queue is not full and no copy exists.
  [[nodiscard]] std::vector<consensus::command> next(const view& log, base::time_point now);

  /// Begins to write this checkpoint of a converted log.
  void begin_copy(command::checkpoint whole);
  /// In place of `next`, until the log has all of that copy. Nothing is trimmed meanwhile.
  [[nodiscard]] std::vector<consensus::command> next_pieces(const queue_copies& copies, base::time_point now);

  [[nodiscard]] bool has_copy() const noexcept { return !copy_.bytes.empty(); }

private:
  using commands = std::vector<consensus::command>;

  void trim(commands& out);
  void write_pieces(const queue_copies& copies, base::time_point now, std::size_t at_once, commands& out);

  std::uint64_t epoch_;
  std::size_t piece_bytes_;
  command::checkpoint copy_;  // that is being written; no bytes: none
  std::string name_;          // of that
  std::uint64_t awaited_ = 0; // the offset of the last piece that was sent
  base::time_point resend_at_{};
  base::time_point remove_at_{};
  base::time_point settled_at_{}; // a refusal before then may be older than the last trim
  std::uint64_t trimmed_ = 0;
  std::uint64_t trim_to_ = 0;
};

} // namespace cafnode::pool
