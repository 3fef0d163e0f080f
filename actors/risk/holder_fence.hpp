#pragma once

#include "actors/risk/alert_states.hpp"
#include "actors/risk/rule_book.hpp"

#include <chrono>

// What the rules say of the holders of exclusive keys. Pure.
namespace cafnode::risk {

/// The exchange refuses a holder's order or edit that reaches it later than this. So a successor never waits longer for
/// a request that has no answer.
inline constexpr std::chrono::milliseconds holder_request_lasts{2'000};

inline constexpr std::string_view lease_ended_text = "the lease has ended";
inline constexpr std::string_view fenced_text = "this copy does not hold the key any more";

/// Whether a request of this holder is too late. Holder 0 is no strategy of an exclusive key, and one that these rules
/// do not know yet is newer than they are.
[[nodiscard]] bool is_fenced(const rule_book& rules, std::uint64_t holder);

/// Whether its holder has left, and its orders rest for the next.
[[nodiscard]] bool is_passing(const rule_book& rules, const strategy_lease& lease);

/// Whether it is a copy of an exclusive key's strategy that waits in line.
[[nodiscard]] bool is_waiting(const rule_book& rules, const strategy_lease& lease);

[[nodiscard]] bool has_waiting_copy(const rule_book& rules, std::string_view key);

/// Null: that copy of the key's program has none.
[[nodiscard]] const strategy_lease* lease_of_copy(const rule_book& rules, std::string_view key, std::string_view copy);

[[nodiscard]] bool has_room_for_program(const rule_book& rules, std::string_view key);

/// One for each exclusive key that nobody holds, once it has had a holder or a program.
[[nodiscard]] std::vector<alert_condition> unheld_keys(const rule_book& rules);

} // namespace cafnode::risk
