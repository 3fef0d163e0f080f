#include "conf/egress_decoder.hpp"

#include "conf/egress_keys.hpp"
#include "conf/egress_source.hpp"
#include "conf/field.hpp"
#include "conf/proxy_check.hpp"
#include "conf/proxy_ids.hpp"
#include "conf/proxy_spelling.hpp"
#include "conf/scalar.hpp"
#include "conf/section_merge.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

namespace cafnode::conf {

namespace {

/// As generated files have them: `"password": null`, `"username": ""`.
document_node without_empty_values(document_node entry) {
  std::erase_if(entry.members, [](const document_member& each) {
    const bool is_empty =
        each.value.kind == node_kind::null || (each.value.kind == node_kind::scalar && each.value.text.empty());
    return is_empty && each.key.find_first_not_of("abcdefghijklmnopqrstuvwxyz_") == std::string::npos;
  });
  return entry;
}

/// A word that is like no key, and has no value or is long, may be a piece of a password.
void note_unknown_key(scope in, const document_member& member, const std::string& path, fault_sink& sink) {
  constexpr std::size_t name_max = 40;
  std::vector<std::string_view> names;
  for (const auto& each : schema())
    if (each.in == in)
      names.push_back(each.path);
  if (in == scope::proxy)
    names.emplace_back("url");
  const auto name = key_part(member.key);
  const auto meant = nearest(name, names);
  if (meant.empty() && (name.size() > name_max || member.value.kind == node_kind::null))
    sink.add(fault_code::unknown_key, member.at, path, "unknown key in " + path,
             "put a value that has a comma in quotes");
  else if (name == meant && name.size() < member.key.size())
    sink.add(fault_code::unknown_key, member.at, fmt::format("{}.{}", path, name),
             fmt::format("the key '{}' in {} runs into its value", name, path),
             "write ':' and a space between a key and its value");
  else
    sink.add(fault_code::unknown_key, member.at, fmt::format("{}.{}", path, name),
             fmt::format("unknown key '{}' in {}", printable(name), path),
             meant.empty() ? "docs/reference/configuration.md lists the keys"
                           : fmt::format("did you mean '{}'?", meant));
}

/// Of a group's defaults, those that a proxy of this type can use.
proxy_config defaults_for(const proxy_group_config& group, const std::vector<document_member>& members) {
  auto proxy = group.defaults;
  for (const auto& each : members)
    if (const auto type = each.key == "type" ? find_word(each.value.text, words_of(proxy.type)) : std::nullopt)
      proxy.type = static_cast<proxy_type>(*type);
  if (proxy.type != proxy_type::https)
    proxy.ca_file.clear();
  if (proxy.type == proxy_type::direct) {
    proxy.username = {};
    proxy.password = {};
    proxy.listed_password.reset();
  }
  return proxy;
}

} // namespace

void egress_decoder::read_proxies(const document_node& list) {
  if (!is_list(list, std::string{proxies_path}, rules_->listed_for != nullptr ? listed_proxies_max : proxies_max))
    return;
  constexpr std::size_t warnings_max = 10; // more faults than the sink holds would be an error
  auto& proxies = into_->config.egress.proxies;
  std::map<std::string, std::string> identities; // by id, or by itself
  for (const auto& each : proxies)               // `egress.proxies:` may stand beside `egress: {proxies: }`
    identities.emplace(each.id, proxy_identity(each));
  std::size_t repeats = 0;
  for (std::size_t i = 0; i < list.items.size() && !sink_->full(); ++i) {
    const auto& entry = list.items[i];
    const auto path = entry_path(entry, proxies_path, i);
    auto proxy = read_proxy(entry, path);
    const auto identity = proxy_identity(proxy);
    const auto [known, is_new] = identities.emplace(proxy.id.empty() ? identity : proxy.id, identity);
    if (is_new)
      proxies.push_back(std::move(proxy));
    else if (known->second != identity)
      sink_->add(fault_code::not_unique, entry.at, path, fmt::format("a second proxy has the id '{}'", proxy.id),
                 "ids are unique in the node");
    else if (!sink_->has_any_error() && ++repeats <= warnings_max)
      sink_->add(fault_code::not_unique, entry.at, path, path + " repeats an earlier proxy, and is left out", {},
                 severity::warning);
  }
  generate_proxy_ids(proxies);
}

void egress_decoder::read_groups(const document_node& list) {
  if (!is_list(list, std::string{proxy_groups_path}, proxy_groups_max))
    return;
  std::set<std::string> names;
  for (const auto& each : into_->config.egress.groups)
    names.insert(each.name);
  for (std::size_t i = 0; i < list.items.size() && !sink_->full(); ++i) {
    const auto& entry = list.items[i];
    const auto path = entry_path(entry, proxy_groups_path, i);
    if (entry.kind != node_kind::map) {
      sink_->add(fault_code::wrong_type, entry.at, path, path + " must be a map of keys",
                 "write {name: NAME, file: FILE}");
      continue;
    }
    auto& group = into_->config.egress.groups.emplace_back();
    for (const auto& member :
         proxy_group_members(rules_->is_own_file ? entry : without_empty_values(entry), path, *sink_))
      read_member(scope::proxy_group, scopes_of(group), member, path);
    if (group.name.empty()) {
      note({{fault_code::missing_key, "name", "is missing", "expected 1 to 32 of a-z, 0-9 and -"}}, path, entry.at);
    } else {
      group.defaults.group = group.name;
      if (!names.insert(group.name).second)
        sink_->add(fault_code::not_unique, entry.at, path, fmt::format("a second group is called '{}'", group.name),
                   "a group has one list");
    }
    note(check_proxy_group(group), path, entry.at);
  }
}

proxy_config egress_decoder::read_proxy(const document_node& entry, const std::string& path) {
  if (entry.kind != node_kind::map && entry.kind != node_kind::scalar) {
    sink_->add(fault_code::wrong_type, entry.at, path, path + " must be a map of keys, or a URL");
    return {};
  }
  const auto* group = rules_->listed_for;
  const auto members = proxy_members(rules_->is_own_file ? entry : without_empty_values(entry), path, *sink_);
  auto proxy = group != nullptr ? defaults_for(*group, members) : proxy_config{};
  for (const auto& member : members)
    read_member(scope::proxy, scopes_of(proxy), member, path);
  if (group != nullptr) {
    proxy.group = group->name;
    if (!proxy.id.empty() && !proxy.id.starts_with(group->name + "-")) // a list knows nothing of the other ids
      proxy.id.insert(0, group->name + "-");
  } else if (!where_->contains(path + ".type")) {
    note({{fault_code::missing_key, "type", "is missing",
           "write socks5, http, https or direct, or a url that begins so"}},
         path, entry.at);
  }
  if (!sink_->has(path + ".type"))
    note(check_proxy(proxy), path, entry.at);
  return proxy;
}

/// A list whose lines are all commented out is empty.
bool egress_decoder::is_list(const document_node& list, const std::string& path, std::size_t most) {
  if (list.kind == node_kind::scalar || list.kind == node_kind::map)
    sink_->add(fault_code::wrong_type, list.at, path, path + " must be a list", "begin each entry with '- '");
  else if (list.items.size() > most)
    sink_->add(fault_code::out_of_range, list.at, path, fmt::format("{} has more than {} entries", path, most));
  return list.kind == node_kind::list && list.items.size() <= most;
}

/// By the entry's name, or by its place where the name is missing, taken or no plain word.
std::string egress_decoder::entry_path(const document_node& entry, std::string_view list, std::size_t index) {
  const auto* id = member_of(entry, "id");
  const auto* name = id != nullptr ? id : member_of(entry, "name");
  auto word = name == nullptr ? std::string{} : normalize_name(name->text);
  auto path = fmt::format("{}.{}", list, name != nullptr && list == proxies_path ? name->text : word);
  std::ranges::replace_if(
      word, [](char c) { return c == '_' || c == '.'; }, '-');
  if (!is_name(word) || where_->contains(path))
    path = fmt::format("{}[{}]", list, index);
  (*where_)[path] = entry.at;
  return path;
}

void egress_decoder::read_member(scope in, const scopes& objects, const document_member& member,
                                 const std::string& path) {
  const auto all = schema();
  const auto found =
      std::ranges::find_if(all, [&](const key& each) { return each.in == in && each.path == member.key; });
  if (found == all.end())
    return note_unknown_key(in, member, path, *sink_);
  const auto below = fmt::format("{}.{}", path, member.key);
  (*where_)[below] = member.value.at;
  into_->origins[below] = origin::file;
  const bool is_login = member.key == "username" || member.key == "password";
  if (member.value.kind == node_kind::broken)
    sink_->mark_broken(below);
  // Whoever supplies a list must not make the node send one of its secrets to a host of their choice.
  else if (is_login && member.value.kind == node_kind::map && rules_->listed_for != nullptr)
    sink_->add(fault_code::insecure, member.value.at, below, below + " is a reference, which a list may not have",
               "write the reference in the group");
  else if (member.key == "password" && member.value.kind == node_kind::scalar && !rules_->is_own_file)
    read_password(*objects.proxy, member.value, below);
  else
    read_field(*found, found->at(objects), member.value, below, *sink_);
}

void egress_decoder::read_password(proxy_config& proxy, const document_node& value, const std::string& path) {
  if (!rules_->why_not_private.empty())
    return sink_->add(fault_code::secret_literal, value.at, path, path + " is written in a file that is not private",
                      rules_->why_not_private);
  proxy.password = {};
  proxy.listed_password = std::make_shared<const base::secret>(value.text);
}

void egress_decoder::note(const std::vector<control_fault>& faults, const std::string& path, position entry) {
  for (const auto& each : faults) {
    const auto below = fmt::format("{}.{}", path, each.path);
    const auto found = where_->find(below);
    if (!sink_->has(below))
      sink_->add(each.code, found == where_->end() ? entry : found->second, below,
                 fmt::format("{} {}", below, each.message), each.hint);
  }
}

} // namespace cafnode::conf
