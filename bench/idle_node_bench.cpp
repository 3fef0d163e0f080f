#include "bench/idle_node_bench.hpp"

#include "bench/cluster_bed.hpp"
#include "bench/contest.hpp"
#include "bench/pool_bed.hpp"
#include "bench/thread_usage.hpp"
#include "runtime/cluster/beats/beat_thread.hpp"

#include <fmt/format.h>

#include <map>
#include <thread>
#include <unistd.h>

namespace cafnode::bench {

namespace {

constexpr std::size_t idle_nodes = 3;
constexpr std::chrono::seconds idle_settling{3};
constexpr std::chrono::seconds idle_watched{10};

using usage_by_thread = std::map<std::string, thread_usage>;

std::vector<std::unique_ptr<cluster::beat_thread>> start_bare_detectors() {
  std::vector<std::unique_ptr<cluster::beat_thread>> detectors;
  std::vector<std::uint16_t> ports;
  while (detectors.size() < idle_nodes) {
    auto made =
        cluster::make_beat_thread({"127.0.0.1", ports.emplace_back(free_port()), detectors.size() + 1, [](auto&) {}});
    require(made.has_value(), made ? "" : made.fault());
    detectors.push_back(std::move(made).value());
  }
  for (std::size_t own = 0; own < idle_nodes; ++own)
    for (std::size_t other = 0; other < idle_nodes; ++other)
      if (other != own)
        detectors[own]->begin({other + 1, other + 1, fmt::format("127.0.0.1:{}", ports[other]), {}});
  return detectors;
}

/// Adds the process's totals, times `factor`. Threads of the same name are summed.
void add_usage(usage_by_thread& sums, pid_t process, double factor) {
  for (const auto& thread : read_thread_usage(process)) {
    sums[thread.name].seconds += factor * thread.seconds;
    sums[thread.name].wake_ups += factor * thread.wake_ups;
  }
}

figures idle_figures(const usage_by_thread& rates) {
  thread_usage total;
  for (const auto& [name, rate] : rates) {
    total.seconds += rate.seconds;
    total.wake_ups += rate.wake_ups;
  }
  return {{"cpu_percent", 100 * total.seconds}, {"wake_ups_per_second", total.wake_ups}};
}

} // namespace

bench_case idle_node_case(const std::string& folder) {
  chaos::script_stage stage;
  stage.nodes = idle_nodes;
  stage.pool.emplace().rebalance = false;
  pool_bed bed{stage, folder};
  const auto detectors = start_bare_detectors();
  bed.rest(idle_settling);

  usage_by_thread nodes, bare; // for one node and one second
  const auto sample = [&](double sign) {
    const auto factor = sign / static_cast<double>(idle_nodes * idle_watched.count());
    for (std::size_t place = 0; place < idle_nodes; ++place)
      add_usage(nodes, bed.stage().launcher().node_program(place).id(), factor);
    add_usage(bare, ::getpid(), factor);
  };
  sample(-1);
  std::this_thread::sleep_for(idle_watched);
  sample(1);
  std::erase_if(bare,
                [](const auto& thread) { return thread.first != "heartbeats" && thread.first != "beat-dispatch"; });
  require(bare["heartbeats"].wake_ups > 0.8 * nodes["heartbeats"].wake_ups,
          "the peer beats more slowly than the nodes");

  bench_case done{"idle_node",
                  idle_figures(nodes),
                  {{"beats", idle_figures(bare)}},
                  {{"cpu_percent", "cpu"}, {"wake_ups_per_second", "wake_ups"}},
                  {{"beats", "cpu", 1.5}}};
  for (const auto& [name, rate] : nodes)
    if (rate.wake_ups >= 1) {
      done.ours.emplace_back(name + "_percent", 100 * rate.seconds);
      done.ours.emplace_back(name + "_wake_ups", rate.wake_ups);
    }
  return done;
}

} // namespace cafnode::bench
