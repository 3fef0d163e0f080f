#include "apps/ctl/setup/examined_host.hpp"
#include "apps/etcd/etcd_access.hpp"
#include "runtime/consensus/etcd/diagnosis.hpp"
#include "runtime/identity/credential.hpp"
#include "runtime/identity/node_name.hpp"

#include <fmt/format.h>

#include <future>

namespace cafnode::setup {

namespace {

namespace etcd = consensus::etcd;

/// Empty: the node has no certificate, or the check of certificates reports it.
std::string cluster_name_in(const std::string& identity_file) {
  const auto own = identity::load_credential(identity_file);
  if (!own || own.value().shown.uris.empty())
    return {};
  const auto name = identity::parse_node_name(own.value().shown.uris.front());
  return name ? name.value().cluster : "";
}

/// Takes the way of a write through etcd's log, but changes nothing. The put is never run; a full etcd refuses it
/// all the same.
etcd::outcome read_head_at(etcd::client& member, const etcd::key_layout& keys, base::duration timeout) {
  const auto answer = std::make_shared<std::promise<etcd::outcome>>();
  member.transact({{},
                   {keys.barrier(), {etcd::operation::kind::get, keys.head}},
                   {{etcd::operation::kind::put, keys.barrier().key}}},
                  timeout, [answer](etcd::outcome said) { answer->set_value(std::move(said)); });
  return answer->get_future().get();
}

bool refuses_long_batches(etcd::client& member, const etcd::key_layout& keys, base::duration timeout) {
  const auto answer = std::make_shared<std::promise<bool>>();
  const etcd::operation read{etcd::operation::kind::get, keys.absent};
  member.transact({{}, std::vector(etcd::transaction::operations_max, read)}, timeout,
                  [answer](const etcd::outcome& said) { answer->set_value(!said && said.fault().is_too_long()); });
  return answer->get_future().get();
}

finding check_member(const examined_host& host, node::etcd_access access, const std::string& cluster_name) {
  const etcd::key_layout keys{access.prefix};
  const auto member = cluster::etcd_gateway::make_client(std::move(access.client));
  const auto url = member->endpoint();
  auto said = read_head_at(*member, keys, host.timeout); // with the dial and the login
  const auto began = base::clock::now();
  if (said)
    said = read_head_at(*member, keys, host.timeout);
  const auto took = std::chrono::ceil<std::chrono::milliseconds>(base::clock::now() - began);
  if (!said)
    return {"log", verdict::fail, "etcd at " + url + ": " + said.fault().text, etcd::remedy_for(said.fault())};
  const auto* stored = said.value().find(keys.head);
  if (const auto top = etcd::read_head(stored != nullptr ? stored->value : "");
      top && !cluster_name.empty() && top->cluster != cluster_name)
    return {"log", verdict::fail, "the prefix " + access.prefix + " in etcd belongs to another cluster",
            "give this one its own cluster.etcd.prefix"};
  const auto lease = host.config.cluster.etcd.lease;
  const auto text = fmt::format(
      "etcd at {} commits in {} ms, and has {} below {}; a takeover costs {} ms once the master is missed", url,
      took.count(), stored != nullptr ? "the log" : "no log yet", access.prefix, (lease + 2 * took).count());
  const bool ran_elsewhere = node::why_bound_to_prefix(host.state_folder, access.prefix).has_value();
  if (stored == nullptr && node::why_bound_to_etcd(host.state_folder) && !ran_elsewhere)
    return {"log", verdict::warn, text + "; but this node has run on it before",
            "if the log was deleted, run `cafctl log recover` on a node that still runs, before you restart any"};
  if (refuses_long_batches(*member, keys, host.timeout))
    return {"log", verdict::warn, text + "; but it refuses a full batch", "start etcd with --max-txn-ops=128 or more"};
  if (3 * took > lease)
    return {"log", verdict::warn, text, "raise cluster.etcd.lease to three times a commit"};
  return {"log", verdict::ok, text};
}

} // namespace

findings check_log(const examined_host& host) {
  const auto& config = host.config.cluster;
  if (config.log != conf::log_backend::etcd) {
    if (const auto why = node::why_bound_to_etcd(host.state_folder))
      return {{"log", verdict::fail, *why, std::string{node::backend_change_advice}}};
    return {
        {"log", verdict::ok, fmt::format("embedded; a takeover costs about the lease of {} ms", config.lease.count())}};
  }
  const auto cluster_name = cluster_name_in(config.identity);
  const auto access = node::etcd_access_of(config.etcd, cluster_name);
  if (!access)
    return {{"log", verdict::fail, access.fault(), "correct that key"}};
  if (const auto why = node::why_bound_to_prefix(host.state_folder, access.value().prefix))
    return {{"log", verdict::fail, *why, "the node does not start until the two agree"}};
  std::vector<std::future<finding>> checks;
  for (const auto& each : access.value().client.endpoints) {
    auto one = access.value();
    one.client.endpoints = {each};
    checks.push_back(std::async(std::launch::async, check_member, std::cref(host), std::move(one), cluster_name));
  }
  findings found;
  for (auto& each : checks)
    found.push_back(each.get());
  return found;
}

} // namespace cafnode::setup
