#pragma once

#include "runtime/cluster/links/actor_wire.hpp"

#include <memory>

struct ssl_st;

namespace cafnode::cluster {

/// A wire over a TLS session whose handshake and greeting are over. `socket` does not block, and is closed with the
/// wire.
[[nodiscard]] std::shared_ptr<actor_wire> make_tls_wire(std::unique_ptr<ssl_st, void (*)(ssl_st*)> session, int socket);

} // namespace cafnode::cluster
