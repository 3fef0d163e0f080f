#pragma once

#include "actors/session/session_context.hpp"

#include <set>
#include <string>

namespace cafnode::orders {
struct listed_positions;
struct position_finding;
struct position_row;
} // namespace cafnode::orders

namespace cafnode::session {

// Tells the node's rules that the account's position has changed without a fill of ours.

/// Does nothing unless the exchange has forced this trade since the account's oldest ledger began.
void report_forced_trade(const session_context& context, const venues::fill_report& trade, base::moment now);

/// Does nothing unless this trade from the account's stream is of somebody else's order.
void report_foreign_trade(const session_context& context, const venues::fill_report& trade);

/// Reports what the account holds beside our fills, where the rules have something else. `rows` are the account's as
/// they are now. `listed` is the list that was just compared, or null. The list of trades has just confirmed the
/// instrument `explained`, which may be empty.
void report_readings(const session_context& context, const std::vector<orders::position_row>& rows,
                     const orders::listed_positions* listed, std::string_view explained);

/// Whether the rules have all trades by which the comparison of that instrument has differed.
[[nodiscard]] bool is_difference_booked(const session_context& context, const std::string& instrument);

/// A comparison has found a change that the account's own orders do not explain.
void report_difference(const session_context& context, const orders::position_finding& found);

/// A fill from before a rollback has been counted, but for no key. Does nothing if no key can have made it.
void report_keyless_fill(const session_context& context, const venues::fill_report& fill);

/// A fill of the connection's own cannot be counted at all.
void report_uncounted_fill(const session_context& context, const venues::fill_report& fill);

/// From when on no node may have watched an instrument: an hour ago, or our last change before that. It is over a week
/// ago only if nothing shows that a node has run since.
[[nodiscard]] std::function<std::int64_t(const std::string&)> unwatched_times(const session_context& context,
                                                                              std::int64_t now_ms);

/// The instruments in which a forced trade since that time would matter to the rules: a key holds or has traded them,
/// or a pool holds them under a position limit.
[[nodiscard]] std::set<std::string> instruments_at_stake(const session_context& context, std::int64_t since_ms);

/// The connection's ledger is about to drop this instrument.
void report_expiry(const session_context& context, const std::string& instrument, std::int64_t at_ms);

} // namespace cafnode::session
