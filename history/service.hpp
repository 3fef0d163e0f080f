#pragma once

#include "history/recorder.hpp"

#include <condition_variable>
#include <deque>
#include <mutex>
#include <thread>

namespace cafnode::history {

/// How a node reaches the others. Both are empty outside a cluster, and are called on the history's thread.
struct peer_access {
  std::function<std::vector<std::string>()> heard{};
  /// Calls `done` once, on any thread. None: that node gave no page.
  std::function<void(const gap_filler::request&, std::function<void(std::optional<batch>)> done)> ask{};
};

/// The history's thread. Any thread may call it, and only `stop` waits.
class service : public std::enable_shared_from_this<service> {
public:
  static constexpr std::chrono::milliseconds step_every{250};
  static constexpr std::size_t queries_max = 256;       // that wait
  static constexpr std::size_t queries_of_key_max = 16; // the control API counts as one key

  using on_page = std::function<void(page_result)>;

  /// `clock` outlives its thread. Before each step that thread asks `expired_before` for the time before which rows are
  /// deleted. Queries wait until `start`.
  service(const base::clock_source& clock, std::function<std::int64_t(const recorder&)> expired_before)
      : clock_{clock}, expired_before_{std::move(expired_before)} {}

  void start(recorder_inputs inputs, peer_access peers);
  /// Fails the queries that wait. Afterwards nothing that `start` was given is used any more.
  void stop();

  /// `done` is called once, on the history's thread. False: too many wait, or it has stopped, and `done` is not called.
  [[nodiscard]] bool read(query wanted, on_page done, std::string key = {});

  /// Never null.
  [[nodiscard]] std::shared_ptr<const summary> summarized() const;

private:
  struct waiting_query {
    query wanted;
    on_page done;
    std::string key; // that asks
  };

  void run(const std::stop_token& stop, recorder& file, const peer_access& peers);
  void ask_peer(recorder& file, const peer_access& peers);

  const base::clock_source& clock_;
  std::function<std::int64_t(const recorder&)> expired_before_;
  mutable std::mutex mutex_; // of all below
  std::condition_variable_any changed_;
  bool is_stopped_ = false;
  std::deque<waiting_query> queries_;
  bool has_answer_ = false;
  std::optional<batch> answer_; // of another node
  std::shared_ptr<const summary> summary_ = std::make_shared<const summary>();
  std::jthread worker_; // last: it uses all of the above
};

} // namespace cafnode::history
