#include "conf/egress_source.hpp"

#include "conf/decoder.hpp"
#include "conf/egress_keys.hpp"
#include "conf/list_rows.hpp"
#include "conf/proxy_lines.hpp"
#include "conf/proxy_spelling.hpp"
#include "conf/scalar.hpp"
#include "conf/secret_source.hpp"
#include "conf/section_merge.hpp"
#include "runtime/base/spelling.hpp"
#include "runtime/base/volumes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <sys/stat.h>

namespace cafnode::conf {

namespace {

fault egress_file_fault(const std::string& file, fault_code code, std::string message, std::string hint) {
  fault out;
  out.code = code;
  out.file = file;
  out.message = std::move(message);
  out.hint = std::move(hint);
  return out;
}

/// Whoever can write the file says where logins go. `key` is what names it.
base::result<std::string, fault> read_proxy_file(const std::string& path, std::string_view key) {
  auto text = read_text_file(path);
  if (!text)
    return base::failure{
        egress_file_fault(path, text.fault().code, text.fault().message, fmt::format("check {}", key))};

  struct stat about {};

  if (::stat(path.c_str(), &about) != 0 || (base::mode_without_volume_group(path, about) & S_IWOTH) != 0)
    return base::failure{egress_file_fault(path, fault_code::insecure,
                                           "is writable by everybody, who could then redirect the logins",
                                           fmt::format("run 'chmod o-w {}'", path))};
  return text;
}

/// A node's configuration with nothing but the section that `root` holds in one of its three forms.
document_node as_node_document(document_node root) {
  const auto node_of = [at = root.at](node_kind kind, std::string_view text = {}) {
    return document_node{kind, at, std::string{text}, false, {}, {}};
  };
  const auto wrapped = [&node_of](const char* key, document_node value) {
    auto map = node_of(node_kind::map);
    map.members.push_back({key, value.at, std::move(value)});
    return map;
  };
  if (root.members.size() == 1 && root.members.front().key == "egress")
    root = document_node{root.members.front().value};
  auto whole = wrapped("egress", root.kind == node_kind::list ? wrapped("proxies", root) : root);
  whole.members.push_back({"apiVersion", {}, node_of(node_kind::scalar, api_version)});
  whole.members.push_back({"kind", {}, node_of(node_kind::scalar, document_kind)});
  whole.members.push_back({"exchanges", {}, node_of(node_kind::list)});
  return whole;
}

/// JSON as editors keep it has tabs and lines of `//` comments, which are no YAML. Every value keeps its position.
source as_plain_json(const source& from) {
  std::string text;
  for (std::uint32_t number = 1; number <= from.lines(); ++number)
    text.append(base::trim_blanks(from.line(number)).starts_with("//") ? "" : from.line(number)).append("\n");
  const auto first = base::trim_blanks(text).substr(0, 1);
  if ((first != "{" && first != "[") || from.text().size() > document_bytes_max)
    return from;
  std::ranges::replace(text, '\t', ' ');
  return {from.name(), std::move(text)};
}

proxy_list read_list(const source& from, const proxy_group_config& group, std::string why_not_private) {
  const proxy_rules rules{false, std::move(why_not_private), &group};
  if (is_line_list(from))
    return read_proxy_rows(from, nullptr, rules);
  const auto text = as_plain_json(from);
  fault_sink sink{text};
  const auto root = parse_document(text, sink, "write a list of proxies");
  if (!root || sink.has_any_error())
    return {{}, sink.take()};
  if (const auto* entries = entries_in(*root))
    return read_proxy_rows(text, entries, rules);
  return {{},
          {egress_file_fault(text.name(), fault_code::wrong_type, "it holds no list of proxies, or several",
                             "keep only the proxies, or write [] for none")}};
}

/// Whether an entry has a field that is neither a key nor a slip for one, as only a provider's list has.
bool has_foreign_field(const document_node& entry) {
  return std::ranges::any_of(entry.members, [keys = proxy_keys()](const document_member& member) {
    return member.value.kind != node_kind::null && nearest(key_part(member.key), keys).empty();
  });
}

loaded_egress with_proxies(egress_config section, proxy_list list) {
  section.proxies = std::move(list.proxies);
  section.groups.clear();
  return {std::move(section), std::move(list.faults)};
}

/// The settings of the text over those of `section`, and the lists of the text alone.
loaded_egress read_egress_file(const source& from, const egress_config& section) {
  const proxy_rules rules{false, why_not_private(section.file), nullptr};
  if (is_line_list(from)) {
    proxy_group_config group;
    group.name = default_egress;
    return with_proxies(section, read_list(from, group, rules.why_not_private));
  }
  const auto text = as_plain_json(from);
  fault_sink sink{text};
  loaded read;
  read.config.egress = with_proxies(section, {}).config;
  if (auto root = parse_document(text, sink, "write a list of proxies")) {
    const bool is_section = member_of(*root, "egress") != nullptr || member_of(*root, "proxies") != nullptr ||
                            member_of(*root, "groups") != nullptr;
    if (const auto* entries = is_section || sink.has_any_error() ? nullptr : entries_in(*root);
        entries != nullptr && std::ranges::any_of(entries->items, has_foreign_field))
      return with_proxies(section, read_proxy_rows(text, entries, rules));
    const auto where = decode_document(as_node_document(std::move(*root)), read, sink, rules);
    if (const auto file = where.find("egress.file"); file != where.end())
      sink.add(fault_code::contradiction, file->second, file->first, "this file cannot name another",
               "for a list of proxies in a file write 'groups: [{name: default, file: FILE}]'");
  }
  return {std::move(read.config.egress), sink.take()};
}

/// Puts the section's own entries before those of its file.
template<class Entry>
void join_entries(std::vector<Entry>& of_file, const std::vector<Entry>& own, std::string Entry::*name,
                  std::string_view list, std::size_t most, loaded_egress& into) {
  for (const auto& each : own)
    if (std::ranges::count(of_file, each.*name, name) != 0 && into.faults.size() < fault_sink::faults_max)
      into.faults.push_back(egress_file_fault(
          into.config.file, fault_code::not_unique,
          fmt::format("{}.{} is also in the node's configuration", list, each.*name), "keep one of the two"));
  of_file.insert(of_file.begin(), own.begin(), own.end());
  if (of_file.size() > most)
    into.faults.push_back(egress_file_fault(
        into.config.file, fault_code::out_of_range,
        fmt::format("{} has more than {} entries with those of the node's configuration", list, most), {}));
}

} // namespace

loaded_egress load_egress(const egress_config& section) {
  if (section.file.empty())
    return {section, {}};
  auto text = read_proxy_file(section.file, "egress.file or PROXY_CONFIG_FILE");
  if (!text)
    return {section, {text.fault()}};
  auto out = read_egress_file({section.file, std::move(text).value()}, section);
  out.config.file = section.file;
  join_entries(out.config.proxies, section.proxies, &proxy_config::id, proxies_path, proxies_max, out);
  join_entries(out.config.groups, section.groups, &proxy_group_config::name, proxy_groups_path, proxy_groups_max, out);
  return out;
}

proxy_list parse_proxy_list(std::string name, std::string text, const proxy_group_config& group) {
  return read_list({std::move(name), std::move(text)}, group, {});
}

proxy_list read_proxy_list(const proxy_group_config& group) {
  auto text = read_proxy_file(group.file, fmt::format("{}.{}.file", proxy_groups_path, group.name));
  if (!text)
    return {{}, {text.fault()}};
  return read_list({group.file, std::move(text).value()}, group, why_not_private(group.file));
}

bool has_default_group(const egress_config& section) noexcept {
  return !section.file.empty() || std::ranges::count(section.proxies, default_egress, &proxy_config::group) != 0 ||
         std::ranges::count(section.groups, default_egress, &proxy_group_config::name) != 0;
}

std::string egress_group(const egress_config& section, std::string_view of_exchange, std::string_view of_connection) {
  const auto named = of_connection.empty() ? of_exchange : of_connection;
  if (named.empty())
    return std::string{has_default_group(section) ? default_egress : ""};
  return std::string{named == no_egress ? "" : named};
}

const std::string& outgoing_address(const proxy_config& proxy) noexcept {
  if (!proxy.address.empty())
    return proxy.address;
  return proxy.type == proxy_type::direct ? proxy.source_address : proxy.host;
}

} // namespace cafnode::conf
