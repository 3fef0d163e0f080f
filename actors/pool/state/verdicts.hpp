#pragma once

#include "actors/orders/fill_feed.hpp"
#include "actors/risk/order_check.hpp"

namespace cafnode::pool {

class pool_state;
struct pool_spec;
struct pool_tables;

/// What the log refuses. An entry holds only a request, and every node computes its verdict. So an entry of an earlier
/// level has to be judged as its nodes judged it, or a refused order would live and a resting one be cancelled.
/// migrate/ has those verdicts. Pure.
class verdicts {
public:
  virtual ~verdicts() = default;

  /// Whether a new order may try to claim this ID in its pool. `tables` are those of `state`.
  [[nodiscard]] virtual bool may_claim(const pool_state& state, pool_tables& tables, const std::string& pool,
                                       const std::string& id) const = 0;
  /// For a flatten's order. Empty: it may be sent.
  [[nodiscard]] virtual std::string why_not_closing(const pool_state& state,
                                                    const risk::checked_request& request) const = 0;
  /// Counts the request against its rates if it passes.
  [[nodiscard]] virtual risk::verdict check(const pool_state& state, const risk::checked_request& request,
                                            risk::rate_meters& rates) const = 0;
  /// For a request that a home has sent ahead of the log.
  virtual void count_rate(const risk::rule_book& rules, const risk::checked_request& request,
                          risk::rate_meters& rates) const = 0;
  [[nodiscard]] virtual risk::verdict check_resting(const risk::rule_book& rules, std::string_view pool,
                                                    const orders::intent& order) const = 0;
  /// Comes before the rule book's own verdict, and may adapt the change to that. Gives why it is refused, if it is.
  [[nodiscard]] virtual std::string prepare_change(const risk::rule_book& rules, risk::command::any& change) const = 0;
  /// Books a flatten's fill, and gives how much of its change of the position is hedged or covered.
  [[nodiscard]] virtual base::numeric count_closing(const pool_state& state, pool_tables& tables,
                                                    const std::string& pool, const orders::told_fill& fill) const = 0;

  /// After the progress of a flatten, and after all commands of an entry. Both may drop hedges and cover.
  virtual void follow_flatten(pool_tables& /*tables*/) const {}

  virtual void finish_entry(const pool_state& /*state*/, pool_tables& /*tables*/) const {}

  /// Whether a key's position limit, and so its reserves, hold for each pool and not for the account.
  [[nodiscard]] virtual bool has_limits_by_pool() const { return false; }

  /// Whether a log that was recovered, or found to be a copy, halts all trading.
  [[nodiscard]] virtual bool halts_old_log() const = 0;
};

[[nodiscard]] const verdicts& todays_verdicts();

/// Whether the pool may go over to a key of that identity. It stays with the account in which it has orders or
/// positions.
[[nodiscard]] bool may_take_key(const pool_state& state, const pool_spec& pool, std::uint64_t identity);

} // namespace cafnode::pool
