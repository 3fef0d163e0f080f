#pragma once

#include "sim/dialects/common/rolling_limits.hpp"
#include "sim/dialects/okx/session.hpp"

namespace cafnode::sim::okx {

/// Keys, passphrases, signatures and rate limits, and the faults that refuse a request before it is read.
class access_control {
public:
  explicit access_control(host_services& host) : host_{host}, options_{settings_of(host)} {}

  /// The key that signed an HTTP request.
  [[nodiscard]] base::result<const account_entry*, api_status> identify(const client& from, const http_call& call);

  /// Serves `login` on a socket: sets its account, or says why not.
  [[nodiscard]] api_status log_in(client& from, params& given);

  /// Faults: rate_limit, maintenance, settlement, reject_next.
  [[nodiscard]] api_status refusal_by_fault(const request_tag& request);

  /// Each counts a request against its limits. `share` is the limit of a query while `queries_max` is 60, and `scope`
  /// whom it counts for.
  [[nodiscard]] api_status admit_query(const request_tag& request, const std::string& scope, std::int64_t share);
  [[nodiscard]] api_status admit_order(const request_tag& request, const instrument_row& on, bool is_batch);
  [[nodiscard]] api_status admit_timer(const request_tag& request, const std::string& tag);
  [[nodiscard]] api_status admit_socket_request(const client& from, const std::string& op);
  [[nodiscard]] bool admit_dial(const client& from);

  void prune();

private:
  /// A key as it was shown, over REST or at a login.
  struct credentials {
    std::string_view key;
    std::string_view passphrase;
    std::string_view signature;
    std::string signed_text;
    std::optional<std::int64_t> timestamp_ms;
  };

  [[nodiscard]] base::result<const account_entry*, api_status> verify(const client& from, const credentials& shown);
  [[nodiscard]] bool take(rolling_limits& limits, const std::string& key, std::int64_t limit,
                          const request_tag& request);

  host_services& host_;
  const settings& options_;
  rolling_limits one_second_{std::chrono::seconds{1}};
  rolling_limits two_seconds_{std::chrono::seconds{2}};
  rolling_limits one_hour_{std::chrono::hours{1}};
};

} // namespace cafnode::sim::okx
