#pragma once

#include "sim/dialects/bybit/backend.hpp"
#include "sim/dialects/bybit/params.hpp"

namespace cafnode::sim::bybit {

/// Each of these notes what is wrong in `given`.

/// The symbol that `category` and `symbol` name; null when there is none.
[[nodiscard]] const symbol_row* read_symbol(params& given, const backend& exchange);

/// The order that order.create asks for, without its id.
[[nodiscard]] order_row read_new_order(params& given, const symbol_row& on, numeric mark);

/// `triggerBy`, if it is given.
[[nodiscard]] std::optional<trigger_source> read_trigger_by(params& given);

/// The same order for the engine.
[[nodiscard]] order_request request_of(const order_row& row, listing& at);

/// Which symbols a list or a cancel of all is about: `symbol` stands over `baseCoin`, and that over `settleCoin`.
struct symbol_filter {
  category group = category::linear;
  std::string symbol{};
  std::string base{};
  std::string settle{};

  [[nodiscard]] bool is_empty() const { return symbol.empty() && base.empty() && settle.empty(); }

  [[nodiscard]] bool takes(const symbol_row& on) const;
};

[[nodiscard]] symbol_filter read_filter(params& given, const backend& exchange);

} // namespace cafnode::sim::bybit
