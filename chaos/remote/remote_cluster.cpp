#include "chaos/remote/remote_cluster.hpp"

#include "chaos/script/node_targets.hpp"
#include "chaos/script/scene.hpp"
#include "chaos/stage/machine_time.hpp"

#include <boost/json/value.hpp>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>

namespace cafnode::chaos {

namespace {

/// Names all of them at once, so that one round of restarts is enough.
std::optional<stage_failure> why_not_available(const std::vector<node_snapshot>& surveyed,
                                               const std::set<std::string>& needed) {
  std::vector<std::string> closed, silent;
  for (const auto& each : surveyed)
    if (needed.contains(each.node.name) && !each.allows_chaos)
      (each.answers ? closed : silent).push_back(each.node.name);
  if (!closed.empty())
    return stage_failure{stage_failure::kind::not_allowed,
                         fmt::format("chaos is not allowed on {}, which this run may reach; nothing was injected. "
                                     "Start such a node with --allow-chaos, but never a node with real orders",
                                     fmt::join(closed, ", "))};
  if (!silent.empty())
    return stage_failure{
        stage_failure::kind::unreachable,
        fmt::format("no answer from {}, which this run may reach; nothing was injected. See `cafctl node ls`",
                    fmt::join(silent, ", "))};
  return std::nullopt;
}

/// The node that has the home of that pool, or else of the first direct pool. Empty: `api` knows of none.
std::string first_home(const json_caller& api, std::string_view pool) {
  std::optional<std::string> home;
  if (const auto pools = api.call("GET", "/api/v1/pools"))
    for (const auto& row : list_in(pools.value(), "pools"))
      if (text_in(row, "durability") == "direct" && (!home || text_in(row, "name") == pool))
        home = text_in(row, "state") == "unknown" ? std::string{} : text_in(row, "home");
  return home.value_or("");
}

} // namespace

std::optional<stage_failure> remote_cluster::acquire(const std::vector<node_snapshot>& surveyed,
                                                     const std::set<std::string>& needed, const std::string& run) {
  if (auto why = why_not_available(surveyed, needed))
    return why;
  for (const auto& each : surveyed) {
    auto& node = nodes_.emplace_back(remote_node{each.node.name, each.node.region});
    if (!needed.contains(node.name))
      continue;
    node.lease = std::make_unique<node_lease>(address_of(node.name), run);
    if (const auto refused = node.lease->acquire()) {
      auto why = failure_of(*refused, node.name);
      nodes_.clear();
      return why;
    }
  }
  return std::nullopt;
}

void remote_cluster::follow(const std::vector<node_snapshot>& surveyed, std::int64_t stage_offset_us,
                            bool with_metrics) {
  stage_offset_us_ = stage_offset_us;
  heard_us_ = now_us();
  // A script's bounds on the metrics of launched nodes are those of the first node.
  for (std::size_t at = 0; at < nodes_.size(); ++at)
    nodes_[at].poller = std::make_unique<node_poller>(address_of(nodes_[at].name), surveyed[at], stage_offset_us,
                                                      with_metrics && (at == 0 || !is_launched()), is_launched());
}

std::int64_t remote_cluster::now_us() const {
  return machine_us() - stage_offset_us_;
}

std::vector<told_event> remote_cluster::news() {
  const auto now = now_us();
  auto heard_us = now;
  for (const auto& node : nodes_) {
    auto update = node.poller->take();
    const bool is_relay = !is_launched() && node.name == entry_name();
    const bool is_awaited =
        (is_relay || !update.is_excused) && now < std::max(update.heard_us, blind_until_us_) + patience_us;
    if (is_awaited)
      heard_us = std::min(heard_us, update.heard_us);
    std::ranges::move(update.events, std::back_inserter(early_));
  }
  heard_us_ = std::max(heard_us_, heard_us);
  std::ranges::stable_sort(early_, {}, &told_event::at_us);
  const auto end = std::ranges::upper_bound(early_, heard_us_, {}, &told_event::at_us);
  std::vector<told_event> due{std::make_move_iterator(early_.begin()), std::make_move_iterator(end)};
  early_.erase(early_.begin(), end);
  for (const auto& each : due)
    if (!is_launched() && each.what.kind == "node_changed" && text_field(each.what, "to") == "down")
      if (const auto node = std::ranges::find(nodes_, each.what.subject, &remote_node::name);
          node != nodes_.end() && !node->poller->snapshot().answers)
        node->poller->mark_down(each.at_us, "the cluster sees it down");
  return due;
}

std::vector<node_snapshot> remote_cluster::snapshots() const {
  std::vector<node_snapshot> all;
  for (const auto& node : nodes_)
    hide_exchanges(all.emplace_back(node.poller->snapshot()), hidden_);
  return all;
}

std::vector<seen_node> remote_cluster::members() const {
  std::vector<seen_node> all;
  std::string home;
  for (const auto& asked : nodes_) {
    if (is_launched() ? !may_answer(asked.name) : asked.name != entry_name())
      continue;
    const json_caller api{address_of(asked.name)};
    if (const auto shown = api.call("GET", "/api/v1/nodes"))
      for (auto& each : members_in(shown.value()))
        if (is_launched() ? each.name == asked.name : std::ranges::count(nodes_, each.name, &remote_node::name) != 0)
          all.push_back(std::move(each));
    if (home.empty())
      home = first_home(api, pool_);
  }
  for (auto& each : all)
    each.has_home = each.name == home;
  return all;
}

std::vector<std::string> remote_cluster::select(std::string_view selector) const {
  if (!is_launched() || names_a_role(selector))
    return nodes_meant(selector, members());
  std::vector<seen_node> all;
  all.reserve(nodes_.size());
  for (const auto& node : nodes_)
    all.push_back({node.name, node.region});
  return nodes_meant(selector, all);
}

bool remote_cluster::may_answer(const std::string& node) const {
  return is_launched() ? !poller_of(node).is_silenced() : poller_of(node).snapshot().answers;
}

const std::string& remote_cluster::contact() const {
  for (const auto& node : nodes_)
    if (is_launched() && node.poller->snapshot().answers)
      return node.name;
  return entry_name();
}

api_address remote_cluster::address_of(const std::string& node) const {
  if (is_launched())
    return launched_.at(node);
  return node == entry_name() ? entry_ : through(entry_, node);
}

node_lease* remote_cluster::lease_of(const std::string& node) const {
  const auto found = std::ranges::find(nodes_, node, &remote_node::name);
  return found == nodes_.end() ? nullptr : found->lease.get();
}

std::vector<node_lease*> remote_cluster::leases() const {
  std::vector<node_lease*> held;
  for (const auto& node : nodes_)
    if (node.lease)
      held.push_back(node.lease.get());
  return held;
}

node_poller& remote_cluster::poller_of(const std::string& node) const {
  return *std::ranges::find(nodes_, node, &remote_node::name)->poller;
}

void remote_cluster::prepare_outage(const std::vector<std::string>& nodes, std::chrono::milliseconds span) {
  for (const auto& name : nodes)
    if (auto* lease = lease_of(name); lease != nullptr && poller_of(name).snapshot().answers)
      lease->extend(span);
  if (nodes.size() + 1 >= nodes_.size())
    blind_until_us_ = std::max(blind_until_us_, now_us() + std::chrono::microseconds{span}.count());
}

} // namespace cafnode::chaos
