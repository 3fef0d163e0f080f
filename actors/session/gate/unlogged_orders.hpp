#pragma once

#include "actors/session/gate/gate_core.hpp"
#include "actors/session/sibling_messages.hpp"

#include <map>

namespace cafnode::session::gate {

/// Sends the immediate orders that its ledger does not record: markers, the closing orders of a node without a
/// master, and the exits of a silent connection.
class unlogged_orders {
public:
  struct answer {
    venues::order_request order;
    bool was_sent = true;
    const venues::request_failed* failure = nullptr; // in the news that it came from
  };

  explicit unlogged_orders(gate_core& core) : core_{core} {}

  /// Takes the credits that cancels leave: lost orders may hold all others. False: there are none.
  [[nodiscard]] bool admit(const std::string& instrument);
  /// Sends an order that was admitted. `stopped` may be empty.
  void send(venues::order_request order, std::int64_t valid_until_ms, std::uint64_t epoch, permission_check stopped,
            on_outcome finish = {});
  /// Needs no lease, since a reduce-only order cannot open a position however many nodes send it.
  void close(const close_unlogged& wanted);
  void repeat(const repeat_exit& exit);

  /// None: this is no answer to such an order.
  std::optional<answer> take(const order_news& news);
  /// The connection that would have answered is gone.
  void forget();

  /// A time for a label, later than any that it has given.
  [[nodiscard]] std::int64_t next_label_ms();

private:
  struct sent_order {
    venues::order_request order;
    rate_slot slot;
    on_outcome finish{}; // may be empty
  };

  gate_core& core_;
  std::map<std::uint64_t, sent_order> sent_; // by token; bounded by gate_limits::in_flight_max
  std::int64_t labelled_ms_ = 0;
};

} // namespace cafnode::session::gate
