#include "conf/settings.hpp"

#include "conf/assignment.hpp"
#include "conf/cluster_document.hpp"
#include "conf/document_edit.hpp"
#include "conf/scalar.hpp"
#include "conf/text_edit.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace cafnode::conf {

namespace {

/// An exchange's name, and a connection's if the key is a connection's.
using entry_address = std::pair<std::string, std::string>;

std::string word_at(const document_node& map, std::string_view key) {
  const auto* value = value_at(map, key);
  return value == nullptr ? std::string{} : normalize_name(value->text);
}

std::span<const document_node> entries_at(const document_node& map, std::string_view list) {
  const auto* value = value_at(map, list);
  return value == nullptr ? std::span<const document_node>{} : value->items;
}

bool is_pool_entry(const document_node& connection) {
  return std::ranges::any_of(connection.members, [](const auto& each) { return each.key.starts_with("pool"); });
}

/// The entries of the common part or of a section that can have this key, whatever their names.
std::set<entry_address> entries_for(const document_node& part, const assignment& wanted) {
  std::set<entry_address> found;
  for (const auto& exchange : entries_at(part, "exchanges")) {
    if (wanted.in == scope::exchange && !is_foreign(wanted.key, word_at(exchange, "venue")))
      found.emplace(word_at(exchange, "name"), "");
    for (const auto& connection : entries_at(exchange, "connections"))
      if (wanted.in == scope::connection && (!wanted.key.starts_with("pool.") || is_pool_entry(connection)))
        found.emplace(word_at(exchange, "name"), word_at(connection, "name"));
  }
  return found;
}

document_node& ensure_entry(document_node& map, std::string_view list, const std::string& name) {
  auto& entries = ensure_member(map, list, node_kind::list).items;
  for (auto& each : entries)
    if (word_at(each, "name") == name)
      return each;
  auto& added = entries.emplace_back();
  added.kind = node_kind::map;
  ensure_member(added, "name", node_kind::scalar).text = name;
  return added;
}

/// The names of sections and supervisors may be written in any case.
void normalize_keys(document_node& map) {
  for (auto& each : map.members)
    each.key = normalize_name(each.key);
}

/// Undoes `normalize_keys`.
void restore_spelling(document_node& map, const document_node& written) { // NOLINT(misc-no-recursion)
  for (auto& member : map.members)
    for (const auto& original : written.members)
      if (member.key == original.key || member.key == normalize_name(original.key)) {
        member.key = original.key;
        restore_spelling(member.value, original.value);
      }
}

std::vector<document_node*> sections_in(document_node& root) {
  std::vector<document_node*> all;
  for (auto& group : root.members)
    if (group.key == "regions" || group.key == "nodes")
      for (auto& each : group.value.members)
        all.push_back(&each.value);
  return all;
}

document_node& part_for(document_node& root, const assignment& wanted) {
  if (wanted.group.empty())
    return root;
  auto& group = ensure_member(root, wanted.group, node_kind::map);
  normalize_keys(group);
  return ensure_member(group, wanted.section, node_kind::map);
}

void assign_at(document_node& map, std::string_view path, const assignment& wanted) {
  if (wanted.value)
    put_value_at(map, path, *wanted.value);
  else if (erase_value_at(map, path) && path.starts_with("pool."))
    ensure_member(map, "pool", node_kind::map); // it stays a pool without its last key
}

std::string no_entry_text(const assignment& wanted, const std::set<entry_address>& known) {
  const bool lacks_exchange =
      !wanted.exchange.empty() && std::ranges::count(known, wanted.exchange, &entry_address::first) == 0;
  std::vector<std::string_view> names;
  names.reserve(known.size());
  for (const auto& [exchange, connection] : known)
    names.push_back(lacks_exchange ? exchange : connection);
  const auto meant = nearest(lacks_exchange ? wanted.exchange : wanted.connection, names);
  const auto* kind = wanted.key.starts_with("pool.") ? "pool" : "connection";
  return fmt::format("{} matches no {}{}", wanted.written, wanted.in == scope::exchange ? "exchange" : kind,
                     meant.empty() ? "" : fmt::format(": did you mean '{}'?", meant));
}

/// Returns the fault; empty if there is none.
std::string assign_in_entries(document_node& root, document_node& part, const assignment& wanted) {
  std::set<entry_address> known;
  bool has_match = false;
  const auto assign = [&](document_node& where, const entry_address& address) {
    known.insert(address);
    if ((!wanted.exchange.empty() && wanted.exchange != address.first) ||
        (!wanted.connection.empty() && wanted.connection != address.second))
      return;
    has_match = true;
    auto& exchange = ensure_entry(where, "exchanges", address.first);
    assign_at(address.second.empty() ? exchange : ensure_entry(exchange, "connections", address.second), wanted.key,
              wanted);
  };
  const auto common = entries_for(root, wanted);
  for (const auto& address : common)
    assign(part, address);
  for (auto* section : wanted.group.empty() ? sections_in(root) : std::vector{&part})
    for (const auto& address : entries_for(*section, wanted))
      if (!common.contains(address))
        assign(*section, address);
  return has_match ? std::string{} : no_entry_text(wanted, known);
}

/// Whether a rule under `supervisors` overrides this `restart` key for all connections.
bool is_overridden_by_rule(const document_node& part, const std::string& rule_key) {
  return value_at(part, rule_key) != nullptr ||
         value_at(part, "supervisors.all" + rule_key.substr(rule_key.rfind('.'))) != nullptr;
}

std::string assign_in_document(document_node& root, const assignment& wanted) {
  auto& part = part_for(root, wanted);
  if (value_at(part, "supervisors") != nullptr)
    normalize_keys(ensure_member(part, "supervisors", node_kind::map));
  if (wanted.in == scope::node) {
    if (!wanted.value && wanted.key.starts_with("supervisors.") && value_at(part, wanted.key) == nullptr)
      return wanted.written + " is not set, so it cannot be removed";
    assign_at(part, wanted.key, wanted);
    return {};
  }
  const bool has_exchanges = value_at(root, "exchanges") != nullptr;
  if (const auto rule_key = supervisor_key_of(wanted); !rule_key.empty()) {
    if (!has_exchanges || is_overridden_by_rule(root, rule_key) || is_overridden_by_rule(part, rule_key))
      assign_at(part, rule_key, wanted);
    if (!has_exchanges)
      return {};
  }
  auto wrong = assign_in_entries(root, part, wanted);
  if (!wrong.empty() && !has_exchanges)
    wrong += " in the cluster's configuration, as each node has those of its own file: set it on each node, or apply a "
             "file with `exchanges` to the cluster";
  return wrong;
}

base::result<std::string, std::string> set_in_text(const std::string& text, std::string_view lines, bool of_cluster) {
  const auto all = parse_assignments(lines);
  if (!all)
    return base::failure{all.fault()};
  const source from{{}, text};
  auto root = tree_of(from);
  if (!root || root->kind != node_kind::map)
    return base::failure{std::string{"the configuration to be changed cannot be read"}};
  const auto before = *root;
  for (const auto& wanted : all.value()) {
    if (!of_cluster && !wanted.group.empty())
      return base::failure{wanted.written + " is in a section of the cluster's configuration: add --cluster"};
    if (of_cluster && wanted.value && wanted.in == scope::node && is_host_key(wanted.key))
      return base::failure{wanted.written + " is a host's own key: change it in that node's file"};
    if (auto wrong = assign_in_document(*root, wanted); !wrong.empty())
      return base::failure{std::move(wrong)};
  }
  restore_spelling(*root, before);
  return is_same_value(before, *root) ? text : edited_text(from, before, *root);
}

} // namespace

