#pragma once

#include "bench/bare_quorum.hpp"
#include "bench/loopback_tls.hpp"

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace cafnode::bench {

/// What the gateway is measured against: plain Beast on one thread. For each path it has one connection to the
/// exchange, whose frames it writes to all clients of that path, and to which it writes theirs. It looks into no frame,
/// and writes from the read handler with no queue, so a client that does not read would stop it.
class bare_relay {
public:
  /// Its thread dials the exchange at each path. With a `quorum`, it commits a client's frame before it passes it on.
  bare_relay(std::uint16_t exchange_port, std::vector<std::string> paths, const loopback_tls& tls = {},
             std::unique_ptr<bare_quorum> quorum = {});
  ~bare_relay();
  bare_relay(const bare_relay&) = delete;
  bare_relay& operator=(const bare_relay&) = delete;

  [[nodiscard]] std::uint16_t port() const noexcept;

private:
  struct machinery;

  std::unique_ptr<machinery> machinery_;
};

} // namespace cafnode::bench
