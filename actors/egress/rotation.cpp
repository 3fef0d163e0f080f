#include "actors/egress/rotation.hpp"

#include <algorithm>

namespace cafnode::egress {

namespace {

constexpr std::uint32_t nearly_spent_permille = 700; // the last quarter is kept for orders
constexpr std::uint32_t ample_permille = 500;
constexpr std::uint32_t as_good_percent = 70;

/// Why every connection has to leave, and the worst tier that is worth the move.
std::optional<std::pair<std::string_view, tier>> need_to_leave(const route& on, bool has_cooled) {
  if (on.state == proxy_state::removed)
    return {{"its proxy was removed", tier::slow_backup}};
  if (on.state == proxy_state::draining)
    return {{"its proxy is drained", tier::slow_backup}};
  if (on.state == proxy_state::ejected && on.health.failures_in_row() > 0)
    return {{"its proxy fails", tier::slow_backup}};
  if (on.state == proxy_state::slow && has_cooled)
    return {{"its proxy is slow", on.tier == tier::slow_backup ? tier::backup : tier::primary}};
  if (on.budget->places() > on.budget->part().sockets && has_cooled)
    return {{"its address has more connections than this node's share", std::min(on.tier, tier::backup)}};
  return std::nullopt;
}

std::string_view reason_to_rotate(const rotation_input& connection, const route& to,
                                  const conf::egress_config& settings, base::time_point now) {
  const auto& on = *connection.on;
  if (connection.is_asked)
    return "an operator asked for it";
  if (connection.age < settings.cool_down || to.budget->requests_used_permille(now) > ample_permille)
    return {};
  if (to.tier < on.tier && on.tier != tier::suspect)
    return "a better proxy is ready";
  if (on.budget->requests_used_permille(now) >= nearly_spent_permille)
    return "its address's budget is nearly spent";
  const bool is_due = settings.rotate_every.count() != 0 && connection.age >= settings.rotate_every;
  return is_due && to.score.total * 100 >= on.score.total * as_good_percent ? "it is time to rotate" : "";
}

} // namespace

std::optional<rotation> plan_rotation(const rotation_input& connection, const route_set& set,
                                      const conf::egress_config& settings, base::time_point now) {
  const auto& on = *connection.on;
  if (on.state == proxy_state::banned || on.state == proxy_state::refused)
    return std::nullopt;
  if (const auto need = need_to_leave(on, connection.age >= settings.cool_down)) {
    auto to = set.choose(*connection.request, need->second, &on, now);
    return to ? std::optional{rotation{std::move(to), std::string{need->first}}} : std::nullopt;
  }
  if (connection.is_starved)
    if (auto to = set.choose(*connection.request, tier::slow_backup, &on, now);
        to && !to->is_spent(now) && to->budget != on.budget)
      return rotation{std::move(to), "its address has spent its share, and its queries cannot wait"};
  if (on.is_spent(now) && connection.age >= settings.cool_down)
    if (auto to = set.choose(*connection.request, tier::backup, &on, now);
        to && !to->is_spent(now) && to->budget->places() + 1 < on.budget->places())
      return rotation{std::move(to), "its address has spent its share, and another has fewer connections"};
  if (connection.request->purpose != purpose::market_data || now < set.rotate_from)
    return std::nullopt;
  const bool is_primary = on.proxy->config.role == conf::proxy_role::primary;
  auto to = set.choose(*connection.request, is_primary ? tier::primary : tier::backup, &on, now);
  const auto why = to ? reason_to_rotate(connection, *to, settings, now) : std::string_view{};
  return why.empty() ? std::nullopt : std::optional{rotation{std::move(to), std::string{why}}};
}

} // namespace cafnode::egress
