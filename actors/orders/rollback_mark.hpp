#pragma once

#include "actors/orders/order_records.hpp"

#include <cstdint>
#include <optional>
#include <string>

namespace cafnode::store {
class sync_counter;
} // namespace cafnode::store

namespace cafnode::orders {

struct rollback_gap;

// A node's own journal remembers its last rollback (rollback.hpp) in a note; a pool does in its log.

/// Orders that were placed until this time, by the node's clock, are from before a rollback; 0: there was none.
[[nodiscard]] std::int64_t rolled_back_ms(const order_records& records);

/// Likewise for the last start at which no counter confirmed the journal: it may have been rolled back then.
[[nodiscard]] std::int64_t unconfirmed_ms(const order_records& records);

/// Set when the node notices a copy, until the rules have the halt for it. It has the time of `rolled_back_ms`.
inline constexpr std::string_view noticed_copy_note = "noticed copy";

/// Set by a start that its counter does not confirm. The rules, or the cluster's log on the same disk, may then be a
/// copy, until the connections are seen to be live.
inline constexpr std::string_view unconfirmed_log_note = "unconfirmed log";

/// Whether the journal began empty beside a counter that had followed another journal.
[[nodiscard]] bool follows_lost_journal(const order_records& records);

/// Notes that all orders which are not settled are from before a rollback.
void mark_rollback(order_records& records);

/// Likewise for the journal of a backup of that time, which also leaves out the numbers that may have been used since.
void mark_restored(ledger_archive& archive, std::int64_t taken_ms);

/// A host's clock that was far ahead at a backup or a start must not make the next orders pass for old ones.
void limit_rollback_mark(order_records& records, std::int64_t exchange_ms);

/// Compares a journal that was just read into `found` with the counter that is kept outside its folder, and writes down
/// what follows. The counter follows the journal from then on; null: there is none. Gives a sentence for the operator;
/// empty: the journal is the latest, or nothing rests on that.
[[nodiscard]] std::string check_against_counter(ledger_archive& found, store::journal& journal,
                                                store::sync_counter* counter, std::int64_t now_ms);

/// Whether the counter has shown a rollback for which the connection of this ledger has raised no alarm. True once.
[[nodiscard]] bool take_rollback_news(order_records& records, const std::string& ledger);

/// What the connection of this ledger still searches the exchange for. None: nothing.
[[nodiscard]] std::optional<rollback_gap> unproven_gap(const order_records& records, const std::string& ledger);
void note_unproven_gap(order_records& records, const std::string& ledger, const std::optional<rollback_gap>& gap);

} // namespace cafnode::orders
