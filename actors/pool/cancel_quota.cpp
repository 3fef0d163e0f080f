#include "actors/pool/cancel_quota.hpp"

#include "actors/pool/plan/shares.hpp"
#include "runtime/base/points.hpp"
#include "runtime/cluster/master/master_board.hpp"

#include <algorithm>

namespace cafnode::pool {

namespace {

/// Where equal parts would give each node no more cancels in a window, they follow the orders.
constexpr std::int64_t scarce_cancels_of_node = 4;

/// The cancels in a window that are dealt out by orders; 0: they are not. Each node rounds its part up, so the account
/// needs a slot to spare for each node but one.
std::int64_t dealt_cancels(const keeper_context& at, const pool_offer& offer) {
  const auto& rules = offer.spec.limits.rules;
  const auto rule = std::ranges::find(rules, venues::endpoint_cancel, &venues::rate_rule::endpoints);
  if (rule == rules.end() || rule->per_instrument)
    return 0;
  const auto nodes = std::ssize(at.tables().nodes);
  const auto of_account = offer.each.exchange->rate.matching_per_second * rule->window.count() / 1000;
  const bool is_scarce = nodes > 1 && rule->limit <= scarce_cancels_of_node * nodes;
  return is_scarce && rule->limit + nodes - 1 <= of_account && !has_sibling_entry(at, offer) ? rule->limit : 0;
}

/// The credits that `rate.use_percent` leaves, in thousandths of those that the nodes divide.
std::uint32_t headroom_of(const pool_offer& offer, const pool_spec& logged) {
  const auto& whole = offer.each.exchange->rate;
  const auto& used = logged.limits.matching;
  const auto least = std::min(std::int64_t{1000} * whole.matching_burst / used.pool,
                              std::int64_t{1000} * whole.matching_per_second / used.per_second);
  return offer.spec.limits.rules.empty() ? static_cast<std::uint32_t>(std::max<std::int64_t>(0, least - 1000)) : 0;
}

} // namespace

bool has_sibling_entry(const keeper_context& at, const pool_offer& offer) {
  return std::ranges::any_of(at.offers, [&offer](const pool_offer& each) {
    return each.spec.exchange != offer.spec.exchange && each.each.exchange->venue == offer.each.exchange->venue;
  });
}

session::cancel_share cancel_quota::of(const std::string& account, std::uint32_t share) {
  const auto offer = std::ranges::find_if(at_.offers, [&](const auto& each) { return each.spec.account == account; });
  const auto* pool = offer != at_.offers.end() ? row_of(at_.tables().pools, offer->spec.name) : nullptr;
  const auto* own = row_of(at_.tables().nodes, at_.inputs.node);
  if (pool == nullptr || own == nullptr)
    return {share, session::floor_of(share)};
  if (dealt_cancels(at_, *offer) != 0) {
    const auto dealt = CAFNODE_MUTANT(cancel_share_ignored) ? 1000 : own->share_of(cancels_of(account));
    return {dealt, session::floor_of(dealt), true};
  }
  return {share, lone_share(share, headroom_of(*offer, pool->spec), cut_off_max())};
}

/// With etcd, one node alone can be master.
std::uint32_t cancel_quota::cut_off_max() {
  if (at_.now() >= counts_again_at_) {
    counts_again_at_ = at_.now() + std::chrono::seconds{1};
    const auto log = at_.inputs.master->latest();
    const auto voters =
        log.etcd ? 0 : std::ranges::count_if(log.seats, [](const auto& each) { return each.sits.votes(); });
    cut_off_max_ =
        static_cast<std::uint32_t>(std::max<std::int64_t>(1, std::ssize(at_.tables().nodes) - (voters / 2 + 1)));
  }
  return cut_off_max_;
}

std::vector<command::grant> cancel_grants(const keeper_context& at) {
  std::set<std::string_view> accounts;
  std::vector<command::grant> grants;
  for (const auto& offer : at.offers)
    if (const auto few = dealt_cancels(at, offer); few != 0 && accounts.insert(offer.spec.account).second)
      std::ranges::move(
          next_cancel_grants(at.picture.state, at.picture.seen, offer.spec.account, static_cast<std::size_t>(few)),
          std::back_inserter(grants));
  return grants;
}

bool is_all_stopped(const pool_state& state, const std::string& account) {
  const auto& tables = state.tables();
  return std::ranges::all_of(tables.connections, [&](const auto& each) {
    const auto& [name, row] = each;
    return tables.spec_of(row).account != account ||
           (risk::check_permission(tables.rules, row.pool, {}, true).has_value() &&
            std::ranges::none_of(state.ledger(name)->book().live(),
                                 [](const auto& one) { return one.second.is_wanted; }));
  });
}

} // namespace cafnode::pool
