#pragma once

#include "sim/dialects/common/request_params.hpp"
#include "sim/host/delivery.hpp"

#include <cstdint>

namespace cafnode::sim::binance {

/// What a request must show.
enum class security : std::uint8_t { none, key, signature };

/// What it has shown.
struct credentials {
  std::string key{};
  std::string text{}; // that is signed
  std::string signature{};
  bool is_logged_on = false; // session.logon has proven the key
};

/// The account of a request. A socket belongs to the first account that it proves. Fault: refuse_auth.
[[nodiscard]] base::result<std::string, api_status> identify(host_services& host, client& from,
                                                             const credentials& shown, security needed);

/// From `timestamp` and `recvWindow`; mistakes are noted in `given`.
struct request_window {
  std::int64_t sent_ms = 0;
  std::int64_t deadline_ms = 0;

  [[nodiscard]] static request_window read(request_params& given);

  /// -1021 for a request that is late, or a second ahead.
  [[nodiscard]] api_status check(std::int64_t at_ms) const;
};

/// The refusal of a fault that may name a `code`. A code above 0 is another venue's, and means `usual`.
[[nodiscard]] api_status error_of(const fault_spec& fault, int usual);

} // namespace cafnode::sim::binance
