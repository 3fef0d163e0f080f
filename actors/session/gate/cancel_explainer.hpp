#pragma once

#include "actors/session/gate/gate_core.hpp"

#include <cstdint>

namespace cafnode::session::gate {

/// Says why an order was cancelled where the exchange's word is not enough, and tells a person what follows from that.
/// A cancel that nothing in this ledger explains is somebody else's, and its order is never placed again.
class cancel_explainer {
public:
  enum class finding : std::uint8_t {
    none,
    timer_while_live, // the timer ran out although the connection is up
    label_hit,        // our cancel of an absent order's label has found the order
    unexplained,      // a timer runs, this is not its deadline, and a person has to find out who it was
    came_late,        // it was taken for absent, and has a replacement
    by_other_session, // not by the timer, so by another node, an earlier process or a person
  };

  explicit cancel_explainer(gate_core& core) : core_{core} {}

  /// Gives the report its true cause. `known` is its attempt before the report, or null. `is_during_edit`: it is dated
  /// while a new price was in doubt, although queries that lag may have ended that doubt since.
  [[nodiscard]] finding explain(venues::order_report& report, const orders::attempt* known, bool is_during_edit) const;

  /// The end of an order that the exchange has forgotten, if a cancel timer has run out since its last news.
  [[nodiscard]] std::optional<venues::order_report> end_by_timer(const std::string& label) const;

  /// Once the ledger has taken the report as news.
  void tell(finding found, const venues::order_report& report);

private:
  [[nodiscard]] bool is_at_deadline(const std::string& instrument, std::int64_t placed_ms, std::int64_t at_ms) const;
  /// Whether renewals are known to have kept the timer from running out throughout this span.
  [[nodiscard]] bool was_timer_held(const std::string& instrument, std::int64_t from_ms, std::int64_t until_ms) const;
  void each_ledger(const std::function<void(const orders::ledger&)>& look) const;

  gate_core& core_;
  base::time_point quiet_until_{}; // one warning stands for all orders that a timer takes
};

} // namespace cafnode::session::gate
