#include "chaos/remote/process_injector.hpp"

#include "chaos/plan/catalogue.hpp"
#include "chaos/plan/chance.hpp"
#include "chaos/plan/link_faults.hpp"
#include "chaos/script/proxy_checks.hpp"
#include "chaos/stage/own_proxies.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <csignal>
#include <utility>

namespace cafnode::chaos {

process_injector::process_injector(own_house& launcher, remote_cluster& cluster, connection_injector& connections,
                                   std::function<void(trouble)> on_exit)
    : launcher_{launcher}, cluster_{cluster}, connections_{connections}, on_exit_{std::move(on_exit)} {
  for (auto& name : cluster.select("all"))
    nodes_.push_back({std::move(name)});
}

bool process_injector::handles(const fault_order& order) {
  const auto& kind = *find_fault_kind(order.type);
  return kind.at == aim::link || kind.at == aim::proxy || kind.course == course_of::back ||
         order.type == "freeze_node" || order.type == "disk_fills";
}

injected_fault process_injector::inject(const fault_order& order, std::uint64_t number) {
  injected_fault done;
  const auto at = find_fault_kind(order.type)->at;
  if (at == aim::link)
    strike_network(order, done);
  else if (at == aim::proxy)
    strike_proxies(order, number, done);
  else
    strike_nodes(order, done);
  return done;
}

void process_injector::strike_nodes(const fault_order& order, injected_fault& done) {
  const auto targets = cluster_.select(order.target);
  for (const auto& name : targets) // a node's unread events would die with it
    if (cluster_.may_answer(name))
      cluster_.poller_of(name).poll();
  for (std::size_t index = 0; index < nodes_.size(); ++index) {
    if (std::ranges::count(targets, nodes_[index].name) == 0)
      continue;
    if (order.type == "disk_fills")
      fill_disk(index, order, done);
    else if (nodes_[index].restart_us)
      done.refusal = nodes_[index].name + " does not run now";
    else
      send_signal(index, order, done);
  }
}

void process_injector::send_signal(std::size_t index, const fault_order& order, injected_fault& done) {
  auto& node = nodes_[index];
  auto& poller = cluster_.poller_of(node.name);
  const auto now_us = cluster_.now_us();
  const auto until_us =
      now_us + (order.lasts.count() > 0 ? std::chrono::microseconds{order.lasts}.count() : log_second);
  if (order.type == "freeze_node") {
    poller.expect_silence(INT64_MAX);
    signal_host(index, SIGSTOP);
    node.resume_us = std::max(until_us, node.resume_us.value_or(until_us));
  } else if (order.type == "kill_node") {
    poller.expect_silence(INT64_MAX);
    signal_host(index, SIGKILL); // `tick` reaps it: the nodes of a region must die together
    poller.mark_down(now_us, "it was killed");
    node.resume_us.reset();
    node.restart_us = until_us;
  } else {
    signal_host(index, SIGTERM);
    node.restart_us = until_us;
  }
  done.at_us = now_us;
  done.hits.push_back(node.name);
  done.undo.emplace_back([this, index] {
    for (auto* planned_us : {&nodes_[index].resume_us, &nodes_[index].restart_us})
      if (*planned_us)
        *planned_us = cluster_.now_us();
    tick();
    return std::string{};
  });
}

void process_injector::signal_host(std::size_t index, int number) {
  launcher_.node_program(index).signal(number);
  if (auto* makers = launcher_.makers(); makers != nullptr && number == SIGTERM)
    makers->runner(index).signal(number); // it ends its copy in order
  else if (makers != nullptr)
    makers->runner(index).signal_family(number);
}

void process_injector::resume(std::size_t index) {
  signal_host(index, SIGCONT);
  nodes_[index].resume_us.reset();
  cluster_.poller_of(nodes_[index].name).end_silence();
}

void process_injector::tick() {
  const auto now_us = cluster_.now_us();
  for (std::size_t index = 0; index < nodes_.size(); ++index) {
    auto& node = nodes_[index];
    if (now_us >= node.resume_us.value_or(INT64_MAX))
      resume(index);
    if (auto* makers = launcher_.makers(); makers != nullptr && !node.restart_us && !node.resume_us)
      static_cast<void>(makers->keep_running(index)); // it has started in the same way before
    if (launcher_.node_program(index).is_running())
      continue; // also a node that is still stopping
    auto& poller = cluster_.poller_of(node.name);
    poller.expect_silence(INT64_MAX);
    poller.mark_down(now_us, "its process has ended");
    if (!node.restart_us) {
      node.restart_us = now_us + log_second;
      on_exit_({now_us, now_us + log_second, "kill_node", node.name});
    } else if (now_us >= *node.restart_us) {
      node.restart_us.reset();
      static_cast<void>(launcher_.start_node(index)); // a failure is seen as another exit
      poller.end_silence();
    }
  }
}

std::int64_t process_injector::due_us() const {
  std::int64_t due = INT64_MAX;
  for (const auto& node : nodes_)
    due = std::min({due, node.restart_us.value_or(due), node.resume_us.value_or(due)});
  return due;
}

void process_injector::fill_disk(std::size_t index, const fault_order& order, injected_fault& done) {
  auto* disk = launcher_.disk(index);
  if (disk == nullptr) {
    done.refusal = "the node has no disk of its own";
    return;
  }
  disk->fill(parse_span(value_of(order, "full_after")).value());
  done.hits.push_back(nodes_[index].name);
  done.runner_ends_it = true;
  done.undo.emplace_back([disk] {
    disk->free();
    return std::string{};
  });
}

void process_injector::strike_network(const fault_order& order, injected_fault& done) {
  auto* shim = launcher_.shim();
  const auto names = cluster_.select("all");
  const auto fault = way_fault_of(order, names);
  if (shim == nullptr || fault.ways.empty()) {
    done.refusal = fmt::format("'{}' is no link between nodes that this runner has started", order.target);
    return;
  }
  done.hits = names_of(fault.ways, names);
  done.at_us = cluster_.now_us();
  if (const auto id = shim->begin(fault, order.lasts); id != 0)
    done.undo.emplace_back([shim, id] {
      shim->heal(id);
      return std::string{};
    });
}

void process_injector::strike_proxies(const fault_order& order, std::uint64_t number, injected_fault& done) {
  const auto line = connections_.line_named(order.target);
  auto chance = stream(launcher_.plan().seed, "proxy", number);
  done.hits = proxies_meant(line ? host_of_peer(line->peer) : order.target, launcher_.proxy_states(),
                            launcher_.session_hosts(), chance);
  if (done.hits.empty()) {
    done.refusal = fmt::format("'{}' means no proxy now", order.target);
    return;
  }
  auto* proxies = launcher_.proxies();
  done.at_us = cluster_.now_us();
  done.undo.emplace_back([proxies, id = proxies->begin(done.hits, socks_fault_of(order), order.lasts)] {
    proxies->heal(id);
    return std::string{};
  });
}

} // namespace cafnode::chaos
