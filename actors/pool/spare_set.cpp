#include "actors/pool/spare_set.hpp"

#include "actors/egress/board.hpp"
#include "actors/pool/plan/spare_plan.hpp"

#include <fmt/format.h>

namespace cafnode::pool {

namespace {

constexpr std::chrono::seconds spares_planned_every{1};
constexpr std::chrono::seconds rest_before_spare{3};
constexpr std::chrono::seconds spare_setup_max{20};
constexpr std::chrono::seconds spare_reserved_max{2};
constexpr std::chrono::seconds surplus_kept_for{30}; // two nodes of equal fitness must not log in by turns
constexpr std::chrono::seconds wait_after_failed_spare{60};
constexpr std::chrono::seconds wait_after_failed_session{10}; // where the node needs it for more than speed

/// The version covers account, key and count.
bool runs_as(const pool_offer& one, const pool_offer& other) {
  const auto terms = [](const pool_offer& of) {
    return std::tie(of.spec.name, of.spec.version, of.spec.rules.spares, of.spec.rules.sessions_max, of.each.revision,
                    of.each.live);
  };
  return terms(one) == terms(other);
}

bool is_live(const session::connection_record& record) {
  return record.view().phase == session::phase::live;
}

/// Whether the exchange refuses a socket to a connection on this node, as it does at the limit of an address.
bool lacks_socket(const pool_tables& tables, const std::string& node, const std::string& exchange) {
  return std::ranges::any_of(tables.connections, [&](const auto& each) {
    const auto& row = each.second;
    return !row.said.is_live && row.node == node && row.said.trouble.starts_with("upgrade_refused") &&
           tables.spec_of(row).exchange == exchange;
  });
}

} // namespace

void spare_set::tick() {
  for (auto& [name, one] : spares_)
    if (!one.is_stopping && !is_usable(one))
      stop(name, one);
  if (at_.now() < plan_due_ || !at_.picture.has_caught_up)
    return;
  plan_due_ = at_.now() + spares_planned_every;
  std::erase_if(demands_, [this](const auto& each) { return find_offer(at_.offers, each.first) == nullptr; });
  for (const auto& offer : at_.offers)
    follow(offer, demands_[offer.spec.name]);
}

bool spare_set::is_usable(spare& one) {
  const auto* offer = find_offer(at_.offers, one.offer.spec.name);
  const auto age = at_.now() - one.since;
  if (is_live(*one.record)) {
    if (!std::exchange(one.was_live, true))
      ++demands_[one.offer.spec.name].logins;
    if (one.is_reserved)
      return age < spare_reserved_max;
    // A socket from before a setback does not show that a dial works.
    return offer != nullptr && runs_as(*offer, one.offer) && !is_on_trial(*offer) &&
           !lacks_socket(at_.tables(), at_.inputs.node, offer->spec.exchange);
  }
  if (one.was_live)
    return false;
  if (age < spare_setup_max && one.record->view().closed.cause.empty())
    return !at_.has_lease() || is_account_at_rest(at_.tables(), one.offer.spec);
  demands_[one.offer.spec.name].start_from =
      at_.now() +
      (is_only_session(one.offer) || is_on_trial(one.offer) ? wait_after_failed_session : wait_after_failed_spare);
  return false;
}

std::optional<pool_spec> spare_set::logged_spec(const pool_offer& offer) const {
  const auto* pool = row_of(at_.tables().pools, offer.spec.name);
  if (pool == nullptr)
    return std::nullopt;
  auto spec = pool->spec;
  spec.rules.sessions_max = offer.spec.rules.sessions_max; // the log does not have it
  for (const auto& other : at_.offers)
    if (other.spec.account == spec.account)
      spec.rules.sessions_max = std::min(spec.rules.sessions_max, other.spec.rules.sessions_max);
  return spec;
}

/// One pool of the account is enough for that.
bool spare_set::is_only_session(const pool_offer& offer) const {
  const auto first = std::ranges::find_if(at_.offers, [&](const pool_offer& other) {
    const auto spec = other.spec.account == offer.spec.account ? logged_spec(other) : std::nullopt;
    return spec && at_.tables().can_serve(other.spec, *spec) && lacks_session(at_.tables(), *spec, at_.inputs.node);
  });
  return first != at_.offers.end() && first->spec.name == offer.spec.name;
}

bool spare_set::is_on_trial(const pool_offer& offer) const {
  const auto* own = row_of(at_.picture.seen.nodes, at_.inputs.node);
  const auto spec = own != nullptr && !own->setbacks.empty() ? logged_spec(offer) : std::nullopt;
  const auto* setback = spec && at_.tables().can_serve(offer.spec, *spec)
                            ? setback_to_try(at_.tables(), at_.picture.seen, *spec, at_.inputs.node)
                            : nullptr;
  const auto* pool = row_of(demands_, offer.spec.name);
  return setback != nullptr && pool != nullptr && setback->logins == pool->logins;
}

std::vector<spare_logins> spare_set::logins() const {
  std::vector<spare_logins> counts;
  for (const auto& [name, pool] : demands_)
    if (pool.logins != 0)
      counts.push_back({name, pool.logins});
  return counts;
}

bool spare_set::may_be_taken(const pool_offer& offer) const {
  const auto& proxies = at_.inputs.depot.egress;
  return offer.spec.rules.spares != 0 &&
         (!proxies || proxies->group_of(offer.each.exchange->egress, offer.each.entry->egress).empty());
}

bool spare_set::may_start(const pool_offer& offer) const {
  return at_.has_lease() ? is_account_at_rest(at_.tables(), offer.spec) : is_only_session(offer);
}

std::uint32_t spare_set::count_wanted(const pool_offer& offer) const {
  const auto spec = may_be_taken(offer) ? logged_spec(offer) : std::nullopt;
  return std::max(is_only_session(offer) || is_on_trial(offer) ? 1U : 0U,
                  spec ? spares_wanted(at_.tables(), at_.picture.seen, *spec, at_.inputs.node, offer.spec.rules.spares)
                       : 0U);
}

void spare_set::follow(const pool_offer& offer, demand& pool) {
  const auto now = at_.now();
  if (const auto wanted = count_wanted(offer); std::exchange(pool.wanted, wanted) != wanted)
    pool.wanted_since = now;
  std::uint32_t held = 0;
  for (auto& [name, one] : spares_)
    if (one.offer.spec.name == offer.spec.name && ++held > pool.wanted && !one.is_reserved && !one.is_stopping &&
        now - pool.wanted_since >= surplus_kept_for)
      stop(name, one);
  if (!may_start(offer))
    pool.start_from = std::max(pool.start_from, now + rest_before_spare);
  else if (held < pool.wanted && now >= pool.start_from)
    start(offer);
}

void spare_set::start(const pool_offer& offer) {
  std::string name;
  for (int number = 1; name.empty() || spares_.contains(name); ++number)
    name = fmt::format("{}-spare-{}", offer.spec.name, number);
  auto wanted = offer.each;
  wanted.as_spare = {at_.picture.budgets.at(offer.spec.account), offer.client_id, at_.open_witness(offer.spec.account),
                     may_be_taken(offer)};
  spares_.emplace(name, spare{offer, sessions_.start(name, std::move(wanted)), at_.now()});
}

void spare_set::stop(const std::string& name, spare& one) {
  one.is_stopping = true;
  auto& start_from = demands_[one.offer.spec.name].start_from;
  start_from = std::max(start_from, at_.now() + rest_before_spare);
  sessions_.stop(name, [this, name] { spares_.erase(name); });
}

std::string spare_set::reserve(const pool_offer& offer) {
  for (auto& [name, one] : spares_)
    if (!one.is_reserved && !one.is_stopping && may_be_taken(offer) && runs_as(offer, one.offer) &&
        is_live(*one.record)) {
      one.is_reserved = one.was_live = true;
      one.since = at_.now();
      return name;
    }
  return {};
}

std::vector<caf::actor> spare_set::gates_for(const pool_spec& pool) const {
  std::vector<caf::actor> gates;
  for (const auto& [name, kept] : spares_)
    if (const auto& own = kept.offer.spec; !kept.is_stopping && !kept.is_reserved && is_live(*kept.record) &&
                                           own.exchange == pool.exchange && kept.record->gate() &&
                                           at_.tables().is_one_account(own.identity, pool.identity))
      gates.push_back(kept.record->gate());
  return gates;
}

void spare_set::renew(std::string_view pool) {
  for (auto& [name, one] : spares_)
    if (one.offer.spec.name == pool && !one.is_stopping)
      stop(name, one);
}

} // namespace cafnode::pool
