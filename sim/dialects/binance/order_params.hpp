#pragma once

#include "sim/dialects/binance/backend.hpp"

namespace cafnode::sim::binance {

/// The order that an edit, a cancel or a query names. An id prevails over a label.
struct order_name {
  const symbol_row* on = nullptr;
  std::string id{};
  std::string label{};

  /// A label names the latest order that had it. Null: the account has none such.
  [[nodiscard]] const account_records::order_record* find_in(const account_records& records) const;
};

struct order_change {
  bool is_buy = true;
  numeric qty{};
  numeric price{};
  bool reduce_only = false; // only spares it the least value
  std::optional<std::int64_t> modify_id{};
};

/// Each notes its mistakes in `given`, and what it gives is then of no use.
[[nodiscard]] order_row read_new_order(request_params& given, const backend& exchange, bool is_hedged);
[[nodiscard]] algo_row read_new_algo(request_params& given, const backend& exchange, bool is_hedged);
[[nodiscard]] order_name read_algo_name(request_params& given); // without a symbol
[[nodiscard]] order_name read_order_name(request_params& given, const backend& exchange);
[[nodiscard]] std::vector<order_name> read_order_names(request_params& given, const backend& exchange); // of a batch
[[nodiscard]] order_change read_order_change(request_params& given);

/// Notes one of Binance's codes, with its usual message, as a mistake.
void refuse_with(request_params& given, int code);

/// Letters and digits, for labels and listen keys that the exchange makes up.
[[nodiscard]] std::string random_name(base::rng& chance, std::size_t length);

} // namespace cafnode::sim::binance
