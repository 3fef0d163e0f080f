#include "bench/cluster_config_bench.hpp"

#include "bench/cluster_bed.hpp"
#include "bench/contest.hpp"
#include "bench/simulator.hpp"
#include "chaos/stage/json_caller.hpp"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <deque>
#include <filesystem>
#include <fstream>
#include <set>
#include <thread>
#include <unistd.h>

namespace cafnode::bench {

namespace {

using push_clock = std::chrono::steady_clock;

constexpr std::size_t push_nodes = 3;
constexpr std::size_t pool_connections = 3;
constexpr std::size_t resting_orders = 30;

/// `one`, on the last node, logs in by `method`; the others are spread evenly.
std::string cluster_text(std::uint16_t port, std::size_t count, std::string_view method) {
  constexpr std::string_view key = "client_id: sim-key, client_secret: {from: env, name: CAF_BENCH_SECRET}";
  constexpr std::string_view own_key = "client_id: sim-key-1, client_secret: {from: env, name: CAF_BENCH_OWN_SECRET}";
  auto text = fmt::format(R"(apiVersion: caf-node/v1
kind: Cluster
exchanges:
  - name: deribit
    venue: deribit
    url: {{host: 127.0.0.1, port: {}, tls: false}}
    auth: {{{}}}
    connect: {{deadline: 60s}}
    rate: {{matching: {{per_second: 1000, burst: 1000}}, other: {{credits: 100000000, per_second: 100000000}}}}
    connections: [{{name: quotes, count: {}, pool: {{lost_after: 2s, rebalance: false}}}}]
nodes:
)",
                          port, key, pool_connections);
  const auto others = count - pool_connections - 1;
  for (std::size_t place = 0; place < push_nodes; ++place)
    text += fmt::format("  {0}:\n    exchanges:\n      - name: deribit\n        connections:\n"
                        "          - {{name: {0}, account: own, count: {1}, auth: {{{2}}}}}\n",
                        trial_nodes::name(place), (others + place) / push_nodes, own_key);
  text += fmt::format("          - {{name: one, account: own, auth: {{method: {}, {}}}}}\n", method, own_key);
  return text;
}

/// Three caf-node processes with certificates and state folders.
class push_fixture {
public:
  push_fixture() {
    for (std::size_t place = 0; place < push_nodes; ++place)
      processes_.emplace_back([this, place] { become_node(place); });
  }

  [[nodiscard]] chaos::json_caller node(std::size_t place) const {
    return chaos::json_caller{path(place, ".sock"), std::chrono::seconds{70}};
  }

  boost::json::value ask(std::size_t place, const std::string& method, const std::string& target,
                         const std::string& body = {}) const {
    auto answer = node(place).call(method, target, body);
    if (!answer)
      throw std::runtime_error{target + ": " + answer.fault().text};
    return std::move(answer).value();
  }

private:
  [[nodiscard]] std::string path(std::size_t place, std::string_view ending) const {
    return fmt::format("{}/{}{}", std::filesystem::absolute(nodes_.folder()).string(), trial_nodes::name(place),
                       ending);
  }

  void become_node(std::size_t place) const {
    const auto file = path(place, ".yaml");
    std::ofstream{file} << fmt::format(R"(apiVersion: caf-node/v1
kind: Node
node: {{name: {}, region: bench}}
control: {{port: 0, socket: "{}"}}
gateway: {{enabled: false}}
log: {{file: "{}", level: warn}}
cluster: {{identity: "{}", port: {}, seeds: "{},{},{}"}}
exchanges: []
)",
                                       trial_nodes::name(place), path(place, ".sock"), path(place, ".log"),
                                       path(place, ".pem"), nodes_.port(place), nodes_.address(0), nodes_.address(1),
                                       nodes_.address(2));
    const auto program = (std::filesystem::read_symlink("/proc/self/exe").parent_path() / "caf-node").string();
    const auto state = path(place, "");
    ::execl(program.c_str(), "caf-node", "--config", file.c_str(), "--state", state.c_str(), nullptr);
  }

  trial_nodes nodes_{push_nodes};
  std::deque<side_process> processes_;
};

void await(const std::string& what, const std::function<bool()>& holds) {

  for (const auto end = push_clock::now() + std::chrono::minutes{2}; !holds();
       std::this_thread::sleep_for(std::chrono::milliseconds{20}))
    require(push_clock::now() < end, "never came true: " + what);
}

