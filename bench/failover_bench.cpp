#include "bench/failover_bench.hpp"

#include "bench/bare_disk.hpp"
#include "bench/processor.hpp"
#include "bench/voter_trio.hpp"
#include "bench/write_load.hpp"
#include "runtime/base/rng.hpp"

#include <fmt/format.h>

#include <csignal>
#include <map>
#include <thread>

namespace cafnode::bench {

namespace {

constexpr double lease_ms = 50;

/// Each of `rounds` leaders is struck at a drawn moment of its heartbeats.
figures takeovers(voter_trio& trio, const std::string& how, std::size_t rounds) {
  std::map<std::string, std::vector<double>> times; // by step, from the strike
  std::vector<double> trips;
  base::rng chance{rounds};
  for (std::size_t round = 0; round < rounds; ++round) {
    const auto before = trio.settle();
    std::this_thread::sleep_for(std::chrono::microseconds{chance.between(0, 10'000)});
    std::function<void()> heal = [&] {
      how == "sigstop" ? trio.signal(before.place, SIGCONT) : trio.start(before.place);
    };
    const auto struck = base::clock::now();
    if (how == "partition")
      heal = trio.cut(before.place);
    else
      trio.signal(before.place, how == "sigstop" ? SIGSTOP : SIGKILL);
    const auto next = trio.await_successor(before);
    heal();
    const auto took_ms = std::chrono::duration<double, std::milli>(next.since - struck).count();
    for (const auto& [step, earlier] : next.steps)
      times[step == "suspected" ? "detected" : step].push_back(took_ms - earlier);
    if (how == "continents") {
      const auto ms = [](std::size_t from, std::size_t to) {
        return 2 * std::chrono::duration<double, std::milli>(chaos::way_between(chaos::distances::continents, from, to))
                       .count();
      };
      const auto voter = voter_trio::count - before.place - next.place;
      const auto lease = lease_ms + std::max(ms(before.place, voter), ms(before.place, next.place)) * 9 / 8;
      trips.push_back((took_ms - lease) / ms(next.place, voter));
    }
  }
  figures out;
  for (const std::string step : {"detected", "asked", "voted", "committed", "barrier", "acting"}) {
    if (!times.contains(step))
      continue;
    const auto spread = percentiles(times[step]);
    out.emplace_back(step + "_p50_ms", spread[0].second);
    if (step == "detected" || step == "acting")
      out.emplace_back(step + "_p99_ms", spread[1].second);
  }
  if (!trips.empty())
    out.emplace_back("round_trips", std::ranges::max(trips));
  return out;
}

std::unique_ptr<voter_trio> peer_trio(const failover_options& options, int heartbeat_ms, report& out) {
  auto trio = options.without_etcd ? nullptr : etcd_trio(options.folder, heartbeat_ms);
  if (!trio)
    out.notes = {"etcd is left out, or not installed (etcd-server)"};
  return trio;
}

void add_takeover(report& out, const std::string& how, const failover_options& options) {
  const auto apart = how == "partition" ? std::optional{chaos::distances::none} : std::nullopt;
  bench_case made{how,
                  takeovers(*our_trio(options.folder, apart), how, options.rounds),
                  {},
                  {{"acting_p50_ms", "p50"}, {"acting_p99_ms", "p99"}},
                  {{{}, "detected_p99_ms", 10}, {{}, "acting_p99_ms", 60}}};
  for (const int heartbeat_ms : {10, 5})
    if (const auto peer = apart ? nullptr : peer_trio(options, heartbeat_ms, out))
      made.peers.emplace_back(heartbeat_ms == 10 ? "etcd" : "etcd_5_50", takeovers(*peer, how, options.rounds));
  out.cases.push_back(std::move(made));
}

figures bare_syncs(const std::string& above) {
  const scratch_folder folder{above};
  bare_disk disk{folder.path()};
  std::vector<double> times_us(500);
  for (auto& each : times_us) {
    const auto began = base::clock::now();
    disk.sync_one();
    each = std::chrono::duration<double, std::micro>(base::clock::now() - began).count();
  }
  auto out = percentiles(times_us);
  out.resize(2);
  return out;
}

/// etcd has its usual times here.
void add_commits(report& out, const failover_options& options) {
  const std::chrono::milliseconds lasts{std::clamp<std::size_t>(30 * options.rounds, 200, 3'000)};
  for (const std::size_t in_flight : {1U, 16U, 256U}) {
    const auto load = [&](voter_trio& trio) {
      return write_load(trio.write_call(trio.settle().place), in_flight, lasts);
    };
    bench_case made{in_flight == 1 ? "commit" : fmt::format("commit_{}", in_flight),
                    load(*our_trio(options.folder, {})),
                    {},
                    {{"p50_us", "p50"}, {"p99_us", "p99"}, {"per_s", "per_s"}}};
    if (const auto peer = peer_trio(options, 100, out))
      made.peers.emplace_back("etcd", load(*peer));
    made.peers.emplace_back("fdatasync", bare_syncs(options.folder));
    out.cases.push_back(std::move(made));
  }
}

bench_case undisturbed(const std::string& name, const failover_options& options) {
  const auto trio = our_trio(options.folder, {});
  const auto before = trio->settle();
  keep_busy(name == "busy" ? std::thread::hardware_concurrency() : 0, std::chrono::seconds{options.idle_seconds});
  const auto after = trio->settle();
  return {name,
          {{"seconds", options.idle_seconds},
           {"false_takeovers", after.term - before.term},
           {"lease_lapses", after.lapses}},
          {},
          {},
          {{{}, "false_takeovers", 0}}};
}

} // namespace

report run_failover(const failover_options& options) {
  report out{"failover", {}};
  for (const auto& name : options.cases)
    if (name == "commit")
      add_commits(out, options);
    else if (name == "idle" || name == "busy")
      out.cases.push_back(undisturbed(name, options));
    else if (name == "continents")
      out.cases.push_back(
          {name,
           takeovers(*our_trio(options.folder, chaos::distances::continents), name, (options.rounds + 4) / 5),
           {},
           {},
           {{{}, "round_trips", 2.2}}});
    else
      add_takeover(out, name, options);
  return out;
}

} // namespace cafnode::bench
