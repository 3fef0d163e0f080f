#pragma once

#include "actors/orders/fill_feed.hpp"
#include "actors/risk/order_check.hpp"
#include "runtime/observe/event.hpp"

#include <array>
#include <vector>

namespace cafnode::pool {

/// The kinds of events of pools. Every node tells each of them, as its log comes to it.
namespace happened {
inline constexpr std::string_view assigned = "connection_assigned", lost = "connection_lost", replaced = "replaced",
                                  replacement_failed = "replacement_failed", moved = "connection_moved",
                                  degraded = "pool_degraded", recovered = "pool_recovered", cover_held = "cover_held",
                                  cover_ended = "cover_ended", cover_failed = "cover_failed",
                                  orders_given_up = "orders_given_up", forecast_raised = "forecast_raised",
                                  forecast_cleared = "forecast_cleared", record_set_aside = "record_set_aside",
                                  cancel_overdue = "cancel_overdue";
inline constexpr std::array kinds{
    assigned,      lost,        replaced,     replacement_failed, moved,           degraded,         recovered,
    cover_held,    cover_ended, cover_failed, orders_given_up,    forecast_raised, forecast_cleared, record_set_aside,
    cancel_overdue};

/// An event of sessions. The pools tell it only in the place of an owner that was lost.
inline constexpr std::string_view order_alarm = "order_alarm";

/// Nothing but a person can mend these.
[[nodiscard]] constexpr bool needs_person(std::string_view kind) noexcept {
  return kind == cover_failed || kind == orders_given_up || kind == record_set_aside;
}
} // namespace happened

/// A record that the log has taken from the node that sent the batch.
struct kept_record {
  std::string connection;
  std::uint64_t epoch = 0;
  std::uint64_t number = 0;
  std::string refused;        // the label of an attempt that must not leave; empty: none
  risk::verdict over_limit{}; // why a risk rule forbids that attempt, or this edit
};

/// Orders that a cancel in the log has marked unwanted. The owner of their connection has to send the cancels.
struct cancelled_orders {
  std::string connection;
  std::uint64_t epoch = 0;
  std::vector<std::uint64_t> intents;
};

/// What one batch has done.
struct pool_news {
  bool is_taken = false;
  /// It has changed orders and their IDs at most: no node, connection, share, block or rule is another than before.
  bool has_only_orders = true;
  std::vector<kept_record> kept;
  std::vector<cancelled_orders> cancelled;
  std::vector<std::pair<std::string, std::uint64_t>> unwanted; // connection and intent: it rested until now
  std::vector<orders::told_fill> fills;
  std::vector<observe::event> events;                       // without their times
  std::vector<std::pair<std::uint64_t, std::string>> ruled; // by ticket: why a rule was not changed; empty: it was
};

} // namespace cafnode::pool
