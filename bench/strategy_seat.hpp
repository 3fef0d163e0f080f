#pragma once

#include "bench/gateway_fixture.hpp"

namespace cafnode::bench {

/// A strategy on the C++ client. Each call checks what the exchange and the client have got, and throws
/// std::runtime_error if that is not what was asked for.
class strategy_seat {
public:
  virtual ~strategy_seat() = default;

  /// From the call of `place` until the exchange has the order. Returns when the strategy knows that the order is over.
  virtual double place_us() = 0;
  /// The same from the exchange's write of a ticker, at which the strategy places the order.
  virtual double tick_to_trade_us() = 0;

  virtual void place_resting() = 0;
  /// From the exchange's write of that order's fill until `next_event` gives it.
  virtual double fill_us() = 0;

  /// Edits each resting order again as soon as its last edit is answered. Gives the time of each edit.
  virtual std::vector<double> edit_for(std::chrono::milliseconds lasts) = 0;

  /// The latest order, as a read-only key names it.
  [[nodiscard]] virtual std::string last_order() const = 0;
};

/// Runs strategies and the fixture's exchange in the calling thread, while one of its or their calls lasts.
class strategy_loop {
public:
  explicit strategy_loop(gateway_fixture& fixture);
  ~strategy_loop();

  /// It has a key of its own, whose collar has refused an order. Without `is_early` it waits for the log in all things.
  [[nodiscard]] strategy_seat& seat_at(const gateway_nodes& nodes, std::size_t place, bool is_early = true);
  /// Its orders cannot rest.
  [[nodiscard]] strategy_seat& seat_at(passer relay);

  void rest(std::chrono::microseconds lasts);

private:
  struct machinery;

  std::unique_ptr<machinery> machinery_;
};

} // namespace cafnode::bench
