#pragma once

#include "actors/session/connection_seat.hpp"
#include "actors/session/wanted.hpp"

#include <caf/actor.hpp>
#include <caf/actor_system.hpp>

#include <functional>
#include <memory>
#include <string>

namespace cafnode::egress {
class board;
class way;
} // namespace cafnode::egress

namespace cafnode::session {

struct login_outcome {
  std::string failure;     // empty: the exchange has accepted the login
  bool is_refused = false; // the credentials are wrong or cannot be read; otherwise the exchange was not reached
  std::string account{};   // its ID at the exchange; empty: the exchange did not say
};

/// Logs in once as `wanted` would, over sockets of its own that carry no orders, and asks which account that is.
/// Only with `client_id`, whatever the configured source holds by now. `done` is called once, on any thread, within
/// `connect.deadline` and a few seconds, unless the returned process is stopped before. Null: it was called already.
/// It goes through one of `proxies` if the configuration names a group. With `through`, it only tries that proxy, and
/// asks for no account.
[[nodiscard]] caf::actor start_login_check(caf::actor_system& system, std::shared_ptr<connection_seat> seat,
                                           wanted_connection wanted, const std::string& client_id,
                                           std::function<void(login_outcome)> done,
                                           std::shared_ptr<egress::board> proxies = {},
                                           std::shared_ptr<egress::way> through = {});

} // namespace cafnode::session
