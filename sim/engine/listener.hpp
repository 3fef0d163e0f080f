#pragma once

#include "sim/engine/order.hpp"
#include "sim/engine/refusal.hpp"

#include <cstdint>
#include <optional>

namespace cafnode::sim {

struct listing;
struct order_request;

/// What a dialect hears of the engine, while the engine works: it must not call back into it. Changes of a book are
/// told by `order_book::listen`.
class matching_listener {
public:
  virtual ~matching_listener() = default;

  /// An account's order has changed; may come several times in one step for one order.
  virtual void on_order(const order& changed) = 0;
  virtual void on_trade(const trade& made) = 0;
  virtual void on_user_trade(const user_trade& made) = 0;

  /// An instrument is new. It may have the number of a forgotten instrument.
  virtual void on_listed(listing& /*added*/, base::moment /*now*/) {}

  virtual void on_delivered(const listing& /*expired*/, base::moment /*now*/) {}
};

enum class order_event : std::uint8_t { placed, triggered, edited, cancelled, failed };

/// What the audit log hears of the engine; sim/host/order_audit.hpp implements it for every venue.
class order_recorder {
public:
  virtual ~order_recorder() = default;

  /// `by` is the connection whose request is being served; no value: the exchange acts by itself.
  virtual void on_change(order_event event, const order& changed, const instrument& on,
                         std::optional<std::uint64_t> by) = 0;
  virtual void on_fill(const user_trade& made, const order& of, const instrument& on) = 0;
  virtual void on_leg(const user_trade& made, const instrument& on) = 0;
  virtual void on_refusal(const order_request& asked, const refusal& why) = 0;
};

} // namespace cafnode::sim
