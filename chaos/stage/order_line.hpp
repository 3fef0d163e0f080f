#pragma once

#include "chaos/plan/user_operation.hpp"
#include "chaos/stage/fault_hands.hpp"

#include <functional>
#include <optional>
#include <string>

namespace cafnode::chaos {

/// An order of that connection which the exchange ends at once, without a trade.
[[nodiscard]] user_operation probe_order(std::size_t connection);

/// The open socket on which the orders of a connection arrive, for venues whose connections all subscribe alike. If
/// the audit log shows none, `probe` makes the connection send one, and that is awaited for some seconds.
[[nodiscard]] std::optional<exchange_lines::line> find_order_line(const std::string& connection,
                                                                  const exchange_lines& lines,
                                                                  const std::function<std::string()>& audit,
                                                                  const std::function<void()>& probe);

} // namespace cafnode::chaos
