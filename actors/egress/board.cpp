#include "actors/egress/board.hpp"

#include "actors/egress/egress_state.hpp"
#include "actors/egress/way.hpp"
#include "conf/egress_source.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::egress {

namespace {

base::failure<board::refusal> no_such_target(const egress_state& state, std::string_view target) {
  const bool is_idle = std::ranges::any_of(state.routes.plan().proxies, [target](const auto& each) {
    return target.empty() || each->config.id == target || each->config.group == target;
  });
  if (is_idle)
    return {{false, "no exchange or connection of this node uses that group of proxies"}};
  return {{true, target.empty() ? "this node has no proxies" : "there is no such proxy or group"}};
}

} // namespace

board::board(const base::clock_source& clock, std::string node)
    : clock_{clock}, state_{std::make_unique<egress_state>(std::move(node), clock.now().steady)} {}

board::~board() = default;

std::string board::group_of(std::string_view of_exchange, std::string_view of_connection) const {
  const std::lock_guard guard{mutex_};
  return conf::egress_group(state_->wanted->egress, of_exchange, of_connection);
}

base::result<std::shared_ptr<way>, no_way> board::acquire(const way_request& request) {
  return with([&](egress_state& state, base::moment now) -> base::result<std::shared_ptr<way>, no_way> {
    auto held = state.holds.acquire(request, now.steady);
    if (!held)
      return base::failure{std::move(held).fault()};
    return way::of(shared_from_this(), state, held.value());
  });
}

void board::add_refusal(const login_id& login, bool is_of_key, base::duration wait) {
  const auto share = with([&](egress_state& state, base::moment now) {
    state.bans.refusals().add(login, is_of_key, wait, now);
    state.save_bans(now);
    return state.share_refusal;
  });
  if (share)
    share(true);
}

void board::lift_refusals_of_key(std::uint64_t key) {
  with([key](egress_state& state, base::moment now) {
    state.bans.refusals().lift_key(key, now);
    state.save_bans(now);
  });
}

void board::lift_refusal(std::string_view connection) {
  with([connection](egress_state& state, base::moment now) {
    state.bans.refusals().lift_connection(connection, now);
    state.save_bans(now);
  });
}

bool board::has_refusals() const {
  return with([](egress_state& state, base::moment now) {
    state.bans.refusals().forget_old(now.steady);
    return state.bans.refusals().has_unlifted();
  });
}

base::duration board::refusal_left(const login_id& login) const {
  return with(
      [&login](egress_state& state, base::moment now) { return state.bans.refusals().left(login, now.steady); });
}

bool board::is_refusal_unshared(std::string_view connection) const {
  return with([connection](egress_state& state, base::moment) {
    return state.shares && state.bans_in_log != state.bans.version() && state.bans.refusals().knows(connection);
  });
}

egress_view board::view() const {
  return with([](const egress_state& state, base::moment now) { return state.view(now.steady); });
}

board::outcome board::check(std::string_view target) {
  return with([target](egress_state& state, base::moment now) -> outcome {
    const auto routes = state.routes.routes_of(target);
    if (routes.empty())
      return no_such_target(state, target);
    for (const auto& one : routes) {
      if (one->state == proxy_state::refused)
        state.bans.lift(one->budget_name, now);
      one->set->rank(*one, now.steady);
      state.checks.hurry(*one);
    }
    return routes.size();
  });
}

board::outcome board::rotate(std::string_view target) {
  return with([target](egress_state& state, base::moment now) -> outcome {
    const auto routes = state.routes.routes_of(target);
    if (routes.empty())
      return no_such_target(state, target);
    return state.holds.ask_to_rotate(routes, now.steady);
  });
}

board::outcome board::drain(std::string_view id, bool is_drained, bool by_force) {
  return with([&](egress_state& state, base::moment now) -> outcome {
    const auto routes = state.routes.routes_of(id);
    if (routes.empty() && (is_drained || !state.bans.is_drained(id)))
      return no_such_target(state, id);
    std::size_t connections = 0;
    for (const auto& one : routes) {
      if (one->id() != id)
        return base::failure{refusal{false, "only a single proxy can be drained: give its id"}};
      if (is_drained && !by_force && !one->set->has_ready(one.get()))
        return base::failure{
            refusal{false, fmt::format("no other proxy of the group {} is ready for {}; --force drains it anyway",
                                       one->proxy->config.group, one->exchange)}};
      connections += one->connections.size();
    }
    if (!state.bans.set_drained(std::string{id}, is_drained, now))
      return base::failure{refusal{false, fmt::format("{} proxies are drained already", ban_table::drains_max)}};
    for (const auto& one : routes)
      one->set->rank(*one, now.steady);
    state.save_bans(now);
    return connections;
  });
}

std::size_t board::lift(std::string_view target) {
  return with([target](egress_state& state, base::moment now) {
    std::size_t lifted = 0;
    for (const auto& each : state.ruled_addresses())
      if (target.empty() || target == each.exchange || target == each.proxy)
        lifted += state.addresses.lift(each, now) ? 1U : 0U;
    state.routes.tick(now.steady);
    state.save_bans(now);
    return lifted;
  });
}

std::optional<node_standing> board::standing(std::string_view node, std::string_view entry) const {
  const std::lock_guard guard{mutex_};
  return state_->shares ? state_->shares->standing(node, entry) : std::nullopt;
}

std::optional<std::chrono::microseconds> board::round_trip(const std::string& group,
                                                           const std::string& exchange) const {
  const std::lock_guard guard{mutex_};
  const auto* set = state_->routes.find(group, exchange);
  const auto* best = set != nullptr ? set->best_ready() : nullptr;
  return best != nullptr ? std::optional{std::chrono::microseconds{best->health.latency_us()}} : std::nullopt;
}

} // namespace cafnode::egress
