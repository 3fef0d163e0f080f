#pragma once

#include "actors/session/connection_supervisor.hpp"
#include "actors/session/machine_settings.hpp"
#include "actors/session/rate_budget.hpp"
#include "actors/session/session_context.hpp"

/// The values of a configuration in the words of those who use them. Pure.
namespace cafnode::session {

[[nodiscard]] session_config session_config_of(const wanted_connection& wanted);

/// The part of an account's limits that this node uses.
[[nodiscard]] rate_limits rate_limits_of(const conf::exchange_config& exchange);

/// Without a seed.
[[nodiscard]] connection_restarts restarts_of(const conf::exchange_config& exchange);

} // namespace cafnode::session
