#include "conf/hedge_keys.hpp"

#include "conf/egress_keys.hpp"
#include "conf/hedge_size.hpp"
#include "conf/scalar.hpp"
#include "runtime/base/spelling.hpp"
#include "runtime/base/symbol_text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace cafnode::conf {

namespace {

constexpr std::int64_t hedge_rules_max = 32;
constexpr std::size_t hedged_name_max = 64;
constexpr std::string_view hedge_example =
    "as in [{instrument: BTC-PERPETUAL, to_pool: hedger, to_instrument: BTCUSDT, size: amount / price}]";
constexpr std::string_view hedge_size_hint =
    "write the hedge's amount by the fill's: 'amount', 'amount * 100', 'amount / price' (USD to coins) or "
    "'amount * price / 10'";
/// All but the last are required.
constexpr std::array<std::string_view, 5> hedge_rule_keys{"instrument", "to_pool", "to_instrument", "size",
                                                          "order_max"};

bool is_hedged_name(std::string_view text) {
  return !text.empty() && text.size() <= hedged_name_max && base::is_symbol_text(text, [](char c) {
    return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '.' || c == '-' ||
           c == '_';
  });
}

template<class Value>
std::string store_parsed(const base::result<Value, std::string>& parsed, Value& into) {
  if (!parsed)
    return parsed.fault();
  into = parsed.value();
  return {};
}

/// Gives what is wrong with the value; empty: nothing.
std::string store_hedge_value(std::string_view name, std::string_view text, hedge_rule& rule) {
  if (name == "size")
    return store_parsed(parse_hedge_size(text), rule.size);
  if (name == "order_max")
    return store_parsed(parse_positive_decimal(text), rule.order_max);
  if (name == "to_pool") {
    rule.to_pool = normalize_name(text);
    return is_name(rule.to_pool) ? "" : "is not a pool's name";
  }
  (name == "instrument" ? rule.instrument : rule.to_instrument) = text;
  return is_hedged_name(text) ? "" : "is not an instrument's name: 1 to 64 letters, digits and . _ -";
}

bool read_hedge_member(const document_member& member, const std::string& entry, fault_sink& sink, hedge_rule& rule) {
  if (std::ranges::count(hedge_rule_keys, member.key) == 0) {
    const auto meant = nearest(member.key, {hedge_rule_keys.begin(), hedge_rule_keys.end()});
    sink.add(fault_code::unknown_key, member.at, entry,
             fmt::format("unknown key '{}' in {}", printable(key_part(member.key), 24), entry),
             meant.empty() ? fmt::format("a rule has {}", fmt::join(hedge_rule_keys, ", "))
                           : fmt::format("did you mean '{}'?", meant));
    return false;
  }
  if (member.value.kind == node_kind::broken)
    return false;
  const auto path = fmt::format("{}.{}", entry, member.key);
  const auto wrong = member.value.kind == node_kind::scalar
                         ? store_hedge_value(member.key, base::trim_blanks(member.value.text), rule)
                         : "must be one value";
  if (!wrong.empty())
    sink.add(fault_code::bad_value, member.value.at, path, fmt::format("{} {}", path, wrong),
             std::string{member.key == "size" ? hedge_size_hint : ""});
  return wrong.empty();
}

bool read_hedge_rule(const document_node& map, const std::string& entry, fault_sink& sink, hedge_rule& rule) {
  bool is_right = true;
  for (const auto& member : map.members)
    is_right = read_hedge_member(member, entry, sink, rule) && is_right;
  for (const auto name : std::span{hedge_rule_keys}.first(hedge_rule_keys.size() - 1))
    if (std::ranges::count(map.members, name, &document_member::key) == 0) {
      const auto path = fmt::format("{}.{}", entry, name);
      sink.add(fault_code::missing_key, map.at, path, path + " is missing",
               std::string{name == "size" ? hedge_size_hint : hedge_example});
      is_right = false;
    }
  return is_right;
}

} // namespace

std::vector<key> with_hedge_keys(std::span<const key> others) {
  std::vector<key> all{others.begin(), others.end()};
  insert_key(all,
             {scope::connection, hedges_path, value_form::hedge_list, 0, hedge_rules_max, apply_effect::live,
              pushed_by::owner, false, [](const scopes& o) -> field { return &o.connection->pool.hedges; },
              "Where fills are hedged, one rule for each `instrument`: `to_pool` on any exchange, `to_instrument`, "
              "`size` such as `amount / price`, and optionally `order_max`, the largest order."});
  return all;
}

void read_hedges(const document_node& node, const std::string& path, fault_sink& sink, std::vector<hedge_rule>& into) {
  const auto is_rule = [](const document_node& each) { return each.kind == node_kind::map; };
  if (node.kind == node_kind::broken)
    return;
  if (node.kind != node_kind::list || !std::ranges::all_of(node.items, is_rule))
    return sink.add(fault_code::wrong_type, node.at, path, path + " must be a list of rules",
                    std::string{hedge_example});
  if (std::cmp_greater(node.items.size(), hedge_rules_max))
    return sink.add(fault_code::out_of_range, node.at, path,
                    fmt::format("{} has more than {} rules", path, hedge_rules_max));
  std::vector<hedge_rule> rules;
  for (std::size_t index = 0; index < node.items.size(); ++index) {
    const auto entry = fmt::format("{}[{}]", path, index);
    hedge_rule rule;
    if (!read_hedge_rule(node.items[index], entry, sink, rule))
      continue;
    if (std::ranges::count(rules, rule.instrument, &hedge_rule::instrument) == 0)
      rules.push_back(std::move(rule));
    else
      sink.add(fault_code::not_unique, node.items[index].at, entry,
               fmt::format("{} is a second rule for {}", entry, rule.instrument), "a fill is hedged once: keep one");
  }
  std::ranges::sort(rules, {}, &hedge_rule::instrument);
  if (rules.size() == node.items.size())
    into = std::move(rules);
}

std::string write_hedges(const std::vector<hedge_rule>& rules) {
  std::vector<std::string> entries;
  entries.reserve(rules.size());
  for (const auto& each : rules)
    entries.push_back(fmt::format("{{instrument: '{}', to_pool: '{}', to_instrument: '{}', size: {}{}}}",
                                  each.instrument, each.to_pool, each.to_instrument, write_hedge_size(each.size),
                                  each.order_max.is_zero() ? "" : ", order_max: " + each.order_max.to_string()));
  return fmt::format("[{}]", fmt::join(entries, ", "));
}

std::string_view hedge_rule_schema() noexcept {
  return R"({"type": "object", "properties": {"instrument": {"type": "string"}, "to_pool": {"type": "string"}, )"
         R"("to_instrument": {"type": "string"}, "size": {"type": "string"}, "order_max": {"type": ["number", )"
         R"("string"]}}, "required": ["instrument", "to_pool", "to_instrument", "size"], )"
         R"("additionalProperties": false})";
}

} // namespace cafnode::conf
