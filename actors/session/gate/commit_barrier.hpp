#pragma once

#include "actors/session/gate/gate_core.hpp"

#include <caf/response_promise.hpp>

#include <deque>
#include <variant>

namespace cafnode::session::gate {

/// Holds back what must not happen before a record is durable: an order leaves, a fill is published, a user hears that
/// an order is not there. Nothing waits for longer than 5 s.
class commit_barrier {
public:
  /// `failure` is null when the record is durable; else it says why the wait was given up.
  using action = std::function<void(const char* failure)>;

  explicit commit_barrier(gate_core& core) : core_{core} {}

  /// Publishes the fills that an earlier gate or process has left.
  void resume();

  [[nodiscard]] bool is_durable(std::uint64_t record) const;

  /// Calls `then` once that record is durable, perhaps at once.
  void after(std::uint64_t record, action then);

  /// Publishes a fill once all that was written is durable. Fills keep their order.
  void publish(notice fill);

  /// Delivers a refusal of an order once all that was written is durable: a crash must not place the order after all.
  void deliver(caf::response_promise promise, order_outcome refusal);

  /// The journal has made more records durable.
  void on_committed();

  /// Writes down up to which number the fills are published.
  void note_published() const;

  /// Fails every action that waits, and gives the fills that were not published.
  [[nodiscard]] session_context::untold_fills abandon(const char* why);

  [[nodiscard]] bool empty() const noexcept { return waiting_.empty(); }

private:
  using entry = std::variant<action, notice>;

  void add(std::uint64_t record, entry what);
  void release(entry what);
  void watch_journal();
  void give_up();

  gate_core& core_;
  std::deque<std::pair<std::uint64_t, entry>> waiting_; // by record
  bool is_watching_ = false;
  std::uint64_t published_ = 0; // the number of the last fill
  process::timer timer_;
};

} // namespace cafnode::session::gate
