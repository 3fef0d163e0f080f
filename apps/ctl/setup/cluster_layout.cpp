#include "apps/ctl/setup/cluster_layout.hpp"

#include "apps/ctl/address_list.hpp"
#include "conf/endpoint_url.hpp"
#include "conf/loopback.hpp"
#include "conf/venue_profile.hpp"
#include "runtime/base/json_text.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <set>
#include <sstream>

namespace cafnode::setup {

namespace {

constexpr std::string_view plain_characters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789/._-+@:";
constexpr std::string_view address_setting = "export CAF_ADDR=";

constexpr std::string_view node_file =
    R"(# What is this host's own. All else is pushed with: cafctl config apply cluster.yaml --cluster
apiVersion: caf-node/v1
kind: Node

node:
  name: "{name}"
  region: "{region}"

control:
  address: "{listen}"
  port: {control_port}
  tls:
    certificate: {folder}/control.pem
    key: {folder}/control.pem
  tokens:
    read: {folder}/read.token
    operate: {folder}/operate.token
    trade: {folder}/trade.token

gateway:
  address: "{listen}"
  port: {gateway_port}
  advertise: "{gateway}"
  tls:
    certificate: {folder}/control.pem
    key: {folder}/control.pem
    ca_file: {folder}/ca.crt

cluster:
  identity: {folder}/node.pem
  authority: {folder}/ca.crt
  address: "{listen}"
  port: {port}
  advertise: "{advertise}"
  voters: {voters}
  seeds:
{seeds}
exchanges: []
)";

constexpr std::string_view cluster_file =
    R"(# What all nodes of {name} share. The hosts' archives push it as `cluster init` wrote it.
# Once they are installed, push a change with: cafctl config apply cluster.yaml --cluster
# A new exchange, `url` or `auth` is accepted only if you run that on a host.
apiVersion: caf-node/v1
kind: Cluster

exchanges:
)";

constexpr std::string_view single_node_file = R"(# One node on a testnet. `caf-node --print-schema` describes every key.
apiVersion: caf-node/v1
kind: Node

node:
  name: testnet

exchanges:
)";

constexpr std::string_view exchange_entry = R"(  - name: {venue}
    venue: {venue}
    url: {url}{section}
    auth: # each node needs these files, of one line each
      method: client_signature
      client_id: {id}
      client_secret: {secret}{passphrase}
    connections:
      - name: {connection}
)";

constexpr std::string_view pool_keys = R"(        count: {}
        pool:
          strategy: first_responder
)";

constexpr std::string_view direct_key =
    "          durability: direct # the node beside the exchange sends ahead of the log; quorum waits for it\n";

std::string yaml_word(const std::string& text) {
  return text.find_first_not_of(plain_characters) == std::string::npos ? text : base::json_string(text);
}

/// An entry of `exchanges`, up to the name of its one connection. An empty `url` means the venue's testnet.
std::string exchange_text(conf::venue which, const std::string& url, const std::string& folder,
                          std::string_view connection) {
  using fmt::arg;
  const auto entry = conf::default_exchange(which);
  const auto venue = conf::word_of(which);
  const auto& profile = conf::profile_of(which);
  const auto path = conf::refusal_of(entry, "url.path").empty() ? entry.url.path : "";
  const auto section = fmt::format("\n    {}:\n      {}: {}", venue, profile.market_key, conf::market_of(entry));
  const auto reference = [&](std::string_view part) {
    return fmt::format("{{from: file, path: {}}}", yaml_word(folder + "/" + key_file_name(which, part)));
  };
  return fmt::format(fmt::runtime(exchange_entry), arg("venue", venue),
                     arg("url", url.empty() ? fmt::format("wss://{}{}", profile.testnet_host, path) : yaml_word(url)),
                     arg("section", profile.market_key.empty() ? "" : section), arg("id", reference("id")),
                     arg("secret", reference("secret")),
                     arg("passphrase", profile.has_passphrase ? "\n      passphrase: " + reference("passphrase") : ""),
                     arg("connection", connection));
}

std::string folder_for(std::string pattern, const std::string& node) {
  for (auto at = pattern.find(node_placeholder); at != std::string::npos; at = pattern.find(node_placeholder))
    pattern.replace(at, node_placeholder.size(), node);
  while (pattern.size() > 1 && pattern.ends_with('/'))
    pattern.pop_back();
  return pattern;
}

