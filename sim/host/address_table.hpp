#pragma once

#include "runtime/base/time.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>

namespace cafnode::sim {

/// Whether `text` is one IPv4 or IPv6 address.
[[nodiscard]] bool is_ip_address(const std::string& text);

/// A leaky bucket that refuses nothing and only measures how deep it has been drawn.
class request_gauge {
public:
  /// Counts one request. Returns the depth, rounded to the nearest whole request.
  std::int64_t draw(base::time_point now, std::int64_t refill_per_second) noexcept;

private:
  std::int64_t depth_ = 0; // in millionths of a request
  base::time_point last_{};
};

/// What one peer address has used of the limits that an exchange sets per address.
struct address_usage {
  std::int64_t open = 0;
  std::int64_t peak_connections = 0;
  std::int64_t peak_requests = 0;
  std::int64_t total_connections = 0;
  std::int64_t total_requests = 0; // without a login
  request_gauge gauge{};
};

/// Connections and requests without a login, by peer address. Pure: time is an argument.
class address_table {
public:
  using rows = std::map<std::string, address_usage, std::less<>>;

  /// Beyond this many, addresses without an open connection are forgotten.
  static constexpr std::size_t addresses_max = 10'000;

  /// A connection was accepted, which also counts as a request. True: a new peak that is worth a log line.
  bool connect(const std::string& address, base::time_point now, std::int64_t refill_per_second);
  /// One request of an open connection. True as above: each peak up to 1,000, and then each thousandth.
  bool request(std::string_view address, base::time_point now, std::int64_t refill_per_second);
  void disconnect(std::string_view address);

  [[nodiscard]] address_usage usage(std::string_view address) const;

  [[nodiscard]] const rows& all() const noexcept { return rows_; }

private:
  rows rows_;
};

} // namespace cafnode::sim
