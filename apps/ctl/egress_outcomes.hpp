#pragma once

#include "apps/ctl/views.hpp"

#include <boost/json/value.hpp>

#include <cstdint>
#include <string>
#include <vector>

namespace cafnode::ctl {

// What a command has come to, from the body of /api/v1/egress before it and now. Pure.

enum class check_result : std::uint8_t { passed, failed, pending, skipped };

struct proxy_check {
  std::string id;
  std::string exchange;
  check_result result = check_result::pending;
  std::string detail;
};

[[nodiscard]] std::vector<proxy_check> check_results(received<api::egress_status> before,
                                                     received<api::egress_status> now);
[[nodiscard]] std::string checks_text(const std::vector<proxy_check>& checks, const look& how);
[[nodiscard]] boost::json::value checks_json(const std::vector<proxy_check>& checks);

/// Where a connection is that was on the proxy `from`.
struct proxy_move {
  std::string node; // empty: the one that was asked
  std::string connection;
  std::string from;
  std::string to; // empty: it has no proxy
  bool waits_for_orders = false;

  [[nodiscard]] bool has_left() const { return to != from; }
};

/// One for each connection that was on `target`: a proxy, a group, or empty for all.
[[nodiscard]] std::vector<proxy_move> proxy_moves(received<api::egress_status> before, received<api::egress_status> now,
                                                  const std::string& target, const std::string& node);
[[nodiscard]] std::string moves_text(const std::vector<proxy_move>& moves);
[[nodiscard]] boost::json::value moves_json(const std::vector<proxy_move>& moves);

} // namespace cafnode::ctl