std::uint16_t take_port(std::uint16_t usual, std::set<std::uint16_t>& taken) {
  while (!taken.insert(usual).second)
    ++usual;
  return usual;
}

void assign_ports(host_layout& host, const std::vector<host_layout>& all) {
  std::set<std::uint16_t> taken;
  for (const host_layout& other : all)
    if (other.entry.address == host.entry.address)
      taken.insert({other.entry.port, other.control_port, other.gateway_port});
  host.control_port = take_port(conf::control_config{}.port, taken);
  host.gateway_port = take_port(conf::gateway_config::usual_port, taken);
}

/// Why a host cannot run beside the others on its machine; empty: it can.
std::string clash_of(const host_layout& host, const std::vector<host_layout>& all) {
  for (const host_layout& other : all) {
    const bool shares_address = other.entry.address == host.entry.address;
    if (&other == &host || !(shares_address || conf::is_loopback_address(host.entry.address)))
      continue;
    if (other.folder == host.folder)
      return fmt::format("{} and {} share a machine and would share {}: put {} into --install-dir", host.entry.name,
                         other.entry.name, host.folder, node_placeholder);
    if (shares_address && (host.entry.port == other.control_port || host.entry.port == other.gateway_port))
      return fmt::format("{} uses port {} already: give {} another", other.entry.name, host.entry.port,
                         host.entry.name);
  }
  return {};
}

/// Sets CAF_ADDR to `addresses`, followed by the cluster's hosts that are not among them.
std::string address_line(std::vector<std::string> addresses, const cluster_layout& cluster) {
  for (const host_layout& host : cluster.hosts)
    if (const auto one = "https://" + endpoint(host.entry.address, host.control_port);
        addresses.size() < ctl::addresses_max && std::ranges::count(addresses, one) == 0)
      addresses.push_back(one);
  return fmt::format("{}{}\n", address_setting, shell_word(fmt::format("{}", fmt::join(addresses, ","))));
}

} // namespace

base::result<cluster_layout, std::string> add_hosts(cluster_layout cluster, const std::vector<host_entry>& hosts,
                                                    const layout_options& options) {
  const auto sample = folder_for(options.install_folder, "node");
  if (sample.size() < 2 || !sample.starts_with('/') ||
      sample.find_first_not_of(plain_characters) != std::string::npos || sample.find(':') != std::string::npos)
    return base::failure{
        std::string{"--install-dir must be an absolute path of letters, digits and /._-+@, as in /home/me/caf-node"}};
  const auto first_new = cluster.hosts.size();
  for (const host_entry& entry : hosts)
    cluster.hosts.push_back({entry, folder_for(options.install_folder, entry.name), entry.address});
  const bool has_ipv6 =
      std::ranges::any_of(cluster.hosts, [](const auto& host) { return is_ipv6(host.listen_address); });
  for (auto place = first_new; place < cluster.hosts.size(); ++place) {
    host_layout& host = cluster.hosts[place];
    if (options.listen_all || !conf::is_address(host.entry.address))
      host.listen_address = has_ipv6 ? "::" : "0.0.0.0";
    assign_ports(host, cluster.hosts);
    if (auto clash = clash_of(host, cluster.hosts); !clash.empty())
      return base::failure{std::move(clash)};
  }
  return cluster;
}

host_layout layout_of(const conf::node_config& config, const std::string& file) {
  const auto& own = config.cluster;
  host_entry entry{config.name, config.region, own.address, own.port, file};
  if (!own.advertise.empty()) {
    const auto parts = conf::split_host_port(own.advertise);
    entry.address = parts.host;
    std::from_chars(parts.port.data(), parts.port.data() + parts.port.size(), entry.port);
  }
  return {entry, own.identity.substr(0, own.identity.rfind('/')), own.address, config.control.port,
          config.gateway.port};
}

std::vector<std::string> server_names(const host_layout& host) {
  std::vector<std::string> names;
  for (const auto& name :
       std::vector<std::string>{host.entry.address, host.entry.name, "localhost", "127.0.0.1", "::1"})
    if (std::ranges::find(names, name) == names.end())
      names.push_back(name);
  return names;
}

