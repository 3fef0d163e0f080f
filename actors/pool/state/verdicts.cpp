#include "actors/pool/state/verdicts.hpp"

#include "actors/pool/state/pool_state.hpp"
#include "actors/risk/closing_rules.hpp"

namespace cafnode::pool {

namespace {

class live_verdicts final : public verdicts {
public:
  bool may_claim(const pool_state& /*state*/, pool_tables& tables, const std::string& pool,
                 const std::string& id) const override {
    return tables.other_pool_of(pool, id).empty();
  }

  std::string why_not_closing(const pool_state& state, const risk::checked_request& request) const override {
    return risk::why_not_closing(state.tables().rules, request.pool, request.origin.key, request.terms,
                                 *state.records());
  }

  risk::verdict check(const pool_state& state, const risk::checked_request& request,
                      risk::rate_meters& rates) const override {
    const auto exposure = [&](std::string_view key, std::string_view instrument) {
      return state.exposure_of(request.pool, key, instrument);
    };
    return risk::check_all(state.tables().rules, request, exposure, rates);
  }

  void count_rate(const risk::rule_book& rules, const risk::checked_request& request,
                  risk::rate_meters& rates) const override {
    risk::count_rate(rules, request, rates);
  }

  risk::verdict check_resting(const risk::rule_book& rules, std::string_view pool,
                              const orders::intent& order) const override {
    return risk::check_resting(rules, pool, order);
  }

  std::string prepare_change(const risk::rule_book& /*rules*/, risk::command::any& /*change*/) const override {
    return {};
  }

  bool halts_old_log() const override { return true; }
};

} // namespace

const verdicts& todays_verdicts() {
  static const live_verdicts today;
  return today;
}

} // namespace cafnode::pool
