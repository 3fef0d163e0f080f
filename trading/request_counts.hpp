#pragma once

#include "actors/session/board.hpp"
#include "actors/session/order_messages.hpp"
#include "runtime/observe/metrics.hpp"

namespace cafnode::trading {

/// `finish`, after the request has been counted by its kind and its outcome. `to` and `kind` outlive the call of it.
[[nodiscard]] session::on_outcome counted(observe::registry& to, const session::board& board, std::string_view kind,
                                          const std::string& target, session::on_outcome finish);

} // namespace cafnode::trading
