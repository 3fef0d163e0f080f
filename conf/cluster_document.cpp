#include "conf/cluster_document.hpp"

#include "conf/decoder.hpp"
#include "conf/egress_check.hpp"
#include "conf/scalar.hpp"
#include "conf/section_merge.hpp"
#include "conf/supervisor_keys.hpp"
#include "conf/venue_profile.hpp"
#include "runtime/base/spelling.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>

namespace cafnode::conf {

namespace {

constexpr std::array<std::string_view, 2> section_groups{"regions", "nodes"};

void copy_value(const key& which, node_config& from, node_config& into) {
  std::visit(
      [source = which.at({&from, nullptr, nullptr})]<class Field>(Field target) {
        if constexpr (std::is_pointer_v<Field>)
          *target = *std::get<Field>(source);
        else if constexpr (std::is_same_v<Field, size_field>) // no key of the node is an endpoint
          *target.bytes = *std::get<Field>(source).bytes;
      },
      which.at({&into, nullptr, nullptr}));
}

void check_group(const document_node& group, std::string_view name, fault_sink& sink) {
  if (group.kind == node_kind::scalar || group.kind == node_kind::list)
    sink.add(fault_code::wrong_type, group.at, std::string{name}, fmt::format("{} must be a map of sections", name),
             fmt::format("write '{}: {{NAME: {{log: {{level: debug}}}}}}'", name));
  if (group.members.size() > cluster_sections_max)
    sink.add(fault_code::out_of_range, group.at, std::string{name},
             fmt::format("{} has more than {} sections", name, cluster_sections_max));
  std::set<std::string> seen;
  for (const auto& each : group.members) {
    const auto section = normalize_name(each.key);
    if (!is_name(section))
      sink.add(fault_code::bad_value, each.at, std::string{name},
               fmt::format("a section of {} has no valid name", name), "use 1 to 32 letters, digits and hyphens");
    else if (!seen.insert(section).second)
      sink.add(fault_code::not_unique, each.at, std::string{name}, fmt::format("{}.{} is there twice", name, section));
    else if (each.value.kind == node_kind::scalar || each.value.kind == node_kind::list)
      sink.add(fault_code::wrong_type, each.value.at, std::string{name},
               fmt::format("{}.{} must be a map of keys", name, section), "write its keys below it, indented");
  }
}

const document_node* find_section(const document_node& root, std::string_view group, const std::string& name) {
  if (const auto* sections = member_of(root, group); sections != nullptr && !name.empty())
    for (const auto& each : sections->members)
      if (normalize_name(each.key) == name)
        return &each.value;
  return nullptr;
}

template<class Entry>
const Entry* find_entry(const std::vector<Entry>& entries, const document_node& written) {
  const auto* name = member_of(written, "name");
  const auto found = std::ranges::find(entries, name == nullptr ? "" : normalize_name(name->text), &Entry::name);
  return found == entries.end() ? nullptr : &*found;
}

/// All nodes must offer the same pool, and divide the same rate limits. The way to the exchange may differ.
void check_pools(const document_node& section, const node_config& config, fault_sink& sink) {
  const auto refuse = [&sink](const document_member& member) {
    sink.add(fault_code::contradiction, member.at, {},
             fmt::format("'{}' concerns a pool, which is the same on every node", member.key),
             "set it outside the sections; pool.regions says where a pool runs");
  };
  const auto* exchanges = member_of(section, "exchanges");
  for (const auto& written : exchanges == nullptr ? std::span<const document_node>{} : exchanges->items) {
    const auto* exchange = find_entry(config.exchanges, written);
    if (exchange == nullptr || !has_pool(*exchange))
      continue;
    for (const auto& member : written.members) {
      const bool is_of_market = !market_of(*exchange).empty() && member.key.starts_with(word_of(exchange->venue));
      if (member.key.starts_with("rate") || is_of_market)
        refuse(member);
      for (const auto& entry : member.key == "connections" ? member.value.items : std::span<const document_node>{})
        if (const auto* connection = find_entry(exchange->connections, entry);
            connection != nullptr && connection->is_pool)
          for (const auto& key : entry.members)
            if (key.key != "name" && key.key != "egress" && !key.key.starts_with("auth"))
              refuse(key);
    }
  }
}

/// A host's own keys have no effect here, so what is wrong with them is no error either.
void set_host_keys_aside(loaded& read, const positions& where, fault_sink& sink) {
  node_config defaults;
  for (const auto& key : schema()) {
    const std::string path{key.path};
    if (key.in != scope::node || !is_host_key(path) || read.origins.erase(path) == 0)
      continue;
    sink.add(fault_code::contradiction, where.at(path), path, fmt::format("{} has no effect here", path),
             "it is a host's own, and comes from that node's file", severity::warning);
    copy_value(key, defaults, read.config);
  }
}

bool has_proxies(const egress_config& section) noexcept {
  return !section.proxies.empty() || !section.groups.empty();
}

/// A host may have the groups that a document lacks. Each node judges that when it reads what was composed for it.
void leave_groups_to_hosts(loaded& read) {
  if (!has_proxies(read.config.egress))
    std::erase_if(read.faults, is_about_group_use);
  for (auto& each : read.faults)
    if (is_about_group_use(each))
      each.severity = severity::warning;
}

/// The common part first, then each section of either document.
std::vector<cluster_target> targets_of(const cluster_document& one, const cluster_document& other) {
  std::set<std::pair<std::string, std::string>> all{{}};
  for (const auto* document : {&one, &other}) {
    for (const auto& region : document->regions())
      all.emplace("", region);
    for (const auto& node : document->nodes())
      all.emplace(node, "");
  }
  std::vector<cluster_target> targets;
  targets.reserve(all.size());
  for (const auto& [node, region] : all)
    targets.push_back({node, region});
  return targets;
}

std::string prefix_of(const cluster_target& target) {
  if (!target.node.empty())
    return "nodes." + target.node + ".";
  return target.region.empty() ? "" : "regions." + target.region + ".";
}

} // namespace

bool is_host_key(std::string_view path) noexcept {
  constexpr std::array<std::string_view, 16> heads{"node.",
                                                   "control.",
                                                   "gateway.address",
                                                   "gateway.port",
                                                   "gateway.advertise",
                                                   "gateway.tls.",
                                                   "cluster.identity",
                                                   "cluster.authority",
                                                   "cluster.address",
                                                   "cluster.port",
                                                   "cluster.advertise",
                                                   "cluster.seeds",
                                                   "cluster.preferred",
                                                   "cluster.log",
                                                   "cluster.etcd.",
                                                   "log.file"};
  return std::ranges::any_of(heads, [path](std::string_view head) { return path.starts_with(head); });
}

cluster_document::cluster_document(std::string name, std::string text) : source_{std::move(name), std::move(text)} {
  fault_sink sink{source_};
  root_ = parse_document(source_, sink);
  if (root_ && root_->kind == node_kind::map && member_of(*root_, "kind") == nullptr) {
    sink.add(fault_code::wrong_version, root_->at, "kind", "kind is missing", "write 'kind: Cluster'");
    root_->members.push_back({"kind", {}, {node_kind::scalar, {}, std::string{document_kind}, false, {}, {}}});
  }
  for (auto& member : root_ ? std::span{root_->members} : std::span<document_member>{}) {
    if (std::ranges::count(section_groups, member.key) != 0)
      check_group(member.value, member.key, sink);
    if (member.key != "kind" || base::equal_ignoring_case(member.value.text, document_kind))
      continue;
    has_cluster_kind_ = base::equal_ignoring_case(member.value.text, cluster_kind);
    if (!has_cluster_kind_)
      sink.add(fault_code::wrong_version, member.value.at, "kind", "kind must be Cluster", "write 'kind: Cluster'");
    member.value.text = document_kind;
  }
  syntax_faults_ = sink.take();
}

bool cluster_document::has_exchanges() const noexcept {
  return root_ && member_of(*root_, "exchanges") != nullptr;
}

std::vector<std::string> cluster_document::section_names(std::string_view group) const {
  std::vector<std::string> names;
  if (const auto* sections = root_ && !has_errors(syntax_faults_) ? member_of(*root_, group) : nullptr)
    for (const auto& each : sections->members)
      names.push_back(normalize_name(each.key));
  return names;
}

loaded cluster_document::resolve(const cluster_target& target) const {
  loaded read;
  read.faults = syntax_faults_;
  if (!root_)
    return read;
  auto merged = *root_;
  std::erase_if(merged.members, [](const auto& each) { return std::ranges::count(section_groups, each.key) != 0; });
  std::vector sections{find_section(*root_, "regions", target.region), find_section(*root_, "nodes", target.node)};
  std::erase(sections, nullptr);
  for (const auto* section : sections)
    merge_section(merged, *section);
  if (member_of(merged, "exchanges") != nullptr)
    read.origins.emplace("exchanges", origin::file);
  else
    merged.members.push_back({"exchanges", {}, {node_kind::list, {}, {}, false, {}, {}}});
  fault_sink sink{source_};
  const auto where = decode_document(merged, read, sink);
  set_host_keys_aside(read, where, sink);
  check_config(read.config, where, sink);
  for (const auto* section : sections)
    check_pools(*section, read.config, sink);
  std::ranges::move(sink.take(), std::back_inserter(read.faults));
  leave_groups_to_hosts(read);
  return read;
}

std::vector<fault> cluster_document::check() const {
  std::vector<fault> all;
  std::set<std::tuple<std::uint32_t, std::uint32_t, std::string>> seen;
  for (const auto& target : targets_of(*this, *this))
    for (auto& each : resolve(target).faults)
      if (all.size() <= fault_sink::faults_max && seen.emplace(each.line, each.column, each.message).second)
        all.push_back(std::move(each));
  std::ranges::stable_sort(all, {}, &fault::line);
  return all;
}

loaded cluster_document::compose(loaded host, const cluster_target& target) const {
  auto shared = resolve(target);
  for (const auto& key : schema())
    if (key.form == value_form::supervisor_map)
      merge_supervisor_rules(shared.config.supervisors, host.config.supervisors);
    else if (key.in == scope::node && shared.origins.contains(std::string{key.path}))
      copy_value(key, shared.config, host.config);
  if (shared.origins.contains("exchanges"))
    host.config.exchanges = std::move(shared.config.exchanges);
  if (has_proxies(shared.config.egress)) {
    host.config.egress.proxies = std::move(shared.config.egress.proxies);
    host.config.egress.groups = std::move(shared.config.egress.groups);
  }
  std::erase_if(host.faults, is_about_group_use);
  host.origins.merge(shared.origins);
  std::ranges::move(shared.faults, std::back_inserter(host.faults));
  return host;
}

std::vector<change> diff(const cluster_document& before, const cluster_document& after) {
  std::vector<change> all;
  std::set<std::string> common;
  // Without `exchanges` each node has those of its own file, so nothing is known to be removed.
  const bool leaves_exchanges = before.has_exchanges() && !after.has_exchanges();
  if (leaves_exchanges) {
    auto& whole = all.emplace_back();
    whole.path = "exchanges";
    whole.before = "those of the cluster's file";
    whole.after = "those of each node's own file";
    whole.effect = apply_effect::restart_child;
  }
  for (const auto& target : targets_of(before, after))
    for (auto& each : diff(before.resolve(target).config, after.resolve(target).config)) {
      if (leaves_exchanges && each.path.starts_with("exchanges."))
        continue;
      const auto prefix = prefix_of(target);
      if (prefix.empty())
        common.insert(format_change(each));
      else if (common.contains(format_change(each)))
        continue;
      each.path.insert(0, prefix);
      all.push_back(std::move(each));
    }
  return all;
}

std::optional<std::string> first_for_owner(const cluster_document& before, const cluster_document& after) {
  for (const auto& target : targets_of(before, after)) {
    const auto old = before.resolve(target);
    const auto wanted = after.resolve(target);
    if (const auto first = first_for_owner(old.config, wanted.config))
      return prefix_of(target) + first->path;
    // Even its default, once written, replaces what a host's file says.
    for (const auto& key : schema())
      if (const std::string path{key.path}; key.in == scope::node && key.pusher == pushed_by::owner &&
                                            old.origins.contains(path) != wanted.origins.contains(path))
        return prefix_of(target) + path;
  }
  return std::nullopt;
}

} // namespace cafnode::conf
