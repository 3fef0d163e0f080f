#pragma once

#include "trading/pools/cancel_relay.hpp"

namespace cafnode::pool {

/// Times the unwanted orders that this node knows of, and raises `cancel_overdue` when one passes its pool's bound.
class cancel_monitor {
public:
  /// Added to the bound of an order that the exchange has never confirmed. Most such orders do not exist, and to find
  /// that out takes several cancels by label.
  static constexpr std::chrono::seconds unconfirmed_grace{15};

  cancel_monitor(keeper_context& context, cancel_relay& relay) : at_{context}, relay_{relay} {}

  void on_applied(const pool_news& news);
  /// After the relay's.
  void tick();

private:
  void follow(const cancel_times::order_key& order);
  void raise_alarm(const std::string& pool, const cancel_times::overdue_order& late) const;

  keeper_context& at_;
  cancel_relay& relay_;
  std::vector<cancel_times::order_key> begun_; // since the last tick; the relay may never see them
};

} // namespace cafnode::pool
