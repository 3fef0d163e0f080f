#pragma once

#include "bench/simulator.hpp"
#include "clients/cpp/client.hpp"
#include "runtime/base/time.hpp"

namespace cafnode::bench {

struct traded_market {
  std::string account;
  std::string instrument;
  base::numeric amount;
};

/// Milliseconds from a fault until the exchange's log has the request. None: it has not arrived.
struct arrivals {
  std::optional<double> cancel{};
  std::optional<double> exit{};
  std::optional<double> new_order{};
};

/// A strategy on the shipped client that holds a position and quotes, until it has to get out. Its tasks throw
/// std::runtime_error if the preparation fails.
class exit_strategy {
public:
  exit_strategy(const boost::asio::any_io_executor& executor, strategy::client_options options, traded_market market)
      : executor_{executor}, client_{executor, std::move(options)}, market_{std::move(market)} {}

  /// Logs in, opens the position, and places two orders.
  [[nodiscard]] strategy::task<void> prepare();
  /// Moves one of them until `get_out`.
  [[nodiscard]] strategy::task<void> quote();
  /// Cancels the other and closes the position, once each, and sends new orders until one is taken.
  [[nodiscard]] strategy::task<void> get_out();

  [[nodiscard]] const std::string& node() const noexcept { return client_.node(); }

  /// Throws if the exit has traded more than the position.
  [[nodiscard]] arrivals arrivals_at(const simulator& exchange, std::int64_t fault_us) const;

private:
  [[nodiscard]] strategy::new_order bid(std::int64_t price) const;
  [[nodiscard]] strategy::task<void> place_or_fail(strategy::new_order order);
  [[nodiscard]] strategy::task<void> send(strategy::new_order order);
  [[nodiscard]] strategy::task<void> cancel();
  [[nodiscard]] strategy::task<void> pause(std::chrono::milliseconds lasts);

  boost::asio::any_io_executor executor_;
  strategy::client client_;
  traded_market market_;
  bool is_quoting_ = true;
  bool has_new_order_ = false;
};

} // namespace cafnode::bench
