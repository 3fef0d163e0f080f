#pragma once

#include "control/failovers/failover_book.hpp"

#include <functional>
#include <mutex>

namespace cafnode::control {

/// Holds a node's failover book outside its actors, since they end in the failovers that it follows. Any thread.
class failover_board {
public:
  explicit failover_board(std::string own_node) : book_{std::move(own_node)} {}

  /// Gives what `action` makes of the book.
  auto use(const auto& action) {
    const std::lock_guard guard{mutex_};
    return action(book_);
  }

  /// Gives the book news, and wakes the recorder.
  void tell(const auto& news) {
    std::unique_lock guard{mutex_};
    news(book_);
    const auto wake = wake_;
    guard.unlock();
    wake();
  }

  void on_news(std::function<void()> wake) {
    const std::lock_guard guard{mutex_};
    wake_ = std::move(wake);
  }

private:
  std::mutex mutex_;
  failover_book book_;
  std::function<void()> wake_ = [] {};
};

} // namespace cafnode::control
