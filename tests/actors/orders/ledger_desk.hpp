#pragma once

#include "actors/orders/ledger.hpp"

#include <doctest/doctest.h>

#include <cstdint>
#include <string>

namespace cafnode::test {

using base::numeric;
using namespace orders;

[[nodiscard]] constexpr numeric whole(std::int64_t number) {
  return numeric::whole(number);
}

inline constexpr std::int64_t birth_ms = 1'000'000;
inline constexpr std::int64_t fence_ms = 5000; // until when an order is valid

/// A ledger of the connection "alpha", and short words for what befalls it.
struct ledger_desk {
  explicit ledger_desk(ledger_limits limits = {}) : book{label_shape{"alpha", "test"}, birth_ms, limits} {}

  ledger_desk(const ledger_desk&) = default;
  ledger_desk& operator=(const ledger_desk&) = default;

  /// Whatever a test has done to the ledger, its sums are right.
  ~ledger_desk() { CHECK(book.verify().empty()); }

  [[nodiscard]] static order_terms terms(std::int64_t amount = 10, std::int64_t price = 100) {
    order_terms made;
    made.instrument = "BTC-PERPETUAL";
    made.amount = whole(amount);
    made.price = whole(price);
    return made;
  }

  /// Places an order and gives its label.
  std::string place(order_terms what = terms(), std::string id = {}) {
    return book.apply(command::place{std::move(id), std::move(what), 0, fence_ms}).label;
  }

  applied say(const std::string& label, venues::order_state state, std::int64_t filled = 0, std::int64_t at_ms = 1,
              const std::string& id = "1", std::int64_t asked_ms = 0) {
    return book.apply(command::reported{report(label, state, filled, at_ms, id), asked_ms});
  }

  static venues::order_report report(const std::string& label, venues::order_state state, std::int64_t filled = 0,
                                     std::int64_t at_ms = 1, const std::string& id = "1") {
    venues::order_report said;
    said.label = label;
    said.order_id = id;
    said.instrument = "BTC-PERPETUAL";
    said.state = state;
    said.amount = whole(10);
    said.price = whole(100);
    said.filled = whole(filled);
    said.updated_ms = at_ms;
    return said;
  }

  applied trade(const std::string& trade_id, const std::string& label, std::int64_t amount,
                const std::string& order_id = "1") {
    venues::fill_report fill;
    fill.trade_id = trade_id;
    fill.label = label;
    fill.order_id = order_id;
    fill.instrument = "BTC-PERPETUAL";
    fill.amount = whole(amount);
    fill.price = whole(100);
    return book.apply(command::traded{fill});
  }

  /// The order is cancelled with its connection.
  void lose(const std::string& label, std::int64_t filled = 0, const std::string& id = "1") {
    book.apply(command::lost{});
    auto gone = report(label, venues::order_state::cancelled, filled, 2, id);
    gone.cancel_reason = "cancel_on_disconnect";
    book.apply(command::reported{gone, 0});
  }

  [[nodiscard]] intent at(const std::string& name) const { return book.find(book.number_of(name)).value(); }

  ledger book;
};

} // namespace cafnode::test
