#pragma once

#include "sim/dialects/common/api_status.hpp"
#include "sim/host/client.hpp"

#include <functional>

namespace cafnode::sim::binance {

/// What has been used of the limits, this request included.
struct limit_counts {
  std::int64_t weight = 0;
  std::int64_t orders_10s = 0; // both are 0 unless the request places or edits
  std::int64_t orders_minute = 0;
  std::int64_t counted_ms = 0; // Unix time; 0: nothing was counted
};

/// The answer to a request over REST or the order socket.
struct api_reply {
  api_status outcome{};
  std::string result = "{}";
  std::int64_t retry_after_s = 0;
  int http_status = 0; // 0: the one that goes with the code
  limit_counts used{};
};

using reply_sender = std::function<void(client&, const api_reply&)>;

} // namespace cafnode::sim::binance
