#include "bench/loopback_tls.hpp"

#include "bench/contest.hpp"

#include <fmt/format.h>
#include <openssl/ssl.h>

namespace cafnode::bench {

std::string loopback_tls::url(std::uint16_t port, const std::string& path) const {
  return fmt::format("{}://127.0.0.1:{}{}", server ? "wss" : "ws", port, path);
}

loopback_tls make_loopback_tls(const std::string& folder) {
  const auto files = sim::make_tls_files(folder);
  require(files.has_value(), files ? "" : files.fault());
  const auto server = sim::load_tls_server(files.value());
  require(server.has_value(), server ? "" : server.fault());
  SSL_CTX_clear_mode(server.value().get(), SSL_MODE_RELEASE_BUFFERS); // a peer must not allocate for each record
  return {files.value(), server.value(), {SSL_CTX_new(TLS_client_method()), SSL_CTX_free}};
}

} // namespace cafnode::bench
