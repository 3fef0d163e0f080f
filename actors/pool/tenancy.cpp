#include "actors/pool/tenancy.hpp"

#include "actors/egress/board.hpp"
#include "actors/pool/order_quota.hpp"
#include "actors/pool/plan/node_selector.hpp"
#include "actors/session/kept_refusal.hpp"
#include "actors/session/rate_budget.hpp"
#include "runtime/base/points.hpp"

namespace cafnode::pool {

namespace {

/// Nodes that are stopped together have all said so by then: none leaves its orders to another of them.
constexpr std::chrono::milliseconds leaving_heard{300};

/// Whether a node that stays could take it.
bool has_heir(const keeper_context& at, const connection_row& row) {
  node_selector nodes{at.tables(), at.picture.seen, at.tables().spec_of(row)};
  nodes.add(row.heir.empty() ? row.node : row.heir, -1);
  return at.has_lease() && nodes.best(at.inputs.node) != nullptr;
}

/// The next owner would try a refused login at once if it got the connection before the news.
bool has_unshared_refusal(const keeper_context& at, const std::string& name, const berth& one) {
  const auto& bans = at.inputs.depot.egress;
  return bans && bans->is_refusal_unshared(session::refusal_name_of(one.offer().each.node, name)) &&
         one.record->view().phase != session::phase::live;
}

} // namespace

tenancy::tenancy(keeper_context& context, std::function<void()> changed)
    : at_{context}, sessions_{context, std::move(changed)} {
  follow_offers();
}

/// After a crash of the keeper, or a stop that was too short for all, the orders stay for whoever gets their
/// connections.
tenancy::~tenancy() {
  for (auto& [name, one] : berths_)
    if (!is_leaving() || has_heir(at_, at_.tables().connections.at(name)))
      one.tenure()->leaves_orders = true;
}

void tenancy::follow() {
  if (!at_.picture.has_caught_up)
    return;
  hold_shares();
  const bool may_hand_over = !leaves_since_ || at_.now() - *leaves_since_ >= leaving_heard;
  for (const auto& [name, row] : at_.tables().connections)
    if (row.node == at_.inputs.node && !berths_.contains(name) &&
        std::exchange(last_epochs_[name], row.epoch) != row.epoch) {
      if (const auto* offer = offer_to_take_up(at_.tables().spec_of(row)); offer != nullptr && !is_leaving())
        take_up(name, *offer);
      else
        at_.out.push(command::release{name, row.epoch});
    }
  for (auto& [name, one] : berths_) {
    exchange_records(name, one);
    if (!one.is_stopping && (!one.is_current() || (may_hand_over && !at_.tables().connections.at(name).heir.empty() &&
                                                   !has_unshared_refusal(at_, name, one))))
      give_up(name, one);
  }
  if (needs_review_)
    review();
}

void tenancy::follow_orders() {
  for (const auto& name : with_news_->take())
    if (auto* one = row_of(berths_, name))
      exchange_records(name, *one);
}

void tenancy::exchange_records(const std::string& name, berth& one) {
  one.exchange_records();
  if (one.awaits_witness())
    awaiting_witness_.insert(name);
}

void tenancy::kept(const kept_record& what) {
  if (auto* here = find(what.connection, what.epoch)) {
    here->kept(what, at_.tables().applied);
    with_news_->add(what.connection);
  }
}

void tenancy::witnessed() {
  for (const auto& name : std::exchange(awaiting_witness_, {}))
    with_news_->add(name);
}

void tenancy::follow_offers() {
  std::erase_if(last_offers_, [this](const auto& each) { return at_.picture.state.live_orders(each.first) == 0; });
  for (const auto& each : at_.offers)
    last_offers_.insert_or_assign(each.spec.name, each);
  const auto is_unused = [this](const auto& budget) {
    const auto spends = [&budget](const pool_offer& offer) { return offer.spec.account == budget.first; };
    return std::ranges::none_of(last_offers_, [&](const auto& each) { return spends(each.second); }) &&
           std::ranges::none_of(berths_, [&](const auto& each) { return spends(each.second.offer()); });
  };
  std::erase_if(at_.picture.budgets, is_unused);
  for (const auto& each : at_.offers)
    at_.picture.budgets
        .try_emplace(each.spec.account, std::make_shared<session::rate_budget>(each.spec.limits, at_.now()))
        .first->second->use_rules(each.spec.limits.rules);
  hold_shares();
  limits_from_.clear();
  probes_.follow_offers();
  renewals_.forget_failure();
  review_soon();
}

void tenancy::hold_shares() {
  const auto* own = row_of(at_.tables().nodes, at_.inputs.node);
  // Budgets go by the steady clock, which may be slewed by a tenth. Each tick corrects this.
  const bool has_quotas = at_.has_lease() && at_.out.committed() >= at_.quotas_resume_at;
  const auto until = at_.now() + (has_quotas ? (at_.lease_end - at_.lease_now()) * 9 / 10 : base::duration{});
  for (const auto& [account, budget] : at_.picture.budgets) {
    const bool takes_all = CAFNODE_MUTANT(share_ignored);
    const auto share = takes_all ? 1000 : own != nullptr ? own->share_of(account) : 0;
    budget->hold_share(share, until, session::floor_of(share), at_.now(), cancel_quota_.of(account, share),
                       takes_all ? std::nullopt : order_quota_of(at_, account));
  }
}

/// The shares of all nodes are parts of one whole: that of the log, whatever this node offers.
void tenancy::follow_limits() {
  for (const auto& [account, budget] : at_.picture.budgets) {
    const auto& pools = at_.tables().pools;
    const auto found = std::ranges::find_if(pools, [&name = account](const auto& each) {
      return each.second.spec.account == name && each.second.spec.count != 0;
    });
    if (found == pools.end())
      continue;
    if (const auto& pool = found->second.spec; std::exchange(limits_from_[account], pool.version) != pool.version)
      budget->use(pool.limits, at_.now());
  }
}

/// Null: this node cannot run connections of the pool as the log has it.
const pool_offer* tenancy::offer_for(const pool_spec& pool) const {
  const auto* offer = find_offer(at_.offers, pool.name);
  return offer != nullptr && at_.tables().can_serve(offer->spec, pool) ? offer : nullptr;
}

/// A connection may be on its way to the last node that removes its pool by force. Its orders must stay cancellable.
const pool_offer* tenancy::offer_to_take_up(const pool_spec& pool) const {
  const auto* last = row_of(last_offers_, pool.name);
  return last != nullptr && at_.tables().can_serve(last->spec, pool) ? last : nullptr;
}

void tenancy::review() {
  follow_limits();
  renewals_.look(at_.tables(), at_.now());
  std::string stale;
  for (auto& [name, one] : berths_) {
    const auto& row = at_.tables().connections.at(name);
    const auto* offer = offer_for(at_.tables().spec_of(row));
    one.follow_rules();
    if (offer == nullptr || one.is_stopping)
      continue;
    if (const auto& now = one.offer().each; offer->each.revision == now.revision && offer->each.live != now.live) {
      one.use(offer->each);
      sessions_.change(name, offer->each);
    }
    if (!one.is_stale(*offer))
      continue;
    stale = name;
    if (const auto& bans = at_.inputs.depot.egress) // what the exchange refused may be what was changed
      bans->lift_refusal(session::refusal_name_of(one.offer().each.node, name));
    if (auto move = at_.has_lease() && !is_leaving() ? renewals_.begin(name, row) : std::nullopt)
      at_.out.push(std::move(*move));
  }
  sessions_.tell_changes();
  const auto next = renewals_.under_way().empty() ? stale : renewals_.under_way();
  unwell_ = !renewals_.failure().empty() || next.empty() ? renewals_.failure() : next + " has not logged in again yet";
  needs_review_ = !next.empty();
}

std::uint32_t tenancy::renew(std::string_view pool) {
  std::uint32_t count = 0;
  for (auto& [name, one] : berths_)
    if (one.pool().name == pool) {
      one.needs_renewal = true;
      ++count;
    }
  ++rotations_;
  spares_.renew(pool);
  renewals_.forget_failure();
  review();
  return count;
}

void tenancy::take_up(const std::string& name, const pool_offer& offer) {
  const auto wake = [name, with_news = with_news_, post = at_.post] {
    with_news->add(name);
    post({});
  };
  auto& made =
      berths_.try_emplace(name, at_, name, offer, at_.picture.budgets.at(offer.spec.account), wake).first->second;
  auto wanted = offer.each;
  wanted.revision += rotations_;
  wanted.identity = made.epoch();
  wanted.tenure = made.tenure();
  wanted.from_spare = spares_.reserve(offer);
  made.record = sessions_.start(name, std::move(wanted));
  review_soon();
}

/// Its gate waits for the answers that are under way, and its client logs out, which keeps the orders.
void tenancy::give_up(const std::string& name, berth& one) {
  const auto& row = at_.tables().connections.at(name);
  one.cancel_unlogged();
  one.is_stopping = true;
  one.tenure()->leaves_orders =
      (!is_leaving() || !one.is_current() || has_heir(at_, row)) && !CAFNODE_MUTANT(moved_without_logout);
  sessions_.stop(name, [this, name, &one] {
    one.exchange_records();
    at_.out.push(command::release{name, one.epoch()});
    berths_.erase(name);
  });
}

void tenancy::report(bool is_due) {
  for (auto& [name, one] : berths_)
    one.report(is_due);
}

bool tenancy::can_hand_over() const {
  return at_.has_lease() && std::ranges::any_of(at_.tables().connections, [this](const auto& each) {
           const auto& row = each.second;
           return row.node == at_.inputs.node && (!row.heir.empty() || has_heir(at_, row));
         });
}

berth* tenancy::find(std::string_view connection, std::uint64_t epoch) {
  auto* found = row_of(berths_, connection);
  return found != nullptr && found->epoch() == epoch ? found : nullptr;
}

session_records tenancy::records() const {
  auto all = probes_.records();
  for (const auto& [name, one] : berths_)
    all.emplace_back(one.pool().exchange, one.record.get());
  return all;
}

std::vector<rate_demand> tenancy::demands() const {
  constexpr std::uint32_t step = 50; // each change costs a report and a decree
  std::vector<rate_demand> all;
  for (const auto& [account, budget] : at_.picture.budgets) {
    const bool has_home = std::ranges::any_of(berths_, [&name = account](const auto& each) {
      return each.second.pool().account == name && each.second.block().has_keys();
    });
    const auto used = (budget->demand(at_.now()) + step - 1) / step * step;
    if (const auto permille = std::max(used, has_home ? rate_demand::at_hand : 0); permille != 0)
      all.push_back({account, permille});
  }
  return all;
}

std::vector<queue_wait> tenancy::waits() {
  std::vector<queue_wait> all;
  for (auto& [name, one] : berths_)
    if (const auto us = one.take_wait_us(); us != 0)
      all.push_back({name, us});
  return all;
}

} // namespace cafnode::pool
