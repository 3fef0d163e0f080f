#pragma once

#include "actors/orders/order_stream.hpp"

namespace cafnode::orders {

/// What the exchanges have told this node's connections of strategies' orders, before the cluster's log has it. The
/// events have no numbers: each is followed by one of the order_stream. So a reader that falls behind misses nothing.
class early_stream {
public:
  static constexpr std::size_t events_kept = 4'096;

  /// A reader's place.
  class cursor {
  public:
    /// From now on, for the orders of that key, or of all if it is empty.
    cursor(std::shared_ptr<early_stream> stream, std::string key);

    /// Null: there is none now.
    [[nodiscard]] shared_event next();

  private:
    std::shared_ptr<early_stream> stream_;
    std::shared_ptr<void> counted_;
    std::string key_;
    std::uint64_t read_ = 0;
  };

  /// Without one, nobody needs to make events.
  [[nodiscard]] bool has_readers() const noexcept { return readers_.use_count() > 1; }

  void publish(order_event event);
  /// `wake` is called after each event. It must return at once. Any thread.
  void on_change(std::function<void()> wake);

private:
  const std::shared_ptr<void> readers_ = std::make_shared<int>(); // one more owner for each
  std::deque<shared_event> events_;
  std::uint64_t published_ = 0;
  std::function<void()> wake_;
};

} // namespace cafnode::orders
