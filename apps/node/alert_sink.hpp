#pragma once

#include "conf/node_config.hpp"
#include "runtime/observe/event.hpp"

#include <chrono>
#include <condition_variable>
#include <deque>
#include <functional>
#include <mutex>
#include <thread>

namespace cafnode::node {

/// Hands alerts to a command and a webhook, in their order. Each has a thread, so that one that hangs does not hold
/// up the other. What fails is logged, and told to `on_failure`.
///
/// A new or restored node gets its hooks from the cluster, after it may have raised alerts. So the first command and
/// the first webhook also get the recent alerts.
class alert_sink {
public:
  static constexpr std::size_t waiting_max = 64; // the oldest make room: the latest says how things are
  static constexpr std::chrono::minutes first_hook_wait_max{10};

  /// `on_failure` gets an `alert_failed` that lacks its time and subject, on any thread.
  explicit alert_sink(const conf::alert_config& where, std::function<void(observe::event)> on_failure = {},
                      std::chrono::minutes first_hook_wait = first_hook_wait_max);
  /// What has not been handed on by then is in the log alone.
  ~alert_sink();

  /// Changes the hooks, also for the alerts that wait. Any thread.
  void use(const conf::alert_config& where);

  /// Any thread; does not wait.
  void raise(const observe::event& happened);

private:
  using delivery = void (alert_sink::*)(const std::string& hook, const std::string& json);

  struct alert {
    std::string json;
    std::chrono::steady_clock::time_point raised;
  };

  struct lane {
    std::string hook; // empty: none
    std::deque<alert> waiting;
    std::thread thread;

    [[nodiscard]] bool has_had_hook() const { return thread.joinable(); }
  };

  bool set_hook(lane& own, const std::string& hook, delivery deliver);
  void run(lane& own, delivery deliver);
  void tell_failure(std::string_view hook, const std::string& why) const;
  void to_webhook(const std::string& webhook, const std::string& json);
  void to_command(const std::string& command, const std::string& json);
  [[nodiscard]] std::string run_command(const std::string& command, const std::string& json);
  [[nodiscard]] bool rest(std::chrono::milliseconds span);

  std::function<void(observe::event)> on_failure_;
  std::chrono::minutes first_hook_wait_;
  std::mutex mutex_;
  std::condition_variable bell_;
  bool is_over_ = false;
  lane webhook_;
  lane command_;
};

} // namespace cafnode::node
