#pragma once

#include "sim/dialects/common/request_params.hpp"
#include "sim/dialects/okx/backend.hpp"

namespace cafnode::sim::okx {

/// Which instruments a list or a channel is about. What is empty takes all.
struct instrument_filter {
  std::string_view type{}; // a literal
  std::string family{};
  std::string ids{}; // with commas between them

  [[nodiscard]] bool takes(const instrument_row& on) const;
};

/// The parameters of one request, or of one order in it, with mistakes in OKX's words.
class params : public request_params {
public:
  explicit params(boost::json::object given);

  /// Notes 50014 if it is absent or empty.
  void require(std::string_view name);

  /// Empty, or at most `length_max` letters and digits.
  [[nodiscard]] std::string identifier(std::string_view name, std::size_t length_max);

  /// The id of an order or a bill, which has up to 19 digits.
  [[nodiscard]] std::optional<std::uint64_t> long_id(std::string_view name);

  /// By `instId`, or on a socket by `instIdCode`. Null when there is none.
  [[nodiscard]] const instrument_row* instrument_in(const backend& exchange, bool by_code = false);

  /// Of `instType`, `instFamily` or `uly`, and `instId`.
  [[nodiscard]] instrument_filter filter();

  /// The order that `order` asks for, without its id.
  [[nodiscard]] order_row new_order(const instrument_row& on, numeric mark);

  /// The same for `order-algo`.
  [[nodiscard]] algo_row new_algo(const instrument_row& on);

  /// What `amend-algos` asks of a stop of this type.
  [[nodiscard]] edit_request algo_change(const algo_row& row, order_type type);

private:
  [[nodiscard]] order_row order_terms(const instrument_row& on);
  [[nodiscard]] trigger_source price_type(const std::string& name);
};

} // namespace cafnode::sim::okx
