#pragma once

#include "actors/pool/pool_board.hpp"
#include "actors/session/board.hpp"

namespace cafnode::chaos {

/// The rule that the home of a direct pool breaks by writing this order or edit to its socket ahead of its record, by
/// what its log and its gate have now; none: it may, or the log has the record.
[[nodiscard]] std::optional<std::string> breach_by_home(std::string_view frame, const pool::pool_picture& picture,
                                                        const session::board& sessions, const std::string& node);

} // namespace cafnode::chaos
