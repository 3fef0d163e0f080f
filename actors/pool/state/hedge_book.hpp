#pragma once

#include "actors/pool/state/pool_state.hpp"

namespace cafnode::pool {

/// Keeps the balances of hedge rules while one batch is applied. A fill is added to its rule's balance by the entry
/// that brings it, an order is taken from it by the entry that names the order, and what a settled order has not filled
/// goes back. So no amount is in two orders or in none, whichever nodes ask. Pure.
class hedge_book {
public:
  static constexpr std::size_t open_max = 8;   // orders of one rule
  static constexpr std::size_t text_max = 300; // of a reason

  /// `tables` are those of `state`.
  hedge_book(pool_tables& tables, const pool_state& state, std::vector<observe::event>& events)
      : tables_{tables}, state_{state}, events_{events} {}

  void take(const std::string& sender, const hedge_command::any& what);
  /// For a fill that is not a hedge's own, of which `change` counts. False: the pool has no rule for its instrument.
  bool count_fill(const std::string& pool, const orders::told_fill& fill, base::numeric change);
  /// For a fill of a hedge order in `pool`: what its fee has taken of the base coin is owed again.
  void count_hedge_fee(const std::string& pool, const orders::told_fill& fill);
  /// After all commands of a batch.
  void finish(const batch& applied);
  /// The log has lost entries, so anything that it owes may have been placed: none of it will be.
  void give_up();

private:
  void offer(const std::string& sender, const hedge_command::offer& what);
  void step(hedge_row& row, const hedge_command::cut& what);
  void step(hedge_row& row, const hedge_command::withdraw& what);
  void step(hedge_row& row, const hedge_command::alarm& what);
  void step(hedge_row& row, const hedge_command::close& what);

  static void step(hedge_row& row, const hedge_command::describe& what) { row.source = what.source; }

  void end_settled(hedge_row& row);
  void end_order(hedge_row& row, hedge_order order, base::numeric filled, const std::string& why);
  [[nodiscard]] bool bar(const hedge_row& row, const hedge_order& order);
  void follow_votes(const std::string& pool);
  void use_rules(const std::string& pool, const std::vector<conf::hedge_rule>& rules);
  void tell(std::string_view kind, const hedge_row& row, std::string cause, std::optional<std::string> id = {});

  pool_tables& tables_;
  const pool_state& state_;
  std::vector<observe::event>& events_;
};

/// The rules that are in force for a pool, by instrument.
[[nodiscard]] std::vector<conf::hedge_rule> hedge_rules_of(const hedge_tables& tables, std::string_view pool);
[[nodiscard]] std::vector<conf::hedge_rule> hedge_rules_offered(const hedge_tables& tables, std::string_view node,
                                                                std::string_view pool);
/// Also what the exchange has reported and whose trades it does not tell any more.
[[nodiscard]] base::numeric filled_in_all(const orders::intent& order);
/// Of a settled order.
[[nodiscard]] std::string why_unfilled(const orders::intent& order);
/// "sell 0.01 BTCUSDT in hedger".
[[nodiscard]] std::string hedge_words(const conf::hedge_rule& rule, base::numeric amount);

} // namespace cafnode::pool
