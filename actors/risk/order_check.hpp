#pragma once

#include "actors/orders/command.hpp"
#include "actors/orders/exit_room.hpp"
#include "actors/orders/exposure_book.hpp"
#include "actors/risk/loss_gap.hpp"
#include "actors/risk/rate_meters.hpp"
#include "actors/risk/reserve.hpp"
#include "actors/risk/rule_book.hpp"
#include "actors/venues/instrument.hpp"
#include "actors/venues/refusal_reason.hpp"

#include <array>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace cafnode::orders {
class ledger;
class order_records;
} // namespace cafnode::orders

namespace cafnode::risk {

enum class request_kind : std::uint8_t { place, edit, restore };

/// Whether no rule stops it: the guard closes a position with it, or puts a protective stop back.
[[nodiscard]] inline bool is_exempt(const orders::order_terms& terms, request_kind kind) noexcept {
  return terms.purpose == orders::purpose::flatten ||
         (terms.reduce_only && terms.is_protective && kind == request_kind::restore);
}

/// What one scope allows in one instrument.
struct applied_limits {
  const std::string* scope = nullptr; // in the rule book; null: it has no limits
  instrument_limits limits{};
  std::uint32_t rate = 0;
  applied_units units{};
};

/// The limits of a key and of its pool in one instrument, looked up once for many requests.
struct resolved_limits {
  std::shared_ptr<const rule_book> rules;
  std::array<applied_limits, 2> scopes;
  mutable bool has_settled_units = false; // see `are_units_settled`; the evidence then needs no currencies
};

/// A request that would put an order, or new terms, on the exchange.
struct checked_request {
  request_kind kind = request_kind::place;
  std::string pool; // or the node's own connection
  orders::order_origin origin;
  orders::order_terms terms; // as they would be; the amount includes fills
  base::numeric growth;      // of its open amount, beyond what the ledger counts
  bool is_hedge = false;     // the cluster's own order
  std::optional<orders::command::risk_evidence> evidence{};
  /// How much of a limit is kept for homes, and is not this request's to use. Empty: nothing.
  std::function<base::numeric(const reserve& limit)> reserved{};
  std::shared_ptr<const resolved_limits> resolved{}; // if null or of other rules, each check looks its limits up
  /// An edit of nothing but the amount, which lowers that of a reduce-only order or is for a stop that follows its
  /// position. No rule stops it.
  bool only_resizes = false;
  bool has_partner = false; // it is one of a pair
  std::uint64_t holder = 0; // of an exclusive key, who asks for this; a restoration has none
};

/// Those of the request's key, then those of its pool.
[[nodiscard]] std::array<applied_limits, 2> limits_of(const rule_book& rules, const checked_request& request);

/// What the instrument list adds to the evidence. `listed` is null if the node has no list, or the list lacks it.
[[nodiscard]] orders::command::risk_evidence evidence_of(const venues::instrument_rules* listed);
/// None: it cannot be a price of this instrument. Only a spread is worth nothing, or less.
[[nodiscard]] std::optional<base::numeric> valid_mark(std::optional<base::numeric> mark,
                                                      const venues::instrument_rules* listed);

[[nodiscard]] checked_request placing(std::string pool, const orders::command::place& what);
[[nodiscard]] checked_request editing(std::string pool, const orders::intent& one, base::numeric amount,
                                      base::numeric price, std::optional<base::numeric> trigger_price = {});
[[nodiscard]] checked_request restoring(std::string pool, const orders::intent& one);

/// The request in a command that has not been applied to `book` yet; none: it is of another kind, or changes nothing.
[[nodiscard]] std::optional<checked_request> request_in(const std::string& pool, const orders::ledger& book,
                                                        const orders::command::any& what);

struct risk_refusal {
  venues::refusal_reason reason = venues::refusal_reason::other;
  std::string text;

