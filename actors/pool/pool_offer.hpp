#pragma once

#include "actors/pool/plan/venue_terms.hpp"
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

/// Null: there is none for that pool.
[[nodiscard]] const pool_offer* find_offer(const std::vector<pool_offer>& offers, std::string_view pool);

/// Whether both log in at one address in the same way, from the same sources.
[[nodiscard]] bool has_same_login(const pool_offer& one, const pool_offer& other);

/// The same offers; those whose login is as in `running` keep the client id that they have there. So a file that was
/// replaced in place is no part of a change of something else.
[[nodiscard]] std::vector<pool_offer> with_ids_of(std::vector<pool_offer> offers,
                                                  const std::vector<pool_offer>& running);

[[nodiscard]] venue_terms venue_terms_of(const pool_offer& offer);

} // namespace cafnode::pool