/// The `field` of each row that the exchange lists at `target` for our accounts.
std::set<std::string> listed(const simulator& exchange, const std::string& target, std::string_view field) {
  std::set<std::string> all;
  const auto rows = boost::json::parse(exchange.get(target));
  for (const auto& row : rows.as_array())
    if (chaos::text_in(row, "account").starts_with("sim-key"))
      all.insert(boost::json::serialize(row.at(field)));
  return all;
}

double missing(const std::set<std::string>& before, const std::set<std::string>& after) {
  return static_cast<double>(
      std::ranges::count_if(before, [&after](const auto& each) { return !after.contains(each); }));
}

std::size_t live_connections(const push_fixture& cluster) {
  std::size_t live = 0;
  for (std::size_t place = 0; place < push_nodes; ++place) {
    const auto listing = cluster.ask(place, "GET", "/api/v1/connections?limit=10000");
    for (const auto& each : chaos::list_in(listing, "connections"))
      live += static_cast<std::size_t>(chaos::text_in(each, "phase") == "live" &&
                                       !chaos::text_in(each, "name").ends_with("-probe"));
  }
  return live;
}

} // namespace

bench_case measure_cluster_push(const config_options& options) {
  progress("cluster");
  const auto count = std::max(options.count, pool_connections + 1 + 2 * push_nodes);
  const simulator exchange{
      false, {"credits=false", "connections_per_ip_max=0", "sessions_per_key_max=1000000", "tokens_max=1000000"}};
  ::setenv("CAF_BENCH_OWN_SECRET", "sim-secret-1", 1);
  const push_fixture cluster;
  const auto push = [&](std::size_t round) {
    const auto report =
        cluster.ask(round % push_nodes, "POST", "/api/v1/cluster/config/apply?healthy_within_ms=0&timeout_ms=60000",
                    cluster_text(exchange.port(), count, round % 2 == 0 ? "client_credentials" : "client_signature"));
    const auto is_on_it = [&report](const auto& node) { return node.at("version") == report.at("version"); };
    require(chaos::text_in(report, "result") == "applied" &&
                std::ranges::count_if(chaos::list_in(report, "nodes"), is_on_it) == push_nodes,
            "a push was answered before all nodes ran it");
  };
  await("three nodes have a master", [&] {
    const auto status = cluster.node(0).call("GET", "/api/v1/cluster/config");
    return status && chaos::list_in(status.value(), "nodes").size() == push_nodes;
  });
  push(0);
  await("all connections are live", [&] { return live_connections(cluster) == count; });
  for (std::size_t order = 0; order < resting_orders; ++order)
    await("an order rests", [&] {
      return cluster.node(0)
          .call("POST", "/api/v1/orders",
                fmt::format(R"({{"id":"o{}","connection":"quotes-{}","instrument":"BTC-PERPETUAL",)"
                            R"("side":"buy","amount":"10","price":"40000"}})",
                            order, 1 + order % pool_connections))
          .has_value();
    });
  const auto orders = listed(exchange, "/orders", "order_id");
  require(orders.size() == resting_orders, "the orders do not rest at the exchange");

  std::vector<double> spans;
  double touched_most = 0;
  for (std::size_t round = 1; round <= options.rounds; ++round) {
    const auto sockets = listed(exchange, "/heartbeats", "id");
    const auto start = push_clock::now();
    push(round);
    spans.push_back(std::chrono::duration<double, std::milli>(push_clock::now() - start).count());
    await("all connections are live", [&] { return live_connections(cluster) == count; });
    const auto touched = missing(sockets, listed(exchange, "/heartbeats", "id"));
    require(touched >= 1, "a push has not restarted its connection");
    touched_most = std::max(touched_most, touched);
  }
  std::ranges::sort(spans);
  bench_case out{"cluster", {}, {}, {}};
  out.ours = {{"apply_p50_ms", spans[spans.size() / 2]},
              {"apply_max_ms", spans.back()},
              {"sockets_touched", touched_most},
              {"orders_lost", missing(orders, listed(exchange, "/orders", "order_id"))}};
  out.aims = {{"", "apply_p50_ms", 150}, {"", "sockets_touched", 1}, {"", "orders_lost", 0}};
  return out;
}

} // namespace cafnode::bench
