#pragma once

#include "actors/risk/account_view.hpp"

namespace cafnode::risk {

/// Sentences on what speaks against setting this position: its pool, the pool's keys, or the exchange. `before` is the
/// view of all accounts. Pure.
[[nodiscard]] std::vector<std::string> contradictions(const account_view& before, const command::set_position& what);

} // namespace cafnode::risk
