#include "control/rollout/json.hpp"

#include "control/generated/config.hpp"
#include "runtime/exact_json/value.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace cafnode::control::rollout {

namespace {

constexpr std::size_t plan_bytes_max = 28'000;

template<class Choice, std::size_t Count>
std::string_view word_for(Choice choice, const std::array<std::string_view, Count>& words) {
  const auto place = static_cast<std::size_t>(choice);
  return place < Count ? words.at(place) : "unknown";
}

std::string_view progress_word(const version& which) {
  return word_for(which.progress, std::array<std::string_view, 4>{"rolling", "committed", "stable", "undone"});
}

std::string_view source_word(const version& which) {
  return word_for(which.source, std::array<std::string_view, 3>{"pushed", "rollback", "undo"});
}

base::wall_time time_of(const version& which) {
  return base::wall_time{std::chrono::milliseconds{which.time_ms}};
}

api::cluster_config_version describe_version(const version& which) {
  return {.version = which.number,
          .state = progress_word(which),
          .at = time_of(which),
          .who = which.who,
          .why = which.why,
          .source = source_word(which),
          .hash = which.text.hash,
          .undone_why = api::unless_empty(which.failure)};
}

api::rollout_node describe_node(const member& node, const cluster_state& state) {
  const auto report = node.report.value_or(node_report{});
  const auto standing = standing_of(node, state);
  return {.node = node.name,
          .region = node.region,
          .role = consensus::word_of(node.role),
          .state = standing,
          .version = report.running,
          .reason = standing == "nack" ? report.reason : "",
          .after_restart = report.after_restart};
}

std::string obstacle_in(const exact_json::value& plan) {
  if (auto obstacle = plan["deletion"]["obstacle"].string(); !obstacle.empty())
    return obstacle;
  for (const auto& pool : plan["pools"].list())
    if (auto obstacle = pool["obstacle"].string(); !obstacle.empty())
      return obstacle;
  for (const auto& child : plan["children"].list()) {
    const auto& effect = child["effect"].string();
    const bool loses = effect == "stop" || effect == "replace" || child["cancels_orders"].is_true();
    if (const auto open = child["orders_open"].integer(); loses && open > 0)
      return fmt::format("{} would lose its open orders ({})", child["path"].string(), open);
  }
  return {};
}

} // namespace

std::string_view standing_of(const member& node, const cluster_state& state) noexcept {
  if (!node.is_heard)
    return "away";
  const auto* head = head_of(state);
  const auto* target = target_of(state, node.name);
  const auto* report = node.current_report();
  if (head == nullptr || (report != nullptr && report->running == head->number))
    return report != nullptr && report->differs ? "differs" : "synced";
  if (report != nullptr && target != nullptr && report->failed == target->number)
    return "nack";
  return target == head ? "applying" : "pending";
}

std::string status_json(const cluster_state& state, std::span<const member> members) {
  const auto* head = head_of(state);
  const bool exists = head != nullptr;
  return api::to_json(api::cluster_config_status{.version = exists ? head->number : 0,
                                                 .state = exists ? progress_word(*head) : "none",
                                                 .at = api::if_any(head, time_of),
                                                 .who = exists ? std::optional{head->who} : std::nullopt,
                                                 .why = exists ? std::optional{head->why} : std::nullopt,
                                                 .source = api::if_any(head, source_word),
                                                 .hash = exists ? std::optional{head->text.hash} : std::nullopt,
                                                 .undone_why = exists ? api::unless_empty(head->failure) : std::nullopt,
                                                 .nodes = api::list_of(members, describe_node, state)});
}

std::string history_json(const cluster_state& state) {
  return api::to_json(api::cluster_config_history{.versions = api::list_of(state.versions, describe_version)});
}

std::string version_json(const version& which, std::string_view text) {
  return api::to_json(api::cluster_config_version_text{.base = describe_version(which), .text = text});
}

std::string plan_json(std::uint64_t index, std::string_view hash, std::span<const trial_result> results,
                      const std::vector<conf::fault>& warnings) {
  const auto is_nack = [](const trial_result& each) { return each.answer && each.answer->verdict != verdict::ack; };
  const auto changes = [](const trial_result& each) { return each.answer && each.answer->changes; };
  const auto node = [&is_nack](const trial_result& each) {
    const auto answer = each.answer.value_or(trial_answer{});
    const auto* word = is_nack(each) ? "nack" : "ack";
    return api::rollout_trial_node{.node = each.node.name,
                                   .region = each.node.region,
                                   .role = consensus::word_of(each.node.role),
                                   .answer = each.answer ? word : "away",
                                   .reason = answer.reason,
                                   .plan = api::verbatim{exact_json::parse_or_null(answer.plan).written()}};
  };
  return api::to_json(api::cluster_config_plan{.index = index,
                                               .hash = hash,
                                               .ok = std::ranges::none_of(results, is_nack),
                                               .changes = std::ranges::any_of(results, changes),
                                               .warnings = api::verbatim{conf::faults_to_json(warnings)},
                                               .nodes = api::list_of(results, node)});
}

std::string report_json(std::string_view result, std::uint64_t number, std::span<const member> members,
                        const cluster_state& state, base::duration took, std::string_view plan) {
  return api::to_json(
      api::cluster_config_result{.result = result,
                                 .version = number,
                                 .took_us = took / std::chrono::microseconds{1},
                                 .nodes = api::list_of(members, describe_node, state),
                                 .plan = plan.empty() ? std::nullopt : std::optional{api::verbatim{plan}}});
}

plan_summary summarize_plan(std::string_view json) {
  auto plan = exact_json::parse_or_null(json);
  if (!plan.is_object())
    return {};
  plan.set("overridden", {exact_json::value::kind::array}); // it compares with the composed text, which nobody wrote
  plan_summary summary{plan.written(), plan["changes"].is_true(), obstacle_in(plan)};
  while (summary.json.size() > plan_bytes_max) {
    const auto children = plan["children"].list().size();
    for (auto& member : plan.items)
      if (member.is_array())
        member.items.resize(member.items.size() / 2);
    const auto left_out = plan["children_left_out"].integer() + static_cast<std::int64_t>(children - children / 2);
    plan.set("children_left_out", exact_json::value::of_integer(left_out));
    auto shorter = plan.written();
    summary.json = shorter.size() < summary.json.size() ? std::move(shorter) : std::string{};
  }
  return summary;
}

std::string pool_removed_by(std::string_view plan) {
  const auto read = exact_json::parse_or_null(plan);
  for (const auto& pool : read["pools"].list())
    if (pool["effect"].string() == "remove")
      return pool["name"].string();
  return {};
}

local_status local_status_of(std::string_view json) {
  const auto status = exact_json::parse_or_null(json);
  return {static_cast<std::uint64_t>(status["version"].integer()),
          static_cast<std::uint32_t>(status["after_restart"].list().size()), !status["drift"].string().empty()};
}

} // namespace cafnode::control::rollout
