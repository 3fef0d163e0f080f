#include "apps/ctl/setup/node_probe.hpp"

#include "conf/loader.hpp"
#include "control/generated/received.hpp"
#include "runtime/net/http_client.hpp"
#include "runtime/net/local_folders.hpp"
#include "runtime/net/local_socket.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <unistd.h>

namespace cafnode::setup {

namespace {

namespace api = control::api;
using api::received;

std::vector<std::string> socket_paths(const conf::node_config& config) {
  if (!config.control.socket.empty())
    return {config.control.socket};
  auto paths = net::control_socket_folders([](const char* name) { return std::getenv(name); }, ::geteuid());
  paths.emplace_back("/run/caf-node/control");
  for (auto& path : paths)
    path += "/" + config.name + ".sock";
  return paths;
}

/// Null where the node gave no good answer.
exact_json::value ask_node(const examined_host& host, const char* target) {
  net::http_call call;
  call.socket = host.node->socket;
  call.target = target;
  call.timeout = host.timeout;
  const auto answer = net::http_fetch(call);
  return answer && answer.value().status == 200 ? exact_json::parse_or_null(answer.value().body) : exact_json::value{};
}

/// As the node has sent it: a finding is made printable when it is shown.
std::string raw_text(received<api::text> text) {
  return std::string{text.get()};
}

std::vector<link_facts> links_in(received<api::node_list> members, const std::string& own_name) {
  std::vector<link_facts> links;
  for (const auto row : members.nodes())
    if (row.name() != own_name)
      links.push_back({raw_text(row.name()), raw_text(row.state()), row.link().heartbeats_by() == "tcp"});
  return links;
}

std::vector<proxy_facts> proxies_in(received<api::egress_status> egress) {
  std::vector<proxy_facts> proxies;
  for (const auto row : egress.proxies())
    proxies.push_back({raw_text(row.id()), raw_text(row.exchange()), raw_text(row.address()), raw_text(row.state()),
                       raw_text(row.cause()), raw_text(row.logins_refused().front())});
  return proxies;
}

std::vector<std::string> order_waits_in(received<api::pool_list> pools, const std::string& node) {
  std::vector<std::string> waits;
  for (const auto pool : pools.pools())
    for (const auto each : pool.nodes())
      if (const auto text = each.order_wait().text().get(); !text.empty() && each.name() == node)
        waits.push_back(fmt::format(
            "from here, an order in {} (durability {}) waits for {}{}", pool.name().get(), pool.durability().get(),
            text, pool.durability() == "direct" ? "" : "; with `durability: direct` it would not wait for the log"));
  return waits;
}

/// The troubles that would begin only with a loss, which `status` therefore leaves out.
std::vector<std::string> takeover_warnings_in(received<api::pool_list> pools) {
  std::vector<std::string> warnings;
  for (const auto pool : pools.pools())
    for (const auto trouble : pool.troubles())
      if (trouble.get().starts_with("if "))
        warnings.push_back(fmt::format("the pool {}: {}", pool.name().get(), trouble.get()));
  return warnings;
}

} // namespace

finding probe_node(examined_host& host, const std::string& named_socket) {
  const auto& name = host.config.name;
  if (host.config.control.socket == conf::socket_off)
    return {"node", verdict::warn, "control.socket is off, so a running node cannot be recognized",
            "its ports count as another program's"};
  auto paths = socket_paths(host.config);
  if (!named_socket.empty())
    paths.push_back(named_socket);
  for (const auto& path : paths)
    if (const auto listener = host.node ? std::nullopt : net::listener_at(path))
      host.node = running_node{listener->process, listener->user, path};
  if (!host.node)
    return {"node", verdict::ok, name + " does not run",
            named_socket.empty() && host.config.control.socket.empty()
                ? "if it runs under another name, give that with --addr"
                : ""};
  const auto version = ask_node(host, "/api/v1/config/version");
  if (version.is_null())
    return {"node", verdict::fail, fmt::format("{} runs, but does not answer at {}", name, host.node->socket),
            "check whether it is stopped or overloaded, and run this as its user"};
  const auto status_json = ask_node(host, "/api/v1/status");
  const received<api::node_status> status{status_json};
  if (auto its_name = raw_text(status.node().name()); !its_name.empty())
    host.config.name = std::move(its_name);
  host.node->links = links_in(ask_node(host, "/api/v1/nodes"), host.config.name);
  const auto egress_json = ask_node(host, "/api/v1/egress");
  const received<api::egress_status> egress{egress_json};
  host.node->proxies = proxies_in(egress);
  auto in_force =
      conf::load_text("the running configuration", raw_text(received<api::config_version_text>{version}.text()));
  // The node's environment may name a file of proxies that its text does not.
  if (const auto file = raw_text(egress.file()); !file.empty()) {
    conf::apply_overrides(in_force, {{"egress.file", file, conf::origin::env, "the running node"}});
    host.config.egress.file = file;
  }
  if (!in_force.usable())
    return {"node", verdict::warn, name + " runs a configuration that this cafctl cannot read",
            "the file's exchanges are checked instead; use the node's own cafctl"};
  host.config.exchanges = in_force.config.exchanges;
  host.config.egress = in_force.config.egress;
  if (const auto refusal = raw_text(status.config_refused()); !refusal.empty())
    return {"node", verdict::fail, fmt::format("{} runs, but {}", name, refusal),
            "give this host what is missing; the node tries again by itself"};
  const auto master_json = ask_node(host, "/api/v1/master");
  const received<api::master_status> master{master_json};
  if (const auto trouble = raw_text(master.trouble()); !trouble.empty() && master.backend() == "etcd")
    return {"node", master.master().get().empty() ? verdict::fail : verdict::warn,
            name + " runs, and has trouble with its log", trouble};
  std::ranges::transform(status.why(), std::back_inserter(host.node->troubles), raw_text);
  const auto pools = ask_node(host, "/api/v1/pools");
  host.node->order_waits = order_waits_in(pools, host.config.name);
  host.node->takeover_warnings = takeover_warnings_in(pools);
  return {"node", verdict::ok, fmt::format("{} runs, at {}", name, host.node->socket)};
}

} // namespace cafnode::setup
