#pragma once

#include "runtime/base/time.hpp"

#include <string>
#include <string_view>

namespace cafnode::session {

struct session_context;

// A login_hold ends with its process, and stays on its node. These functions copy its waits to the node's table of
// bans, which is on the disk and in the cluster's log. They do nothing for a spare, or without a login.

/// How the cause begins that a connection shows during an inherited wait. A pool's master does not move it meanwhile.
inline constexpr std::string_view inherited_wait_cause = "waits, since the exchange refused an earlier login";

/// The name of a connection in that table. `node` is that of its wanted_connection.
[[nodiscard]] std::string refusal_name_of(std::string_view node, std::string_view connection);

/// `is_of_key`: the key itself was refused, and not a later step of the set-up.
void keep_refusal(session_context& context, bool is_of_key, base::duration wait);

/// The exchange has accepted the connection's key.
void lift_kept_refusals(const session_context& context);

/// What is left of a wait that an earlier process or owner has begun.
[[nodiscard]] base::duration inherited_wait(const session_context& context);

} // namespace cafnode::session
