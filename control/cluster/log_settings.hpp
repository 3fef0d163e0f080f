#pragma once

#include "conf/node_config.hpp"
#include "runtime/consensus/group/participant.hpp"

namespace cafnode::control {

/// What a node's configuration says of its part in the log.
[[nodiscard]] inline consensus::participant_options participant_of(const conf::node_config& config, std::string cluster,
                                                                   std::uint64_t seed) {
  const auto& said = config.cluster;
  consensus::participant_options who{std::move(cluster), config.name, config.region, {said.voters}, {said.lease}, seed};
  if (said.log == conf::log_backend::etcd)
    who.limits.lease = said.etcd.lease;
  if (said.placement == conf::placement::metro)
    who.wanted.metro = said.metro.empty() ? config.region : said.metro;
  who.limits.patience = std::max<base::duration>(who.limits.patience, 2 * said.lease);
  if (said.seeds.find_first_of(", ") == std::string::npos) // with several seeds it asks, rather than waits to be asked
    who.founding_wait = std::chrono::seconds{7};
  return who;
}

} // namespace cafnode::control
