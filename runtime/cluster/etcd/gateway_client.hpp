#pragma once

#include "runtime/base/secret.hpp"
#include "runtime/consensus/etcd/client.hpp"
#include "runtime/net/dial_options.hpp"

#include <memory>

namespace cafnode::cluster::etcd_gateway {

struct client_options {
  std::vector<net::dial_options> endpoints; // one at least
  std::string username{};                   // empty: no login
  base::secret password{};
  /// Reads the password anew, before each login. An empty one: it cannot be read now. May be empty.
  std::function<base::secret()> read_password{};
  /// Reads the certificates anew, after a member was not reached. Null: they cannot be read now. May be empty.
  std::function<std::shared_ptr<const net::tls_context>()> read_tls{};
};

/// "https://etcd-1:2379"
[[nodiscard]] std::string url_of(const net::dial_options& endpoint);

/// A client of etcd's JSON gateway, on a thread of its own, which also calls back. It stays with one member until that
/// fails, and logs in ahead of time. Any thread but that one.
[[nodiscard]] std::unique_ptr<consensus::etcd::client> make_client(client_options options);

} // namespace cafnode::cluster::etcd_gateway
