#pragma once

#include "actors/pool/state/pool_spec.hpp"
#include "actors/session/wanted.hpp"
#include "runtime/base/result.hpp"

namespace cafnode::pool {

/// A pool of a node's configuration.
struct pool_offer {
  pool_spec spec;
  session::wanted_connection each; // of its connections, but for name, path and tenure
  std::string client_id{};         // of `spec.identity`: its sessions log in with no other
};

/// Reads the secrets, to see that they are there. The fault is a sentence for the operator.
[[nodiscard]] base::result<std::vector<pool_offer>, std::string> offers_of(const conf::node_config& config);

/// The same offer with the client id that its source has now; unchanged if that cannot be read.
[[nodiscard]] pool_offer with_current_id(pool_offer offer);

} // namespace cafnode::pool
