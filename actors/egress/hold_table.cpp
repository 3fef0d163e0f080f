#include "actors/egress/hold_table.hpp"

#include "actors/egress/rotation.hpp"
#include "runtime/base/points.hpp"
#include "runtime/observe/generated/event_fields.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace cafnode::egress {

namespace {

constexpr std::chrono::milliseconds ask_again_min{20};
constexpr std::chrono::milliseconds ask_again_max{1'000};
constexpr std::chrono::milliseconds socket_wait{25};
constexpr std::chrono::milliseconds between_rotations{100};
constexpr std::chrono::seconds waiting_shown{3};
constexpr std::chrono::seconds yield_awaited{2};
constexpr std::chrono::seconds weight_awaited{5}; // a move costs dials and a login
constexpr std::chrono::seconds check_awaited{2};
constexpr std::chrono::seconds rotation_asked_for{10};
constexpr std::chrono::minutes connections_remembered{15}; // longer than any back-off

/// False: it waits in the queue of its address.
bool has_dial_turn(hold_table::number which, const hold& held, base::time_point now) {
  const auto use = held.request.purpose;
  const bool logs_in = use == purpose::orders && (held.is_check ? held.on->health.has_passed() : !held.has_main_socket);
  const auto rank = held.is_check ? dial_rank::check : use == purpose::orders ? dial_rank::orders : dial_rank::other;
  const dial_request dial{which, rank, use, logs_in ? requests_of_login : 1};
  if (held.on->budget->has_turn(dial, now))
    return true;
  held.on->budget->wait_in_queue(dial, now);
  return false;
}

} // namespace

hold_table::memory& hold_table::memory_of(const way_request& request, base::time_point now) {
  auto& known = memories_[request.connection];
  known.set = {request.group, request.exchange};
  known.name = request.is_pooled ? request.connection : node_ + "/" + request.connection;
  known.seen = now;
  return known;
}

/// An operator can end the wait for a refused address by draining or removing its proxy. That does not end a ban.
std::string hold_table::ban_to_wait_for(const memory& known, base::time_point now) const {
  const auto budget =
      bans_.find(known.last_budget, now) != nullptr ? known.last_budget : bans_.awaited_by(known.name, now);
  const auto* banned = bans_.find(budget, now);
  if (banned == nullptr || CAFNODE_MUTANT(egress_ban_evaded))
    return {};
  const auto all = routes_.routes_of({});
  const auto at = std::ranges::find_if(
      all, [&](const route_ptr& each) { return each->budget_name == budget && !bans_.is_drained(each->id()); });
  if (banned->is_refusal() && at == all.end() && routes_.plan().generation != 0)
    return {};
  if (banned->is_by_rule)
    return fmt::format("the exchange has banned the address of {} {}",
                       at == all.end() ? "its last proxy" : "the proxy " + (*at)->id(), terms_of(*banned));
  return fmt::format(
      "the exchange {} the address of {} with status {}: it is tried again in {} s, and no other is taken",
      banned->is_refusal() ? "refuses" : "has banned", at == all.end() ? "its last proxy" : "the proxy " + (*at)->id(),
      banned->status, std::chrono::ceil<std::chrono::seconds>(banned->until - now).count());
}

bool hold_table::waits_for_ban(const hold& held, base::time_point now) const {
  return !held.is_check && !ban_to_wait_for(memories_.at(held.request.connection), now).empty();
}

base::result<hold_table::number, no_way> hold_table::acquire(const way_request& request, base::time_point now) {
  auto& known = memory_of(request, now);
  const auto wait = [&](std::string why) {
    known.waits_since = known.waits_since.value_or(now);
    const auto pause = std::clamp<base::duration>((now - *known.waits_since) / 8, ask_again_min, ask_again_max);
    return base::failure{no_way{std::move(why), pause}};
  };
  if (auto why = ban_to_wait_for(known, now); !why.empty())
    return wait(std::move(why));
  auto* set = routes_.find(request.group, request.exchange);
  if (set == nullptr)
    return wait(fmt::format("the proxies of the group {} are not known yet", request.group));
  if (request.purpose == purpose::orders)
    waiting_orders_.insert_or_assign(request.connection, std::pair{request, now});
  else if (shortage_of(*set, now).value_or(-1) >= 0)
    return wait(fmt::format("the last places of the group {} are kept for sessions with orders", request.group));
  if (set->is_settling(request.login, now))
    return wait(fmt::format("the proxies of the group {} are being checked", request.group));
  auto chosen = set->choose(request, tier::ejected, nullptr, now);
  const auto is_spent = [&](const route_ptr& one) { return one->is_spent_for(request.purpose, now); };
  if (auto last = known.last.lock(); last && last->set == set && set->fits(*last, request, now) && chosen &&
                                     last->tier <= chosen->tier && (!is_spent(last) || is_spent(chosen)))
    chosen = std::move(last);
  if (!chosen || chosen->tier >= tier::backup)
    for (const auto& [id, one] : set->routes())
      if (one->budget->room(now) <= 0)
        one->budget->ask_for_more(now);
  if (!chosen)
    return wait(set->why_none(request));
  // A proxy that has been banned since the node's start has had no check yet. Its keys are checked after that.
  const auto comes_back = [&](const auto& each) {
    const route& proxy = *each.second;
    const auto* over = bans_.latest(proxy.budget_name);
    const bool awaits_login = proxy.tier < tier::backup && !request.login.empty() && !proxy.accepts(request.login) &&
                              !proxy.refuses(request.login);
    return (proxy.state == proxy_state::checking || awaits_login) && over != nullptr &&
           now < over->tries_from + check_awaited;
  };
  if (chosen->tier >= tier::backup && known.waits_since && std::ranges::any_of(set->routes(), comes_back))
    return wait(fmt::format("a proxy of the group {} is being checked after its ban", request.group));
  const auto could_yield = [&](const auto& each) {
    const hold& held = each.second;
    return held.request.purpose == purpose::market_data && held.on->set == set && held.on->tier < tier::suspect &&
           !held.on->refuses(request.login);
  };
  // An ejected proxy is the last resort, after a place that market data can give up.
  if (chosen->tier != tier::ejected || request.purpose != purpose::orders || std::ranges::none_of(holds_, could_yield))
    waiting_orders_.erase(request.connection);
  else if (now - known.waits_since.value_or(now) < yield_awaited)
    return wait(fmt::format("it waits for market data to leave a place of the group {}", request.group));
  const auto made = add({std::move(chosen), request}, now);
  remember(known, holds_.at(made), "its last proxy could not serve it");
  return made;
}

std::optional<std::int64_t> hold_table::shortage_of(const route_set& set, base::time_point now) {
  std::erase_if(waiting_orders_, [now](const auto& each) { return now - each.second.second >= waiting_shown; });
  std::int64_t waiting = 0;
  std::map<budget_id, std::int64_t> rooms;
  for (const auto& [connection, asked] : waiting_orders_) {
    const auto& request = asked.first;
    if (routes_.find(request.group, request.exchange) != &set)
      continue;
    bool has_chance = false;
    for (const auto& [id, one] : set.routes())
      if (one->tier < tier::suspect && !one->refuses(request.login)) {
        has_chance = true;
        rooms[one->budget_name] = std::max<std::int64_t>(0, one->budget->room(now));
      }
    waiting += has_chance ? 1 : 0;
  }
  if (waiting == 0)
    return std::nullopt;
  for (const auto& [budget, room] : rooms)
    waiting -= room;
  return waiting;
}

bool hold_table::must_yield(number which, base::time_point now) {
  const auto& held = holds_.at(which);
  const auto& on = *held.on;
  if (held.request.is_pooled && held.request.purpose == purpose::other)
    return (on.state == proxy_state::draining || on.state == proxy_state::removed) && waits_for_ban(held, now);
  return held.request.purpose == purpose::market_data && on.tier < tier::suspect &&
         shortage_of(*on.set, now).value_or(0) > 0 &&
         std::ranges::any_of(waiting_orders_, [&on](const auto& each) { return !on.refuses(each.second.first.login); });
}

hold_table::number hold_table::add(hold made, base::time_point now) {
  made.since = now;
  auto& on = *made.on;
  if (!made.is_check) {
    on.budget->add_place();
    on.connections.insert(made.request.connection);
    on.set->rank(on, now);
    ++memories_[made.request.connection].holds;
  }
  holds_.emplace(++last_number_, std::move(made));
  return last_number_;
}

void hold_table::remember(memory& known, const hold& held, const std::string& why) {
  known.waits_since.reset();
  if (held.request.is_trial)
    return;
  known.last = held.on;
  known.last_budget = held.on->budget_name;
  const auto before = std::exchange(known.last_id, held.on->id());
  if (before.empty() || before == known.last_id)
    return;
  if (held.on->set != nullptr)
    ++held.on->set->rotations;
  events_.add(happened::rotated, held.request.group, why,
              event_fields::egress_rotated{.connection = held.request.connection,
                                           .exchange = held.request.exchange,
                                           .from = before,
                                           .to = known.last_id});
}

hold_table::number hold_table::begin_check(route_ptr on, purpose use, base::time_point now) {
  way_request request;
  request.purpose = use;
  return add({std::move(on), std::move(request), true}, now);
}

std::optional<hold_table::number> hold_table::successor(number of, base::time_point now, bool needs_queries) {
  auto& held = holds_.at(of);
  auto* set = routes_.find(held.request.group, held.request.exchange);
  const bool is_asked = now < held.asked_until;
  if (set == nullptr || (now < held.advice_from && !is_asked) ||
      !ban_to_wait_for(memory_of(held.request, now), now).empty())
    return std::nullopt;
  const auto& settings = routes_.plan().settings;
  const bool is_starved = needs_queries && now + weight_awaited < held.lacks_weight_until;
  auto planned =
      plan_rotation({held.on.get(), &held.request, now - held.since, is_asked, is_starved}, *set, settings, now);
  if (!planned || (held.request.purpose != purpose::orders && shortage_of(*set, now).value_or(-1) >= 0))
    return std::nullopt;
  held.asked_until = {};
  // A session with orders stays while the new address has no dial to spare, and must then ask again soon. Its
  // cool-down begins when the successor dials.
  if (held.request.purpose != purpose::orders) {
    held.advice_from = now + settings.cool_down;
    set->rotate_from = now + between_rotations;
  }
  hold next{std::move(planned->to), held.request};
  next.why = std::move(planned->why);
  return add(std::move(next), now);
}

void hold_table::took_over(number which, base::time_point now) {
  auto& held = holds_.at(which);
  held.since = now;
  remember(memory_of(held.request, now), held, held.why);
}

void hold_table::set_waits_for_orders(number which, bool waits) {
  auto& held = holds_.at(which);
  held.waits_for_orders = waits;
  held.is_overdue = held.is_overdue || waits;
}

void hold_table::release(number which, base::time_point now) {
  const auto held = std::move(holds_.extract(which).mapped());
  held.on->budget->leave_queue(which);
  if (held.is_check)
    return;
  auto& on = *held.on;
  on.budget->remove_place();
  on.connections.erase(on.connections.find(held.request.connection));
  if (on.set != nullptr)
    on.set->rank(on, now);
  auto& known = memories_.at(held.request.connection);
  --known.holds;
  known.seen = now;
}

std::optional<no_way> hold_table::ask_turn(number which, base::time_point now) {
  const auto& held = holds_.at(which);
  if (has_dial_turn(which, held, now))
    return std::nullopt;
  return no_way{fmt::format("waits for its turn at the budget of requests of the proxy {}", held.on->id()),
                socket_wait};
}

socket_grant hold_table::open_socket(number which, base::time_point now) {
  auto& held = holds_.at(which);
  auto& budget = *held.on->budget;
  const bool is_side = held.is_check || held.has_main_socket;
  if (bans_.find(held.on->budget_name, now) != nullptr)
    return {socket_wait, is_side, "its address is banned", true};
  if (!is_side && waits_for_ban(held, now)) // it was heard of after this hold was given
    return {socket_wait, is_side, "it waits for the ban of another address", true};
  if (!budget.has_socket(is_side, now)) {
    if (is_side)
      budget.ask_for_more(now);
    return {socket_wait, is_side, "its address has as many sockets as its budget allows"};
  }
  if (!has_dial_turn(which, held, now))
    return {socket_wait, is_side, "its address's budget of requests is spent"};
  if (const auto wait = take_request(which, now); wait > base::duration::zero())
    return {wait, is_side, "its address's budget of requests is spent"};
  if (!is_side && !held.why.empty() && held.request.purpose == purpose::orders)
    for (auto& [earlier, each] : holds_)
      if (earlier < which && each.request.connection == held.request.connection)
        each.advice_from = now + routes_.plan().settings.cool_down;
  budget.leave_queue(which);
  budget.open_socket(is_side);
  held.has_main_socket = held.has_main_socket || !is_side;
  return {{}, is_side};
}

void hold_table::close_socket(number which, bool is_side, bool was_open, const net::close_info* how, base::moment now) {
  using enum net::close_cause;
  auto& held = holds_.at(which);
  auto& on = *held.on;
  held.has_main_socket = held.has_main_socket && is_side;
  on.budget->close_socket(is_side, held.is_silent && was_open, now.steady);
  on.is_dial_uncounted = !was_open && how != nullptr && (how->cause == proxy_failed || how->cause == proxy_refused);
  if (how == nullptr || how->at_home || how->cause == by_us || how->cause == by_peer)
    return;
  if (how->cause == upgrade_refused) {
    if (closes_address(on.rules, how->http_status)) // the address_guard records it
      return;
    if (is_ban_status(how->http_status))
      banned(which, how->http_status, how->retry_after, now);
    else if (!on.health.has_passed()) // else the exchange is busy, which says nothing against the proxy
      routes_.failed(on, how->detail, false, now.steady);
  } else if (!was_open) {
    routes_.failed(on, how->detail, how->cause == proxy_failed, now.steady);
  } else if (how->cause == reset || how->cause == tls_failed) {
    on.health.broke();
    on.check_at = std::min(on.check_at, now.steady);
  }
}

base::duration hold_table::take_request(number which, base::time_point now) {
  auto& held = holds_.at(which);
  const auto wait =
      bans_.find(held.on->budget_name, now) != nullptr
          ? ask_again_max
          : std::min<base::duration>(held.on->budget->take_request(held.request.purpose, now), ask_again_max);
  if (wait == base::duration::zero())
    ++held.on->requests;
  else
    held.held_back_at = now + wait;
  return wait;
}

void hold_table::passed(number which, base::duration round_trip, base::time_point now) {
  routes_.passed(*holds_.at(which).on, round_trip, now);
}

void hold_table::fell_silent(number which, std::string why, base::time_point now) {
  auto& held = holds_.at(which);
  held.is_silent = true;
  if (bans_.find(held.on->budget_name, now) == nullptr) // else this node has held its heartbeats back
    routes_.failed(*held.on, std::move(why), false, now);
}

void hold_table::banned(number which, std::uint16_t status, base::duration retry_after, base::moment now) {
  routes_.banned(*holds_.at(which).on, status, retry_after, now);
  met_ban(which, now.steady);
}

void hold_table::met_ban(number which, base::time_point now) {
  const auto& held = holds_.at(which);
  pin_banned(now);
  if (!held.is_check) // a successor's address is not yet the last one of its connection
    bans_.add_waiting(held.on->budget_name, memories_.at(held.request.connection).name, now);
}

void hold_table::pin_banned(base::time_point now) {
  for (const auto& [connection, known] : memories_)
    if (known.holds > 0 || now - known.seen < waiting_shown)
      bans_.add_waiting(known.last_budget, known.name, now);
  bans_seen_ = bans_.version();
}

std::size_t hold_table::ask_to_rotate(const std::vector<route_ptr>& from, base::time_point now) {
  std::size_t asked = 0;
  for (auto& [which, held] : holds_)
    if (held.request.purpose == purpose::market_data && std::ranges::count(from, held.on) != 0 &&
        plan_rotation({held.on.get(), &held.request, now - held.since, true}, *held.on->set, routes_.plan().settings,
                      std::max(now, held.on->set->rotate_from))) {
      held.asked_until = now + rotation_asked_for;
      ++asked;
    }
  return asked;
}

void hold_table::tick(base::time_point now) {
  if (bans_seen_ != bans_.version())
    pin_banned(now);
  if (now < forgets_at_)
    return;
  forgets_at_ = now + std::chrono::minutes{1};
  std::erase_if(memories_, [now](const auto& each) {
    return each.second.holds == 0 && now - each.second.seen > connections_remembered;
  });
}

std::uint32_t hold_table::waiting(const route_table::set_key& at, base::time_point now) const {
  return static_cast<std::uint32_t>(std::ranges::count_if(memories_, [&](const auto& each) {
    const memory& known = each.second;
    return known.waits_since && now - known.seen < waiting_shown && known.set == at;
  }));
}

} // namespace cafnode::egress
