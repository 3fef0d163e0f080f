#include "control/readiness.hpp"

#include "actors/session/exits_only.hpp"
#include "control/pools/pool_summary.hpp"
#include "control/request_text.hpp"
#include "history/service.hpp"

#include <fmt/format.h>

#include <map>
#include <vector>

namespace cafnode::control {

namespace {

std::string why_not_serving(const node_views& views) {
  if (const auto stage = views.stage->load(); stage != node_stage::serving)
    return stage == node_stage::starting ? "the node is starting" : "the node is draining";
  if (auto stalls = views.tree->stalls().sentences(); !stalls.empty())
    return fmt::format("{}", fmt::join(stalls, "; "));
  if (auto why = views.why_not_configured ? views.why_not_configured() : std::string{}; !why.empty())
    return why;
  return views.pools ? why_behind(*views.pools) : std::string{};
}

/// The node's pools and own connections by name, each with why it cannot trade; empty: it can.
std::map<std::string, std::string, std::less<>> trading_routes(const node_views& views) {
  std::map<std::string, std::string, std::less<>> all;
  for (const auto& record : views.board->all())
    if (const auto view = record->view(); view.has_own_orders)
      all[view.name] = view.phase != session::phase::live ? "is not live"
                       : view.obstacle.empty()            ? ""
                                                          : "can send no order";
  if (!views.pools)
    return all;
  views.pools->read([&all, now = views.clock->now().steady](const pool::pool_picture& picture) {
    for (const auto& name : picture.offered)
      all[name] = "is not taken up yet";
    for (const auto& [name, pool] : picture.tables().pools)
      if (const auto how = health_of(picture, pool, now); how.total != 0)
        all[name] = how.can_trade                ? ""
                    : now >= picture.lease_until ? "is out of reach, since this node has no lease"
                                                 : fmt::format("is {} and can send no order", how.state);
  });
  return all;
}

std::string why_not_trading(const node_views& views, std::string_view only) {
  std::vector<std::string> reasons;
  for (const auto& [name, why_not] : trading_routes(views)) {
    if (!only.empty() && name != only)
      continue;
    if (why_not.empty())
      return {};
    reasons.push_back(fmt::format("{} {}", name, why_not));
  }
  if (reasons.empty() && !only.empty())
    return "this node trades through no pool or connection of the name " + shown(only);
  return fmt::format("{}", fmt::join(reasons, "; "));
}

} // namespace

readiness readiness_of(const node_views& views, std::string_view only) {
  if (const auto stuck = why_stuck(views); !stuck.empty())
    return {stuck, stuck, {}};
  return {why_not_serving(views), why_not_trading(views, only),
          std::string{views.is_gateway_full->load() ? gateway_is_full : ""}};
}

std::string why_stuck(const node_views& views) {
  const auto& stalls = views.tree->stalls();
  return stalls.has_stuck_thread() ? fmt::format("{}", fmt::join(stalls.sentences(), "; ")) : std::string{};
}

std::string setup_trouble(const session::connection_view& connection) {
  return connection.has_own_orders && session::sends_only_exits(connection.cause)
             ? fmt::format("{} is not live: {}", connection.name, connection.cause)
             : std::string{};
}

std::string history_trouble(const node_views& views) {
  const auto summary = views.history ? views.history->summarized() : nullptr;
  if (!summary || summary->trouble.empty())
    return summary ? summary->open_reader : "";
  return "the history cannot be written: " + summary->trouble +
         (summary->open_reader.empty() ? "" : "; " + summary->open_reader);
}

} // namespace cafnode::control
