#include "control/rollout/member_checks.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::control::rollout {

member_findings check_members(const conf::cluster_document& document, std::span<const member> members,
                              const std::string& file) {
  member_findings found;
  const auto warn_of_unknown = [&](const std::vector<std::string>& names, const std::string& path,
                                   std::string member::*field) {
    for (const auto& name : names)
      if (std::ranges::count(members, name, field) == 0) {
        auto& warning = found.warnings.emplace_back();
        warning.severity = conf::severity::warning;
        warning.file = file;
        warning.path = path;
        warning.message = fmt::format("{}: {} matches no node of the cluster", path, name);
        warning.hint = "it holds for one that joins later; cafctl node ls shows the names";
      }
  };
  warn_of_unknown(document.regions(), "regions", &member::region);
  warn_of_unknown(document.nodes(), "nodes", &member::name);
  const auto common = document.resolve({});
  for (const auto& exchange : common.config.exchanges)
    for (const auto& entry : exchange.connections) {
      const auto& regions = entry.pool.regions;
      warn_of_unknown(regions, entry.name + ".pool.regions", &member::region);
      const auto eligible = static_cast<std::size_t>(std::ranges::count_if(members, [&regions](const member& each) {
        return regions.empty() || std::ranges::count(regions, each.region) != 0;
      }));
      // Connections that run would stay where they are, and look healthy until one of them is lost.
      if (entry.is_pool && eligible == 0)
        found.obstacle = fmt::format("no node is in a region of the pool {}", entry.name);
      else if (entry.is_pool && entry.count > eligible * entry.pool.node_max)
        found.obstacle =
            fmt::format("the pool {} has {} connections, and its {} nodes may carry {} each (pool.node_max)",
                        entry.name, entry.count, eligible, entry.pool.node_max);
    }
  return found;
}

} // namespace cafnode::control::rollout
