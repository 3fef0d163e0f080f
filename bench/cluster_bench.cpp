#include "bench/cluster_bench.hpp"

#include "bench/cluster_bed.hpp"
#include "bench/contest.hpp"
#include "bench/contestant.hpp"
#include "bench/supervise_otp.hpp"
#include "runtime/net/http_client.hpp"

#include <fmt/format.h>

#include <deque>
#include <filesystem>
#include <fstream>
#include <thread>
#include <unistd.h>

namespace cafnode::bench {

namespace {

constexpr std::chrono::seconds talk_limit{120};
constexpr int talk_runs = 3; // in a drawn order; the middle one counts

struct talker {
  std::string name;
  std::function<figures()> run;
  std::vector<figures> runs{};

  [[nodiscard]] figures middle(const std::vector<std::string>& names) const {
    figures out;
    for (const auto& figure : names) {
      std::vector<double> values;
      for (const auto& each : runs)
        values.push_back(find_figure(each, figure).value());
      std::ranges::sort(values);
      out.emplace_back(figure, values[values.size() / 2]);
    }
    return out;
  }
};

/// Each contestant measures both cases in one go.
void add_talk(report& out, const cluster_options& options) {
  const trial_nodes two{2};
  const auto apart = [&](figures (*talk)(const trial_nodes&, const talk_plan&), talk_plan plan) {
    return [&two, talk, plan] { return measure_apart([&] { return talk(two, plan); }, talk_limit); };
  };
  std::vector<talker> ours{{"", apart(talk_as_actors, {options.asks, true, false})},
                           {"_plain", apart(talk_as_actors, {options.asks, false, false})},
                           {"_other_thread", apart(talk_as_actors, {options.asks, true, true})}};
  std::vector<talker> peers{{"tls", apart(talk_over_tls, {options.asks})}};
  const otp_peer otp{options.otp_source};
  if (otp.absent().empty())
    peers.push_back({"otp", [&] { return otp.run({std::to_string(options.asks), std::to_string(free_port())}); }});
  else
    out.notes.push_back("otp: " + otp.absent());
  std::vector<talker> stand_in{peers.front()};
  std::vector<std::function<void()>> seats;
  std::size_t done = 0;
  for (auto* side : {&ours, &peers, &stand_in})
    for (auto& each : *side)
      seats.emplace_back([&] {
        progress("runs", done++, seats.size() * talk_runs);
        each.runs.push_back(each.run());
      });
  progress("remote_ask and messages");
  for (int run = 0; run < talk_runs; ++run)
    run_in_drawn_order(seats);
  const auto add = [&](const bench_case& shape, const std::vector<std::string>& names) {
    for (const auto& each : ours) {
      auto& made = out.cases.emplace_back(shape);
      made.name += each.name;
      made.ours = each.middle(names);
      for (const auto& peer : peers)
        made.peers.emplace_back(peer.name, peer.middle(names));
      if (each.name.empty()) // the other cases share the peers' runs
        made.control = {"tls", stand_in.front().middle(names), peers.front().middle(names), run_tolerance};
    }
  };
  if (options.wants("remote_ask"))
    add({"remote_ask", {}, {}, {{"p50_us", "p50"}, {"p99_us", "p99"}}, {{"otp", "p50", 1}}}, {"p50_us", "p99_us"});
  if (options.wants("messages"))
    add({"messages", {}, {}, {{"per_s", "per_s"}}}, {"per_s"});
}

[[noreturn]] void become_node(const trial_nodes& all, std::size_t place) {
  const auto file = fmt::format("{}/{}", all.folder(), all.name(place));
  std::ofstream{file + ".yaml"} << fmt::format(
      "apiVersion: caf-node/v1\nkind: Node\nnode: {{name: {1}, region: bench}}\nlog: {{level: error}}\nexchanges: []\n"
      "control: {{port: 0, socket: {0}.sock}}\ncluster: {{identity: {0}.pem, port: {2}, seeds: '{3},{4}'}}\n",
      file, all.name(place), all.port(place), all.address(0), all.address(1));
  const auto program = std::filesystem::read_symlink("/proc/self/exe").replace_filename("caf-node");
  ::execl(program.c_str(), "caf-node", "--config", (file + ".yaml").c_str(), "--state", file.c_str(), nullptr);
  throw std::runtime_error{"there is no " + program.string()};
}

void wait_until_linked(const trial_nodes& all, std::size_t count) {
  const auto deadline = std::chrono::steady_clock::now() + talk_limit / 4;
  for (std::size_t place = 0; place < count; std::this_thread::sleep_for(std::chrono::milliseconds{100})) {
    net::http_call call;
    call.socket = fmt::format("{}/{}.sock", all.folder(), all.name(place));
    call.target = "/api/v1/status";
    const auto answer = net::http_fetch(call);
    place += answer && answer.value().body.find(fmt::format("\"up\":{},", count)) != std::string::npos ? 1 : 0;
    if (std::chrono::steady_clock::now() > deadline)
      throw std::runtime_error{fmt::format("{} nodes have not found each other", count)};
  }
}

/// Whole nodes without connections, at rest.
bench_case growth_case(std::size_t count, std::chrono::seconds watched) {
  progress(fmt::format("growth_{}", count));
  const trial_nodes all{count};
  std::deque<side_process> nodes;
  for (std::size_t place = 0; place < count; ++place)
    nodes.emplace_back([&] { become_node(all, place); });
  wait_until_linked(all, count);
  double used = 0;
  for (const auto& each : nodes)
    used -= each.processor_seconds();
  const auto began = std::chrono::steady_clock::now();
  std::this_thread::sleep_for(watched);
  for (const auto& each : nodes)
    used += each.processor_seconds();
  const std::chrono::duration<double> took = std::chrono::steady_clock::now() - began;
  const auto percent = 100 * used / static_cast<double>(count) / took.count();
  wait_until_linked(all, count); // a node that has ended uses no time
  return {
      fmt::format("growth_{}", count), {{"cpu_percent", percent}}, {}, {}, {{{}, "cpu_percent", count <= 3 ? 3. : 5.}}};
}

} // namespace

report run_cluster(const cluster_options& options) {
  if (!options.beats.empty())
    be_a_node(options.beats);
  report out{"cluster", {}};
  if (options.wants("remote_ask") || options.wants("messages"))
    add_talk(out, options);
  for (const auto count : options.wants("growth") ? options.nodes : std::vector<std::size_t>{})
    out.cases.push_back(growth_case(count, std::chrono::seconds{std::clamp<std::size_t>(options.idle_seconds, 1, 5)}));
  add_detection(out, options);
  return out;
}

} // namespace cafnode::bench
