#include "control/rollout/json.hpp"

#include "control/dashboard/json_access.hpp"
#include "control/json_writer.hpp"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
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

void write_version(json_writer& json, const version& which) {
  json.field("version", which.number)
      .field("state",
             word_for(which.progress, std::array<std::string_view, 4>{"rolling", "committed", "stable", "undone"}))
      .field("at", base::wall_time{std::chrono::milliseconds{which.time_ms}})
      .field("who", which.who)
      .field("why", which.why)
      .field("source", word_for(which.source, std::array<std::string_view, 3>{"pushed", "rollback", "undo"}))
      .field("hash", which.text.hash);
  if (!which.failure.empty())
    json.field("undone_why", which.failure);
}

void write_member(json_writer& json, const member& node) {
  json.field("node", node.name).field("region", node.region).field("role", consensus::word_of(node.role));
}

void write_nodes(json_writer& json, const cluster_state& state, std::span<const member> members) {
  json.key("nodes").open_array();
  for (const auto& node : members) {
    const auto report = node.report.value_or(node_report{});
    const auto standing = standing_of(node, state);
    write_member(json.open_object(), node);
    json.field("state", standing)
        .field("version", report.running)
        .field("reason", standing == "nack" ? report.reason : "")
        .field("after_restart", report.after_restart)
        .close_object();
  }
  json.close_array();
}

boost::json::value parse_local(std::string_view json) {
  boost::json::error_code ignored;
  return boost::json::parse(json, ignored);
}

std::string obstacle_in(const boost::json::value& plan) {
  for (const auto& pool : json_access::list(plan, "pools"))
    if (auto obstacle = json_access::text(pool, "obstacle"); !obstacle.empty())
      return obstacle;
  for (const auto& child : json_access::list(plan, "children")) {
    const auto effect = json_access::text(child, "effect");
    const bool loses = effect == "stop" || effect == "replace" || json_access::member(child, "cancels_orders") == true;
    if (const auto open = json_access::number(child, "orders_open"); loses && open > 0)
      return fmt::format("{} would lose its open orders ({})", json_access::text(child, "path"), open);
  }
  return {};
}

} // namespace

std::string_view standing_of(const member& node, const cluster_state& state) noexcept {
  if (!node.is_heard)
    return "away";
  if (node.is_too_old())
    return "too_old";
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
  json_writer json;
  if (const auto* head = head_of(state))
    write_version(json.open_object(), *head);
  else
    json.open_object().field("version", 0).field("state", "none");
  write_nodes(json, state, members);
  return std::move(json.close_object()).take();
}

std::string history_json(const cluster_state& state) {
  json_writer json;
  json.open_object().key("versions").open_array();
  for (const auto& each : state.versions) {
    write_version(json.open_object(), each);
    json.close_object();
  }
  return std::move(json.close_array().close_object()).take();
}

std::string version_json(const version& which, std::string_view text) {
  json_writer json;
  write_version(json.open_object(), which);
  return std::move(json.field("text", text).close_object()).take();
}

std::string plan_json(std::uint64_t index, std::string_view hash, std::span<const trial_result> results,
                      const std::vector<conf::fault>& warnings) {
  const auto is_nack = [](const trial_result& each) { return each.answer && each.answer->verdict != verdict::ack; };
  const auto changes = [](const trial_result& each) { return each.answer && each.answer->changes; };
  json_writer json;
  json.open_object().field("index", index).field("hash", hash).field("ok", std::ranges::none_of(results, is_nack));
  json.field("changes", std::ranges::any_of(results, changes));
  json.key("warnings").raw(conf::faults_to_json(warnings)).key("nodes").open_array();
  for (const auto& each : results) {
    const auto answer = each.answer.value_or(trial_answer{});
    write_member(json.open_object(), each.node);
    if (each.answer)
      json.field("answer", is_nack(each) ? "nack" : "ack");
    else
      json.field("answer", "away");
    json.field("reason", answer.reason)
        .key("plan")
        .raw(boost::json::serialize(parse_local(answer.plan)))
        .close_object();
  }
  return std::move(json.close_array().close_object()).take();
}

std::string report_json(std::string_view result, std::uint64_t number, std::span<const member> members,
                        const cluster_state& state, base::duration took) {
  json_writer json;
  json.open_object().field("result", result).field("version", number);
  json.field("took_us", std::chrono::duration_cast<std::chrono::microseconds>(took).count());
  write_nodes(json, state, members);
  return std::move(json.close_object()).take();
}

plan_summary summarize_plan(std::string_view json) {
  auto plan = parse_local(json);
  if (!plan.is_object())
    return {};
  auto& members = plan.get_object();
  members["overridden"] = boost::json::array{}; // it compares with the composed text, which nobody wrote
  plan_summary summary{boost::json::serialize(plan), members["changes"] == true, obstacle_in(plan)};
  while (summary.json.size() > plan_bytes_max) {
    const auto children = json_access::list(plan, "children").size();
    for (auto& [name, each] : members)
      if (each.is_array())
        each.get_array().resize(each.get_array().size() / 2);
    members["children_left_out"] =
        json_access::number(plan, "children_left_out") + static_cast<std::int64_t>(children - children / 2);
    auto shorter = boost::json::serialize(plan);
    summary.json = shorter.size() < summary.json.size() ? std::move(shorter) : std::string{};
  }
  return summary;
}

std::string pool_removed_by(std::string_view plan) {
  const auto read = parse_local(plan);
  for (const auto& pool : json_access::list(read, "pools"))
    if (json_access::text(pool, "effect") == "remove")
      return json_access::text(pool, "name");
  return {};
}

local_status local_status_of(std::string_view json) {
  const auto status = parse_local(json);
  return {static_cast<std::uint64_t>(json_access::number(status, "version")),
          static_cast<std::uint32_t>(json_access::list(status, "after_restart").size()),
          !json_access::text(status, "drift").empty()};
}

} // namespace cafnode::control::rollout
