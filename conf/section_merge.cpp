#include "conf/section_merge.hpp"

#include "conf/scalar.hpp"

#include <algorithm>

namespace cafnode::conf {

namespace {

std::string name_of_entry(const document_node& entry) {
  if (const auto* id = member_of(entry, "id"))
    return normalize_name(id->text);
  const auto* name = member_of(entry, "name");
  return name == nullptr ? std::string{} : normalize_name(name->text);
}

void merge_entries(document_node& base, const document_node& section) {
  for (const auto& entry : section.items) {
    const auto name = name_of_entry(entry);
    const auto known = std::ranges::find(base.items, name, name_of_entry);
    if (name.empty() || known == base.items.end())
      base.items.push_back(entry);
    else
      merge_section(*known, entry);
  }
}

} // namespace

const document_node* member_of(const document_node& map, std::string_view key) noexcept {
  const auto found = std::ranges::find(map.members, key, &document_member::key);
  return found == map.members.end() ? nullptr : &found->value;
}

void merge_section(document_node& base, const document_node& section) {
  for (const auto& member : section.members) {
    const auto known = std::ranges::find(base.members, member.key, &document_member::key);
    const bool is_reference = member.key.ends_with("client_id") || member.key.ends_with("client_secret") ||
                              member.key.ends_with("passphrase") || member.key == "username" ||
                              member.key == "password";
    const bool is_map = member.value.kind == node_kind::map && !is_reference;
    const bool has_entries = member.key == "exchanges" || member.key == "connections" ||
                             member.key.ends_with("proxies") || member.key.ends_with("groups");
    // The reader takes the later of two spellings: `url: wss://host` and then `url: {ca_file: ...}`.
    if (known == base.members.end() || (is_map && known->value.kind == node_kind::scalar))
      base.members.push_back(member);
    else if (is_map && known->value.kind == node_kind::map)
      merge_section(known->value, member.value);
    else if (has_entries && known->value.kind == node_kind::list && member.value.kind == node_kind::list)
      merge_entries(known->value, member.value);
    else if (member.value.kind != node_kind::null)
      *known = member;
  }
}

} // namespace cafnode::conf
