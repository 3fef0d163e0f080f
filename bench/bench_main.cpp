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
  auto* supervise = app.add_subcommand("supervise", "Restarts, starts, stops and bytes, beside bare CAF and OTP");
  supervise->add_option("--case", options->cases, "restart, spawn, children, ask; all unless said")->delimiter(',');
  supervise->add_option("--strategy", options->strategies, "Of restart and children; all unless said")->delimiter(',');
  supervise->add_option("--on", options->places, "Where restarts run: home, scheduler; both unless said")
      ->delimiter(',');
  supervise->add_option("--children", options->children, "How many start and stop; several counts")->delimiter(',');
  supervise->add_option("--rounds", options->rounds, "Crashes, and children of the spawn case")
      ->check(CLI::PositiveNumber)
      ->capture_default_str();
  supervise->add_option("--repeat", options->repeat, "Runs in a drawn order; the best counts")
      ->check(CLI::PositiveNumber)
      ->capture_default_str();
  supervise->add_option("--otp-source", options->otp_source, "The Erlang program")->capture_default_str();
  supervise->add_flag("!--no-otp", options->otp, "Leave OTP out even if erl is here");
  supervise->add_flag("!--no-caf", options->bare, "Leave bare CAF out: with --no-otp only ours runs, for a profiler");
  supervise->add_flag("--quick", *quick, "A few seconds, without OTP");
  supervise->callback([options, quick, &bench] {
    if (*quick)
      *options = quick_options();
    bench = [options] { return run_supervise(*options); };
  });
}

void add_sim(CLI::App& app, sim_options* options, std::function<report()>& bench) {
  auto* sim = app.add_subcommand("sim", "Whole lives of a node under faults, in virtual time on one core");
  sim->add_option("--lives", options->lives, "From seed 1 on")->check(CLI::Range(1, 1'000'000))->capture_default_str();
  sim->add_option("--connections", options->connections, "Of the node")
      ->check(CLI::Range(1, 16))
      ->capture_default_str();
  sim->add_option("--operations", options->operations, "What users ask for, in each life")->capture_default_str();
  sim->add_option("--faults", options->faults, "In each life")->capture_default_str();
  sim->callback([options, &bench] { bench = [options] { return run_sim_bench(*options); }; });
}

void add_orders(CLI::App& app, orders_options* options, std::function<report()>& bench) {
  auto* orders = app.add_subcommand("orders", "What an order costs on its way out, after a loss, and once it is over");
  orders->add_option("--case", options->cases, "place, place_local, place_quorum, ledger, storm")
      ->delimiter(',')
      ->capture_default_str();
  orders->add_option("--rounds", options->place.rounds, "Orders of place and place_local")->capture_default_str();
  orders->add_option("--ended", options->ledger.ended, "Orders of ledger that are over")->capture_default_str();
  orders->add_option("--folder", options->folder, "Where its journals are: on the disk that is meant; by default here");
  orders->add_option("--resting", options->storm.orders, "How many a storm takes; several counts")->delimiter(',');
  orders->add_option("--per-second", options->storm.orders_per_second, "That the account may place")
      ->capture_default_str();
  orders->callback([options, &bench] { bench = [options] { return run_orders(*options); }; });
}

