#pragma once

#include "sim/dialects/bybit/params.hpp"
#include "sim/dialects/bybit/session.hpp"
#include "sim/dialects/bybit/settings.hpp"
#include "sim/dialects/common/rolling_limits.hpp"
#include "sim/host/delivery.hpp"
#include "sim/host/host_services.hpp"

namespace cafnode::sim::bybit {

/// Whether a request may go on, and what its answer says of the limit.
struct admission {
  status outcome{};
  allowance limit{};
  std::string extension = "{}"; // `retExtInfo`: the results of a batch
};

/// Keys, signatures, receive windows and rate limits, and the faults that refuse a request before it is read.
class access_control {
public:
  explicit access_control(host_services& host);

  /// The key that signed an HTTP request.
  [[nodiscard]] base::result<const account_entry*, status> identify(const client& from, const http_call& call);

  /// Serves `auth` on a socket: sets its account, or says why not.
  [[nodiscard]] status log_in(client& from, const params& request);

  /// Bybit's rule: `now - window <= timestamp < now + 1000`.
  [[nodiscard]] status check_window(std::int64_t timestamp_ms, std::int64_t window_ms) const;

  /// Counts a request of an account against the limit of its endpoint.
  [[nodiscard]] admission admit(const client& from, const request_tag& request, bool is_spot);

  /// Counts an HTTP request or an upgrade against its address. False: the address is banned from now on.
  [[nodiscard]] bool admit_address(const client& from, bool is_upgrade);

  void on_maintenance() { maintenance_since_ = host_.now().steady; }

  void prune();

private:
  [[nodiscard]] base::result<const account_entry*, status> verify(const client& from, std::string_view key,
                                                                  const std::string& text, std::string_view signature);
  [[nodiscard]] status check_login(client& from, std::string_view key, std::int64_t expires_ms,
                                   std::string_view signature);
  [[nodiscard]] status refusal_by_fault(const client& from, const request_tag& request);

  host_services& host_;
  const settings& options_;
  rolling_limits endpoints_{std::chrono::seconds{1}};
  rolling_limits requests_{std::chrono::seconds{5}};
  rolling_limits dials_{std::chrono::minutes{5}};
  base::time_point maintenance_since_{};
};

constexpr std::int64_t default_window_ms = 5'000;

/// When the receive window of an HTTP request ends, in Unix time; empty if its headers do not say.
[[nodiscard]] std::optional<std::int64_t> deadline_of(const http_call& call);

/// The three X-Bapi-Limit headers; none where there is no limit.
[[nodiscard]] http_headers limit_headers(const allowance& limit, std::int64_t at_ms);

} // namespace cafnode::sim::bybit
