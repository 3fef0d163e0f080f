#include "conf/supervisor_keys.hpp"

#include "conf/field.hpp"
#include "conf/scalar.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <utility>

namespace cafnode::conf {

namespace {

constexpr std::int64_t supervisor_rules_max = 64;
constexpr std::size_t supervisor_name_max = 128;
constexpr std::string_view backoff_prefix = "backoff.";
constexpr std::array<std::string_view, 3> restart_strategies{"one_for_one", "rest_for_one", "one_for_all"};

struct rule_number {
  std::string_view path;
  value_form form;
  std::int64_t low;
  std::int64_t high;
  std::optional<std::int64_t> supervisor_rule::*member;

  [[nodiscard]] std::string write(std::int64_t value) const {
    return form == value_form::duration ? write_duration(std::chrono::milliseconds{value}) : std::to_string(value);
  }
};

constexpr std::array<rule_number, 5> rule_numbers{
    {{"intensity", value_form::integer, 0, 10'000, &supervisor_rule::intensity},
     {"period", value_form::duration, 1, 86'400'000, &supervisor_rule::period_ms},
     {"backoff.first", value_form::duration, 1, 60'000, &supervisor_rule::backoff_first_ms},
     {"backoff.cap", value_form::duration, 1, 600'000, &supervisor_rule::backoff_cap_ms},
     {"backoff.jitter_percent", value_form::integer, 0, 100, &supervisor_rule::jitter_percent}}};

bool is_supervisor_name(std::string_view name) {
  return !name.empty() && name.size() <= supervisor_name_max &&
         name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-_/*") == std::string_view::npos;
}

std::optional<std::int64_t> read_rule_number(const rule_number& number, const document_node& node,
                                             const std::string& path, fault_sink& sink) {
  const key range{scope::node,        number.path,        number.form, number.low, number.high,
                  apply_effect::live, pushed_by::operate, false,       nullptr,    {}};
  const bool is_span = number.form == value_form::duration;
  std::chrono::milliseconds span{};
  std::uint32_t count = 0;
  read_field(range, is_span ? field{&span} : field{&count}, node, path, sink);
  if (sink.has(path))
    return std::nullopt;
  return is_span ? span.count() : count;
}

void read_rule_value(const std::string& name, const document_member& member, const std::string& entry, fault_sink& sink,
                     supervisor_rule& rule) {
  const auto path = fmt::format("{}.{}", entry, name);
  if (const auto* number = std::ranges::find(rule_numbers, name, &rule_number::path); number != rule_numbers.end()) {
    rule.*number->member = read_rule_number(*number, member.value, path, sink);
  } else if (name != "strategy") {
    const auto meant = nearest(name, supervisor_rule_keys());
    sink.add(fault_code::unknown_key, member.at, entry,
             fmt::format("unknown key '{}' in {}", printable(key_part(name), 24), entry),
             meant.empty() ? fmt::format("a supervisor has {}", fmt::join(supervisor_rule_keys(), ", "))
                           : fmt::format("did you mean '{}'?", meant));
  } else if (const auto word = find_word(member.value.text, restart_strategies)) {
    rule.strategy = restart_strategies.at(*word);
  } else {
    sink.add(fault_code::bad_value, member.value.at, path, path + " is not a strategy",
             fmt::format("expected one of {}", fmt::join(restart_strategies, ", ")));
  }
}

supervisor_rule read_supervisor_rule(const document_member& named, const std::string& path, fault_sink& sink) {
  supervisor_rule rule{.name = normalize_name(named.key)};
  const auto entry = fmt::format("{}.{}", path, rule.name);
  for (const auto& member : named.value.members) {
    if (member.key != "backoff" || member.value.kind != node_kind::map) {
      read_rule_value(member.key, member, entry, sink, rule);
      continue;
    }
    for (const auto& inner : member.value.members)
      read_rule_value(std::string{backoff_prefix} + inner.key, inner, entry, sink, rule);
  }
  if (rule.backoff_first_ms && rule.backoff_cap_ms && *rule.backoff_first_ms > *rule.backoff_cap_ms)
    sink.add(fault_code::contradiction, named.at, entry, entry + ".backoff.first is longer than its backoff.cap");
  return rule;
}

std::vector<std::pair<std::string_view, std::string>> values_of_rule(const supervisor_rule& rule) {
  std::vector<std::pair<std::string_view, std::string>> values;
  if (!rule.strategy.empty())
    values.emplace_back("strategy", rule.strategy);
  for (const auto& number : rule_numbers)
    if (const auto value = rule.*number.member)
      values.emplace_back(number.path, number.write(*value));
  return values;
}

} // namespace

std::vector<key> with_supervisor_keys(std::span<const key> others) {
  std::vector<key> all{others.begin(), others.end()};
  // The printer needs `egress` as the last section of the node.
  all.insert(std::ranges::find_if(all, [](const key& each) { return each.path.starts_with("egress."); }),
             key{scope::node, supervisors_path, value_form::supervisor_map, 0, supervisor_rules_max, apply_effect::live,
                 pushed_by::operate, false, [](const scopes& o) -> field { return &o.node->supervisors; },
                 "Restart settings by [a supervisor's name](../guides/cluster-config.md#tune-the-supervisors): "
                 "`strategy`, `intensity`, `period`, and `backoff` with `first`, `cap` and `jitter_percent`."});
  return all;
}

std::vector<std::string_view> supervisor_rule_keys() {
  std::vector<std::string_view> names{"strategy"};
  std::ranges::transform(rule_numbers, std::back_inserter(names), &rule_number::path);
  return names;
}

void read_supervisor_rules(const document_node& node, const std::string& path, fault_sink& sink,
                           std::vector<supervisor_rule>& into) {
  const auto is_rule = [](const document_member& each) { return each.value.kind == node_kind::map; };
  if (node.kind == node_kind::broken)
    return;
  if (node.kind != node_kind::map || !std::ranges::all_of(node.members, is_rule))
    return sink.add(fault_code::wrong_type, node.at, path, path + " must be a map of names to settings",
                    "as in {connections: {intensity: 8}, cluster/pools: {period: 2m}}");
  if (std::cmp_greater(node.members.size(), supervisor_rules_max))
    return sink.add(fault_code::out_of_range, node.at, path,
                    fmt::format("{} has more than {} names", path, supervisor_rules_max));
  for (const auto& member : node.members)
    if (is_supervisor_name(normalize_name(member.key)))
      merge_supervisor_rules({read_supervisor_rule(member, path, sink)}, into);
    else
      sink.add(fault_code::bad_value, member.at, path, path + " has a key that is not a supervisor's name",
               fmt::format("a name has 1 to {} of a-z, 0-9 and - _ / *", supervisor_name_max));
}

void merge_supervisor_rules(const std::vector<supervisor_rule>& rules, std::vector<supervisor_rule>& into) {
  for (const auto& rule : rules) {
    auto target = std::ranges::lower_bound(into, rule.name, {}, &supervisor_rule::name);
    if (target == into.end() || target->name != rule.name)
      target = into.insert(target, rule);
    if (!rule.strategy.empty())
      target->strategy = rule.strategy;
    for (const auto& number : rule_numbers)
      if (rule.*number.member)
        (*target).*number.member = rule.*number.member;
  }
}

std::string write_supervisor_rules(const std::vector<supervisor_rule>& rules) {
  std::vector<std::string> entries;
  for (const auto& rule : rules) {
    std::vector<std::string> own;
    std::vector<std::string> backoff;
    for (const auto& [name, value] : values_of_rule(rule))
      if (name.starts_with(backoff_prefix))
        backoff.push_back(fmt::format("{}: {}", name.substr(backoff_prefix.size()), value));
      else
        own.push_back(fmt::format("{}: {}", name, value));
    if (!backoff.empty())
      own.push_back(fmt::format("backoff: {{{}}}", fmt::join(backoff, ", ")));
    entries.push_back(fmt::format("'{}': {{{}}}", rule.name, fmt::join(own, ", ")));
  }
  return fmt::format("{{{}}}", fmt::join(entries, ", "));
}

std::map<std::string, std::string> supervisor_values(const std::vector<supervisor_rule>& rules) {
  std::map<std::string, std::string> values;
  for (const auto& rule : rules)
    for (const auto& [name, value] : values_of_rule(rule))
      values[fmt::format("{}.{}.{}", supervisors_path, rule.name, name)] = value;
  return values;
}

std::string_view supervisor_rule_schema() noexcept {
  return R"({"type": "object", "properties": {"strategy": {"enum": ["one_for_one", "rest_for_one", "one_for_all"]}, )"
         R"("intensity": {"type": "integer"}, "period": {"type": "string"}, "backoff": {"type": "object", )"
         R"("properties": {"first": {"type": "string"}, "cap": {"type": "string"}, "jitter_percent": {"type": )"
         R"("integer"}}, "additionalProperties": false}}, "additionalProperties": false})";
}

} // namespace cafnode::conf
