#include "chaos/stage/own_cluster.hpp"

#include "runtime/identity/trial_cluster.hpp"

#include <fmt/format.h>

#include <unistd.h>

namespace cafnode::chaos {

namespace {

/// Runners at once have other addresses, so that the ports can always be the same.
shim_node behind_shim(std::size_t place) {
  const auto runner = ::getpid();
  return {fmt::format("127.{}.{}.{}", 1 + runner / 256 % 254, runner % 256, place + 1), 17'700, 17'799};
}

std::string front_of(std::size_t place) {
  return fmt::format("{}:{}", behind_shim(place).address, behind_shim(place).front);
}

} // namespace

base::result<std::unique_ptr<link_shim>, std::string> open_cluster(const world_plan& plan,
                                                                   const std::filesystem::path& folder) {
  std::vector<shim_node> nodes;
  std::vector<identity::node_name> names;
  for (const auto& each : plan.nodes) {
    nodes.push_back(behind_shim(nodes.size()));
    names.push_back({"chaos", std::string{region_names[each.region]}, each.name});
  }
  const auto now = std::chrono::floor<std::chrono::seconds>(std::chrono::system_clock::now());
  if (const auto made = identity::write_trial_cluster(folder, names, now); !made)
    return base::failure{made.fault().message + "; " + made.fault().hint};
  return link_shim::open(nodes, {node_regions(plan), plan.cluster->apart, plan.cluster->seed});
}

void put_behind_shim(conf::node_config& node, std::size_t place, const std::filesystem::path& folder) {
  auto& where = node.cluster;
  where.address = behind_shim(place).address;
  where.port = behind_shim(place).port;
  where.advertise = front_of(place);
  where.seeds = front_of(0) + "," + front_of(1);
  where.identity = folder / (node.name + ".pem");
}

} // namespace cafnode::chaos
