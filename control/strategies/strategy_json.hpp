#pragma once

#include "control/json_writer.hpp"
#include "control/node_views.hpp"

#include <string>

namespace cafnode::control {

/// Keys, sessions, limits with their use, and halts. Never a secret.
[[nodiscard]] std::string strategies_json(const node_views& views);

/// The member "halts".
void write_halts(json_writer& out, const node_views& views);

/// Where money is at risk until a person acts, in sentences.
[[nodiscard]] std::vector<std::string> risk_troubles(const node_views& views);

} // namespace cafnode::control