void add_cluster(CLI::App& app, cluster_options* options, std::function<report()>& bench) {
  auto* cluster = app.add_subcommand(
      "cluster", "Messages between nodes beside OTP, how soon a death is noticed, and what that costs");
  cluster->add_option("--case", options->cases, "All unless said")
      ->delimiter(',')
      ->check(CLI::IsMember({"remote_ask", "messages", "growth", "kill", "freeze", "idle", "busy"}));
  cluster->add_option("--asks", options->asks, "Of remote_ask; twenty times as many messages")
      ->check(CLI::Range(100, 200'000))
      ->capture_default_str();
  cluster->add_option("--nodes", options->nodes, "Of growth; several counts")->delimiter(',')->check(CLI::Range(2, 15));
  cluster->add_option("--otp-source", options->otp_source, "The Erlang program")->capture_default_str();
  cluster->add_option("--rounds", options->rounds, "Of kill and of freeze")
      ->check(CLI::Range(1, 10'000))
      ->capture_default_str();
  cluster
      ->add_option("--idle", options->idle_seconds, "Seconds of idle and of busy, in which nobody is to be suspected")
      ->capture_default_str();
  cluster->add_option("--beats", options->beats)->delimiter(',')->group(""); // for the process that is killed
  cluster->callback([options, &bench] { bench = [options] { return run_cluster(*options); }; });
}

void add_failover(CLI::App& app, failover_options* options, std::function<report()>& bench) {
  auto* failover = app.add_subcommand("failover", "How soon another master acts, and what a commit takes, beside etcd");
  failover->add_option("--case", options->cases, "All with --full")
      ->delimiter(',')
      ->check(CLI::IsMember(failover_options{}.cases))
      ->capture_default_str();
  failover->add_option("--rounds", options->rounds, "Masters that are struck")
      ->check(CLI::Range(1, 10'000))
      ->capture_default_str();
  failover->add_option("--idle", options->idle_seconds, "Seconds of idle and of busy")->capture_default_str();
  failover->add_option("--folder", options->folder, "On the disk of the logs")
      ->check(CLI::ExistingDirectory)
      ->capture_default_str();
  failover->add_flag("--without-etcd", options->without_etcd, "Though it is installed");
  failover->callback([options, &bench] { bench = [options] { return run_failover(*options); }; });
}

void add_pools(CLI::App& app, pools_options* options, std::function<report()>& bench) {
  auto* pools = app.add_subcommand("pools", "How soon the orders of a lost node live again, beside what was stated");
  pools->add_option("--case", options->cases, "All with --full")
      ->delimiter(',')
      ->check(CLI::IsMember(pools_options{}.cases))
      ->capture_default_str();
  pools->add_option("--rounds", options->rounds, "Of some eight seconds each")
      ->check(CLI::Range(1, 900))
      ->capture_default_str();
  pools->add_option("--folder", options->folder, "On the disk of the logs")
      ->check(CLI::ExistingDirectory)
      ->capture_default_str();
  pools->callback([options, &bench] { bench = [options] { return run_pools(*options); }; });
}

void add_dashboard(CLI::App& app, dashboard_options* options, std::function<report()>& bench) {
  auto* dashboard = app.add_subcommand("dashboard", "The page's size and delay, and what viewers cost the heartbeat");
  dashboard->add_option("--changes", options->changes, "Of the master")
      ->check(CLI::Range(1, 10'000))
      ->capture_default_str();
  dashboard->add_option("--rounds", options->rounds, "Heartbeats in each block")
      ->check(CLI::Range(5'000, 1'000'000))
      ->capture_default_str();
  dashboard->callback([options, &bench] { bench = [options] { return run_dashboard(*options); }; });
}

void add_gateway(CLI::App& app, gateway_options* options, std::function<report()>& bench) {
  auto* gateway = app.add_subcommand("gateway", "Market data and orders through the gateway, beside a bare relay");
  gateway->add_option("--case", options->cases, "All with --full")
      ->delimiter(',')
      ->check(CLI::IsMember(gateway_options{}.cases))
      ->capture_default_str();
  gateway
      ->add_option("--other-programs", options->other_programs,
                   "The folder of another release's caf-node, for pool_edits")
      ->check(CLI::ExistingDirectory);
  gateway->add_option("--rounds", options->rounds, "Of the ticks and of place; the slower cases take a share of them")
      ->check(CLI::Range(1, 1'000'000))
      ->capture_default_str();
  gateway->add_option("--blocks", options->blocks, "Of 200 changes in fan_out; a fifth as many in never_reads")
      ->check(CLI::Range(1, 10'000))
      ->capture_default_str();
  gateway->callback([options, &bench] { bench = [options] { return run_gateway(*options); }; });
}

void add_scale(CLI::App& app, std::function<report()>& bench) {
  const auto options = std::make_shared<scale_options>();
  auto* scale = app.add_subcommand("scale", "A market maker's chain of options on three nodes, beside a tenth of it");
  scale->add_option("--case", options->cases, "All unless said")
      ->delimiter(',')
      ->check(CLI::IsMember(scale_options{}.cases));
  scale->add_option("--part", options->parts, "All unless said; only chain has a takeover")
      ->delimiter(',')
      ->check(CLI::IsMember(scale_options{}.parts));
  scale->add_option("--instruments", options->instruments, "Of chain; each has two quotes, and every 25 have a key")
      ->check(CLI::Range(10, 1'500)) // each key has two of a gateway's 128 sockets
      ->capture_default_str();
  scale->add_option("--rounds", options->rounds, "Of chain; tenth has ten times as many")
      ->check(CLI::Range(1, 100))
      ->capture_default_str();
  scale->add_option("--idle", options->idle_seconds, "Seconds of each measurement at rest")
      ->check(CLI::Range(1, 25)) // the longest step is read afterwards, and covers 30 s
      ->capture_default_str();
  scale->add_option("--rate", options->takeover_rate, "Orders per second that the account may send in the takeover")
      ->check(CLI::Range(5, 100'000))
      ->capture_default_str();
  scale->add_option("--folder", options->folder, "On the disk of the logs")
      ->check(CLI::ExistingDirectory)
      ->capture_default_str();
  scale->callback([options, &bench] { bench = [options] { return run_scale(*options); }; });
}

void add_counts(CLI::App& app, std::function<report()>& bench) {
  const auto options = std::make_shared<counts_options>();
  auto* counts =
      app.add_subcommand("counts", "Instructions and allocations of an order and a heartbeat; needs valgrind");
  counts->add_option("--rounds", options->rounds, "Of each case")->check(CLI::Range(1, 1'000))->capture_default_str();
  counts->add_option("--profiles", options->profiles, "A folder in which to keep callgrind's file of each span")
      ->check(CLI::ExistingDirectory);
  counts->callback([options, &bench] { bench = [options] { return run_counts(*options); }; });
}

void add_egress(CLI::App& app, egress_options* options, std::function<report()>& bench) {
  auto* egress = app.add_subcommand("egress", "Heartbeats through a proxy, the loss of one, and the choice among many");
  egress->add_option("--case", options->cases, "All unless said")
      ->delimiter(',')
      ->check(CLI::IsMember(egress_options{}.cases));
  egress->add_option("--rounds", options->rounds, "Of heartbeat and of choose")
      ->check(CLI::Range(1, 1'000'000))
      ->capture_default_str();
  egress->add_option("--kills", options->kills, "Of proxy_killed")->check(CLI::Range(1, 1'000))->capture_default_str();
  egress->callback([options, &bench] { bench = [options] { return run_egress(*options); }; });
}

void add_foresight(CLI::App& app, foresight_options* options, std::function<report()>& bench) {
  auto* foresight = app.add_subcommand("foresight", "Forecasts on simulated weeks, and the time of a topology plan");
  foresight->add_option("--case", options->cases, "All unless said")
      ->delimiter(',')
      ->check(CLI::IsMember(foresight_options{}.cases));
  foresight->add_option("--weeks", options->weeks, "Of three nodes")
      ->check(CLI::Range(1, 10'000))
      ->capture_default_str();
  foresight->add_option("--seed", options->first_seed, "Of the first week")->capture_default_str();
  foresight->callback([options, &bench] { bench = [options] { return run_foresight(*options); }; });
}

void add_heartbeat(CLI::App& app, run_sizes& sizes, std::function<report()>& bench) {
  auto* heartbeat = app.add_subcommand("heartbeat", "test_request in to public/test out, beside bare Beast");
  heartbeat->add_option("--rounds", sizes.heartbeat_rounds, "Questions to each, in a drawn order")
      ->check(CLI::PositiveNumber)
      ->capture_default_str();
  heartbeat->add_option("--loads", sizes.heartbeat_loads, "Other connections in the loaded case")
      ->capture_default_str();
  heartbeat->callback(
      [&sizes, &bench] { bench = [&sizes] { return run_heartbeat(sizes.heartbeat_rounds, sizes.heartbeat_loads); }; });
}

void add_connections(CLI::App& app, connections_options* options, std::function<report()>& bench) {
  auto* connections = app.add_subcommand("connections", "Many connections against exchange-sim, plain and TLS");
  connections->add_option("--case", options->cases, "All with --full")
      ->delimiter(',')
      ->check(CLI::IsMember(connections_options{}.cases))
      ->capture_default_str();
  connections->add_option("--count", options->count, "Connections")->capture_default_str();
  connections->add_option("--watch", options->watch_seconds, "Seconds to watch their heartbeats")
      ->capture_default_str();
  connections->add_option("--busy", options->busy, "Processes beside it that use all the processor time they get")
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
  CLI::App app{"caf-bench: measures caf-node beside its peers, in one run", "caf-bench"};
  app.require_subcommand(1);
  app.fallthrough();
  bool json = false;
  app.add_flag("--json", json, "One JSON object a benchmark instead of a table");
  app.add_flag("--full")->description("All cases at their full sizes; without it a run takes a minute or a few");
  // It chooses the defaults of the other flags, so it is read before them.
  auto sizes = std::count(argv, argv + argc, std::string_view{"--full"}) != 0 ? run_sizes{} : short_sizes();
  std::function<report()> bench;

  add_heartbeat(app, sizes, bench);
  add_connections(app, &sizes.connections, bench);

  auto* config = app.add_subcommand("config", "Changes of a running node's configuration, against exchange-sim");
  config->add_option("--count", sizes.config.count, "Connections")->check(CLI::Range(2, 20'000))->capture_default_str();
  config->add_option("--rounds", sizes.config.rounds, "Changes of each case")
      ->check(CLI::Range(1, 10'000))
      ->capture_default_str();
  config->callback([&] { bench = [&] { return run_config(sizes.config); }; });

  auto* decode = app.add_subcommand("decode", "Frames per second through the protocol machine, beside JSON libraries");
  decode->add_option("--frames", sizes.decode.frames, "Folder of Deribit frames")->capture_default_str();
  decode->add_option("--rounds", sizes.decode.rounds, "Of each case; few suffice under callgrind")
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
