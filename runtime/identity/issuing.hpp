#pragma once

#include "runtime/identity/credential.hpp"
#include "runtime/identity/node_name.hpp"

/// Makes certificates: a cluster has an authority, which vouches for its nodes and their servers. Nothing here reads a
/// clock or a file.
namespace cafnode::identity {

constexpr std::chrono::days authority_life{3'650};
constexpr std::chrono::days node_life{365};

/// A new authority for a cluster, with a key of its own.
[[nodiscard]] result<credential> make_authority(std::string_view cluster, base::wall_time now, std::chrono::days life);

/// A certificate for a node of the authority's cluster, with a key of its own. It begins an hour ago, for nodes whose
/// clocks are behind, and never outlives the authority: a life that would is refused.
[[nodiscard]] result<credential> make_node(const credential& authority, std::string_view region, std::string_view node,
                                           base::wall_time now, std::chrono::days life);

/// A certificate for the control API and the gateway of a host, valid for `hosts`: DNS names and IP addresses. Its
/// times are those of a node's certificate.
[[nodiscard]] result<credential> make_server(const credential& authority, const std::vector<std::string>& hosts,
                                             base::wall_time now, std::chrono::days life);

/// An API token: 32 random bytes in hex.
[[nodiscard]] result<base::wiped_text> make_token();

/// The same node or server with a new key and new times. `former` may have ended; the authority must have signed it.
[[nodiscard]] result<credential> renew_node(const credential& authority, const certificate& former, base::wall_time now,
                                            std::chrono::days life);

/// The cluster that an authority is for; empty when it names none.
[[nodiscard]] std::string cluster_of(const certificate& authority);

} // namespace cafnode::identity
