#pragma once

#include "conf/node_config.hpp"
#include "runtime/observe/event.hpp"

#include <condition_variable>
#include <deque>
#include <mutex>
#include <thread>

namespace cafnode::node {

/// Hands alerts to a command and a webhook, in their order, on a thread of its own. What fails is logged.
class alert_sink {
public:
  static constexpr std::size_t waiting_max = 64; // the oldest make room: the latest says how things are

  explicit alert_sink(conf::alert_config where);
  /// What has not been handed on by then is in the log alone.
  ~alert_sink();

  /// Any thread; does not wait.
  void raise(const observe::event& happened);

private:
  void run();
  [[nodiscard]] std::string run_command(const std::string& json);
  [[nodiscard]] bool rest(std::chrono::milliseconds span);

  conf::alert_config where_;
  std::mutex mutex_;
  std::condition_variable bell_;
  std::deque<std::string> waiting_;
  bool is_over_ = false;
  std::thread thread_;
};

} // namespace cafnode::node
