#pragma once

#include "sim/dialects/common/api_status.hpp"
#include "sim/engine/order_entry.hpp"
#include "sim/host/delivery.hpp"
#include "sim/host/host_services.hpp"

namespace cafnode::sim {

/// The exchange's Unix time.
[[nodiscard]] inline std::int64_t now_ms(const host_services& host) {
  return base::to_unix_ms(host.now().wall);
}

/// The `connection` of the engine and of order lines in the audit log: 0 over HTTP.
[[nodiscard]] inline std::uint64_t socket_of(const request_tag& tag) {
  return tag.over_http ? 0 : tag.connection;
}

/// Each writes its line of the audit log: `request_expired`, `too_many_requests`, and `order_rejected` for a reason
/// that the engine has no word for.
void note_expired(host_services& host, const request_tag& tag, std::string_view label);
void note_too_many(host_services& host, const request_tag& tag);
void note_rejected(host_services& host, const order_request& asked, const api_status& why);

/// The moment whose state a query shows: up to `lag_max_ms` ago by chance, and at least `forced` ago.
[[nodiscard]] base::time_point seen_at(host_services& host, std::chrono::milliseconds forced, std::int64_t lag_max_ms);

/// The account that a fault is aimed at; empty: all. No value: it is aimed at a connection without a login.
[[nodiscard]] std::optional<std::string> account_hit(host_services& host, const fault_spec& fault);

/// The faults of a venue that is asked over REST: all but those about Deribit's tokens and about heartbeats that the
/// exchange asks for, and then `more`.
[[nodiscard]] std::vector<fault_type> usual_faults(std::initializer_list<fault_type> more = {});

} // namespace cafnode::sim
