#pragma once

#include "chaos/driver/mutant.hpp"

#include <array>

namespace cafnode::chaos {

/// A wrong behaviour of market data that can be switched on, with the rule that it must break.
using market_mutant = driver::mutant;

inline constexpr std::array market_mutants{
    market_mutant{"muted_book_served", "gateway/market/feed_watch.cpp",
                  "serves a book that stands still while its ticker moves", "book_wrong"},
    market_mutant{"muted_ticker_served", "gateway/market/feed_watch.cpp",
                  "serves a ticker that stands still while its book moves", "ticker_wrong"},
    market_mutant{"crossed_book_served", "gateway/market/feed_watch.cpp", "serves a book that stays crossed",
                  "book_wrong"},
    market_mutant{"late_feed_served", "gateway/market/feed_watch.cpp", "serves updates that are seconds late",
                  "late_data"},
    market_mutant{"handover_forgets_quote", "gateway/market/feed_watch.cpp",
                  "takes a late ticker on the next connection for that of a quiet market", "late_data"}
        .from_seed(2'500),
    market_mutant{"snapshot_lasts_for_ever", "gateway/market/topic.cpp",
                  "serves a book whose best levels lie beyond its snapshot", "book_invented"},
    market_mutant{"mark_lives_on_quotes", "gateway/market/feed_watch.cpp", "takes each ticker for a new mark price",
                  "mark_old"},
    market_mutant{"future_mark_served", "gateway/market/feed_watch.cpp",
                  "uses a mark price that is dated in the future", "mark_old"},
    market_mutant{"quiet_taken_for_muted", "gateway/market/feed_watch.cpp",
                  "calls a channel stale because it has not changed", "stale_without_cause"},
    market_mutant{"quiet_mark_expires", "gateway/market/feed_watch.cpp", "lets the mark price of a quiet market expire",
                  "mark_lost"},
    market_mutant{"repairs_without_pause", "gateway/market/feed_watch.cpp",
                  "subscribes anew as often as a channel fails", "repair_storm"},
    market_mutant{"gaps_repaired_without_pause", "actors/venues/rest/subscriptions.cpp",
                  "subscribes anew each second while changes of the old subscription come", "repair_storm"},
    market_mutant{"repaired_only_once", "gateway/market/feed_watch.cpp",
                  "does not try again after a repair that brought nothing", "not_repaired"},
};

} // namespace cafnode::chaos
