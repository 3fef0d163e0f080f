#pragma once

#include "history/collector.hpp"
#include "history/gap_filler.hpp"
#include "history/span_tracker.hpp"
#include "history/store.hpp"

#include <functional>

namespace cafnode::risk {
class account_board;
} // namespace cafnode::risk

namespace cafnode::history {

/// The fault is a sentence for the operator.
using page_result = base::result<batch, std::string>;

struct recorder_inputs {
  std::string folder;
  std::function<source_view()> own;            // both are called on the trading thread
  std::function<source_view()> pools{};        // empty: the node is in no cluster
  risk::account_board* accounts = nullptr;     // null: no profit is recorded
  std::function<std::uint64_t()> free_bytes{}; // of the folder's disk
  /// Why nothing can be written; empty: it can again. Called when that changes.
  std::function<void(const std::string&)> on_trouble{};
  std::uint64_t seed = 0;
  /// What a reader that stays open does to the disk; empty: it has gone. Called when that changes.
  std::function<void(const std::string&)> on_open_reader{};
  store::converter convert = nullptr;
};

/// What other threads may know without asking the file.
struct summary {
  std::string trouble{};     // why nothing can be written; empty: it can
  std::string open_reader{}; // see recorder_inputs::on_open_reader
  std::size_t missed_gaps = 0;
  std::int64_t first_own_fill = 0; // a number; 0: there is none
  std::int64_t first_pool_fill = 0;
  std::vector<profit_point> points{};

  friend bool operator==(const summary&, const summary&) = default;
};

/// Keeps the file up to date, within its retention, and open. A fault only makes it wait and try again. One thread,
/// which waits for the disk and for the trading thread; nothing waits for it.
class recorder {
public:
  /// The journal shares the disk, and orders stop when that is full. So the history leaves this much free.
  static constexpr std::uint64_t disk_reserve_bytes = std::uint64_t{512} << 20U;
  static constexpr base::backoff_config retries{std::chrono::milliseconds{500}, std::chrono::seconds{30}, 20};
  static constexpr std::chrono::minutes expire_every{1};

  explicit recorder(recorder_inputs inputs);

  /// Rows from before that time are to be deleted; 0: none.
  void expire_before(std::int64_t before_ms);
  /// How many rows that would be. The fault says why they cannot be counted.
  [[nodiscard]] base::result<std::int64_t, std::string> count_before(std::int64_t before_ms) const;

  /// Writes a few rows, and deletes a few. True: call it again at once.
  bool step(base::moment now);

  /// Catches up first, for as long as `has_time` says; without it, to the end. What it could not write is a `pending`
  /// gap.
  [[nodiscard]] page_result read(const query& wanted, base::moment now, const std::function<bool()>& has_time = {});

  /// What to ask another node. The answer goes to `on_answer`, exactly once.
  [[nodiscard]] std::optional<gap_filler::request> next_request(const std::vector<std::string>& nodes,
                                                                base::moment now);
  void on_answer(const std::optional<batch>& page, base::moment now);

  [[nodiscard]] const summary& summarized() const noexcept { return summary_; }

private:
  struct followed_source {
    std::string_view name;
    std::function<source_view()> look;
    collector rows{name};
    span_tracker spans{name};
    bool is_written = false; // all that there is
    std::int64_t begins_ms = 0;
    std::optional<std::uint64_t> carried_at{}; // the store's `removals` when the carried rows were last right
  };

  [[nodiscard]] store_result<stored> open_file();
  [[nodiscard]] store_result<stored> watch_log();
  void restart_sources();
  [[nodiscard]] store_result<bool> try_step(base::moment now);
  [[nodiscard]] store_result<bool> collect(followed_source& source, std::int64_t now_ms);
  [[nodiscard]] store_result<stored> record_profit(std::int64_t now_ms);
  [[nodiscard]] store_result<stored> write(const batch& rows);
  [[nodiscard]] store_result<stored> summarize(bool with_points);
  void add_pending_gaps(const query& wanted, std::int64_t now_ms, batch& page) const;
  void fail(store_fault fault, base::moment now);
  void set_trouble(const std::string& trouble);

  recorder_inputs inputs_;
  std::optional<store> store_;
  std::vector<followed_source> sources_; // the last has the profit
  gap_filler filler_;
  base::rng chance_;
  base::backoff backoff_{retries};
  base::time_point retry_due_{};
  base::time_point expiry_due_{};
  std::int64_t expired_before_ms_ = 0;
  std::optional<shared_file::stamp> replacement_; // of a new file, which another program may still be writing
  summary summary_;
};

} // namespace cafnode::history
