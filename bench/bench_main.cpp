#include "bench/breadth_bench.hpp"
#include "bench/client_calls.hpp"
#include "bench/counts_bench.hpp"
#include "bench/guarded_run.hpp"
#include "bench/heartbeat_bench.hpp"
#include "bench/report.hpp"
#include "bench/run_sizes.hpp"
#include "bench/scale_bench.hpp"
#include "runtime/base/standard_output.hpp"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <cstdio>
#include <exception>
#include <functional>
#include <memory>
#include <stdexcept>

namespace cafnode::bench {

namespace {

report decode_report(const decode_options& options) {
  const auto measured = run_decode(options);
  if (!measured.failure.empty())
    throw std::runtime_error{measured.failure};
  report out{"decode", {}};
  for (const auto& one : measured.cases)
    out.cases.push_back({one.name,
                         {{"frames_per_s", one.ours_per_s}, {"bytes", one.bytes}},
                         {{"simdjson", {{"frames_per_s", one.simdjson_per_s}}},
                          {"boost_json", {{"frames_per_s", one.boost_json_per_s}}}},
                         {{"frames_per_s", "frames_per_s"}},
                         {},
                         control_run{"simdjson",
                                     {{"frames_per_s", one.control_per_s}},
                                     {{"frames_per_s", one.simdjson_per_s}},
                                     round_tolerance}});
  return out;
}

void add_supervise(CLI::App& app, supervise_options* options, std::function<report()>& bench) {
  const auto quick = std::make_shared<bool>(false);
  auto* supervise = app.add_subcommand(
      "supervise", "Time and memory to start, restart and stop actors, compared with CAF and Erlang/OTP");
  supervise->add_option("--case", options->cases, "The cases to run; all by default")
      ->delimiter(',')
      ->check(CLI::IsMember(supervise_options{}.cases));
  supervise
      ->add_option("--strategy", options->strategies,
                   "The supervision strategies for the cases restart and children; all by default")
      ->delimiter(',');
  supervise->add_option("--on", options->places, "Where restarts run: home, scheduler; both by default")
      ->delimiter(',');
  supervise
      ->add_option("--children", options->children,
                   "How many children to start and stop; separate several counts with commas")
      ->delimiter(',');
  supervise->add_option("--rounds", options->rounds, "The number of crashes, and of children in the case spawn")
      ->check(CLI::PositiveNumber)
      ->capture_default_str();
  supervise
      ->add_option("--repeat", options->repeat, "How often to repeat each run, in random order; the best result counts")
      ->check(CLI::PositiveNumber)
      ->capture_default_str();
  supervise->add_option("--otp-source", options->otp_source, "The source file of the Erlang program to compare with")
      ->capture_default_str();
  supervise->add_flag("!--no-otp", options->otp, "Leave OTP out, even if Erlang is installed");
  supervise->add_flag("!--no-caf", options->bare,
                      "Leave bare CAF out; with --no-otp too, a profiler sees only caf-node's supervisors");
  supervise->add_flag("--quick", *quick, "Run for only a few seconds, without OTP");
  supervise->callback([options, quick, &bench] {
    if (*quick)
      *options = quick_options();
    bench = [options] { return run_supervise(*options); };
  });
}

void add_sim(CLI::App& app, sim_options* options, std::function<report()>& bench) {
  auto* sim = app.add_subcommand("sim", "Speed of the simulation: runs of a node under faults, on one core");
  sim->add_option("--lives", options->lives, "The number of simulation runs, starting at seed 1")
      ->check(CLI::Range(1, 1'000'000))
      ->capture_default_str();
  sim->add_option("--connections", options->connections, "The number of connections of the node")
      ->check(CLI::Range(1, 16))
      ->capture_default_str();
  sim->add_option("--operations", options->operations, "The number of order requests in each run")
      ->capture_default_str();
  sim->add_option("--faults", options->faults, "The number of faults in each run")->capture_default_str();
  sim->callback([options, &bench] { bench = [options] { return run_sim_bench(*options); }; });
}

void add_orders(CLI::App& app, orders_options* options, std::function<report()>& bench) {
  auto* orders = app.add_subcommand(
      "orders", "The cost of sending an order, of restoring lost orders, and of keeping finished orders");
  orders->add_option("--case", options->cases, "The cases to run; --full runs all")
      ->delimiter(',')
      ->check(CLI::IsMember(orders_options{}.cases))
      ->capture_default_str();
  orders->add_option("--rounds", options->place.rounds, "The number of orders in the cases place and place_local")
      ->capture_default_str();
  orders->add_option("--ended", options->ledger.ended, "The number of finished orders in the case ledger")
      ->capture_default_str();
  orders->add_option("--folder", options->folder,
                     "A folder for the journals, on the disk to measure; by default the current folder");
  orders
      ->add_option("--resting", options->storm.orders,
                   "How many resting orders the case storm loses; separate several counts with commas")
      ->delimiter(',');
  orders
      ->add_option("--per-second", options->storm.orders_per_second,
                   "The account's limit of orders per second in the case storm")
      ->capture_default_str();
  orders->callback([options, &bench] { bench = [options] { return run_orders(*options); }; });
}

void add_cluster(CLI::App& app, cluster_options* options, std::function<report()>& bench) {
  auto* cluster = app.add_subcommand(
      "cluster", "Messages between nodes, compared with Erlang/OTP; speed and cost of failure detection");
  cluster->add_option("--case", options->cases, "The cases to run; all by default")
      ->delimiter(',')
      ->check(CLI::IsMember({"remote_ask", "messages", "growth", "kill", "freeze", "idle", "busy"}));
  cluster
      ->add_option("--asks", options->asks,
                   "The number of requests in the case remote_ask; the case messages sends twenty times as many")
      ->check(CLI::Range(100, 200'000))
      ->capture_default_str();
  cluster->add_option("--nodes", options->nodes, "The cluster sizes for the case growth, separated by commas")
      ->delimiter(',')
      ->check(CLI::Range(2, 15));
  cluster->add_option("--otp-source", options->otp_source, "The source file of the Erlang program to compare with")
      ->capture_default_str();
  cluster->add_option("--rounds", options->rounds, "The number of rounds in the cases kill and freeze")
      ->check(CLI::Range(1, 10'000))
      ->capture_default_str();
  cluster
      ->add_option("--idle", options->idle_seconds, "How many seconds the cases idle and busy watch for false alarms")
      ->capture_default_str();
  cluster->add_option("--beats", options->beats)->delimiter(',')->group(""); // for the process that is killed
  cluster->callback([options, &bench] { bench = [options] { return run_cluster(*options); }; });
}

void add_failover(CLI::App& app, failover_options* options, std::function<report()>& bench) {
  auto* failover = app.add_subcommand("failover", "Time to replace a master and time to commit, compared with etcd");
  failover->add_option("--case", options->cases, "The cases to run; --full runs all")
      ->delimiter(',')
      ->check(CLI::IsMember(failover_options{}.cases))
      ->capture_default_str();
  failover->add_option("--rounds", options->rounds, "How many times the master is made to fail")
      ->check(CLI::Range(1, 10'000))
      ->capture_default_str();
  failover
      ->add_option("--idle", options->idle_seconds,
                   "How many seconds the cases idle and busy watch for needless takeovers")
      ->capture_default_str();
  failover->add_option("--folder", options->folder, "A folder for the nodes' logs, on the disk to measure")
      ->check(CLI::ExistingDirectory)
      ->capture_default_str();
  failover->add_flag("--without-etcd", options->without_etcd, "Leave etcd out, even if it is installed");
  failover->callback([options, &bench] { bench = [options] { return run_failover(*options); }; });
}

void add_pools(CLI::App& app, pools_options* options, std::function<report()>& bench) {
  auto* pools = app.add_subcommand("pools", "Time until a lost node's orders rest again, compared with the prediction");
  pools->add_option("--case", options->cases, "The cases to run; --full runs all")
      ->delimiter(',')
      ->check(CLI::IsMember(pools_options{}.cases))
      ->capture_default_str();
  pools->add_option("--rounds", options->rounds, "The number of rounds; each takes about eight seconds")
      ->check(CLI::Range(1, 900))
      ->capture_default_str();
  pools->add_option("--folder", options->folder, "A folder for the nodes' logs, on the disk to measure")
      ->check(CLI::ExistingDirectory)
      ->capture_default_str();
  pools->callback([options, &bench] { bench = [options] { return run_pools(*options); }; });
}

void add_dashboard(CLI::App& app, dashboard_options* options, std::function<report()>& bench) {
  auto* dashboard =
      app.add_subcommand("dashboard", "The dashboard's size and delay, and how much its viewers slow heartbeats down");
  dashboard->add_option("--changes", options->changes, "How many times the master changes")
      ->check(CLI::Range(1, 10'000))
      ->capture_default_str();
  dashboard->add_option("--rounds", options->rounds, "The number of heartbeats in each block of measurements")
      ->check(CLI::Range(5'000, 1'000'000))
      ->capture_default_str();
  dashboard->callback([options, &bench] { bench = [options] { return run_dashboard(*options); }; });
}

void add_gateway(CLI::App& app, gateway_options* options, std::function<report()>& bench) {
  auto* gateway =
      app.add_subcommand("gateway", "Market data and orders through the gateway, compared with a bare relay");
  gateway->add_option("--case", options->cases, "The cases to run; --full runs all")
      ->delimiter(',')
      ->check(CLI::IsMember(gateway_options{}.cases))
      ->capture_default_str();
  gateway
      ->add_option("--other-programs", options->other_programs,
                   "The folder of another release's caf-node, for the case pool_edits")
      ->check(CLI::ExistingDirectory);
  gateway
      ->add_option("--rounds", options->rounds,
                   "The number of ticks, and of orders in the case place; slower cases use fewer")
      ->check(CLI::Range(1, 1'000'000))
      ->capture_default_str();
  gateway
      ->add_option("--blocks", options->blocks,
                   "The number of blocks of 200 changes in the case fan_out; never_reads uses a fifth as many")
      ->check(CLI::Range(1, 10'000))
      ->capture_default_str();
  gateway->callback([options, &bench] { bench = [options] { return run_gateway(*options); }; });
}

void add_scale(CLI::App& app, std::function<report()>& bench) {
  const auto options = std::make_shared<scale_options>();
  auto* scale = app.add_subcommand(
      "scale", "A market maker's chain of options on three nodes, compared with a tenth of that chain");
  scale->add_option("--case", options->cases, "The cases to run; all by default")
      ->delimiter(',')
      ->check(CLI::IsMember(scale_options{}.cases));
  scale->add_option("--part", options->parts, "The parts to run; all by default. The case tenth has only trading")
      ->delimiter(',')
      ->check(CLI::IsMember(scale_options{}.parts));
  scale
      ->add_option("--instruments", options->instruments,
                   "The number of instruments in the case chain. Each has two quotes, and one strategy key quotes 25")
      ->check(CLI::Range(10, 1'500)) // each key has two of a gateway's 128 sockets
      ->capture_default_str();
  scale
      ->add_option("--rounds", options->rounds,
                   "The number of rounds in the case chain; the case tenth runs ten times as many")
      ->check(CLI::Range(1, 100))
      ->capture_default_str();
  scale->add_option("--idle", options->idle_seconds, "How many seconds each idle measurement takes")
      ->check(CLI::Range(1, 25)) // the longest step is read afterwards, and covers 30 s
      ->capture_default_str();
  scale->add_option("--rate", options->takeover_rate, "Orders per second that the account may send in the takeover")
      ->check(CLI::Range(5, 100'000))
      ->capture_default_str();
  scale->add_option("--folder", options->folder, "A folder for the nodes' logs, on the disk to measure")
      ->check(CLI::ExistingDirectory)
      ->capture_default_str();
  scale->callback([options, &bench] { bench = [options] { return run_scale(*options); }; });
}

void add_breadth(CLI::App& app, std::function<report()>& bench) {
  const auto options = std::make_shared<breadth_options>();
  auto* breadth = app.add_subcommand(
      "breadth", "Time of every route, gateway method, command and client call, at two sizes; needs Python");
  breadth->add_option("--case", options->cases, "The cases to run; all by default")
      ->delimiter(',')
      ->check(CLI::IsMember(breadth_options{}.cases));
  breadth
      ->add_option("--rounds", options->rounds,
                   "How often a call is timed at each size; the case python_order places 200 times as many orders")
      ->check(CLI::Range(1, 1'000))
      ->capture_default_str();
  breadth->add_option("--seed", options->seed, "The random seed of the inputs")->capture_default_str();
  breadth->add_option("--call", options->call, "Time only the calls whose name contains this text");
  breadth->add_flag("--all", options->lists_all, "Show every call, and the reason for each that is not timed");
  breadth->add_option("--folder", options->folder, "A folder for the nodes' state, on the disk to measure")
      ->check(CLI::ExistingDirectory)
      ->capture_default_str();
  breadth->callback([options, &bench] { bench = [options] { return run_breadth(*options); }; });
  // The driver of `breadth` starts this hidden command.
  app.add_subcommand("client-calls")->group("")->callback([&bench] {
    bench = [] {
      serve_client_calls();
      return report{};
    };
  });
}

void add_counts(CLI::App& app, std::function<report()>& bench) {
  const auto options = std::make_shared<counts_options>();
  auto* counts =
      app.add_subcommand("counts", "Instructions and allocations of an order and a heartbeat; needs valgrind");
  counts->add_option("--rounds", options->rounds, "The number of rounds in each case")
      ->check(CLI::Range(1, 1'000))
      ->capture_default_str();
  counts
      ->add_option("--profiles", options->profiles,
                   "A folder in which to keep callgrind's profile of each measured section")
      ->check(CLI::ExistingDirectory);
  counts->callback([options, &bench] { bench = [options] { return run_counts(*options); }; });
}

void add_egress(CLI::App& app, egress_options* options, std::function<report()>& bench) {
  auto* egress = app.add_subcommand(
      "egress", "Heartbeats through a proxy, recovery from a lost proxy, and time to choose a proxy");
  egress->add_option("--case", options->cases, "The cases to run; all by default")
      ->delimiter(',')
      ->check(CLI::IsMember(egress_options{}.cases));
  egress->add_option("--rounds", options->rounds, "The number of rounds in the cases heartbeat and choose")
      ->check(CLI::Range(1, 1'000'000))
      ->capture_default_str();
  egress->add_option("--kills", options->kills, "The number of kills in the case proxy_killed")
      ->check(CLI::Range(1, 1'000))
      ->capture_default_str();
  egress->callback([options, &bench] { bench = [options] { return run_egress(*options); }; });
}

void add_foresight(CLI::App& app, foresight_options* options, std::function<report()>& bench) {
  auto* foresight = app.add_subcommand(
      "foresight", "Accuracy of failure forecasts over simulated weeks, and time to plan a topology");
  foresight->add_option("--case", options->cases, "The cases to run; all by default")
      ->delimiter(',')
      ->check(CLI::IsMember(foresight_options{}.cases));
  foresight->add_option("--weeks", options->weeks, "How many weeks to simulate, each with three nodes")
      ->check(CLI::Range(1, 10'000))
      ->capture_default_str();
  foresight->add_option("--seed", options->first_seed, "The random seed of the first week")->capture_default_str();
  foresight->callback([options, &bench] { bench = [options] { return run_foresight(*options); }; });
}

void add_heartbeat(CLI::App& app, run_sizes& sizes, std::function<report()>& bench) {
  auto* heartbeat = app.add_subcommand(
      "heartbeat", "Time to answer an exchange's heartbeat, compared with a bare Boost.Beast client");
  heartbeat->add_option("--rounds", sizes.heartbeat_rounds, "The number of heartbeats for each client, in random order")
      ->check(CLI::PositiveNumber)
      ->capture_default_str();
  heartbeat->add_option("--loads", sizes.heartbeat_loads, "The number of other connections in the case under load")
      ->capture_default_str();
  heartbeat->callback(
      [&sizes, &bench] { bench = [&sizes] { return run_heartbeat(sizes.heartbeat_rounds, sizes.heartbeat_loads); }; });
}

void add_connections(CLI::App& app, connections_options* options, std::function<report()>& bench) {
  auto* connections =
      app.add_subcommand("connections", "The cost of many connections to exchange-sim, with and without TLS");
  connections->add_option("--case", options->cases, "The cases to run; --full runs all")
      ->delimiter(',')
      ->check(CLI::IsMember(connections_options{}.cases))
      ->capture_default_str();
  connections->add_option("--count", options->count, "The number of connections")->capture_default_str();
  connections->add_option("--watch", options->watch_seconds, "How many seconds to watch the connections' heartbeats")
      ->capture_default_str();
  connections->add_option("--busy", options->busy, "The number of busy processes that compete for the processor")
      ->capture_default_str();
  connections->callback([options, &bench] { bench = [options] { return run_connections(*options); }; });
}

int measure_and_print(const std::function<report()>& bench, bool json) {
  try {
    const auto measured = bench();
    if (const auto why = base::write_output(json ? to_json(measured) + "\n" : to_table(measured)); !why.empty())
      throw std::runtime_error{"standard output could not be written: " + why};
    return 0;
  } catch (const std::exception& problem) {
    std::fprintf(stderr, "caf-bench: %s\n", problem.what());
    return 1;
  }
}

int run(int argc, char** argv) {
  CLI::App app{"caf-bench: measures caf-node, and compares it with other software in the same run", "caf-bench"};
  app.require_subcommand(1);
  app.fallthrough();
  bool json = false;
  app.add_flag("--json", json, "Print one JSON object for each benchmark instead of a table");
  app.add_flag("--full")->description("Run all cases at full size; without this flag, most runs end within a minute");
  // It chooses the defaults of the other flags, so it is read before them.
  auto sizes = std::count(argv, argv + argc, std::string_view{"--full"}) != 0 ? run_sizes{} : short_sizes();
  std::function<report()> bench;

  add_heartbeat(app, sizes, bench);
  add_connections(app, &sizes.connections, bench);

  auto* config = app.add_subcommand("config", "Time to change the configuration of a running node");
  config->add_option("--count", sizes.config.count, "The number of connections")
      ->check(CLI::Range(2, 20'000))
      ->capture_default_str();
  config->add_option("--rounds", sizes.config.rounds, "The number of changes in each case")
      ->check(CLI::Range(1, 10'000))
      ->capture_default_str();
  config->callback([&] { bench = [&] { return run_config(sizes.config); }; });

  auto* decode = app.add_subcommand("decode", "Exchange messages decoded per second, compared with JSON libraries");
  decode->add_option("--frames", sizes.decode.frames, "The folder of recorded Deribit messages")->capture_default_str();
  decode
      ->add_option("--rounds", sizes.decode.rounds,
                   "The number of rounds in each case; a few are enough under callgrind")
      ->check(CLI::Range(1, 100'000))
      ->capture_default_str();
  decode->callback([&] { bench = [&] { return decode_report(sizes.decode); }; });

  add_supervise(app, &sizes.supervise, bench);
  add_sim(app, &sizes.sim, bench);
  add_orders(app, &sizes.orders, bench);
  add_cluster(app, &sizes.cluster, bench);
  add_failover(app, &sizes.failover, bench);
  add_pools(app, &sizes.pools, bench);
  add_dashboard(app, &sizes.dashboard, bench);
  add_gateway(app, &sizes.gateway, bench);
  add_scale(app, bench);
  add_breadth(app, bench);
  add_counts(app, bench);
  add_egress(app, &sizes.egress, bench);
  add_foresight(app, &sizes.foresight, bench);

  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& problem) {
    return app.exit(problem) == 0 ? 0 : 2;
  }
  if (!sizes.cluster.beats.empty()) // this very process is the one that is killed or stopped
    return measure_and_print(bench, json);
  return run_guarded([&] { return measure_and_print(bench, json); });
}

} // namespace

} // namespace cafnode::bench

int main(int argc, char** argv) {
  try {
    return cafnode::bench::run(argc, argv);
  } catch (const std::exception& problem) {
    std::fprintf(stderr, "caf-bench: %s\n", problem.what());
    return 1;
  }
}
