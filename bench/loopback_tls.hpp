#pragma once

#include "sim/wire/tls_identity.hpp"

namespace cafnode::bench {

/// A certificate for loopback, and the contexts of both ends. All is empty for connections without TLS.
struct loopback_tls {
  sim::tls_files files;
  std::shared_ptr<ssl_ctx_st> server;
  std::shared_ptr<ssl_ctx_st> client;

  [[nodiscard]] std::string url(std::uint16_t port, const std::string& path) const;
};

/// Writes the files into `folder`. Throws std::runtime_error.
[[nodiscard]] loopback_tls make_loopback_tls(const std::string& folder);

} // namespace cafnode::bench
