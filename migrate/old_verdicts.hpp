#pragma once

#include "actors/pool/state/verdicts.hpp"

namespace cafnode::migrate {

/// What the nodes of an earlier level refused. These are frozen copies, so that the live rules are free to change.
/// Pure.
class old_verdicts final : public pool::verdicts {
public:
  /// `level` is the one that the log's nodes had agreed on.
  explicit old_verdicts(std::uint32_t level) noexcept : level_{level} {}

  [[nodiscard]] bool may_claim(const pool::pool_state& state, pool::pool_tables& tables, const std::string& pool,
                               const std::string& id) const override;
  [[nodiscard]] std::string why_not_closing(const pool::pool_state& state,
                                            const risk::checked_request& request) const override;
  [[nodiscard]] risk::verdict check(const pool::pool_state& state, const risk::checked_request& request,
                                    risk::rate_meters& rates) const override;
  void count_rate(const risk::rule_book& rules, const risk::checked_request& request,
                  risk::rate_meters& rates) const override;
  [[nodiscard]] risk::verdict check_resting(const risk::rule_book& rules, std::string_view pool,
                                            const orders::intent& order) const override;
  [[nodiscard]] base::numeric count_closing(const pool::pool_state& state, pool::pool_tables& tables,
                                            const std::string& pool, const orders::told_fill& fill) const override;
  void follow_flatten(pool::pool_tables& tables) const override;
  [[nodiscard]] std::string prepare_change(const risk::rule_book& rules, risk::command::any& change) const override;

  [[nodiscard]] bool has_limits_by_pool() const override { return true; }

  [[nodiscard]] bool halts_old_log() const override { return level_ >= 10; }

private:
  std::uint32_t level_;
};

} // namespace cafnode::migrate
