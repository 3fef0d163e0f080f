#include "actors/egress/egress_state.hpp"

#include "conf/egress_source.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

namespace cafnode::egress {

namespace {

route_view proxy_view(const proxy& of) {
  const auto& config = of.config;
  route_view made;
  made.id = config.id;
  made.group = config.group;
  made.type = config.type;
  made.endpoint = config.type == conf::proxy_type::direct
                      ? config.source_address
                      : (config.host.find(':') == std::string::npos ? config.host : "[" + config.host + "]") + ":" +
                            std::to_string(config.port);
  made.address = conf::outgoing_address(config);
  made.role = config.role;
  made.is_residential = config.residential;
  made.is_listed = of.is_listed;
  made.cause = of.fault;
  return made;
}

void add_state(route_view& made, const route& one, const ban_table& bans, base::time_point now) {
  const auto ms_until = [now](base::time_point end) {
    return std::max<std::int64_t>(0, std::chrono::ceil<std::chrono::milliseconds>(end - now).count());
  };
  made.state = one.state;
  if (const auto* banned = bans.find(one.budget_name, now)) {
    made.cause = banned->is_by_rule ? "the exchange has banned it " + terms_of(*banned)
                                    : "the exchange answered with status " + std::to_string(banned->status);
    made.left_ms = ms_until(banned->until);
  } else if (made.cause.empty() && (one.health.failures_in_row() > 0 || one.state == proxy_state::ejected)) {
    made.cause = one.health.cause();
    made.left_ms = one.state == proxy_state::ejected ? ms_until(one.health.ejected_until()) : 0;
  }
  if (one.set == nullptr)
    return;
  for (const auto& user : one.set->demand().users)
    if (const auto login = one.logins.find(user.login); login != one.logins.end()) {
      if (login->second.is_accepted)
        made.logins_accepted.push_back(user.entry->name);
      else if (!login->second.refusal.empty())
        made.logins_refused.push_back(user.entry->name);
      if (made.cause.empty())
        made.cause = login->second.refusal;
      made.is_check_due |= login->second.is_due && one.tier < tier::suspect && one.budget->room(now) > 0;
    }
}

route_view view_of(const route& one, const egress_state& state, base::time_point now) {
  auto made = proxy_view(*one.proxy);
  made.exchange = one.exchange;
  made.is_check_due = one.is_check_due;
  add_state(made, one, state.bans, now);
  made.score = one.score;
  made.latency_us = one.health.latency_us();
  made.success_permille = one.health.has_passed() ? one.health.success_permille() : 0;
  made.requests = one.requests;
  made.failures = one.health.failures();
  made.checks = one.checks;
  const auto& budget = *one.budget;
  made.budget_used_permille = budget.used_permille(now);
  made.sockets = budget.sockets(now);
  made.sockets_max = budget.part().sockets;
  made.sockets_shared = budget.limits().sockets;
  made.requests_per_minute_max =
      static_cast<std::uint32_t>(budget.limits().per_second_milli * budget.part().permille * 60 / 1'000'000);
  made.nodes = 1 + (state.shares ? state.shares->others_at(one.budget_name).second : 0);
  made.connections.assign(one.connections.begin(), one.connections.end());
  if (state.bans.is_drained(one.id()))
    for (const auto& [number, held] : state.holds.all())
      if (held.on.get() == &one && held.waits_for_orders)
        made.waiting_for_orders.push_back(held.request.connection);
  if (made.cause.empty() && !made.waiting_for_orders.empty())
    made.cause = fmt::format("it waits for the orders of {} with `after_loss: cancel`, which a move would cancel",
                             fmt::join(made.waiting_for_orders, ", "));
  return made;
}

} // namespace

bool has_egress(const conf::node_config& config) {
  return !config.egress.file.empty() || !config.egress.groups.empty() || !config.egress.proxies.empty();
}

void egress_state::want(const conf::node_config& config) {
  wanted = std::make_shared<const conf::node_config>(config);
  ++generation;
  last_hold_before_ = holds.all().empty() ? 0 : holds.all().rbegin()->first;
}

void egress_state::save_bans(base::moment now) {
  if (std::exchange(bans_saved_, bans.version()) != bans.version() && save)
    save(bans.written(now));
}

std::vector<outgoing_address> egress_state::ruled_addresses() const {
  std::vector<outgoing_address> all;
  for (const auto& exchange : wanted->exchanges)
    if (has_any(rules_of(exchange)))
      all.push_back(direct_address(exchange, *wanted, node));
  for (const auto& [key, set] : routes.sets())
    for (const auto& [id, one] : set->routes())
      if (has_any(one->rules))
        all.push_back(proxy_address(*set->demand().exchange, *one, routes.plan().settings.share_percent));
  return all;
}

void egress_state::merge_bans(std::string_view bytes, base::moment now) {
  constexpr std::chrono::milliseconds clock_error{250}; // another node's clock is known to half a round trip
  const auto before = bans.version();
  bans.merge(bytes, now, clock_error);
  if (bans.version() != before)
    for (const auto& each : ruled_addresses())
      addresses.follow_lift(each, now);
}

void egress_state::add_banned_pools(node_claims& claims, base::time_point now) const {
  for (const auto& exchange : wanted->exchanges)
    for (const auto& entry : exchange.connections) {
      if (!entry.is_pool || !has_any(rules_of(exchange)))
        continue;
      const auto group = conf::egress_group(wanted->egress, exchange.egress, entry.egress);
      const auto* set = routes.find(group, exchange.name);
      const auto is_closed = [&](const auto& each) {
        return addresses.is_closed(proxy_address(exchange, *each.second, 0), now);
      };
      if (group.empty() ? !addresses.is_closed(direct_address(exchange, *wanted, node), now)
                        : set == nullptr || std::ranges::none_of(set->routes(), is_closed))
        continue;
      if (group.empty()) // no way out is ready
        claims.standings.push_back({entry.name});
      claims.banned.push_back(entry.name);
    }
}

std::string egress_state::why_unwell() const {
  if (routes.plan().generation != generation)
    return has_egress(*wanted) ? "the proxies are not known yet" : "";
  for (const auto& [key, set] : routes.sets()) {
    if (!set->has_ready())
      return set->why_none({});
    const auto is_confirmed = [](const auto& each) {
      return each.second->tier < tier::suspect && each.second->checks >= each.second->checks_needed;
    };
    if (std::ranges::none_of(set->routes(), is_confirmed))
      return "no proxy of the group " + key.first + " has passed a check with its new login";
    for (const auto& user : set->demand().users) {
      // A node outside a pool's regions has no credits to try its key with.
      const auto is_refused = [&user](const auto& each) {
        const route& one = *each.second;
        return one.tier >= tier::suspect || (user.entry->is_pool ? one.refuses(user.login) : !one.accepts(user.login));
      };
      if (!user.login.empty() && std::ranges::all_of(set->routes(), is_refused))
        return set->why_none({user.entry->name, key.second, key.first, user.login});
    }
  }
  return {};
}

std::string egress_state::why_not_moved(const std::string& connection, std::string_view group, bool is_live) const {
  bool is_there = group.empty();
  for (const auto& [number, held] : holds.all()) {
    if (held.request.connection != connection)
      continue;
    if (held.on->set == nullptr || held.request.group != group)
      return connection + " is still on the proxy " + held.on->id();
    if (!is_live && number > last_hold_before_)
      return connection + " is not live on the proxy " + held.on->id() + " yet";
    is_there = true;
  }
  return is_there || !is_live ? "" : connection + " still dials directly";
}

egress_view egress_state::view(base::time_point now) const {
  const auto& plan = routes.plan();
  egress_view made{plan.settings.share_percent, plan.settings.file, plan.file_trouble, {}, {}};
  std::set<std::string_view> used;
  for (const auto& [key, set] : routes.sets()) {
    auto& group = made.groups.emplace_back();
    std::tie(group.name, group.exchange) = key;
    used.insert(key.first);
    if (const auto list = plan.lists.find(key.first); list != plan.lists.end()) {
      group.size = list->second.size;
      group.list_trouble = list->second.trouble;
    }
    group.waiting = holds.waiting(key, now);
    group.rotations = set->rotations;
    group.trouble = set->has_ready() ? "" : set->why_none({});
    for (const auto& [id, one] : set->routes()) {
      ++group.proxies;
      group.ready += one->tier < tier::suspect ? 1U : 0U;
      made.routes.push_back(view_of(*one, *this, now));
    }
  }
  std::set<const route*> leaving;
  for (const auto& [number, held] : holds.all())
    if (held.on->set == nullptr && !held.is_check && leaving.insert(held.on.get()).second)
      made.routes.push_back(view_of(*held.on, *this, now));
  for (const auto& each : plan.proxies)
    if (!used.contains(each->config.group))
      made.routes.push_back(proxy_view(*each));
  for (const auto& each : ruled_addresses())
    if (auto running = addresses.view(each, now))
      made.bans.push_back(std::move(*running));
  std::ranges::stable_sort(made.routes, {},
                           [](const route_view& each) { return std::tie(each.group, each.exchange, each.id); });
  return made;
}

} // namespace cafnode::egress
