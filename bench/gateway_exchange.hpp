#pragma once

#include "bench/order_exchange.hpp"
#include "runtime/base/time.hpp"

#include <map>
#include <utility>
#include <vector>

namespace cafnode::bench {

/// A new order, as the exchange has read it.
struct order_arrival {
  base::time_point at;
  std::string path;
  std::string price;
};

/// Enough of Deribit for whole nodes, with one instrument. To a strategy behind a bare relay it answers as a gateway
/// would. It tells its clients apart by the paths that they dial, and works in the thread that calls it.
class gateway_exchange {
public:
  static constexpr std::int64_t mark_price = 60'000;
  /// Connections whose path ends so have an account of their own.
  static constexpr std::string_view other_account = "/other";

  /// `tls` may be null.
  explicit gateway_exchange(ssl_ctx_st* tls);

  [[nodiscard]] std::uint16_t port() const noexcept { return port_; }

  /// Is readable while there is something to serve.
  [[nodiscard]] int descriptor() const noexcept { return events_.get(); }

  /// Takes new connections and answers requests, without waiting for any.
  void serve();
  /// Waits for the next connection, which carries `channel` without asking for it.
  void welcome_relay(const std::string& channel);

  /// The channels are "ticker", "book" and "orders".
  [[nodiscard]] bool has_wire(const std::string& path, const std::string& channel) const;
  [[nodiscard]] order_wire& wire(const std::string& path, const std::string& channel);

  /// For the timestamps of frames: a node does not pass on what is late.
  [[nodiscard]] static std::uint64_t now_ms();
  /// A ticker that is recognized by its timestamp or its amount.
  [[nodiscard]] static std::string ticker(std::uint64_t at_ms, std::int64_t bid_amount = 42'310);
  /// The same as a gateway passes it on.
  [[nodiscard]] static std::string gateway_ticker(std::uint64_t at_ms, std::int64_t bid_amount);
  /// Sends every subscriber a ticker, if the last is getting old: a key's collar needs a fresh mark price.
  void keep_marks_fresh();

  /// The next change of a book: two levels change, one comes and one goes. Its ID is `last_change` afterwards.
  [[nodiscard]] std::string next_change(const std::string& path);
  [[nodiscard]] std::uint64_t last_change(const std::string& path);

  /// Fills the one order that rests, and gives the trade's ID. The frames wait in the queue of `owner`.
  [[nodiscard]] std::string fill_order(order_wire& owner);

  /// The orders that `serve` has read since the last call.
  [[nodiscard]] std::vector<order_arrival> take_arrivals() { return std::exchange(arrivals_, {}); }

  [[nodiscard]] std::uint64_t edits() const noexcept { return edits_; }

private:
  order_wire& accept();
  void answer(order_wire& from, std::string_view request);
  void answer_order(order_wire& from, std::string_view method, std::string_view request);
  void begin_channels(order_wire& from, std::string_view request);
  [[nodiscard]] std::string account_result(const order_wire& from, std::string_view method) const;

  ssl_ctx_st* tls_;
  std::uint16_t port_ = 0;
  base::descriptor listener_;
  base::descriptor events_;
  std::map<int, std::unique_ptr<order_wire>> wires_;                    // by descriptor
  std::map<std::pair<std::string, std::string>, order_wire*> channels_; // by path and channel
  std::map<std::string, std::uint64_t> changes_;                        // by path
  std::map<std::string, stub_order, std::less<>> resting_;              // by ID
  std::vector<order_arrival> arrivals_;
  base::time_point marked_{};
  std::uint64_t orders_ = 0;
  std::uint64_t edits_ = 0;
  std::uint64_t trades_ = 0;
  std::int64_t position_ = 0;
};

} // namespace cafnode::bench
