#pragma once

#include "sim/dialects/binance/access.hpp"
#include "sim/dialects/binance/queries.hpp"

namespace cafnode::sim::binance {

/// One call of Binance's, over REST, the order socket or both.
struct endpoint {
  std::string_view verb; // with `path`; both empty: not over REST
  std::string_view path;
  std::string_view method; // of the order socket; empty: not there
  security needed = security::none;
  std::int64_t weight = 1;
  std::string (*read)(query&) = nullptr; // null for the requests that go to the matching engine
  std::int64_t weight_of_all = 0;        // without `symbol`, where that costs more

  /// What faults and the audit log call it. Calls about one order have the socket's name also over REST.
  [[nodiscard]] std::string_view name(bool over_http) const;
  [[nodiscard]] std::int64_t weight_of(const request_params& given) const;
};

/// Null when there is none.
[[nodiscard]] const endpoint* find_endpoint(std::string_view verb, std::string_view path);
[[nodiscard]] const endpoint* find_method(std::string_view method);

} // namespace cafnode::sim::binance
