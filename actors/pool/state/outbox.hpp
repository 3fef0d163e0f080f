#pragma once

#include "actors/pool/state/pool_command.hpp"
#include "runtime/base/time.hpp"

#include <deque>

namespace cafnode::pool {

/// What one run of a node has for the log. Several batches are on their way at once; the log takes each only right
/// after the one before, so whatever is in doubt is simply sent again. Pure.
class outbox {
public:
  static constexpr std::size_t window = 16;
  static constexpr std::size_t batch_bytes = 24'000;
  /// Every node applies a batch in one step, so it changes about this many orders at most.
  static constexpr std::size_t batch_commands = 256;

  outbox(std::string node, std::uint64_t run) : node_{std::move(node)}, run_{run} {}

  /// Gives its place among all commands of this run, from 1.
  std::uint64_t push(command::any what, bool wants_witness = false);
  /// The command that was pushed last changes many orders, so it is the last one of its batch.
  void end_batch();
  /// The bytes of the next batch to send; none: nothing now. `seen` is what this node has acted on.
  [[nodiscard]] std::optional<std::string> next(std::uint64_t seen, base::time_point now);

  /// The command at this place is not sent, or not again: a sign takes its place. The log may still take a copy that is
  /// on its way.
  void withdraw(std::uint64_t place);

  /// All that is on its way is sent once more.
  void send_again() noexcept { sent_ = 0; }

  /// The log has taken the batch of this number. Gives when it was first sent.
  base::time_point taken(std::uint64_t number, base::time_point now);

  /// Whether the oldest has waited for much longer than is usual.
  [[nodiscard]] bool is_overdue(base::time_point now) const noexcept;

  /// The place of the last command that the log has.
  [[nodiscard]] std::uint64_t committed() const noexcept { return committed_; }

  [[nodiscard]] bool has_uncommitted_batch() const noexcept { return !open_.empty(); }

  [[nodiscard]] bool has_unsent() const noexcept { return !waiting_.empty(); }

  [[nodiscard]] std::uint64_t backlog() const noexcept { return pushed_ - committed_; }

  [[nodiscard]] base::duration commit_time() const noexcept { return commit_time_; }

private:
  struct under_way {
    batch what;
    base::time_point first_sent;
    base::time_point last_sent;
  };

  struct unsent {
    command::any what;
    bool wants_witness = false;
    bool ends_batch = false;
  };

  std::string node_;
  std::uint64_t run_;
  std::deque<unsent> waiting_; // its owner bounds the backlog
  std::deque<under_way> open_;
  std::size_t sent_ = 0; // of those
  std::uint64_t batches_ = 0;
  std::uint64_t pushed_ = 0;
  std::uint64_t committed_ = 0;
  base::duration commit_time_{};
};

} // namespace cafnode::pool
