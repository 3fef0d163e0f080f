#include "conf/document_edit.hpp"

#include "runtime/base/spelling.hpp"

#include <yaml-cpp/emitter.h>

#include <algorithm>

namespace cafnode::conf {

namespace {

bool is_within(std::string_view path, std::string_view section) {
  return path.size() > section.size() && path.starts_with(section) && path[section.size()] == '.';
}

void emit_node(YAML::Emitter& out, const document_node& node) {
  const auto is_scalar = [](const document_node& each) { return each.kind == node_kind::scalar; };
  if (node.kind == node_kind::map) {
    out << (node.members.empty() ? YAML::Flow : YAML::Block) << YAML::BeginMap;
    for (const auto& member : node.members)
      emit_node(out << YAML::Key << member.key << YAML::Value, member.value);
    out << YAML::EndMap;
  } else if (node.kind == node_kind::list) {
    out << (std::ranges::all_of(node.items, is_scalar) ? YAML::Flow : YAML::Block) << YAML::BeginSeq;
    for (const auto& item : node.items)
      emit_node(out, item);
    out << YAML::EndSeq;
  } else if (!is_scalar(node)) {
    out << YAML::Null;
  } else if (node.quoted) {
    out << YAML::DoubleQuoted << node.text;
  } else {
    out << node.text;
  }
}

/// In place, so that the keys keep their order.
bool replace_value_at(document_node& map, std::string_view path, const document_node& value) {
  bool is_replaced = false;
  for (auto& member : map.members) {
    if (member.key == path)
      member.value = value;
    if (member.key == path ||
        (is_within(path, member.key) && replace_value_at(member.value, path.substr(member.key.size() + 1), value)))
      is_replaced = true;
  }
  return is_replaced;
}

} // namespace

const document_node* value_at(const document_node& map, std::string_view path) {
  for (const auto& member : map.members) {
    if (member.key == path)
      return &member.value;
    if (is_within(path, member.key))
      if (const auto* found = value_at(member.value, path.substr(member.key.size() + 1)))
        return found;
  }
  return nullptr;
}

document_node& ensure_member(document_node& map, std::string_view key, node_kind kind) {
  auto found = std::ranges::find(map.members, key, &document_member::key);
  if (found == map.members.end())
    found = map.members.insert(found, {std::string{key}, {}, {}});
  if (found->value.kind == node_kind::null)
    found->value.kind = kind;
  return found->value;
}

void put_value_at(document_node& map, std::string_view path, const document_node& value) {
  if (replace_value_at(map, path, value))
    return;
  if (const auto dot = path.find('.'); dot != std::string_view::npos)
    if (auto& section = ensure_member(map, path.substr(0, dot), node_kind::map); section.kind == node_kind::map)
      return put_value_at(section, path.substr(dot + 1), value);
  map.members.push_back({std::string{path}, {}, value});
}

bool erase_value_at(document_node& map, std::string_view path) {
  bool is_erased = false;
  for (auto member = map.members.begin(); member != map.members.end();) {
    const bool is_meant = member->key == path || is_within(member->key, path);
    const bool held_it =
        is_within(path, member->key) && erase_value_at(member->value, path.substr(member->key.size() + 1));
    is_erased = is_erased || is_meant || held_it;
    member = is_meant || (held_it && member->value.members.empty()) ? map.members.erase(member) : member + 1;
  }
  return is_erased;
}

// NOLINTNEXTLINE(misc-no-recursion): the parser bounds the depth
void revert_change(document_node& node, const document_node& before, const document_node& after) {
  if (is_same_value(node, after)) {
    node = before;
    return;
  }
  for (std::size_t place = 0; before.items.size() == after.items.size() && place < after.items.size(); ++place)
    if (const auto* name = value_at(after.items[place], "name"))
      for (auto& entry : node.items)
        if (const auto* own = value_at(entry, "name"); own != nullptr && own->text == name->text)
          revert_change(entry, before.items[place], after.items[place]);
  if (node.kind != node_kind::map || after.kind != node_kind::map)
    return;
  for (const auto& [key, at, changed] : after.members) {
    const auto member = std::ranges::find(node.members, key, &document_member::key);
    const auto* old = value_at(before, key);
    if (member != node.members.end() && old == nullptr && is_same_value(member->value, changed))
      node.members.erase(member);
    else if (member != node.members.end())
      revert_change(member->value, old != nullptr ? *old : document_node{}, changed);
  }
  for (const auto& member : before.members) {
    if (value_at(after, member.key) != nullptr)
      continue;
    if (value_at(node, member.key) == nullptr)
      node.members.push_back(member);
    else // the change has emptied this section, and another has begun it anew
      revert_change(ensure_member(node, member.key, node_kind::map), member.value,
                    {.kind = node_kind::map, .at = {}, .text = {}, .items = {}, .members = {}});
  }
}

// NOLINTNEXTLINE(misc-no-recursion): the parser bounds the depth
bool is_same_value(const document_node& left, const document_node& right) {
  const auto is_in_right = [&right](const document_member& member) { // NOLINT(misc-no-recursion)
    const auto found = std::ranges::find(right.members, member.key, &document_member::key);
    return found != right.members.end() && is_same_value(member.value, found->value);
  };
  return left.kind == right.kind && left.text == right.text && left.members.size() == right.members.size() &&
         std::ranges::equal(left.items, right.items, is_same_value) && std::ranges::all_of(left.members, is_in_right);
}

std::optional<document_node> tree_of(const source& from) {
  fault_sink sink{from};
  auto root = parse_document(from, sink);
  return sink.has_any_error() ? std::nullopt : std::move(root);
}

std::string write_in_line(const document_node& value) {
  YAML::Emitter out;
  emit_node(out << YAML::Flow << YAML::BeginSeq, value);
  out << YAML::EndSeq;
  return std::string{base::trim_blanks({out.c_str() + 1, out.size() - 2})};
}

std::string write_document(const document_node& root) {
  YAML::Emitter out;
  emit_node(out, root);
  return std::string{out.c_str()} + "\n";
}

} // namespace cafnode::conf
