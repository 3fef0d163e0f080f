#pragma once

#include "bench/order_wire.hpp"

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

namespace cafnode::bench {

/// The value of a key as it stands in the text, texts without their marks.
[[nodiscard]] std::string_view value_of(std::string_view key, std::string_view request);

[[nodiscard]] bool asks_for(std::string_view method, std::string_view request);

/// A plausible reply, under the request's id, to anything but an order.
[[nodiscard]] std::string reply_to(std::string_view request);

/// The reply with that result, which is JSON.
[[nodiscard]] std::string reply_with(std::string_view result, std::string_view request);

/// A limit order for an amount of 10, in Deribit's words.
struct stub_order {
  /// From private/buy or private/sell. It rests, unless it is immediate-or-cancel.
  stub_order(std::string_view request, std::uint64_t order_id);

  /// Each change gets a later time than the one before, since a node sorts an order's reports by it.
  void change_to(std::string_view new_state);
  [[nodiscard]] std::string text() const;
  [[nodiscard]] std::string reply(std::string_view request) const;

  std::string id;
  std::string label;
  std::string price;
  std::string_view direction;
  bool is_immediate;
  std::string state;
  std::int64_t created_ms;
  std::int64_t updated_ms;
};

/// The reply to an order that has not traded and is over.
[[nodiscard]] std::string ended_order(std::string_view order, std::uint64_t order_id);

/// Just enough of Deribit to take orders from one connection of ours, and the same bytes from bare clients. It works
/// in the thread that calls it. Each order is over as soon as it is answered, so that none pile up.
class order_exchange {
public:
  order_exchange();
  ~order_exchange();
  order_exchange(const order_exchange&) = delete;
  order_exchange& operator=(const order_exchange&) = delete;

  [[nodiscard]] std::uint16_t port() const noexcept { return port_; }

  /// Takes the connection of ours, and answers until it has asked for its open orders.
  void welcome_ours();

  /// Takes the connection of a bare client. Before ours is started, which dials a second time to read the instruments.
  [[nodiscard]] std::unique_ptr<order_wire> welcome_bare() const { return std::make_unique<order_wire>(listener_); }

  /// The next order of ours; what else is asked meanwhile is answered. Good until the next call.
  [[nodiscard]] std::string_view next_order();
  void answer_order(std::string_view order);

private:
  void answer(std::string_view request);

  std::uint16_t port_ = 0;
  int listener_ = -1;
  std::unique_ptr<order_wire> ours_;
  std::uint64_t last_order_ = 0;
};

} // namespace cafnode::bench
