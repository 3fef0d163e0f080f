#pragma once

#include "actors/venues/okx/connection.hpp"
#include "actors/venues/rest/client.hpp"

namespace cafnode::okx {

using rest_outcome = venues::rest::outcome;

inline constexpr const char* account_path = "/api/v5/account/config";
/// OKX's two seconds, after which no earlier request for `account_path` counts.
inline constexpr std::chrono::milliseconds account_window{2200};
inline constexpr std::string_view timer_path = "/api/v5/trade/cancel-all-after";
inline constexpr std::string_view cancel_batch_path = "/api/v5/trade/cancel-batch-orders";

/// OKX's REST API. Its answers tell neither the time nor what is left of a limit; an endpoint that says "too many" is
/// left alone for a while.
class rest_client final : public venues::rest::client {
public:
  explicit rest_client(connection& link) : client{link}, link_{link} {}

  [[nodiscard]] connection& link() const noexcept { return link_; }

  [[nodiscard]] venues::rest::call time_call() const override;

  /// OKX has said "too many" of this endpoint.
  void slow_down(std::string_view path, std::chrono::milliseconds retry_after = {});

  /// OKX takes a third as many queries of stops as of orders, so each counts as two more.
  [[nodiscard]] std::int64_t extra_queries() const noexcept { return extra_queries_; }

private:
  [[nodiscard]] venues::http_request sign(const venues::rest::call& what) override;
  [[nodiscard]] rest_outcome outcome_of(const entry& request, const venues::http_answer& answer) override;
  [[nodiscard]] rest_outcome read_answer(const entry& request, const venues::http_answer& answer);
  [[nodiscard]] venues::request_failed status_failure(const std::string& path, const venues::http_answer& answer) const;

  connection& link_;
  std::int64_t extra_queries_ = 0;
};

} // namespace cafnode::okx
