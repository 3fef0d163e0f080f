#include "apps/ctl/setup/node_probe.hpp"

#include "conf/loader.hpp"
#include "runtime/net/http_client.hpp"
#include "runtime/net/local_folders.hpp"
#include "runtime/net/local_socket.hpp"

#include <boost/json/parse.hpp>
#include <fmt/format.h>

#include <cstdlib>
#include <unistd.h>

namespace cafnode::setup {

namespace {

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
boost::json::value ask_node(const examined_host& host, const char* target) {
  net::http_call call;
  call.socket = host.node->socket;
  call.target = target;
  call.timeout = host.timeout;
  const auto answer = net::http_fetch(call);
  boost::json::error_code bad;
  return answer && answer.value().status == 200 ? boost::json::parse(answer.value().body, bad) : nullptr;
}

std::string string_at(const boost::json::value& from, std::string_view pointer) {
  boost::json::error_code none;
  const auto* found = from.find_pointer(pointer, none);
  return found != nullptr && found->is_string() ? std::string{std::string_view{found->get_string()}} : std::string{};
}

std::vector<link_facts> links_of(const examined_host& host) {
  const auto answer = ask_node(host, "/api/v1/nodes");
  boost::json::error_code none;
  const auto* rows = answer.find_pointer("/nodes", none);
  std::vector<link_facts> links;
  if (rows != nullptr && rows->is_array())
    for (const auto& row : rows->get_array())
      if (auto name = string_at(row, "/name"); name != host.config.name)
        links.push_back({std::move(name), string_at(row, "/state"), string_at(row, "/link/heartbeats_by") == "tcp"});
  return links;
}

std::vector<proxy_facts> proxies_in(const boost::json::value& egress) {
  boost::json::error_code none;
  const auto* rows = egress.find_pointer("/proxies", none);
  std::vector<proxy_facts> proxies;
  if (rows != nullptr && rows->is_array())
    for (const auto& row : rows->get_array())
      proxies.push_back({string_at(row, "/id"), string_at(row, "/exchange"), string_at(row, "/address"),
                         string_at(row, "/state"), string_at(row, "/cause"), string_at(row, "/logins_refused/0")});
  return proxies;
}

std::vector<std::string> troubles_in(const boost::json::value& status) {
  std::vector<std::string> troubles;
  for (auto next = string_at(status, "/why/0"); !next.empty();
       next = string_at(status, fmt::format("/why/{}", troubles.size())))
    troubles.push_back(std::move(next));
  return troubles;
}

std::vector<std::string> order_waits_in(const boost::json::value& pools, const std::string& node) {
  std::vector<std::string> waits;
  for (std::size_t pool = 0; !string_at(pools, fmt::format("/pools/{}/name", pool)).empty(); ++pool) {
    const auto of_pool = [&](std::string_view rest) {
      return string_at(pools, fmt::format("/pools/{}/{}", pool, rest));
    };
    for (std::size_t each = 0; !of_pool(fmt::format("nodes/{}/name", each)).empty(); ++each)
      if (const auto text = of_pool(fmt::format("nodes/{}/order_wait/text", each));
          !text.empty() && of_pool(fmt::format("nodes/{}/name", each)) == node)
        waits.push_back(fmt::format("from here, an order in {} (durability {}) waits for {}", of_pool("name"),
                                    of_pool("durability"), text));
  }
  return waits;
}

/// The troubles that would begin only with a loss, which `status` therefore leaves out.
std::vector<std::string> takeover_warnings_in(const boost::json::value& pools) {
  std::vector<std::string> warnings;
  for (std::size_t pool = 0; !string_at(pools, fmt::format("/pools/{}/name", pool)).empty(); ++pool) {
    const auto trouble_at = [&](std::size_t place) {
      return string_at(pools, fmt::format("/pools/{}/troubles/{}", pool, place));
    };
    for (std::size_t place = 0; !trouble_at(place).empty(); ++place)
      if (const auto text = trouble_at(place); text.starts_with("if "))
        warnings.push_back(fmt::format("the pool {}: {}", string_at(pools, fmt::format("/pools/{}/name", pool)), text));
  }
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
  const auto status = ask_node(host, "/api/v1/status");
  if (auto its_name = string_at(status, "/node/name"); !its_name.empty())
    host.config.name = std::move(its_name);
  host.node->links = links_of(host);
  const auto egress = ask_node(host, "/api/v1/egress");
  host.node->proxies = proxies_in(egress);
  auto in_force = conf::load_text("the running configuration", string_at(version, "/text"));
  // The node's environment may name a file of proxies that its text does not.
  if (const auto file = string_at(egress, "/file"); !file.empty()) {
    conf::apply_overrides(in_force, {{"egress.file", file, conf::origin::env, "the running node"}});
    host.config.egress.file = file;
  }
  if (!in_force.usable())
    return {"node", verdict::warn, name + " runs a configuration that this cafctl cannot read",
            "the file's exchanges are checked instead; use the node's own cafctl"};
  host.config.exchanges = in_force.config.exchanges;
  host.config.egress = in_force.config.egress;
  if (const auto refusal = string_at(status, "/config_refused"); !refusal.empty())
    return {"node", verdict::fail, fmt::format("{} runs, but {}", name, refusal),
            "give this host what is missing; the node tries again by itself"};
  const auto master = ask_node(host, "/api/v1/master");
  if (const auto trouble = string_at(master, "/trouble"); !trouble.empty() && string_at(master, "/backend") == "etcd")
    return {"node", string_at(master, "/master").empty() ? verdict::fail : verdict::warn,
            name + " runs, and has trouble with its log", trouble};
  host.node->troubles = troubles_in(status);
  const auto pools = ask_node(host, "/api/v1/pools");
  host.node->order_waits = order_waits_in(pools, host.config.name);
  host.node->takeover_warnings = takeover_warnings_in(pools);
  return {"node", verdict::ok, fmt::format("{} runs, at {}", name, host.node->socket)};
}

} // namespace cafnode::setup
