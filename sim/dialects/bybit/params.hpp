#pragma once

#include "sim/dialects/bybit/rows.hpp"

#include <boost/json/object.hpp>

#include <optional>
#include <string>

namespace cafnode::sim::bybit {

/// The parameters of one request, from a JSON object or a query string. Readers give a default for what is absent or
/// wrong, and the first mistake is kept for the answer.
class params {
public:
  params() = default;

  explicit params(boost::json::object given) : given_{std::move(given)} {}

  [[nodiscard]] static params from_query(std::string_view query);

  /// Empty unless `text` is a JSON object.
  [[nodiscard]] static std::optional<params> from_json(std::string_view text);

  [[nodiscard]] const boost::json::value* find(std::string_view name) const { return given_.if_contains(name); }

  /// Empty when absent. Prices and quantities are strings, too: a JSON number is a mistake.
  [[nodiscard]] std::string_view text(std::string_view name);
  [[nodiscard]] std::optional<decimal> number(std::string_view name);

  /// Takes a number or its digits.
  [[nodiscard]] std::optional<std::int64_t> integer(std::string_view name);
  [[nodiscard]] bool flag(std::string_view name);

  /// The parameter `category`, which is required.
  [[nodiscard]] category group();

  /// Notes a mistake, as 10001, unless there is one already.
  void refuse(std::string_view why);
  void refuse(int code, std::string message);

  [[nodiscard]] const status& mistake() const { return mistake_; }

private:
  boost::json::object given_;
  status mistake_;
};

/// The whole of `text` as an integer of at most 15 digits, so that sums of such cannot overflow.
[[nodiscard]] std::optional<std::int64_t> read_integer(std::string_view text);
[[nodiscard]] std::optional<std::int64_t> read_integer(const boost::json::value& given);

/// A client's text as a JSON string, quotes included.
[[nodiscard]] std::string quote(std::string_view text);

} // namespace cafnode::sim::bybit