std::string node_file_text(const cluster_layout& cluster, const host_layout& host) {
  using fmt::arg;
  std::string seeds;
  for (const host_layout& each : cluster.hosts)
    seeds += fmt::format("    - \"{}\"\n", endpoint(each.entry.address, each.entry.port));
  const host_entry& entry = host.entry;
  return fmt::format(
      fmt::runtime(node_file), arg("name", entry.name), arg("region", entry.region), arg("listen", host.listen_address),
      arg("folder", host.folder), arg("control_port", host.control_port), arg("gateway_port", host.gateway_port),
      arg("gateway", endpoint(entry.address, host.gateway_port)), arg("port", entry.port),
      arg("advertise", endpoint(entry.address, entry.port)), arg("voters", cluster.voters), arg("seeds", seeds));
}

std::string gateway_file_text(const host_layout& host) {
  return fmt::format("CAF_GATEWAY=wss://{}\nCAF_GATEWAY_CA={}/ca.crt\n",
                     endpoint(host.entry.address, host.gateway_port), host.folder);
}

bool spans_regions(const cluster_layout& cluster) {
  return std::ranges::any_of(
      cluster.hosts, [&](const host_layout& host) { return host.entry.region != cluster.hosts.front().entry.region; });
}

std::string common_folder(const cluster_layout& cluster) {
  std::string folder = cluster.hosts.front().folder;
  for (const host_layout& host : cluster.hosts)
    while (!(host.folder + "/").starts_with(folder + "/"))
      folder.resize(folder.rfind('/'));
  return folder;
}

std::string cluster_file_text(const cluster_layout& cluster, const std::string& url) {
  auto text = fmt::format(fmt::runtime(cluster_file), fmt::arg("name", cluster.name));
  for (const auto venue : cluster.venues) {
    // The name of a pool is unique among all exchanges.
    const auto pool = venue == cluster.venues.front() ? "quotes" : fmt::format("{}-quotes", conf::word_of(venue));
    text += exchange_text(venue, url, common_folder(cluster), pool);
    text += fmt::format(fmt::runtime(pool_keys), cluster.hosts.size());
    text += spans_regions(cluster) ? direct_key : "";
  }
  return text;
}

std::string single_node_file_text(conf::venue venue, const std::string& url, const std::string& folder) {
  return std::string{single_node_file} + exchange_text(venue, url, folder, single_node_connection);
}

std::string key_file_name(conf::venue venue, std::string_view part) {
  return fmt::format("{}.{}", conf::word_of(venue), part);
}

std::string environment_file_text(const cluster_layout& cluster, const std::string& folder) {
  return fmt::format("# Points cafctl at {}. Load it with `. FILE`, and correct the path if you move it.\n"
                     "caf_operator={}\n"
                     "export CAF_CA_FILE=\"$caf_operator/ca.crt\"\n"
                     "export CAF_TOKEN_FILE=\"$caf_operator/operate.token\"\n"
                     "# cafctl asks the first of these that answers.\n{}",
                     cluster.name, shell_word(folder), address_line({}, cluster));
}

std::optional<std::string> with_all_addresses(const std::string& environment, const cluster_layout& cluster) {
  std::string before, after, used;
  std::istringstream lines{environment};
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with(address_setting))
      used += line.substr(address_setting.size()) + "\n";
    else
      (used.empty() ? before : after) += line + "\n";
  }
  const auto known = ctl::split_addresses(used);
  if (used.empty() || !known || used.find_first_of("$`") != std::string::npos)
    return std::nullopt;
  return before + address_line(known.value(), cluster) + after;
}

std::vector<std::string> deploy_commands(const host_layout& host, const std::string& folder) {
  const host_entry& entry = host.entry;
  const auto remote = is_ipv6(entry.address) ? "[" + entry.address + "]:" : entry.address + ":";
  const bool is_ambiguous =
      !folder.starts_with('/') && (folder.starts_with('-') || folder.find(':') != std::string::npos);
  const auto from = shell_word(fmt::format("{}{}/archives/{}.run", is_ambiguous ? "./" : "", folder, entry.name));
  const auto install = fmt::format("{}sh {}.run", host.folder == service_folder ? "sudo " : "", entry.name);
  if (conf::is_loopback_address(entry.address))
    return {fmt::format("cp {} .", from), install};
  return {fmt::format("scp {} {}", from, shell_word(remote)), fmt::format("ssh -t {} {}", entry.address, install)};
}

std::string shell_word(const std::string& text) {
  if (!text.empty() && text.find_first_not_of(plain_characters) == std::string::npos)
    return text;
  std::string word = "'";
  for (const char c : text)
    word += c == '\'' ? std::string{"'\\''"} : std::string{c};
  return word + "'";
}

} // namespace cafnode::setup
