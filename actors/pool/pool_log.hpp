#pragma once

#include "actors/pool/keeper_context.hpp"
#include "actors/pool/state/queue_reader.hpp"
#include "runtime/consensus/log/value_table.hpp"

namespace cafnode::pool {

/// The keeper's way to the queue of the pools: applies what is committed, and sends what its node has to say.
class pool_log {
public:
  /// `applied` hears of each batch once this node has caught up.
  pool_log(keeper_context& context, std::function<void(const batch&, pool_news)> applied);

  void send();
  void tick();

  /// Publishes the fills that this node has not published yet, in order. That includes those which it read while it
  /// caught up. `fresh` is how many the latest entry has brought.
  void publish_fills(std::size_t fresh);

  /// Writes down how far that has come, for the next run.
  void note_published();

private:
  [[nodiscard]] bool waits_for_more();
  void watch();
  void read(std::shared_ptr<const consensus::changes> page, std::size_t next);
  [[nodiscard]] bool take(std::uint64_t number, batch entry);
  [[nodiscard]] bool apply(const batch& entry);
  [[nodiscard]] bool take_converted(const command::checkpoint& whole);
  [[nodiscard]] bool take_copy(const consensus::value& piece);
  [[nodiscard]] bool take_entry(const consensus::value& one);
  [[nodiscard]] bool is_enrolled() const;
  void recall_published();
  void note_live_connections(const batch& entry, bool is_taken);
  void note_position();

  keeper_context& at_;
  std::function<void(const batch&, pool_news)> applied_;
  queue_reader reader_;
  level_filter levels_;
  consensus::log_index cursor_ = 0;
  bool is_watching_ = false;
  enum class batching : std::uint8_t { none, waits, is_due };
  batching batching_ = batching::none;     // of commands that have come behind an uncommitted batch
  bool has_failed_ = false;                // since the last tick
  std::optional<std::uint64_t> published_; // the number of a fill; none: this run has not caught up
  std::optional<std::uint64_t> noted_;     // what the node's journal has of that
  base::time_point note_due_{};
  std::set<std::string> heard_nodes_; // that have written an entry since this run enrolled
  bool has_unnoted_entry_ = false;
  base::time_point position_due_{};
};

} // namespace cafnode::pool
