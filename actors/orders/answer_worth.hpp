#pragma once

#include "actors/orders/errand.hpp"
#include "actors/venues/event.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace cafnode::orders {

/// What an answer of the exchange is worth, beside what it named: that is in the ledger by now.
struct answer_worth {
  std::int64_t exchange_ms = 0;       // when it was given, by the exchange's clock; 0: it did not say
  bool is_whole = true;               // false: there was more than could be read, or was told
  std::int64_t trades_until_ms = 0;   // of a page of trades, if there are more
  std::size_t full_page = 0;          // how many closed orders a page had, if there are more
  std::vector<std::string> unclear{}; // labels or ids of orders that it has in a state that this version does not know
  std::int64_t shown_ms = 0;          // of closed orders: the newest change among them, so they are no older than that
  bool has_orders = false;
};

[[nodiscard]] answer_worth worth_of(const question& asked, const venues::orders_listed& answer);
[[nodiscard]] answer_worth worth_of(const venues::fills_listed& answer);

/// The time from which an answer counts: a slow one may have been read long before it came. `said_ms` is the time that
/// it carries, or 0.
[[nodiscard]] inline std::int64_t evidence_ms(std::int64_t said_ms, std::int64_t asked_ms,
                                              const proof_rules& rules) noexcept {
  if (said_ms == 0 || (!rules.answers_are_dated && asked_ms < said_ms))
    return asked_ms;
  return said_ms;
}

/// Adds what an answer at that time proves of the order that it was asked for.
void add_evidence(evidence& known, const question& asked, const answer_worth& worth, std::int64_t at_ms);

} // namespace cafnode::orders
