#include "apps/node/own_machine.hpp"

#include "actors/egress/plan_maker.hpp"
#include "actors/pool/pool_offer.hpp"
#include "actors/session/depot.hpp"
#include "apps/node/file_plan.hpp"
#include "runtime/base/resource_limits.hpp"
#include "runtime/host/process_files.hpp"
#include "runtime/host/thread_rehearsal.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdio>
#include <sched.h>
#include <unistd.h>

namespace cafnode::node {

std::string host_name() {
  char name[256] = {};
  return ::gethostname(name, sizeof name - 1) == 0 && name[0] != '\0' ? name : "node";
}

long own_pid() noexcept {
  return ::getpid();
}

std::uint64_t seed_of(const conf::node_config& config, const base::clock_source& clock) {
  return config.seed != 0 ? config.seed
                          : static_cast<std::uint64_t>(clock.now().wall.time_since_epoch().count()) ^
                                (static_cast<std::uint64_t>(::getpid()) << 40U);
}

std::size_t io_threads_of(const conf::node_config& config) {
  if (config.io_threads != 0)
    return config.io_threads;
  return config.io_wait == conf::io_wait::spin ? 1 : base::usable_cores();
}

std::vector<unsigned> spin_cores_of(const conf::node_config& config) {
  cpu_set_t allowed{};
  ::sched_getaffinity(0, sizeof allowed, &allowed);
  std::vector<unsigned> cores;
  for (unsigned core = CPU_SETSIZE; core-- > 0 && cores.size() < io_threads_of(config);)
    if (CPU_ISSET(core, &allowed))
      cores.push_back(core);
  return cores;
}

bool has_threads(const conf::node_config& config, bool is_clustered) {
  constexpr std::size_t others =
      11; // the one aside, CAF's own, the log, control, the gateway, the history, and what libraries may start
  const auto rehearsed = host::rehearse_threads(io_threads_of(config) + others + (is_clustered ? 8 : 0));
  if (!rehearsed)
    std::fprintf(stderr,
                 "caf-node: %s: raise the limits of this process (ulimit -u, ulimit -v; TasksMax=, LimitNPROC= and "
                 "LimitAS= of its service)\n",
                 rehearsed.fault().c_str());
  return rehearsed.has_value();
}

namespace {

file_needs needs_of(const conf::node_config& config) {
  file_needs needs{io_threads_of(config), 0, !config.cluster.identity.empty()};
  for (const auto& exchange : config.exchanges)
    for (const auto& entry : exchange.connections)
      needs.connections += entry.count;
  return needs;
}

} // namespace

std::optional<std::string> why_no_spinning(const conf::node_config& config) {
  if (config.io_wait == conf::io_wait::spin && io_threads_of(config) >= base::usable_cores())
    return fmt::format(
        "node.io_wait: spin takes a core for each of {} I/O threads and leaves one free, but this process "
        "may use {}: lower node.io_threads, or write `block`",
        io_threads_of(config), base::usable_cores());
  return std::nullopt;
}

std::optional<std::string> what_connections_lack(const conf::node_config& config) {
  if (auto why = why_no_spinning(config))
    return why;
  auto lacks = session::depot::why_not(session::wanted_of(config));
  return lacks ? lacks : egress::why_not(config);
}

std::optional<std::string> what_lacks(const conf::node_config& config) {
  if (auto lacks = what_connections_lack(config))
    return lacks;
  if (const auto pools = pool::offers_of(config); !pools)
    return pools.fault();
  const auto needs = needs_of(config);
  const auto plan = plan_files(host::raise_file_limit(), needs);
  return plan.fits() ? std::nullopt : std::optional{explain(plan, needs)};
}

std::optional<std::size_t> share_files(const conf::node_config& config, bool is_clustered) {
  auto needs = needs_of(config);
  needs.is_clustered = is_clustered;
  const auto plan = plan_files(host::raise_file_limit(), needs);
  if (plan.fits())
    return plan.control_connections;
  std::fprintf(stderr, "caf-node: %s\n", explain(plan, needs).c_str());
  return std::nullopt;
}

} // namespace cafnode::node
