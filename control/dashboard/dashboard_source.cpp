#include "control/dashboard/dashboard_source.hpp"

#include "runtime/cluster/cluster_board.hpp"
#include "runtime/cluster/master/master_board.hpp"
#include "runtime/exact_json/value.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::control {

namespace {

constexpr std::chrono::milliseconds refresh_when_busy{250};
constexpr std::chrono::milliseconds refresh_when_quiet{1'000};
constexpr std::chrono::seconds summary_lifetime{4};

} // namespace

/// Cheap enough for every tick, and changes whenever a badge on the map would.
std::string dashboard_source::roles_and_states() const {
  if (!views_.cluster || !views_.master)
    return {};
  const auto log = views_.master->latest();
  const auto members = views_.cluster->latest();
  auto signature = log.master;
  for (const auto& seat : log.seats)
    signature += word_of(seat.role);
  for (const auto& row : members->rows)
    signature += word_of(row.state);
  return signature;
}

bool dashboard_source::refresh_if_due() {
  const auto age = views_.clock->now().steady - refreshed_;
  const bool is_busy = views_.events->last_seq() != last_event_ || awaits_summaries_;
  const bool is_due = age >= (is_busy ? refresh_when_busy : refresh_when_quiet) || roles_and_states() != roles_;
  if (is_due)
    refresh();
  return is_due;
}

exact_json::value dashboard_source::refresh() {
  roles_ = roles_and_states();
  last_event_ = views_.events->last_seq();
  refreshed_ = views_.clock->now().steady;
  dashboard_parts parts{
      reader_.read_now("/api/v1/nodes"), reader_.read_now("/api/v1/master"), reader_.read_now("/api/v1/pools"), {}};
  parts.summaries = gather_summaries(parts.nodes);
  parts.at_ms = base::to_unix_ms(views_.clock->now().wall);
  awaits_summaries_ = !is_complete();
  auto dashboard = build_dashboard(parts);
  table_->replace(dashboard_rows(dashboard));
  return dashboard;
}

std::map<std::string, node_summary> dashboard_source::gather_summaries(const exact_json::value& nodes) {
  std::map<std::string, node_summary> summaries;
  auto before = std::exchange(nodes_, {});
  for (const auto& each : nodes["nodes"].list()) {
    const auto& name = each["name"].string();
    if (name == views_.facts.name) {
      summaries[name] = {reader_.read_now("/api/v1/dashboard/node"), true};
      continue;
    }
    auto& node = nodes_[name] = std::move(before[name]);
    if (!node.summary)
      node.summary = poller_.watch({"node", name, {}}, true).value();
    if (const auto version = node.summary->table().version(); std::exchange(node.version, version) != version) {
      node.last.is_current = node.summary->head()["error"].is_null();
      node.answered = refreshed_;
      if (node.last.is_current)
        node.last.body = node.summary->head();
    }
    summaries[name] = {node.last.body, node.last.is_current && refreshed_ - node.answered < summary_lifetime};
  }
  return summaries;
}

void dashboard_source::pause() {
  for (auto& [name, node] : nodes_)
    node = {nullptr, 0, {std::move(node.last.body), false}, {}};
}

bool dashboard_source::is_complete() const {
  return std::ranges::all_of(
      nodes_, [](const auto& each) { return each.second.summary && each.second.summary->table().version() != 0; });
}

} // namespace cafnode::control
