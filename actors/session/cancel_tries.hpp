#pragma once

#include "actors/session/relayed_cancel.hpp"

#include <caf/actor.hpp>

#include <span>

namespace cafnode::venues {
struct order_report;
} // namespace cafnode::venues

namespace cafnode::session {

class connection_record;

/// The gate of a connection that is logged in; else null.
[[nodiscard]] caf::actor gate_that_cancels(const connection_record& connection);

/// The tries to cancel one order through sessions that do not own it. Each try goes to the next session.
class cancel_tries {
public:
  /// That the sessions of a node hold for the orders of one connection.
  static constexpr std::size_t under_way_max = 64;

  /// Takes the result of the last try. A try without one is given up after `patience`.
  void collect(base::time_point unwanted_since, base::duration patience, base::time_point now);

  /// Whether to try now. The tries begin anew when the order has another label or ID.
  [[nodiscard]] bool is_due(const venues::order_report& order, base::time_point now);

  /// `gates` is not empty. An order without an ID is cancelled by its label.
  void send(const std::string& instrument, const venues::order_report& order, std::span<const caf::actor> gates,
            base::time_point now);

  /// Takes back a try that has not been sent yet.
  void withdraw() noexcept { under_way_ = nullptr; }

  [[nodiscard]] bool is_under_way() const noexcept { return under_way_ != nullptr; }

  /// Whether the exchange has said that the order is not open.
  [[nodiscard]] bool is_gone() const noexcept { return retry_.is_final; }

private:
  std::string target_; // the label and the ID that `retry_` speaks of
  cancel_retry retry_;
  bool may_have_fired_ = false; // the exchange has no such stop, so the next try is for the order that it has made
  std::shared_ptr<relayed_cancel> under_way_;
  base::time_point sent_at_{};
  std::size_t turn_ = 0; // among the sessions
  caf::actor_id asked_gate_ = 0;
  caf::actor_id silent_gate_ = 0; // it has left a try unanswered, so the others go first until `silent_until_`
  base::time_point silent_until_{};
};

} // namespace cafnode::session
