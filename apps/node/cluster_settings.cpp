#include "apps/node/cluster_settings.hpp"

#include "apps/etcd/etcd_access.hpp"
#include "apps/node/own_machine.hpp"
#include "conf/endpoint_url.hpp"
#include "conf/loopback.hpp"
#include "control/config/config_version.hpp"
#include "runtime/cluster/cluster_board.hpp"
#include "runtime/cluster/members/address.hpp"
#include "runtime/identity/key_files.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::node {

namespace {

bool is_local(const std::string& host) {
  return conf::is_loopback_address(host) || host == "localhost";
}

/// Each phase of a push asks, and decoding a key takes milliseconds. The file is read each time, but the same bytes are
/// decoded only once.
base::result<identity::node_name, std::string> name_in(const std::string& file) {
  thread_local std::string last_hash;
  thread_local identity::node_name last_name;
  const auto text = identity::read_secret_file(file);
  if (!text)
    return base::failure{text.fault().message + "; " + text.fault().hint};
  const auto hash = control::config_hash(text.value());
  if (hash == last_hash)
    return last_name;
  const auto own = identity::read_credential(text.value(), file);
  if (!own)
    return base::failure{own.fault().message + "; " + own.fault().hint};
  const auto name = identity::parse_node_name(own.value().shown.uris.empty() ? "" : own.value().shown.uris.front());
  if (!name)
    return base::failure{file + ": " + name.fault().message};
  last_name = name.value();
  last_hash = hash;
  return last_name;
}

std::optional<std::string> why_not_its_certificate(const conf::node_config& config) {
  const auto& file = config.cluster.identity;
  const auto name = name_in(file);
  if (!name)
    return name.fault();
  const auto called = config.name.empty() ? host_name() : config.name;
  if (name.value().node == called && name.value().region == config.region)
    return std::nullopt;
  return fmt::format(
      "{0} is the certificate of {1} in {2}, and this node is {3} in {4}: start it with --name {1} --region "
      "{2}, or give it a certificate of its own",
      file, name.value().node, name.value().region, called, config.region);
}

std::optional<std::string> why_not_insecure(const conf::cluster_config& where) {
  if (!where.identity.empty())
    return "--insecure-dev is for nodes without a certificate, and cluster.identity names one: leave one of them out";
  if (!is_local(where.address))
    return "--insecure-dev trusts everybody, so it listens on loopback only, not at " + where.address +
           ": `cafctl tls` makes certificates";
  return std::nullopt;
}

} // namespace

std::optional<std::string> why_no_cluster(const conf::node_config& config, bool is_insecure) {
  if (config.cluster.log == conf::log_backend::etcd) {
    if (const auto access = etcd_access_of(config.cluster.etcd, {}); !access)
      return access.fault();
    if (!is_insecure && config.cluster.identity.empty())
      return "`cluster.log: etcd` needs a cluster: give the node a certificate (--cluster-identity), or --insecure-dev "
             "for a trial on this machine";
  }
  if (is_insecure) {
    auto wrong = why_not_insecure(config.cluster);
    return wrong ? wrong : why_not_reached(config);
  }
  if (auto wrong = why_not_reached(config))
    return wrong;
  if (!config.cluster.identity.empty())
    return why_not_its_certificate(config);
  if (std::ranges::any_of(config.exchanges, conf::has_pool))
    return "a pool needs a cluster. To try it in the local trial, run `caf-node --region tokyo` without --config; then "
           "edit what `cafctl config show --cluster` prints, and push it with `cafctl config apply FILE --cluster`. "
           "For "
           "real hosts, even a single one, `cafctl cluster init` makes the certificate (--cluster-identity)";
  if (config.cluster.seeds.empty())
    return std::nullopt;
  return "to join a cluster it needs a certificate (--cluster-identity; `cafctl tls` makes them), or --insecure-dev "
         "for a trial on this machine";
}

std::optional<std::string> why_not_reached(const conf::node_config& config) {
  const auto& where = config.cluster;
  if (config.region == cluster::agent_root)
    return "node.region cannot be '" + config.region + "': a part of the supervision tree has that name";
  if (where.heartbeat_timeout.count() != 0 && where.heartbeat_timeout < 3 * where.heartbeat_interval)
    return fmt::format("cluster.heartbeat.timeout ({} ms) must be at least three times cluster.heartbeat.interval ({} "
                       "ms), or one late heartbeat counts as a failure",
                       where.heartbeat_timeout.count(), where.heartbeat_interval.count());
  if (!conf::is_address(where.address))
    return "cluster.address " + where.address +
           " is not an IP address of this machine: a host name belongs in cluster.advertise";
  const auto told = cluster::split_address(describe(config, {}, 0).address);
  if (!told)
    return "cluster.advertise: '" + where.advertise + "' is not HOST:PORT";
  if (told->host == "0.0.0.0" || told->host == "::")
    return told->host + " is every address of this machine: cluster.advertise has to say which one the others dial";
  for (const auto& seed : seeds_of(where)) {
    const auto there = cluster::split_address(seed);
    if (!there)
      return "cluster.seeds: '" + seed + "' is not HOST:PORT";
    if (where.advertise.empty() && is_local(where.address) && !is_local(there->host))
      return "the node at " + seed + " cannot reach this one at " + where.address +
             ": cluster.address has to be one that the others can dial";
  }
  return std::nullopt;
}

identity::identity_files identity_of(const conf::cluster_config& config) {
  const auto beside = config.identity.substr(0, config.identity.rfind('/') + 1) + "ca.crt";
  return {config.identity, config.authority.empty() ? beside : config.authority};
}

std::string cluster_name_of(const conf::cluster_config& config) {
  const auto name = name_in(config.identity);
  return name ? name.value().cluster : "(without certificates)";
}

std::vector<std::string> seeds_of(const conf::cluster_config& config) {
  return conf::split_address_list(config.seeds);
}

cluster::member describe(const conf::node_config& config, base::wall_time now, std::uint64_t life_id) {
  const auto& where = config.cluster;
  cluster::member self;
  self.node = config.name;
  self.region = config.region;
  self.address = where.advertise.empty() ? cluster::host_and_port{where.address, where.port}.text() : where.advertise;
  self.version = CAFNODE_VERSION;
  self.life = {static_cast<std::uint64_t>(base::to_unix_ms(now)), life_id};
  return self;
}

} // namespace cafnode::node
