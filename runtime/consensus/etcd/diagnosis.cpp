#include "runtime/consensus/etcd/diagnosis.hpp"

#include <fmt/format.h>

#include <array>

namespace cafnode::consensus::etcd {

namespace {

constexpr std::string_view quota_advice =
    "etcd's quota is used up, so nothing can be written: run `etcdctl compact`, `etcdctl defrag --cluster` and "
    "`etcdctl alarm disarm`, and start etcd with --auto-compaction-retention=5m";

std::string describe_stranger(const peer& other, const std::string& policy) {
  if (other.said.policy == policy)
    return other.node +
           " has another log than this node: give all nodes the endpoints of the same etcd, and restart them";
  return fmt::format("{} wants {}, and this node {}: give all the same cluster.log and cluster.etcd.prefix", other.node,
                     other.said.policy, policy);
}

} // namespace

std::string remedy_for(const failure& why) {
  if (why.is == failure::kind::full)
    return std::string{quota_advice};
  constexpr std::array<std::pair<std::string_view, std::string_view>, 10> by_words{
      {{"permission denied", "the login works; give the user's role read and write access to the prefix"},
       {"user name is empty", "etcd has its users switched on: set cluster.etcd.username and cluster.etcd.password"},
       {"CommonName",
        "with users switched on, etcd's JSON gateway takes only a client certificate without a common name"},
       {"authentication failed", "check cluster.etcd.username and its password"},
       {"too many operations", "start etcd with --max-txn-ops=128 or more"},
       {"JSON gateway", "if etcd runs with --listen-client-http-urls, cluster.etcd.endpoints must name those URLs"},
       {"Protocol error", "etcd has ended TLS; it may want a client certificate: check that cluster.etcd.tls has one, "
                          "that it has not expired, and that etcd trusts its CA"},
       {"connection closed", "check `etcdctl endpoint health`; with --client-cert-auth, etcd's own certificate needs "
                             "the usage clientAuth too"},
       {"has expired", "renew etcd's own certificate, or its CA"},
       {"certificate",
        "check the files of cluster.etcd.tls, and the CA that etcd trusts; a node reads them again by itself"}}};
  for (const auto& [words, remedy] : by_words)
    if (why.says(words))
      return std::string{remedy};
  if (why.is == failure::kind::denied)
    return "check cluster.etcd.username, its password, and that its role may read and write the prefix";
  return "check `etcdctl endpoint health`, cluster.etcd.endpoints and cluster.etcd.tls; with "
         "--listen-client-http-urls, the endpoints are those URLs";
}

const peer* diagnosis::awaited_restore() const {
  return shared.has_known_master ? nullptr : peers.first_in(peer_state::other_backup);
}

std::string diagnosis::obstacle() const {
  const auto& prefix = shared.keys.begin;
  switch (mirror.state()) {
  case mirror_state::other_cluster:
    return fmt::format(
        "the prefix {} in etcd belongs to another cluster than {}: give this one its own cluster.etcd.prefix", prefix,
        shared.who.cluster);
  case mirror_state::newer_format:
    return fmt::format("the log below {} in etcd was written by a later version of caf-node: run that version", prefix);
  case mirror_state::damaged:
    return fmt::format("the keys below {} in etcd are not those that a master wrote. A running master restores them; "
                       "without one, `cafctl log recover` says how to go on",
                       prefix);
  case mirror_state::rolled_back:
    return fmt::format("etcd has lost a part of the log below {}: it was restored, or keys were removed. This node has "
                       "it up to revision {}; `cafctl log recover` says how to write that back",
                       prefix, mirror.top().at.index);
  default:
    break;
  }
  if (const auto* witness = peers.witness_of_loss(mirror.top().name))
    return fmt::format("{0} has seen etcd lose a part of the log: run `cafctl log recover` on {0}", witness->node);
  if (const auto* restored = awaited_restore())
    return fmt::format("{0} has a restored backup of another log than the one below {1} in etcd. To run the backup, "
                       "stop all nodes, {0} last, and empty that prefix; to run what etcd has, stop {0}",
                       restored->node, prefix);
  const auto* other = peers.stranger(mirror.top().name);
  return other != nullptr && other->said.has_leader ? describe_stranger(*other, peers.policy()) : std::string{};
}

std::string diagnosis::trouble() const {
  if (auto why = obstacle(); !why.empty())
    return why;
  if (shared.is_full)
    return std::string{quota_advice};
  if (shared.is_denied())
    return outage();
  if (shared.last_failure && mirror.state() == mirror_state::unread)
    return "etcd has not answered since this node started: `cafctl doctor` tries each of cluster.etcd.endpoints";
  if (const auto* other = peers.stranger(mirror.top().name))
    return describe_stranger(*other, peers.policy());
  if (const auto* other = peers.first_in(peer_state::denied))
    return fmt::format("etcd refuses {0}, so it cannot take over: see `cafctl status` on {0}", other->node);
  if (const auto* other = peers.first_in(peer_state::other_backup))
    return fmt::format("{0} has a backup of another log, and takes no requests: see `cafctl status` on {0}",
                       other->node);
  if (shared.operations_max < transaction::operations_max)
    return "etcd has refused a batch for its length, which cost an election: start etcd with --max-txn-ops=128 or more";
  if (mirror.lacks_compaction())
    return "etcd does not compact its history, and will reach its quota: start it with --auto-compaction-retention=5m";
  return {};
}

std::string diagnosis::outage() const {
  const auto& why = shared.last_failure;
  if (!why)
    return {};
  return fmt::format("etcd {}: {}; {}", why->is == failure::kind::denied ? "refuses this node" : "does not answer",
                     why->text, remedy_for(*why));
}

std::string diagnosis::recovery() const {
  const auto& node = shared.who.node;
  const auto source =
      mirror.is_following() ? std::string{"the log goes on as etcd has it, which is right after a restore of etcd"}
      : mirror.has_log()
          ? fmt::format("{} writes its copy of the log, up to revision {}, into etcd; ask the node with the latest one",
                        node, mirror.top().at.index)
          : std::string{"the log goes on with the keys as they are in etcd; a node that has run since before has a "
                        "better copy"};
  return source +
         ". What was committed after that is lost, though it was acknowledged. All orders of pools are given up: "
         "cancelled where they rest, and not placed again. Protective stops stay";
}

} // namespace cafnode::consensus::etcd