  /// For the order's note in its ledger, from which its strategy gets both parts.
  [[nodiscard]] std::string note() const { return std::string{to_string(reason)} + ": " + text; }
};

using verdict = std::optional<risk_refusal>; // none: it passes

/// The position and the orders of a key in the request's pool; of all that pool, if `key` is empty. For a position
/// limit, a key's exposure also has the other pools of the account: see `add_other_pool`.
using exposure_source = std::function<orders::exposure(std::string_view key, std::string_view instrument)>;

/// Adds what a key has in that pool. What trades by others may have closed there counts like an open order.
void add_other_pool(orders::exposure& held, const rule_book& rules, const orders::order_records& records,
                    std::string_view pool, std::string_view key, std::string_view instrument);

/// Whether each of these limits has a unit that measures such an order.
[[nodiscard]] bool are_units_settled(const std::array<applied_limits, 2>& scopes,
                                     const orders::command::risk_evidence& evidence);
/// A bare number gets its unit from the first order that it limits. None: this request meets no such number.
[[nodiscard]] std::optional<command::bind_units> units_to_bind(const rule_book& rules, const checked_request& request);

// The checks, by what each needs to know. All are pure. An order that its evidence calls reducing has no position limit
// and no rate, and needs no mark price: without one it has no collar, and is valued at its own price.
// It passes each limit that cannot measure it.

/// The key, its lease and halts: all that can stop an order which has passed the checks, and has not been sent yet.
[[nodiscard]] verdict check_permission(const rule_book& rules, std::string_view pool,
                                       const orders::order_origin& origin, bool is_reduce_only,
                                       bool needs_lease = true);
/// For a key's request that adds risk without being an order, or takes protection away. Any halt refuses it.
[[nodiscard]] verdict check_unhalted(const rule_book& rules, std::string_view pool, const std::string& key);
/// Refuses each request of a holder that has lost its exclusive key, cancels included.
[[nodiscard]] verdict check_fence(const rule_book& rules, std::uint64_t holder);
/// The fence, the key, its lease, halts, and whether its position is known.
[[nodiscard]] verdict check_rules(const rule_book& rules, const checked_request& request);
/// Refuses what adds to a risk that a loss limit cannot see. Orders that rest can be moved and restored, until
/// `orders_in_gaps` ends them.
/// `exposure` has the open orders, which count against what is left to close.
[[nodiscard]] verdict check_gaps(const rule_book& rules, const loss_gaps& gaps, const checked_request& request,
                                 const exposure_source& exposure);
/// Whether `check_prices` needs a mark price in the request's evidence.
[[nodiscard]] bool needs_mark(const rule_book& rules, const checked_request& request);
/// Units, amount, value and collar.
[[nodiscard]] verdict check_prices(const rule_book& rules, const checked_request& request);
[[nodiscard]] verdict check_position(const rule_book& rules, const checked_request& request,
                                     const exposure_source& exposure);
/// Whether it is a new exit or a larger one. A stop that follows its position is sized by exit_watch.
[[nodiscard]] bool is_held_to_holder(const checked_request& request) noexcept;
/// For such a request; it adds the account's `outside` to `books`. None: no other holder's position is at stake.
[[nodiscard]] std::optional<orders::exit_room> room_for(const rule_book& rules, const checked_request& request,
                                                        const std::string& account, orders::account_books books);
[[nodiscard]] verdict check_holder(const checked_request& request, const std::optional<orders::exit_room>& room);
/// Counts the request if it passes.
[[nodiscard]] verdict check_rate(const rule_book& rules, const checked_request& request, rate_meters& rates);
/// Counts a request that was sent unchecked, against a reserve.
void count_rate(const rule_book& rules, const checked_request& request, rate_meters& rates);
/// Position and rate: the checks whose results depend on other requests.
[[nodiscard]] verdict check_totals(const rule_book& rules, const checked_request& request,
                                   const exposure_source& exposure, rate_meters& rates);

/// All of them, for whoever applies the request to a ledger in the same step.
[[nodiscard]] verdict check_all(const rule_book& rules, const checked_request& request, const exposure_source& exposure,
                                rate_meters& rates);

/// Why this order may not rest: its key or lease is gone, a halt ends it, or its instrument is reduce-only.
[[nodiscard]] verdict check_resting(const rule_book& rules, std::string_view pool, const orders::intent& one);

/// The cancels of the wanted orders whose key or lease is gone, or that a halt ends.
[[nodiscard]] std::vector<orders::command::unwanted> forbidden_orders(const rule_book& rules, std::string_view pool,
                                                                      const orders::ledger& book);

/// The cancels of the orders that add to a risk which a loss limit has not seen for long. The oldest orders that only
/// close what is held stay, and so do all stops on that side.
[[nodiscard]] std::vector<orders::command::unwanted>
orders_in_gaps(const rule_book& rules, const loss_gaps& gaps, const std::string& pool, const orders::ledger& book);

} // namespace cafnode::risk
