#include "chaos/remote/node_injector.hpp"

#include "chaos/plan/catalogue.hpp"
#include "chaos/script/layout.hpp"
#include "chaos/script/node_targets.hpp"
#include "chaos/stage/machine_time.hpp"
#include "control/config/chaos_versions.hpp"
#include "runtime/observe/timestamp.hpp"

#include <boost/json/value.hpp>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

namespace cafnode::chaos {

namespace {

/// A node that freezes or dies may do so before its answer has left.
bool may_be_done(const call_failure& why) {
  return why.may_be_done || why.status == 504;
}

std::int64_t micros(std::chrono::microseconds span) {
  return span.count();
}

/// Empty: the time is over.
std::string stays(std::string_view how, std::int64_t left_us) {
  return left_us <= 0 ? std::string{}
                      : fmt::format("{} until the fault's time is over, at {}", how,
                                    observe::to_rfc3339(machine_wall() + std::chrono::microseconds{left_us}));
}

/// The runner reaches these nodes through that agent, so it hears nothing of them until the agent is replaced.
void prepare_for_frozen_agent(remote_cluster& cluster, const std::vector<std::string>& unreached) {
  constexpr std::chrono::seconds replaced_within{15};
  cluster.prepare_outage(unreached, replaced_within);
  for (const auto& node : unreached)
    cluster.poller_of(node).expect_silence(cluster.now_us() + micros(replaced_within));
}

} // namespace

injected_fault node_injector::inject(const fault_order& order) {
  injected_fault done;
  const auto at = find_fault_kind(order.type)->at;
  if (at == aim::actor)
    strike_actors(order, done);
  else if (at == aim::link)
    cut(order, done);
  else if (order.type == "push_config")
    push_config(order, done);
  else
    for (const auto& node : in_order(cluster_.select(order.target)))
      strike_node(node, order, done);
  return done;
}

std::vector<std::string> node_injector::in_order(std::vector<std::string> nodes) const {
  std::erase_if(nodes, [this](const std::string& name) { return cluster_.lease_of(name) == nullptr; });
  if (!cluster_.is_launched())
    std::stable_partition(nodes.begin(), nodes.end(),
                          [this](const std::string& name) { return name != cluster_.entry_name(); });
  return nodes;
}

std::vector<std::string> node_injector::all_but_entry() const {
  std::vector<std::string> names;
  for (const auto& each : cluster_.snapshots())
    if (each.node.name != cluster_.entry_name())
      names.push_back(each.node.name);
  return names;
}

void node_injector::note_time(const std::string& node, const begun_fault& begun, injected_fault& done) const {
  done.at_us = cluster_.poller_of(node).to_stage_time(begun.at_us);
}

/// Each node that is meant is asked, since the actors of a pool may have moved a moment ago.
void node_injector::strike_actors(fault_order order, injected_fault& done) {
  const auto pattern = order.target;
  const auto [selector, rest] = split_target(pattern);
  order.target = rest.substr(rest.starts_with('/') ? 1 : 0);
  const bool lasts = find_fault_kind(order.type)->course != course_of::once;
  const bool first_only = cluster_.is_launched() && selector.empty();
  for (const auto& node : in_order(cluster_.select(selector))) {
    const auto known = cluster_.poller_of(node).snapshot();
    if (!cluster_.may_answer(node) || (first_only && !done.hits.empty()))
      continue;
    const auto* lease = cluster_.lease_of(node);
    const bool is_agent = order.target.ends_with("/agent");
    if (is_agent && order.type == "freeze_actor" && !cluster_.is_launched())
      prepare_for_frozen_agent(cluster_, node == cluster_.entry_name() ? all_but_entry() : std::vector{node});
    const auto begun = lease->begin(order);
    // An agent that ends or freezes takes a relayed answer along. Such a freeze ends with its time, or with the run.
    if (!begun && is_agent && may_be_done(begun.fault()) && (!lasts || order.type == "freeze_actor")) {
      done.hits.push_back(node + ":/cluster/agent");
      continue;
    }
    if (!begun) {
      if (begun.fault().status != 404 || done.refusal.empty())
        done.refusal = node + ": " + begun.fault().text;
      continue;
    }
    note_time(node, begun.value(), done);
    for (const auto& path : begun.value().hits)
      done.hits.push_back(known.members.empty() || first_only ? path : node + ":/" + path);
    if (lasts)
      done.undo.emplace_back([lease, id = begun.value().id] { return lease->hand().heal(id); });
  }
}

void node_injector::strike_node(const std::string& node, fault_order order, injected_fault& done) {
  order.target.clear();
  const auto* lease = cluster_.lease_of(node);
  if (cluster_.is_launched() ? !cluster_.may_answer(node) : cluster_.poller_of(node).snapshot().is_down) {
    done.refusal = node + " does not run now";
  } else if (order.type == "freeze_node" || order.type == "kill_node") {
    stop_process(node, order, done);
  } else if (order.type == "drain_node") {
    drain(node, done);
  } else if (order.type == "kill_agent") {
    // It takes the links along, and the answer with them.
    const auto killed =
        json_caller{cluster_.address_of(node)}.call("POST", "/api/v1/tree/kill", R"({"path":"cluster/agent"})");
    if (killed || may_be_done(killed.fault()))
      done.hits.push_back(node);
    else
      done.refusal = node + ": " + killed.fault().text;
  } else if (const auto begun = lease->begin(order)) {
    note_time(node, begun.value(), done);
    done.hits.push_back(node);
    done.undo.emplace_back([lease, id = begun.value().id] { return lease->hand().heal(id); });
  } else {
    done.refusal = node + ": " + begun.fault().text;
  }
}

void node_injector::stop_process(const std::string& node, const fault_order& order, injected_fault& done) {
  const bool is_freeze = order.type == "freeze_node";
  auto& lease = *cluster_.lease_of(node);
  if (node == cluster_.entry_name())
    cluster_.prepare_outage(all_but_entry(), is_freeze ? order.lasts : restart_patience);
  if (is_freeze)
    lease.pause(order.lasts);
  if (const auto begun = lease.begin(order); !begun && !may_be_done(begun.fault())) {
    lease.pause({});
    done.refusal = node + ": " + begun.fault().text;
    return;
  }
  done.hits.push_back(node);
  const auto until_us = cluster_.now_us() + micros(order.lasts);
  if (is_freeze)
    cluster_.poller_of(node).expect_silence(until_us);
  else
    cluster_.poller_of(node).mark_down(cluster_.now_us(), "it was killed");
  done.undo.emplace_back([this, is_freeze, until_us] {
    return is_freeze ? stays("it stands still", until_us - cluster_.now_us()) : std::string{};
  });
}

void node_injector::drain(const std::string& node, injected_fault& done) {
  auto* lease = cluster_.lease_of(node);
  const json_caller entry{cluster_.address_of(cluster_.is_launched() ? node : cluster_.entry_name())};
  const auto path = "/api/v1/nodes/" + node;
  // Not from the snapshot: the last drain may have ended a moment ago.
  const auto members = json_caller{cluster_.address_of(node)}.call("GET", "/api/v1/nodes");
  if (!members) {
    done.refusal = node + ": " + members.fault().text;
    return;
  }
  if (std::ranges::any_of(list_in(members.value(), "nodes"), [&node](const boost::json::value& member) {
        return text_in(member, "name") == node && text_in(member, "state") == "draining";
      })) {
    done.refusal = node + " is drained already";
    return;
  }
  lease->announce_drain(true);
  if (const auto drained = entry.call("POST", path + "/drain"); !drained && !may_be_done(drained.fault())) {
    lease->announce_drain(false);
    done.refusal = node + ": " + drained.fault().text;
    return;
  }
  done.hits.push_back(node);
  done.runner_ends_it = true;
  done.undo.emplace_back([this, node, lease, entry, path] {
    if (cluster_.is_launched() && !cluster_.may_answer(node)) // a restart ends a drain, and a freeze does not
      return std::string{cluster_.poller_of(node).snapshot().is_down ? "" : "the node is frozen, and still drained"};
    const auto undrained = entry.call("POST", path + "/undrain");
    if (!undrained)
      return "the node may still be drained: " + undrained.fault().text;
    lease->announce_drain(false);
    return std::string{};
  });
}

/// Both ends of each link refuse it. Those to the first node stay open until that one, last of all, cuts them.
void node_injector::cut(const fault_order& order, injected_fault& done) {
  const auto apart = partition_of(order.target, cluster_.members(), true);
  const auto& entry = cluster_.entry_name();
  const auto beyond = apart.contains(entry) ? apart.at(entry) : std::set<std::string>{};
  if (!beyond.empty())
    cluster_.prepare_outage({beyond.begin(), beyond.end()}, order.lasts);
  std::vector<std::string> ends;
  for (const auto& [node, peers] : apart)
    ends.push_back(node);
  for (const auto& node : in_order(ends)) {
    const auto* lease = cluster_.lease_of(node);
    const auto& peers = apart.at(node);
    const auto begun =
        lease->begin({order.type, fmt::format("{}", fmt::join(peers, ",")), {{"spare", entry}}, order.lasts});
    if (!begun) {
      done.refusal = node + ": " + begun.fault().text;
      continue;
    }
    for (const auto& peer : peers)
      done.hits.push_back(node + ">" + peer);
    const auto until_us = cluster_.now_us() + micros(order.lasts);
    const bool is_beyond = beyond.contains(node);
    if (is_beyond && beyond.size() < all_but_entry().size())
      cluster_.poller_of(node).expect_silence(until_us);
    done.undo.emplace_back([this, lease, is_beyond, until_us, id = begun.value().id] {
      if (!is_beyond)
        return lease->hand().heal(id);
      return stays("a node stays cut off", until_us - cluster_.now_us());
    });
  }
}

/// The first change is under way until the heal, which takes back all of them. A launched node keeps them.
void node_injector::push_config(const fault_order& order, injected_fault& done) {
  auto& lease = *cluster_.lease_of(cluster_.entry_name());
  const auto& hand = lease.hand();
  const auto change = value_of(order, "change");
  const bool is_kept = cluster_.is_launched();
  done.refusal = !is_kept && pushes_.size() >= control::run_pushes_max
                     ? fmt::format("more than {} changes in one run", control::run_pushes_max)
                     : hand.why_not_settable(change);
  if (!done.refusal.empty())
    return;
  lease.send_report(); // only a node that knows the run can miss its runner
  const auto reason = is_kept ? "chaos" : control::push_reason(run_id_);
  pushes_.push_back(std::async(std::launch::async, [&hand, change, reason] { hand.push(change, reason); }));
  done.hits.push_back(cluster_.entry_name());
  if (pushes_.size() == 1 && !is_kept)
    done.undo.emplace_back([this, &hand] {
      pushes_.clear(); // waits for them
      return hand.take_back(run_id_);
    });
}

} // namespace cafnode::chaos
