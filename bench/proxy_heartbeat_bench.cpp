#include "bench/proxy_heartbeat_bench.hpp"

#include "bench/bare_client.hpp"
#include "bench/contest.hpp"
#include "bench/processor.hpp"
#include "bench/scratch_folder.hpp"
#include "bench/stub_exchange.hpp"
#include "chaos/stage/own_proxies.hpp"
#include "chaos/stage/program.hpp"

#include <fmt/format.h>

#include <cstdlib>
#include <fstream>

namespace cafnode::bench {

namespace {

chaos::program start_proxied_node(const std::string& folder, std::uint16_t exchange_port,
                                  const bare_client::socks_login& proxy) {
  ::setenv("CAF_BENCH_SECRET", "bench-secret", 1);
  ::setenv("CAF_BENCH_PROXY_PASSWORD", proxy.password.c_str(), 1);
  std::ofstream{folder + "/node.yaml"} << fmt::format(R"(apiVersion: caf-node/v1
kind: Node
node: {{io_threads: 1}}
control: {{port: 0, socket: "{}/node.sock"}}
egress:
  proxies:
    - {{id: probe, type: socks5, host: {}, port: {}, username: {},
       password: {{from: env, name: CAF_BENCH_PROXY_PASSWORD}}}}
exchanges:
  - name: probe
    venue: deribit
    url: ws://127.0.0.1:{}/probe/ours
    auth: {{client_id: bench, client_secret: {{from: env, name: CAF_BENCH_SECRET}}}}
    heartbeat: {{silence_limit: 10m}}
    connections: [{{name: probe}}]
)",
                                                      folder, proxy.address, proxy.port, proxy.username, exchange_port);
  auto node = chaos::program::run({std::filesystem::read_symlink("/proc/self/exe").parent_path() / "caf-node",
                                   {"--config", folder + "/node.yaml", "--state", folder + "/state"},
                                   folder + "/node.log"});
  require(node.has_value(), "caf-node does not start");
  return std::move(node).value();
}

/// In a control a second bare client takes the seat of the node.
stub_exchange::samples time_proxied_answers(std::size_t rounds, bool is_control) {
  const scratch_folder scratch{std::filesystem::temp_directory_path()};
  stay_on_processor(0); // the exchange and the proxy; both clients are on the next
  stub_exchange exchange{!is_control};
  const auto access = chaos::proxy_access(exchange.port());
  const auto shim = chaos::proxy_shim::open({"probe"}, access);
  require(shim.has_value(), shim ? "" : shim.fault());
  const auto proxy = shim.value()->status().front();
  const bare_client::socks_login login{proxy.address, proxy.port, access.username, access.password};
  stay_on_processor(1);
  chaos::program node;
  bare_client stand_in{exchange.port()};
  bare_client beast{exchange.port()};
  const auto start = [&login](bare_client& client, const std::string& path) {
    client.connect(path, login);
    client.run();
  };
  run_in_drawn_order({[&] { start(beast, "/probe/beast"); },
                      [&] {
                        if (is_control)
                          start(stand_in, "/probe/ours");
                        else
                          node = start_proxied_node(scratch.path(), exchange.port(), login);
                      }});
  stay_on_processor(0);
  require(exchange.wait_for(0), "the node did not log in through the proxy");
  auto samples = exchange.measure(rounds);
  require(exchange.peers() == std::set{proxy.address}, "the exchange saw another address than the proxy's");
  leave_processor();
  return samples;
}

} // namespace

bench_case proxy_heartbeat_case(std::size_t rounds) {
  auto samples = time_proxied_answers(rounds, false);
  bench_case done{"heartbeat",
                  percentiles(samples.ours_us),
                  {{"beast", percentiles(samples.beast_us)}},
                  {{"p50_us", "p50"}, {"p99_us", "p99"}},
                  {{"beast", "p50", 1.1}}};
  done.ours.emplace_back("rounds_discarded", samples.discarded);
  progress("heartbeat, control");
  samples = time_proxied_answers(rounds, true);
  done.control = {"beast", percentiles(samples.ours_us), percentiles(samples.beast_us), round_tolerance};
  return done;
}

} // namespace cafnode::bench
