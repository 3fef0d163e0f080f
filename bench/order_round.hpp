#pragma once

#include "bench/gateway_fixture.hpp"

namespace cafnode::bench {

/// The parameters of an order that is over as soon as the exchange has answered it.
[[nodiscard]] std::string order_params(std::int64_t price);

/// One order from a strategy to the fixture's exchange, and its answer. Each step checks what arrives.
class order_round {
public:
  order_round(gateway_fixture& fixture, passer at, strategy_wire& strategy, std::uint64_t number);

  /// From the strategy's write until the exchange has the order.
  void send();
  /// From the exchange's write until the strategy has the response, and knows that the order is over.
  void answer();

private:
  passer at_;
  strategy_wire& strategy_;
  order_wire& exchange_;
  std::uint64_t number_;
  std::int64_t price_;
  std::string request_;
  std::string_view arrived_;
};

} // namespace cafnode::bench
