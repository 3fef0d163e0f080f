#pragma once

#include "sim/dialects/bybit/rows.hpp"
#include "sim/dialects/common/request_params.hpp"

namespace cafnode::sim::bybit {

/// The parameters of one request, with mistakes in Bybit's words.
class params : public request_params {
public:
  explicit params(boost::json::object given);

  [[nodiscard]] static params from_query(std::string_view query) { return params{query_object(query)}; }

  /// Empty unless `text` is a JSON object.
  [[nodiscard]] static std::optional<params> from_json(std::string_view text);

  /// The parameter `category`, which is required.
  [[nodiscard]] category group();

  /// Notes a mistake, as 10001, unless there is one already.
  void refuse(std::string_view why);
  using request_params::refuse;
};

} // namespace cafnode::sim::bybit
