#include "actors/egress/route_set.hpp"

#include "conf/egress_source.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <limits>
#include <utility>

namespace cafnode::egress {

namespace {

constexpr std::chrono::seconds settling_max{3};
constexpr std::int64_t connection_cost = 50; // of the score: connections spread also where budgets are large

tier tier_of(const route& one) {
  const bool is_primary = one.proxy->config.role == conf::proxy_role::primary;
  if (one.state == proxy_state::ejected && one.health.has_passed())
    return tier::ejected;
  if (one.state != proxy_state::ready && one.state != proxy_state::slow)
    return tier::unusable;
  if (one.health.failures_in_row() > 0)
    return tier::suspect;
  if (one.state == proxy_state::slow)
    return is_primary ? tier::slow_primary : tier::slow_backup;
  return is_primary ? tier::primary : tier::backup;
}

bool accepts_any(const route& one) {
  return std::ranges::any_of(one.logins, [](const auto& each) { return each.second.is_accepted; });
}

/// The rest of a sentence about a proxy that does not take the request.
std::string hindrance_of(const route& one, const way_request& request) {
  const auto& part = one.budget->part();
  const auto login = one.logins.find(request.login);
  if (!one.proxy->fault.empty())
    return "cannot be used: " + one.proxy->fault;
  if (!one.health.has_passed() && !one.health.cause().empty())
    return "has not passed a check: " + one.health.cause();
  if (one.state == proxy_state::checking && (part.sockets == 0 || part.permille == 0))
    return "waits for this node's share of its address, which the cluster's log gives";
  if (one.state == proxy_state::checking)
    return "is being checked";
  if (one.tier == tier::unusable)
    return fmt::format("is {}", to_string(one.state));
  if (one.tier >= tier::suspect)
    return "fails: " + one.health.cause();
  if (login != one.logins.end() && !login->second.refusal.empty())
    return "has an address that the key may not be allowed from: " + login->second.refusal;
  if (!request.login.empty() && !one.accepts(request.login))
    return "waits for a check with this key";
  return fmt::format("is full: this node may have {} sockets from {}", part.sockets,
                     conf::outgoing_address(one.proxy->config));
}

} // namespace

route_set::~route_set() {
  for (const auto& [id, one] : routes_) {
    one->set = nullptr;
    one->state = proxy_state::removed;
    one->tier = tier::unusable;
  }
}

void route_set::use(egress::demand wanted, std::map<std::string, route_ptr> routes, base::time_point now) {
  demand_ = std::move(wanted);
  ranking_.clear();
  places_.clear();
  for (const auto& [id, one] : std::exchange(routes_, std::move(routes)))
    if (const auto kept = routes_.find(id); kept == routes_.end() || kept->second != one) {
      one->set = nullptr;
      one->tier = tier::unusable;
      observer_(*one, std::exchange(one->state, proxy_state::removed));
    }
  const auto is_gone = [this](const auto& each) {
    return !each.first.empty() && std::ranges::count(demand_.users, each.first, &group_user::login) == 0;
  };
  std::erase_if(settled_by_, is_gone);
  for (const auto& [id, one] : routes_) {
    one->set = this;
    std::erase_if(one->logins, is_gone);
  }
  rank_all(now);
}

proxy_state route_set::state_of(const route& one, base::time_point now) const {
  if (const auto* banned = bans_.find(one.budget_name, now))
    return banned->is_refusal() ? proxy_state::refused : proxy_state::banned;
  if (bans_.is_drained(one.id()))
    return proxy_state::draining;
  if (!one.proxy->dial)
    return proxy_state::checking;
  if (!one.health.has_passed())
    return one.health.failures_in_row() < route_health::failures_to_eject ? proxy_state::checking
                                                                          : proxy_state::ejected;
  if (one.health.is_ejected())
    return proxy_state::ejected;
  return one.health.is_slow() ? proxy_state::slow : proxy_state::ready;
}

void route_set::rank(route& one, base::time_point now) {
  const auto before = std::exchange(one.state, state_of(one, now));
  one.tier = tier_of(one);
  one.score = score_of(one.health, one.budget->used_permille(now));
  const auto known = routes_.find(one.id());
  const place next{one.tier, connection_cost * std::ssize(one.connections) - one.score.total, known->first};
  const auto [last, is_new] = places_.try_emplace(&one, next);
  if (is_new) {
    ranking_.emplace(next, known->second);
  } else if (last->second != next) {
    auto moved = ranking_.extract(std::exchange(last->second, next));
    moved.key() = next;
    ranking_.insert(std::move(moved));
  }
  if (one.state != before)
    observer_(one, before);
}

void route_set::rank_all(base::time_point now) {
  constexpr auto unmeasured = std::numeric_limits<std::uint32_t>::max() / 4;
  std::array<std::uint32_t, 2> best_us{unmeasured, unmeasured}; // by role
  for (const auto& [id, one] : routes_)
    if (auto& best = best_us.at(static_cast<std::size_t>(one->proxy->config.role)); one->tier < tier::suspect)
      best = std::min(best, one->health.latency_us());
  for (const auto& [id, one] : routes_) {
    one->health.compare(best_us.at(static_cast<std::size_t>(one->proxy->config.role)));
    rank(*one, now);
  }
}

bool route_set::fits(const route& one, const way_request& request, base::time_point now) const {
  if (one.budget->room(now) <= 0 || bans_.find(one.budget_name, now) != nullptr)
    return false;
  if (request.login.empty() || one.accepts(request.login))
    return true;
  return request.is_trial && (accepts_any(one) || std::ranges::none_of(routes_, [](const auto& each) {
                                return accepts_any(*each.second);
                              }));
}

route_ptr route_set::choose(const way_request& request, tier worst, const route* except, base::time_point now) const {
  route_ptr spent;
  for (const auto& [at, one] : ranking_) {
    if (one->tier > worst || (spent && one->tier >= tier::suspect))
      break;
    if (one.get() == except || !fits(*one, request, now))
      continue;
    // After a ban another node tries the address first, and this one would wait for seconds.
    const auto* over = bans_.latest(one->budget_name);
    if (!one->is_spent_for(request.purpose, now) && (over == nullptr || over->tries_from <= now))
      return one;
    spent = spent ? spent : one;
  }
  return spent;
}

const route* route_set::best_ready(const route* except) const {
  for (const auto& [at, one] : ranking_)
    if (one.get() != except)
      return one->tier < tier::suspect ? one.get() : nullptr;
  return nullptr;
}

std::string route_set::why_none(const way_request& request) const {
  constexpr std::size_t named_max = 3;
  if (routes_.empty())
    return fmt::format("the group {} has no proxy that this node may use", demand_.group);
  auto text = fmt::format("no proxy of the group {} can serve", demand_.group);
  std::size_t named = 0;
  for (const auto& [at, one] : ranking_) {
    if (named++ == named_max)
      return text + fmt::format("; and {} more", routes_.size() - named_max);
    text += fmt::format("{} {} {}", named == 1 ? ":" : ";", one->id(), hindrance_of(*one, request));
  }
  return text;
}

bool route_set::is_settling(std::string_view login, base::time_point now) const {
  const auto end = settled_by_.find(login);
  if (end == settled_by_.end() || now >= end->second)
    return false;
  return std::ranges::any_of(routes_, [login](const auto& each) {
    const route& one = *each.second;
    if (one.proxy->config.role != conf::proxy_role::primary || !one.proxy->dial || one.health.failures_in_row() > 0)
      return false;
    const auto tried = one.logins.find(login);
    const bool awaits_login = !login.empty() && (tried == one.logins.end() || !tried->second.was_tried);
    return one.state == proxy_state::checking || (one.state == proxy_state::ready && awaits_login);
  });
}

void route_set::began_checks(const std::string& login, base::time_point now) {
  settled_by_.try_emplace(login, now + settling_max);
}

} // namespace cafnode::egress
