#pragma once

#include "chaos/remote/node_snapshot.hpp"
#include "chaos/stage/life_sign.hpp"

#include <memory>
#include <mutex>
#include <optional>
#include <vector>

namespace cafnode::chaos {

/// Follows one running node on a thread of its own, so that a distant or frozen node holds up nobody. Its events get
/// the times of the stage, whatever host it is on.
class node_poller {
public:
  static constexpr std::size_t waiting_max = 50'000; // events that nobody has taken; then no more are fetched

  struct update {
    std::vector<told_event> events; // by time; `node_down` and `node_up` among them
    std::int64_t heard_us = 0;      // all events until then have been given
    bool is_excused = false;        // the run has silenced it, so nobody waits for it
  };

  /// `stage_offset_us` is what this machine's steady clock shows more than the stage's. Earlier events are skipped,
  /// unless the node `is_launched` by this run. Such a node also has this machine's clock.
  node_poller(api_address address, node_snapshot first, std::int64_t stage_offset_us, bool with_metrics,
              bool is_launched);

  /// Reads the node now, and waits for its answers. Any thread.
  void poll();

  [[nodiscard]] update take();
  [[nodiscard]] node_snapshot snapshot() const;

  /// The stage's time when its steady clock showed that; now if its clock is not known.
  [[nodiscard]] std::int64_t to_stage_time(std::int64_t steady_us) const;

  /// The run has frozen it or cut it off: it is not down, and is excused until it answers after `until_us`.
  void expect_silence(std::int64_t until_us);

  /// The run has resumed or restarted it.
  void end_silence();

  [[nodiscard]] bool is_silenced() const;

  /// Its process has ended.
  void mark_down(std::int64_t at_us, std::string cause);

private:
  struct event_page {
    std::vector<told_event> events;
    std::int64_t heard_us = 0;
  };

  [[nodiscard]] std::int64_t now_us() const;
  [[nodiscard]] bool connect();
  void read_clock();
  [[nodiscard]] std::optional<event_page> read_events();
  [[nodiscard]] bool keep_snapshot(const event_page& page);
  void lose_touch(std::int64_t asked_us);
  void add_event(std::int64_t at_us, std::string kind, std::string cause);

  const json_caller api_;
  const std::string name_;
  const std::int64_t stage_offset_us_;
  const bool with_metrics_;
  const bool is_launched_;

  std::mutex poll_mutex_; // held for a whole poll; guards the next four
  std::string started_;
  std::int64_t since_ = 0;
  std::int64_t snapshot_us_ = 0;
  bool is_connected_ = false;

  mutable std::mutex mutex_;                    // guards what follows
  std::optional<std::int64_t> clock_offset_us_; // its steady clock less the stage's; none: it does not tell
  node_snapshot snapshot_;
  update waiting_;
  std::int64_t silent_until_us_ = 0;
  std::int64_t down_us_ = 0;

  std::unique_ptr<life_sign> thread_; // last: it uses all of the above
};

} // namespace cafnode::chaos
