#pragma once

#include <boost/json/object.hpp>

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace cafnode::sim {

/// One setting, bound to the member that holds its value.
struct setting {
  std::string_view name;
  std::variant<std::int64_t*, bool*, std::string*> value;
  std::string_view about;
  std::int64_t low = 0;
  std::int64_t high = 1'000'000'000;
  std::array<std::string_view, 2> choices{}; // of a text; empty: any
};

/// The settings that the host reads. A dialect derives its own, and may give these other defaults.
struct host_settings {
  virtual ~host_settings() = default;

  /// Every setting that this venue has, in the order of print and explain. Any other name is refused.
  [[nodiscard]] virtual std::vector<setting> rows();

  /// What is wrong with the settings taken together; empty: nothing.
  [[nodiscard]] virtual std::string conflict() const { return {}; }

  std::int64_t connections_per_ip_max = 32; // WebSocket and HTTP together; the next one gets 429; 0: no limit
  std::int64_t address_refill_per_second = 4;
  std::int64_t request_bytes_max = 32 * 1024;
  std::int64_t outbound_queue_limit = 4 * 1024 * 1024;
  std::int64_t too_slow_close_code = 1008;
  std::int64_t http_recycle_ms = 900'000;
  std::int64_t extra_instruments = 0;
  std::int64_t handshake_timeout_ms = 10'000;
  std::int64_t shuffle_ms = 0;
  std::int64_t events_before_reply_percent = 25;
  std::int64_t step_ms = 5;
  std::int64_t accounts = 4;
};

/// Stores the settings named in `given`, all or none. The error names the key and what it may be.
[[nodiscard]] std::optional<std::string> change_settings(host_settings& values, const boost::json::object& given);

/// A JSON object that `change_settings` takes back.
[[nodiscard]] std::string print_values(host_settings& values);

/// One line a setting: its name, its value, what it does.
[[nodiscard]] std::string explain_values(host_settings& values);

} // namespace cafnode::sim
