#include "actors/risk/outside_takeover.hpp"

#include "actors/risk/closing_rules.hpp"

namespace cafnode::risk {

namespace {

command::position_moved takeover_of(const flatten_rule& rule, const std::string& account, std::string instrument = {}) {
  return {account, std::move(instrument), position_cause::taken_over, "flatten " + std::to_string(rule.number)};
}

} // namespace

bool is_taking_over(const flatten_rule& rule, const rule_book& rules, const std::string& account) {
  return rule.closes_account && !rules.positions().knows(takeover_of(rule, account));
}

std::vector<command::position_moved> find_takeovers(const flatten_rule& rule, const holdings& held,
                                                    const pool_holdings& pool, const mark_source& marks,
                                                    bool is_confirmed) {
  std::vector<command::position_moved> moves;
  for (const auto& [instrument, size] : pool.outside)
    if (auto move = takeover_of(rule, pool.account, instrument); !held.rules->positions().knows(move)) {
      move.change = size;
      move.price = marks(pool.exchange, instrument).value_or(base::numeric{});
      move.pools = pools_beside(held, pool);
      move.changes_rows = true;
      moves.push_back(std::move(move));
    }
  if (moves.empty() && is_confirmed)
    moves.push_back(takeover_of(rule, pool.account));
  return moves;
}

base::numeric taken_over(const rule_book& rules, const std::string& pool, const std::string& account,
                         const std::string& instrument) {
  for (const auto& [scope, rule] : rules.flattens())
    if (const auto* move = rule.closes_account && !rule.is_over && reaches(scope, pool)
                               ? rules.positions().find_move(takeover_of(rule, account, instrument))
                               : nullptr)
      return move->change;
  return {};
}

} // namespace cafnode::risk
