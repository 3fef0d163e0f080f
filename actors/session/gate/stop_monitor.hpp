#pragma once

#include "actors/orders/order_filter.hpp"
#include "actors/session/gate/ledger_writer.hpp"

#include <deque>
#include <map>

namespace cafnode::session::gate {

/// Raises an alarm for a protective stop-loss that has fired and whose order rests: the market has passed its limit.
/// It also cancels a stop that was taken for ended, and turns up after a cancel of all stops.
class stop_monitor {
public:
  stop_monitor(const gate_core& core, ledger_writer& writer) : core_{core}, writer_{writer} {}

  /// An order is told once, at the second look that finds it: at the first, its fills may be on their way.
  void look();

  /// Asks the exchange what has become of that stop, if it is this connection's and seems to wait.
  void look_up(const std::string& name, bool is_after_close);

  void note_cancel_all(const orders::order_filter& filter);

private:
  static constexpr std::size_t cancels_kept = 64;

  struct past_cancel {
    orders::order_filter filter;
    std::uint64_t last_order = 0; // the ledger's, at that time
  };

  const gate_core& core_;
  ledger_writer& writer_;
  std::map<std::uint64_t, std::uint64_t> looks_; // by order, of those that rested at the last look
  std::deque<past_cancel> cancels_;
};

} // namespace cafnode::session::gate
