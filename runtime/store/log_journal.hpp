#pragma once

#include "runtime/store/fault.hpp"
#include "runtime/store/files.hpp"
#include "runtime/store/journal.hpp"
#include "runtime/store/segment_log.hpp"
#include "runtime/store/snapshot.hpp"

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace cafnode::store {

class sync_counter;

struct journal_options {
  log_options log;
  std::uint64_t snapshot_bytes = std::uint64_t{64}
                                 << 20U; // of log before the next one; never less than the last one had
  std::size_t waiting_bytes_max = std::size_t{64} << 20U; // held in memory while the disk takes nothing
  bool ends_at_fault = false;              // after a write or sync has failed nothing is written, and `trouble` stays
  std::shared_ptr<sync_counter> counter{}; // is raised with each sync; null: there is none
};

/// What a journal wants from whoever drives it. Called on any thread, also while it is opened; nothing throws.
struct journal_calls {
  std::function<void()> write;                // call write_out(), soon
  std::function<void(std::string_view)> tell; // a sentence for the operator
};

/// A journal in a log. It has no thread of its own: one has to call write_out(), another one, or the same, tidy_up().
class log_journal final : public journal {
public:
  /// Reads what is there, all of it checked, into `start`. Refused when it is damaged.
  [[nodiscard]] static result<std::unique_ptr<log_journal>>
  open(std::unique_ptr<files> where, journal_options options, digest& start, digest_maker maker, journal_calls calls);

  std::uint64_t append(std::string_view record) override;

  [[nodiscard]] std::uint64_t synced() const noexcept override { return synced_.load(std::memory_order_acquire); }

  void when_synced(std::uint64_t number, std::function<void()> reached) override;
  [[nodiscard]] std::string trouble() const override;

  /// Writes what waits, in one go, so that the end of the process loses nothing, and syncs it if somebody waits for
  /// that. False: there was nothing to do, or the disk did not take it, and what is appended next or tidy_up() will ask
  /// for another try.
  bool write_out();

  /// What has to be done about once a second: what is written is synced, room is made for what comes, and a snapshot is
  /// made when it is time, or when somebody has removed the files. May take as long as it takes to read and write all
  /// that the digest holds.
  void tidy_up();

  /// Gives `into` all that is synced, as at a start. By whoever tidies up.
  [[nodiscard]] std::optional<fault> replay(digest& into) const { return replay_until(synced() + 1, into); }

  /// The last call, when nothing more is appended: syncs what is written, and leaves a mark that it is.
  void finish();

private:
  struct waiter {
    std::uint64_t number;
    std::function<void()> reached;
  };

  log_journal(std::unique_ptr<files> where, journal_options options, found_log found, digest_maker maker,
              journal_calls calls);

  [[nodiscard]] outcome<done> write_and_sync(std::vector<record_batch> fresh);

  [[nodiscard]] std::size_t waiting_bytes() const { return pending_bytes_ + log_bytes_; }

  [[nodiscard]] bool is_awaited() const;
  void settle(const outcome<done>& written);
  void tell_synced();
  void note(std::string& trouble, std::string now);
  void hold_place();
  void make_room();
  void make_snapshot();
  [[nodiscard]] std::optional<fault> replay_until(std::uint64_t end, digest& into) const;
  [[nodiscard]] std::optional<fault> write_snapshot_until(std::uint64_t end);

  std::unique_ptr<files> where_;
  journal_options options_;
  digest_maker maker_;
  journal_calls calls_;
  segment_log log_;
  std::atomic<std::uint64_t> synced_;

  // Of who tidies up:
  open_snapshot snapshot_;
  std::uint64_t tried_ = 0;       // closed_end() at the last snapshot, made or not
  std::uint64_t homeless_to_ = 0; // records before it are only in files that lost their names; 0: none is
  bool is_snapshot_due_ = false;  // however short the log is

  mutable std::mutex mutex_; // of all below
  std::vector<record_batch> pending_;
  std::size_t pending_bytes_ = 0;
  std::size_t log_bytes_ = 0; // what the log holds in memory
  std::uint64_t next_;
  std::uint64_t lost_from_ = 0; // 0: nothing was
  std::deque<waiter> waiters_;  // by number
  std::string write_trouble_;   // empty: none
  std::string room_trouble_;
  std::string place_trouble_;
};

} // namespace cafnode::store
