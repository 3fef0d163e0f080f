#include "sim/host/address_table.hpp"

#include <algorithm>
#include <arpa/inet.h>
#include <chrono>

namespace cafnode::sim {

bool is_ip_address(const std::string& text) {
  in6_addr bytes{};
  return ::inet_pton(AF_INET, text.c_str(), &bytes) == 1 || ::inet_pton(AF_INET6, text.c_str(), &bytes) == 1;
}

std::int64_t request_gauge::draw(base::time_point now, std::int64_t refill_per_second) noexcept {
  constexpr std::int64_t one = 1'000'000;
  const std::int64_t passed_us = std::chrono::duration_cast<std::chrono::microseconds>(now - last_).count();
  const bool is_refilled = refill_per_second > 0 && passed_us > depth_ / refill_per_second;
  depth_ = (is_refilled ? 0 : depth_ - passed_us * refill_per_second) + one;
  last_ = now;
  return (depth_ + one / 2) / one;
}

bool address_table::connect(const std::string& address, base::time_point now, std::int64_t refill_per_second) {
  if (rows_.size() >= addresses_max && !rows_.contains(address))
    std::erase_if(rows_, [](const auto& row) { return row.second.open == 0; });
  address_usage& used = rows_[address];
  ++used.total_connections;
  const bool is_peak = ++used.open > used.peak_connections;
  used.peak_connections = std::max(used.peak_connections, used.open);
  return request(address, now, refill_per_second) || is_peak;
}

bool address_table::request(std::string_view address, base::time_point now, std::int64_t refill_per_second) {
  constexpr std::int64_t every_peak_max = 1000;
  const auto found = rows_.find(address);
  if (found == rows_.end())
    return false;
  address_usage& used = found->second;
  ++used.total_requests;
  const std::int64_t depth = used.gauge.draw(now, refill_per_second);
  if (depth <= used.peak_requests)
    return false;
  used.peak_requests = depth;
  return depth <= every_peak_max || depth % every_peak_max == 0;
}

void address_table::disconnect(std::string_view address) {
  if (const auto found = rows_.find(address); found != rows_.end())
    --found->second.open;
}

address_usage address_table::usage(std::string_view address) const {
  const auto found = rows_.find(address);
  return found == rows_.end() ? address_usage{} : found->second;
}

} // namespace cafnode::sim
