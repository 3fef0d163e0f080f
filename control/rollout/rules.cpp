#include "control/rollout/rules.hpp"

#include "runtime/base/points.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::control::rollout {

namespace {

bool is_released(const cluster_state& state, std::string_view node) noexcept {
  return std::ranges::count(state.released, node, &released_node::name) != 0;
}

cluster_state undone(cluster_state state, const std::string& failure, std::int64_t now_ms) {
  const auto* good = last_good(state);
  auto& failed = state.versions.back();
  failed.progress = progress::undone;
  failed.failure = shortened(failure, failure_max);
  version back{.time_ms = now_ms,
               .who = "caf-node",
               .source = source::undo,
               .progress = progress::committed,
               .force = failed.force};
  back.why = good == nullptr || good->text.hash.empty() ? "back to each node's own configuration"
                                                        : fmt::format("back to version {}", good->number);
  if (good != nullptr)
    back.text = good->text;
  return with_version(std::move(state), std::move(back));
}

/// Why the rollout cannot go on; empty: it can. Whatever ends a node that runs the new version may be that version.
std::string failure_of(const released_node& node, const member* now, std::uint64_t number) {
  if (now == nullptr || now->is_gone || now->life_id != node.life_id)
    return fmt::format("{} was lost while it took the version", node.name);
  const auto* report = now->current_report();
  return report != nullptr && report->failed == number ? fmt::format("{}: {}", node.name, report->reason) : "";
}

const member* next_node(const cluster_state& state, std::span<const member> members) {
  const auto rank = [](const member& each) {
    return each.role == consensus::node_role::master ? 2 : static_cast<int>(each.role == consensus::node_role::hedge);
  };
  const member* next = nullptr;
  for (const auto& each : members)
    if (each.is_heard && !is_released(state, each.name) && (next == nullptr || rank(each) < rank(*next)))
      next = &each;
  return next;
}

} // namespace

std::string shortened(std::string text, std::size_t bytes_max) {
  if (text.size() <= bytes_max)
    return text;
  constexpr std::string_view mark = "...";
  auto end = bytes_max - mark.size();
  while (end > 0 && (static_cast<unsigned char>(text[end]) & 0xC0U) == 0x80U)
    --end;
  return text.erase(end).append(mark);
}

const version* head_of(const cluster_state& state) noexcept {
  return state.versions.empty() ? nullptr : &state.versions.back();
}

bool is_rolling(const cluster_state& state) noexcept {
  return !state.versions.empty() && state.versions.back().progress == progress::rolling;
}

const version* target_of(const cluster_state& state, std::string_view node) noexcept {
  if (is_rolling(state) && (is_released(state, node) || CAFNODE_MUTANT(config_unstaged)))
    return head_of(state);
  return last_good(state);
}

cluster_state with_version(cluster_state state, version next) {
  next.number = state.versions.empty() ? 1 : state.versions.back().number + 1;
  next.who = shortened(std::move(next.who), who_max);
  next.why = shortened(std::move(next.why), why_max);
  state.versions.push_back(std::move(next));
  if (state.versions.size() > history_max)
    state.versions.erase(state.versions.begin());
  state.released.clear();
  return state;
}

std::optional<cluster_state> advance(const cluster_state& state, const rollout_view& view) {
  if (!is_rolling(state))
    return std::nullopt;
  const auto& head = state.versions.back();
  const std::chrono::milliseconds gate{head.healthy_within_ms};
  for (const auto& node : state.released) {
    const auto found = std::ranges::find(view.members, node.name, &member::name);
    const auto* now = found == view.members.end() ? nullptr : &*found;
    if (const auto failure = failure_of(node, now, head.number); !failure.empty()) {
      if (CAFNODE_MUTANT(config_failure_ignored))
        continue;
      return undone(state, failure, view.now_ms);
    }
    if (const auto* report = now->current_report(); report != nullptr && report->running == head.number)
      continue;
    if (view.in_stage < gate + stage_margin)
      return std::nullopt;
    return undone(state, fmt::format("{} did not finish in time", node.name), view.now_ms);
  }
  auto next = state;
  if (const auto* node = next_node(state, view.members)) {
    next.released.push_back({node->name, node->life_id});
    return next;
  }
  const bool is_gated = gate.count() > 0;
  if (is_gated && head.gates_pools && !view.pool_trouble.empty())
    return view.in_stage < 2 * gate ? std::nullopt : std::optional{undone(state, view.pool_trouble, view.now_ms)};
  next.versions.back().progress = is_gated && view.pool_trouble.empty() ? progress::stable : progress::committed;
  next.released.clear();
  return next;
}

} // namespace cafnode::control::rollout
