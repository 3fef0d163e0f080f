#include "bench/failover_bench.hpp"

#include "bench/bare_disk.hpp"
#include "bench/contest.hpp"
#include "bench/processor.hpp"
#include "bench/voter_trio.hpp"
#include "bench/write_load.hpp"
#include "runtime/base/resource_limits.hpp"
#include "runtime/base/rng.hpp"
#include "runtime/cluster/beats/urgent_thread.hpp"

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
  for (std::size_t tries = 0; times["acting"].size() < rounds; ++tries) {
    require(tries < 2 * rounds + 2, "the leader changes before it is struck");
    progress("rounds", times["acting"].size(), rounds);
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
    if (std::ranges::any_of(next.steps, [took_ms](const auto& step) { return step.second > took_ms; }))
      continue; // this takeover began before the strike
    require(find_figure(next.steps, "acting").has_value(), "the successor does not say when it began to act");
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

/// How late this host wakes a thread like that of the heartbeats, each millisecond while `beside` runs.
figures timer_lateness(const std::function<void()>& beside) {
  std::vector<double> late_ms;
  {
    const std::jthread timer{[&late_ms](const std::stop_token& end) {
      cluster::run_ahead();
      while (!end.stop_requested()) {
        const auto due = base::clock::now() + std::chrono::milliseconds{1};
        std::this_thread::sleep_until(due);
        late_ms.push_back(std::chrono::duration<double, std::milli>(base::clock::now() - due).count());
      }
    }};
    beside();
  }
  const auto spread = percentiles(late_ms);
  return {{"timer_late_p999_ms", spread[2].second}, {"timer_late_max_ms", spread[3].second}};
}

bool etcd_takes_part(const failover_options& options, report& out) {
  if (!options.without_etcd && has_etcd())
    return true;
  out.notes = {"etcd is left out, or not installed (etcd-server)"};
  return false;
}

void add_takeover(report& out, const std::string& how, const failover_options& options) {
  const auto apart = how == "partition" ? std::optional{chaos::distances::none} : std::nullopt;
  bench_case made{how,
                  {},
                  {},
                  {{"acting_p50_ms", "p50"}, {"acting_p99_ms", "p99"}},
                  {{{}, "detected_p99_ms", 10}, {{}, "acting_p99_ms", 60}}};
  const auto of_etcd = [&](int heartbeat_ms) {
    progress(fmt::format("{}, etcd with heartbeats of {} ms", how, heartbeat_ms));
    return takeovers(*etcd_trio(options.folder, heartbeat_ms), how, options.rounds);
  };
  std::vector<std::function<void()>> seats{[&] {
    progress(how + ", ours");
    const auto late =
        timer_lateness([&] { made.ours = takeovers(*our_trio(options.folder, apart), how, options.rounds); });
    made.ours.insert(made.ours.end(), late.begin(), late.end());
  }};
  figures stand_in;
  if (!apart && etcd_takes_part(options, out)) {
    made.peers = {{"etcd", {}}, {"etcd_5_50", {}}};
    seats.emplace_back([&] { made.peers[0].second = of_etcd(10); });
    seats.emplace_back([&] { made.peers[1].second = of_etcd(5); });
    seats.emplace_back([&] { stand_in = of_etcd(10); });
  }
  run_in_drawn_order(seats);
  if (!made.peers.empty())
    made.control = {"etcd", stand_in, made.peers[0].second, run_tolerance};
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
                    {},
                    {},
                    {{"p50_us", "p50"}, {"p99_us", "p99"}, {"per_s", "per_s"}}};
    std::vector<std::function<figures()>> peers;
    if (etcd_takes_part(options, out)) {
      made.peers.emplace_back("etcd", figures{});
      peers.emplace_back([&] { return load(*etcd_trio(options.folder, 100)); });
    }
    made.peers.emplace_back("fdatasync", figures{});
    peers.emplace_back([&] { return bare_syncs(options.folder); });
    figures stand_in;
    std::vector<std::function<void()>> seats{[&] { made.ours = load(*our_trio(options.folder, {})); },
                                             [&] { stand_in = peers[0](); }};
    for (std::size_t i = 0; i < peers.size(); ++i)
      seats.emplace_back([&, i] { made.peers[i].second = peers[i](); });
    progress(made.name);
    run_in_drawn_order(seats);
    made.control = {made.peers[0].first, stand_in, made.peers[0].second, run_tolerance};
    out.cases.push_back(std::move(made));
  }
}

/// The same value in a transaction like ours: two conditions, which hold, and a second put.
net::http_call fenced_write(net::http_call put) {
  constexpr std::string_view absent = R"({"key":"bm9uZQ==","result":"EQUAL","target":"MOD","mod_revision":"0"})";
  constexpr std::string_view head = R"({"key":"aGVhZA==","value":"aGVhZA=="})";
  put.target = "/v3/kv/txn";
  put.body = fmt::format(R"({{"compare":[{0},{0}],"success":[{{"request_put":{1}}},{{"request_put":{2}}}]}})", absent,
                         put.body, head);
  return put;
}

/// Ours and the bare client write to the leader of one etcd, in turns, while our nodes run.
void add_on_etcd(report& out, const std::string& name, const failover_options& options) {
  if (!etcd_takes_part(options, out))
    return;
  const auto etcd = etcd_trio(options.folder, 100);
  const auto leader = etcd->settle().place;
  const auto ours = our_trio_on(*etcd, leader, options.folder);
  if (name == "etcd_sigkill") {
    out.cases.push_back({name, takeovers(*ours, "sigkill", options.rounds), {}, {}, {{{}, "acting_p99_ms", 500}}});
    return;
  }
  const std::chrono::milliseconds lasts{std::clamp<std::size_t>(200 * options.rounds, 1'000, 8'000)};
  const auto put = etcd->write_call(leader);
  const auto fenced = fenced_write(put);
  const auto seats = load_in_turns({{ours->write_call(ours->settle().place)}, {fenced}, {put}, {fenced}}, 1, lasts,
                                   std::chrono::milliseconds{100});
  bench_case made{name,
                  seats[0],
                  {{"bare", seats[1]}, {"put", seats[2]}},
                  {{"p50_us", "p50"}, {"p99_us", "p99"}},
                  {{"bare", "p50", 1.3}}};
  made.control = {"bare", seats[3], seats[1], run_tolerance};
  out.cases.push_back(std::move(made));
}

bench_case undisturbed(const std::string& name, const failover_options& options) {
  const auto trio = our_trio(options.folder, {});
  const auto before = trio->settle();
  keep_busy(name == "busy" ? base::usable_cores() : 0, std::chrono::seconds{options.idle_seconds});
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
  for (const auto& name : options.cases) {
    progress(name);
    if (name == "commit")
      add_commits(out, options);
    else if (name.starts_with("etcd_"))
      add_on_etcd(out, name, options);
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
  }
  return out;
}

} // namespace cafnode::bench