base::result<std::string, std::string> set_in_node_text(const std::string& text, std::string_view lines) {
  return set_in_text(text, lines, false);
}

base::result<std::string, std::string> set_in_cluster_text(const std::string& text, std::string_view lines) {
  return set_in_text(text, lines, true);
}

std::string without_change(const std::string& text, const std::string& before, const std::string& after) {
  if (text == after)
    return before;
  const source file{{}, text};
  const auto tree = tree_of(file);
  const auto old = tree_of({{}, before});
  const auto changed = tree_of({{}, after});
  if (!tree || !old || !changed)
    return text;
  auto reverted = *tree;
  revert_change(reverted, *old, *changed);
  return is_same_value(*tree, reverted) ? text : edited_text(file, *tree, reverted);
}

std::string describe_settings(std::string_view lines) {
  std::string text;
  if (const auto all = parse_assignments(lines))
    for (const auto& each : all.value())
      text += (text.empty() ? "set " : ", ") + each.written + (each.value ? "" : " (removed)");
  return printable(text, 200);
}

std::string describe_first_error(const std::vector<fault>& faults) {
  const auto first = std::ranges::find(faults, severity::error, &fault::severity);
  if (first == faults.end())
    return {};
  return first->hint.empty() ? first->message : first->message + ": " + first->hint;
}

} // namespace cafnode::conf
