#include "apps/ctl/actor_lookup.hpp"

#include "apps/ctl/all_nodes.hpp"
#include "apps/ctl/views.hpp"
#include "control/generated/received.hpp"
#include "runtime/base/actor_names.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <span>

namespace cafnode::ctl {

namespace {

constexpr std::string_view pool_connections_prefix = "cluster/pools/sessions/";
constexpr std::size_t actors_listed_max = 4;

struct actor_search {
  std::vector<std::pair<known_node, std::string>> matches; // with the path
  std::string nearest;
  std::vector<std::string> silent_nodes;
};

client client_for(options chosen, const known_node& node) {
  if (!node.is_self)
    chosen.where.relay = node.name;
  return client{chosen.where, chosen.timeout};
}

actor_search search_cluster(const options& chosen, std::string name) {
  name.erase(0, name.find_first_not_of('/'));
  name.erase(name.find_last_not_of('/') + 1);
  actor_search found;
  std::vector<std::string> all_paths;
  for (const auto& node : nodes_of_cluster(chosen)) {
    std::vector<std::string> paths;
    if (node.is_self || node.state == "up" || node.state == "draining")
      if (const response<api::tree_page> tree = client_for(chosen, node).get_pages("/api/v1/tree", '?', "rows"))
        for (const auto row : tree.body().rows())
          paths.push_back(text_of(row.path()));
    if (paths.empty() && node.state != "left")
      found.silent_nodes.push_back(node.name);
    for (auto& path : base::resolve_actor_name(name, paths).matches)
      found.matches.emplace_back(node, std::move(path));
    all_paths.insert(all_paths.end(), paths.begin(), paths.end());
  }
  found.nearest = base::resolve_actor_name(name, all_paths).nearest;
  return found;
}

ctl_fault with_findings(ctl_fault fault, const actor_search& found) {
  std::vector<std::string> names;
  for (const auto& [node, path] : std::span{found.matches}.first(std::min(found.matches.size(), actors_listed_max)))
    names.push_back(node.name + ":" + path);
  if (!names.empty())
    fault.hint = fmt::format("name its node, as in {}", fmt::join(names, " or "));
  else if (!found.silent_nodes.empty())
    fault.hint = fmt::format("it may be on a node that cannot be asked: {}", fmt::join(found.silent_nodes, ", "));
  else if (!found.nearest.empty())
    fault.hint = fmt::format("did you mean '{}'?", found.nearest);
  return fault;
}

} // namespace

actor_answer ask_about_actor(const options& chosen, const std::string& name, const actor_request& request) {
  auto reply = request(client{chosen.where, chosen.timeout}, name);
  if (reply || reply.fault().code != exit_code::not_found)
    return {std::move(reply)};
  const auto found = search_cluster(chosen, name);
  if (found.matches.size() != 1 || !found.matches.front().second.starts_with(pool_connections_prefix))
    return {base::failure{with_findings(reply.fault(), found)}};
  const auto& [node, path] = found.matches.front();
  return {request(client_for(chosen, node), path), node.is_self ? "" : node.name};
}

options at_named_node(options chosen, std::string& name) {
  if (const auto colon = name.find(':'); colon != 0 && colon < name.find('/')) {
    chosen.where.relay = name.substr(0, colon);
    name.erase(0, colon + 1);
  }
  return chosen;
}

} // namespace cafnode::ctl
