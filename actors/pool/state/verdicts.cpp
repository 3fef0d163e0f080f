#include "actors/pool/state/verdicts.hpp"

#include "actors/pool/state/closing_fills.hpp"
#include "actors/pool/state/pool_state.hpp"
#include "actors/risk/closing_rules.hpp"

namespace cafnode::pool {

namespace {

std::optional<orders::exit_room> room_for(const pool_state& state, const risk::checked_request& request) {
  if (!risk::is_held_to_holder(request))
    return std::nullopt;
  const auto& account = state.tables().pools.at(request.pool).spec.account;
  std::vector<std::string> pools;
  for (const auto& [name, row] : state.tables().pools)
    if (row.spec.account == account)
      pools.push_back(name);
  return risk::room_for(state.tables().rules, request, account, {*state.records(), pools});
}

class live_verdicts final : public verdicts {
public:
  bool may_claim(const pool_state& /*state*/, pool_tables& tables, const std::string& pool,
                 const std::string& id) const override {
    return tables.other_pool_of(pool, id).empty();
  }

  std::string why_not_closing(const pool_state& state, const risk::checked_request& request) const override {
    return risk::why_not_closing(state.tables().rules, request, *state.records());
  }

  risk::verdict check(const pool_state& state, const risk::checked_request& request,
                      risk::rate_meters& rates) const override {
    const auto exposure = [&](std::string_view key, std::string_view instrument) {
      return state.exposure_of(request.pool, key, instrument);
    };
    // Two connections may each have found room for an exit of one holder.
    auto refused = risk::check_holder(request, room_for(state, request));
    return refused ? refused : risk::check_all(state.tables().rules, request, exposure, rates);
  }

  base::numeric count_closing(const pool_state& state, pool_tables& tables, const std::string& pool,
                              const orders::told_fill& fill) const override {
    return count_closing_fill(state, tables, pool, fill);
  }

  void finish_entry(const pool_state& state, pool_tables& tables) const override { settle_flat_sides(state, tables); }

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

bool may_take_key(const pool_state& state, const pool_spec& pool, std::uint64_t identity) {
  // A key whose account is not known may be revoked, and then only a new key can close the position.
  const bool is_bound =
      state.tables().accounts.contains(pool.identity) && state.records()->positions().has_position(pool.name);
  return state.tables().is_one_account(pool.identity, identity) || (state.live_orders(pool.name) == 0 && !is_bound);
}

} // namespace cafnode::pool
