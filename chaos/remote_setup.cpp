#include "chaos/remote_setup.hpp"

#include "apps/ctl/find.hpp"
#include "chaos/remote/cluster_sight.hpp"
#include "chaos/script/check_script.hpp"
#include "chaos/script/play.hpp"
#include "conf/loopback.hpp"
#include "conf/secret_source.hpp"
#include "runtime/base/standard_output.hpp"
#include "runtime/net/local_folders.hpp"
#include "runtime/net/tls_context.hpp"

#include <boost/json/array.hpp>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <pwd.h>
#include <random>
#include <unistd.h>

namespace cafnode::chaos {

namespace {

template<class Value>
using set_up = base::result<Value, setup_failure>;

base::failure<setup_failure> bad_usage(std::string text) {
  return base::failure{setup_failure{script_exit::usage, std::move(text)}};
}

set_up<api_address> find_api(std::string address, const std::string& token_file, const std::string& ca_file) {
  std::error_code ignored;
  const auto listed = ctl::addresses_in(address);
  if (listed && listed.value().size() == 1 && address.find(':') == std::string::npos &&
      (address.find('/') != std::string::npos || address.ends_with(".sock") ||
       std::filesystem::is_socket(address, ignored)))
    address = std::filesystem::absolute(address, ignored);
  const auto folders = net::control_socket_folders([](const char* name) { return std::getenv(name); }, ::geteuid());
  const auto found = ctl::find_node({address, token_file, ca_file}, folders);
  if (!found)
    return base::failure{
        setup_failure{found.fault().code == ctl::exit_code::usage ? script_exit::usage : script_exit::unreachable,
                      found.fault().message + "; " + found.fault().hint}};
  const auto& where = found.value();
  return api_address{where.text(), where.tls, where.token, !where.token.empty()};
}

set_up<api_address> find_exchange(const std::string& address, const cluster_line& line) {
  const auto where = ctl::parse_address(address);
  if (!where || !where->socket.empty())
    return bad_usage("--exchange takes HOST:PORT or https://HOST:PORT");
  api_address out{where->text()};
  if (where->encrypted) {
    auto context = net::make_tls_client({line.exchange_ca_file, true});
    if (!context)
      return bad_usage("--exchange-ca-file: " + context.fault());
    out.tls = std::move(context).value();
  }
  if (line.exchange_token_file.empty())
    return out;
  auto token = conf::read_token(line.exchange_token_file);
  if (!token)
    return bad_usage("--exchange-token-file: " + token.fault());
  out.token = std::move(token).value();
  if (!where->encrypted && where->host != "localhost" && !conf::is_loopback_address(where->host))
    base::write_error(
        "caf-chaos: the simulator's token crosses the network in clear; its --control-tls and https:// prevent that\n");
  return out;
}

std::optional<setup_failure> why_not_permitted(const api_address& api, std::string_view scope, std::string_view flag) {
  const auto session = json_caller{api}.call("GET", "/api/v1/ui/session");
  if (!session)
    return setup_failure_of(failure_of(session.fault(), api.where));
  if (std::ranges::any_of(list_in(session.value(), "scopes"),
                          [scope](const auto& each) { return each.is_string() && each.get_string() == scope; }))
    return std::nullopt;
  return setup_failure{script_exit::not_allowed,
                       fmt::format("this run needs a token with the scope {}: {} takes its file", scope, flag)};
}

run_identity new_run(const script& made) {
  std::random_device random;
  std::string host(256, '\0');
  static_cast<void>(::gethostname(host.data(), host.size() - 1));
  const auto* user = ::getpwuid(::geteuid());
  return {fmt::format("{:06x}{:06x}", random() & 0xffffffU, random() & 0xffffffU), made.name,
          fmt::format("{}@{}", user != nullptr ? user->pw_name : std::to_string(::geteuid()), host.c_str())};
}

set_up<std::optional<seen_pool>> pool_for(const std::string& name, const found_cluster& cluster) {
  for (const auto& each : pools_of(cluster.nodes))
    if (name.empty() || each.name == name)
      return std::optional{each};
  if (name.empty())
    return std::optional<seen_pool>{};
  return bad_usage(fmt::format("--pool: the cluster has no pool '{}'; `cafctl pool ls` shows all", name));
}

void collect_names(found_cluster& cluster) {
  cluster.names = layout_of(cluster_sight(cluster.nodes));
  cluster.terms.pools.clear();
  for (const auto& each : pools_of(cluster.nodes))
    cluster.terms.pools.push_back(each.name);
}

} // namespace

setup_failure setup_failure_of(const stage_failure& why) {
  using kind = stage_failure::kind;
  return {why.what == kind::unreachable   ? script_exit::unreachable
          : why.what == kind::not_allowed ? script_exit::not_allowed
          : why.what == kind::held        ? script_exit::conflict
                                          : script_exit::failed,
          why.text};
}

set_up<found_cluster> find_cluster(const cluster_line& line, const std::string& node) {
  const auto entry = find_api(node.empty() ? line.addr.value_or("") : node, line.token_file, line.ca_file);
  if (!entry)
    return base::failure{entry.fault()};
  auto nodes = survey(entry.value());
  if (!nodes)
    return base::failure{setup_failure_of(nodes.fault())};
  found_cluster out{entry.value(), std::move(nodes).value(), {}, {}};
  out.terms.is_one_node = !node.empty();
  collect_names(out);
  return out;
}

void find_local_simulator(const found_cluster& cluster, const script& made, run_options& options) {
  if (!options.exchange.empty() || !cluster.entry.where.starts_with('/') || !needs_simulator(made))
    return;
  std::ifstream note{cluster.entry.where + ".exchange"};
  std::string address;
  std::string token_file;
  std::string venue;
  std::getline(note, address);
  std::getline(note, token_file);
  if (!std::getline(note, venue))
    venue = conf::word_of(conf::venue::deribit);
  if (venue != conf::word_of(made.stage.venue))
    return;
  // The file names a token, which must not leave this machine.
  if (const auto where = ctl::parse_address(address);
      !where || (where->host != "localhost" && !conf::is_loopback_address(where->host)))
    return;
  options.exchange = address;
  options.cluster.exchange_token_file = token_file;
}

std::optional<setup_failure> keep_to_venue(found_cluster& cluster, const script& made, const cluster_line& line) {
  const auto venue = conf::word_of(made.stage.venue);
  const auto venues = read_venues(cluster.entry, cluster.nodes);
  std::set<std::string> others, other_venues;
  for (const auto& [exchange, its] : venues)
    if (its != venue) {
      others.insert(exchange);
      other_venues.insert(its);
    }
  for (const auto& each : pools_of(cluster.nodes))
    if (each.name == line.pool && others.contains(each.exchange))
      return setup_failure{script_exit::usage,
                           fmt::format("--pool: {0} trades at {1}, and this run is for {2}; add --venue {1}", each.name,
                                       venues.at(each.exchange), venue)};
  if (others.empty())
    return std::nullopt;
  if (others.size() == venues.size() && (has_workload(made) || other_venues.size() > 1))
    return setup_failure{script_exit::usage,
                         fmt::format("this run is for {}, and the cluster trades only at {}: --venue says which is the "
                                     "simulator's",
                                     venue, fmt::join(other_venues, ", "))};
  if (others.size() == venues.size()) // a script without orders need not name the cluster's only venue
    return std::nullopt;
  for (auto& node : cluster.nodes)
    hide_exchanges(node, others);
  cluster.other_exchanges = std::move(others);
  collect_names(cluster);
  return std::nullopt;
}

std::vector<conf::fault> fit_script(script& made, const std::string& file, const found_cluster& cluster) {
  const conf::source from{file, made.text, conf::source_kind::open};
  conf::fault_sink sink{from};
  adapt_to_remote(made, cluster.names, cluster.terms);
  check_remote(made, cluster.names, cluster.terms, sink);
  return sink.take();
}

set_up<remote_options> remote_options_of(const run_options& options, const script& made, const found_cluster& cluster) {
  const auto& line = options.cluster;
  remote_options out;
  out.run = new_run(made);
  out.venue = made.stage.venue;
  out.other_exchanges = cluster.other_exchanges;
  out.entry = out.trader = cluster.entry;
  if (!line.trade_token_file.empty()) {
    const auto trader =
        find_api((cluster.entry.tls ? "https://" : "") + cluster.entry.where, line.trade_token_file, line.ca_file);
    if (!trader)
      return base::failure{trader.fault()};
    out.trader = trader.value();
  }
  if (!options.exchange.empty()) {
    const auto exchange = find_exchange(options.exchange, line);
    if (!exchange)
      return base::failure{exchange.fault()};
    out.exchange = exchange.value();
  }
  const auto pool = pool_for(line.pool, cluster);
  if (!pool)
    return base::failure{pool.fault()};
  out.has_workload = has_workload(made);
  if (out.has_workload && !pool.value() && cluster.nodes.front().members.size() > 1)
    return bad_usage("there is no pool, and in a cluster a node's own connections open no positions: add a pool, or "
                     "give --no-workload");
  auto refused = why_not_permitted(out.entry, "operate", "--token-file");
  if (!refused && out.has_workload)
    refused = why_not_permitted(out.trader, "trade", "--trade-token-file");
  if (refused)
    return base::failure{std::move(*refused)};
  out.audit_file = options.audit;
  out.nodes = cluster.nodes;
  out.needed = nodes_at_risk(made, cluster.names, cluster.terms);
  out.pool = pool.value();
  out.seed = made.seed;
  out.listed_operations = made.workload.operations.size();
  out.wants_metrics = !runs_in(made, "simulation");
  out.strikes_any_order = cluster.terms.is_one_node;
  return out;
}

} // namespace cafnode::chaos
