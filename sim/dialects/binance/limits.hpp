#pragma once

#include "sim/dialects/binance/api_reply.hpp"
#include "sim/dialects/binance/settings.hpp"
#include "sim/host/delivery.hpp"

namespace cafnode::sim::binance {

/// Weight by address and orders by account, in windows that follow the exchange's clock. An address that goes on after
/// a 429 is banned. Each call gives a refusal, or a reply that has not failed, with what is used.
class request_limits {
public:
  explicit request_limits(host_services& host) : host_{host}, options_{settings_of(host)} {}

  [[nodiscard]] api_reply spend_weight(const client& from, const request_tag& tag, std::int64_t weight);
  [[nodiscard]] api_reply count_order(const request_tag& tag);

  /// Gives a 429 that is to be heeded for `span`.
  [[nodiscard]] api_reply warn(const client& from, const request_tag& tag, base::duration span);

  /// The 418 for a banned address, by its own doing or by a fault.
  [[nodiscard]] api_reply ban_reply(const client& from) const;

  /// Drops the warnings that have run out.
  void prune();

private:
  struct warning {
    base::time_point since{};
    base::time_point until{};
    std::int64_t ignored = 0;
  };

  [[nodiscard]] std::string_view counter_of(const request_tag& tag) const;
  [[nodiscard]] base::duration rest_of(std::chrono::seconds window) const;
  [[nodiscard]] api_reply refuse_warned(const client& from, const request_tag& tag, warning& given);
  [[nodiscard]] api_reply too_many(const client& from, const request_tag& tag, base::duration span);

  host_services& host_;
  const settings& options_;
  std::map<std::pair<std::string, std::string_view>, warning> warnings_; // by address and counter
};

} // namespace cafnode::sim::binance
