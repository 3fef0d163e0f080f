#include "actors/egress/route_table.hpp"

#include "actors/egress/outgoing_address.hpp"
#include "conf/egress_source.hpp"
#include "runtime/observe/generated/event_fields.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>

namespace cafnode::egress {

namespace {

constexpr std::chrono::seconds first_checks_max{10}; // before a group that has never served is called exhausted
constexpr std::chrono::seconds outage_min{1};
constexpr std::chrono::minutes removed_kept{2};
constexpr std::chrono::milliseconds recheck_after{500};
constexpr std::int64_t burst_seconds = 5;           // of a proxy's own limit
constexpr std::int64_t own_burst_milli_min = 9'000; // a login on each of three nodes
constexpr std::uint32_t standing_room_max = 64;

address_limits limits_of(const conf::rate_config& rate, const conf::proxy_config& proxy, std::uint32_t percent) {
  const std::int64_t own = proxy.max_rate_limit_per_second;
  const auto per_second = own == 0 ? rate.address_per_second : std::min<std::int64_t>(own, rate.address_per_second);
  auto burst_milli = std::int64_t{rate.address_burst} * percent * 10;
  if (own != 0)
    burst_milli = std::min(burst_milli, std::max(own * burst_seconds * percent * 10, own_burst_milli_min));
  return {rate.address_connections * percent / 100, burst_milli, per_second * percent * 10};
}

bool leads_to_same(const conf::proxy_config& one, const conf::proxy_config& other) {
  return std::tie(one.type, one.host, one.port, one.source_address) ==
         std::tie(other.type, other.host, other.port, other.source_address);
}

bool has_same_login(const proxy& one, const proxy& other) {
  return one.dial && other.dial && one.dial->username == other.dial->username &&
         one.dial->password.reveal() == other.dial->password.reveal();
}

entry_standing standing_of(const route_set& set, const group_user& user, const share_ledger& ledger) {
  std::map<budget_id, std::uint32_t> rooms;
  std::size_t ready = 0;
  std::size_t primaries = 0;
  for (const auto& [id, one] : set.routes()) {
    primaries += one->proxy->config.role == conf::proxy_role::primary ? 1U : 0U;
    if (one->tier > tier::suspect || one->refuses(user.login))
      continue;
    ++ready;
    const auto& budget = *one->budget;
    const auto others = std::min(ledger.others_at(one->budget_name).first, budget.limits().sockets);
    const auto most = std::max(budget.part().sockets, budget.limits().sockets - others);
    rooms[one->budget_name] = most - std::min(most, budget.places());
  }
  entry_standing made{user.entry->name};
  made.ready_permille =
      static_cast<std::uint32_t>(std::min<std::size_t>(1000, 1000 * ready / std::max<std::size_t>(1, primaries)));
  for (const auto& [budget, room] : rooms)
    made.room = std::min(standing_room_max, made.room + room);
  return made;
}

} // namespace

std::map<std::string, route_ptr> route_table::routes_for(const demand& wanted,
                                                         std::map<budget_id, address_limits>& limits) {
  const auto& exchange = *wanted.exchange;
  const auto host = fmt::format("{}:{}", exchange.url.host, exchange.url.port);
  std::map<std::string, route_ptr> routes;
  for (const auto& each : plan_.proxies) {
    if (each->config.group != wanted.group)
      continue;
    const auto name = budget_of(budget_scope::address, host, conf::outgoing_address(each->config));
    // Proxies of one address may name several limits: the lowest holds.
    const auto own = limits_of(exchange.rate, each->config, plan_.settings.share_percent);
    auto& least = limits.try_emplace(name, own).first->second;
    least = {std::min(least.sockets, own.sockets), std::min(least.burst_milli, own.burst_milli),
             std::min(least.per_second_milli, own.per_second_milli)};
    auto& one = known_[{{wanted.group, exchange.name}, each->config.id}].first;
    if (!one || one->budget_name != name || !leads_to_same(one->proxy->config, each->config))
      one = std::make_shared<route>(route{each, exchange.name, name, nullptr});
    if (one->proxy != each && !has_same_login(*one->proxy, *each)) {
      one->check_at = {};
      one->checks_needed = one->checks + (one->is_being_checked ? 2 : 1);
    }
    one->proxy = each;
    one->rules = rules_of(exchange);
    routes.emplace(each->config.id, one);
  }
  return routes;
}

void route_table::use(egress_plan plan, base::time_point now) {
  plan_ = std::move(plan);
  for (auto& [key, known] : known_)
    known.second = known.first->set != nullptr ? now : known.second;
  auto before = std::exchange(sets_, {});
  std::map<budget_id, address_limits> limits;
  std::vector<std::map<std::string, route_ptr>> routes;
  for (const auto& wanted : plan_.demands) {
    const set_key key{wanted.group, wanted.exchange->name};
    auto& set = sets_[key] = std::move(before[key]);
    if (!set)
      set = std::make_unique<route_set>(bans_, [this](const route& one, proxy_state was) { tell_state(one, was); });
    routes.push_back(routes_for(wanted, limits));
  }
  for (const auto& [name, limit] : limits) {
    auto& budget = budgets_[name];
    const auto part = !is_clustered_ ? share{limit.sockets, 1000} : budget ? budget->part() : share{};
    if (!budget)
      budget = std::make_shared<address_budget>(limit, part, begun_);
    budget->use(limit, {std::min(part.sockets, limit.sockets), part.permille}, now);
  }
  for (std::size_t at = 0; at < routes.size(); ++at) {
    for (const auto& [id, one] : routes[at])
      one->budget = budgets_.at(one->budget_name);
    const auto& wanted = plan_.demands[at];
    find(wanted.group, wanted.exchange->name)->use(wanted, std::move(routes[at]), now);
  }
  std::erase_if(outages_, [this](const auto& each) { return !sets_.contains(each.first); });
}

void route_table::tick(base::time_point now) {
  bans_.forget_old(now);
  std::erase_if(known_, [now](const auto& each) {
    const auto& [one, wanted_at] = each.second;
    return one->set == nullptr && one->connections.empty() && now - wanted_at > removed_kept;
  });
  // Not while it remembers anything: its address may come back.
  std::erase_if(budgets_, [now](const auto& each) {
    const auto& budget = *each.second;
    return each.second.use_count() == 1 && budget.sockets(now) == 0 &&
           (budget.part().permille == 0 || budget.requests_used_permille(now) == 0);
  });
  for (const auto& [key, set] : sets_) {
    set->rank_all(now);
    watch_outage(key, *set, now);
  }
}

void route_table::watch_outage(const set_key& key, const route_set& set, base::time_point now) {
  if (set.has_ready()) {
    if (const auto over = outages_.extract(key); over && over.mapped().is_told)
      events_.add(happened::recovered, key.first, "the group has a working proxy again",
                  event_fields::egress_recovered{.group = key.first, .exchange = key.second}, true);
    return;
  }
  auto& known = outages_.try_emplace(key, outage{now}).first->second;
  const bool has_served =
      std::ranges::any_of(set.routes(), [](const auto& each) { return each.second->health.has_passed(); });
  if (now - known.since >= (has_served ? outage_min : first_checks_max) && !std::exchange(known.is_told, true))
    events_.add(happened::exhausted, key.first, set.why_none({}),
                event_fields::egress_exhausted{.group = key.first, .exchange = key.second}, true);
}

void route_table::tell_state(const route& one, proxy_state before) {
  auto cause = one.state == proxy_state::ejected ? one.health.cause()
               : one.state == proxy_state::slow
                   ? fmt::format("a round trip takes {} ms", one.health.latency_us() / 1000)
                   : fmt::format("the proxy is {}", to_string(one.state));
  events_.add(happened::changed, one.id(), std::move(cause),
              event_fields::egress_changed{
                  .proxy = one.id(), .exchange = one.exchange, .from = to_string(before), .to = to_string(one.state)});
}

void route_table::passed(route& one, base::duration round_trip, base::time_point now) {
  if (one.set == nullptr)
    return;
  one.health.passed(round_trip, one.set->has_ready(&one), now);
  one.set->rank(one, now);
}

void route_table::failed(route& one, std::string why, bool is_own, base::time_point now) {
  if (one.set == nullptr)
    return;
  one.health.failed(std::move(why), is_own, plan_.settings.cool_down, one.set->has_ready(&one), now);
  if (one.health.failures_in_row() == 1)
    one.check_at = std::min(one.check_at, now + recheck_after);
  one.set->rank(one, now);
}

void route_table::banned(route& one, std::uint16_t status, base::duration retry_after, base::moment now) {
  const bool is_new = bans_.add(one.budget_name, status, retry_after, now);
  for (const auto& [key, set] : sets_)
    set->rank_all(now.steady);
  if (!is_new)
    return;
  const auto& known = *bans_.find(one.budget_name, now.steady);
  const auto seconds = std::chrono::ceil<std::chrono::seconds>(known.until - now.steady).count();
  const auto& address = conf::outgoing_address(one.proxy->config);
  events_.add(happened::banned, one.id(),
              fmt::format("{} {} the address {} with status {}: its connections wait {} s, and take no other address",
                          one.exchange, known.is_refusal() ? "refuses" : "has banned", address, status, seconds),
              event_fields::egress_banned{.proxy = one.id(),
                                          .exchange = one.exchange,
                                          .address = address,
                                          .status = status,
                                          .retry_in_ms = seconds * 1000},
              true);
}

node_claims route_table::share_out(share_ledger& ledger, const share_ledger::node_names& heard, base::time_point now) {
  std::vector<budget_use> uses;
  uses.reserve(budgets_.size());
  for (const auto& [name, budget] : budgets_)
    uses.push_back({name, budget->limits().sockets, budget->sockets(now), budget->wanted(now)});
  auto claims = ledger.divide(uses, heard);
  for (const auto& [name, budget] : budgets_)
    budget->use(budget->limits(), ledger.share_of(name), now);
  for (const auto& [key, set] : sets_)
    for (const auto& user : set->demand().users)
      if (user.entry->is_pool)
        claims.standings.push_back(standing_of(*set, user, ledger));
  return claims;
}

route_set* route_table::find(const std::string& group, const std::string& exchange) const {
  const auto found = sets_.find({group, exchange});
  return found == sets_.end() ? nullptr : found->second.get();
}

std::vector<route_ptr> route_table::routes_of(std::string_view target) const {
  const bool is_id =
      std::ranges::any_of(plan_.proxies, [target](const auto& each) { return each->config.id == target; });
  std::vector<route_ptr> all;
  for (const auto& [key, set] : sets_)
    for (const auto& [id, one] : set->routes())
      if (target.empty() || target == (is_id ? id : key.first))
        all.push_back(one);
  return all;
}

} // namespace cafnode::egress
