#include "actors/risk/risk_board.hpp"

namespace cafnode::risk {

std::shared_ptr<const rule_book> risk_board::rules() const {
  const std::lock_guard guard{mutex_};
  return rules_;
}

std::shared_ptr<orders::order_stream> risk_board::stream() const {
  const std::lock_guard guard{mutex_};
  return stream_;
}

void risk_board::publish(rule_book rules) {
  auto next = std::make_shared<const rule_book>(std::move(rules));
  {
    const std::lock_guard admitting{admission_};
    const std::lock_guard guard{mutex_};
    rules_.swap(next);
  }
  wake_listeners();
}

void risk_board::publish(std::shared_ptr<orders::order_stream> stream) {
  {
    const std::lock_guard guard{mutex_};
    stream_.swap(stream);
  }
  wake_listeners();
}

void risk_board::on_change(const std::string& listener, std::function<void()> wake) {
  const std::lock_guard guard{mutex_};
  listeners_[listener] = std::move(wake);
}

void risk_board::wake_listeners() {
  std::unique_lock guard{mutex_};
  const auto listeners = listeners_;
  guard.unlock();
  for (const auto& [name, wake] : listeners)
    if (wake)
      wake();
}

} // namespace cafnode::risk
