#include "bench/dashboard_bench.hpp"

#include "bench/bare_client.hpp"
#include "bench/contest.hpp"
#include "bench/pool_bed.hpp"
#include "bench/processor.hpp"
#include "bench/stream_viewers.hpp"
#include "bench/stub_exchange.hpp"
#include "runtime/net/http_client.hpp"

#include <boost/json/parse.hpp>
#include <fmt/format.h>

#include <fstream>
#include <map>
#include <mutex>
#include <optional>

namespace cafnode::bench {

namespace {

constexpr std::size_t viewer_count = 20;
constexpr int block_pairs = 4;

/// As a browser does with the link of `cafctl ui`.
stream_viewers::login log_in_to_page(const std::string& socket) {
  const auto link = chaos::json_caller{socket}.call("POST", "/api/v1/ui/links", "{}");
  require(link.has_value(), "the node makes no link to its page");
  const auto url = chaos::text_in(link.value(), "url");
  const auto session = chaos::json_caller{socket}.call(
      "POST", "/api/v1/ui/session", fmt::format(R"({{"code":"{}"}})", chaos::text_in(link.value(), "code")));
  require(session.has_value(), "the node's link does not log in");
  return {static_cast<std::uint16_t>(std::stoul(url.substr(url.rfind(':') + 1))),
          chaos::text_in(session.value(), "token")};
}

bench_case page_case(std::uint16_t port) {
  double bytes = 0;
  for (const auto* path : {"/", "/ui/app.js", "/ui/app.css", "/ui/icon.svg"}) {
    net::http_call call;
    call.port = port;
    call.target = path;
    call.headers = {{"Accept-Encoding", "gzip"}};
    const auto file = net::http_fetch(call);
    require(file && file.value().status == 200 && file.value().body.starts_with("\x1f\x8b"),
            fmt::format("the node serves no compressed {}; was it built without its page?", path));
    bytes += static_cast<double>(file.value().body.size());
  }
  return {"page", {{"gzip_kb", bytes / 1000}}, {}, {}, {{"", "gzip_kb", 150}}};
}

/// When a viewer first saw a master of each epoch. Any thread.
class epoch_arrivals {
public:
  void on_message(std::string_view text) {
    const auto now = base::clock::now();
    const auto message = boost::json::parse(text);
    boost::system::error_code absent;
    const auto* cluster = message.find_pointer("/rows/cluster", absent);
    const std::lock_guard guard{mutex_};
    if (cluster != nullptr && cluster->at("master").is_string())
      arrivals_.try_emplace({chaos::text_in(*cluster, "master"), chaos::number_in(*cluster, "epoch")}, now);
  }

  [[nodiscard]] std::optional<base::time_point> of(const std::string& master, std::int64_t epoch) const {
    const std::lock_guard guard{mutex_};
    const auto found = arrivals_.find({master, epoch});
    return found != arrivals_.end() ? std::optional{found->second} : std::nullopt;
  }

private:
  mutable std::mutex mutex_;
  std::map<std::pair<std::string, std::int64_t>, base::time_point> arrivals_;
};

/// From the new master's own event until a third node's viewer has it. All processes share the steady clock.
bench_case role_change_case(pool_bed& nodes, const stream_viewers::login& page, std::size_t changes) {
  epoch_arrivals arrivals;
  const stream_viewers viewer{{page, 1, 0, {}, [&arrivals](std::string_view text) { arrivals.on_message(text); }}};
  std::vector<double> delays_us;
  while (delays_us.size() < changes) {
    progress("role changes", delays_us.size(), changes);
    const auto before = nodes.ask("node-3", "GET", "/api/v1/master");
    const std::string next = chaos::text_in(before, "master") == "node-1" ? "node-2" : "node-1";
    nodes.ask(next, "POST", "/api/v1/master/transfer?to=" + next);
    boost::json::value event;
    std::optional<base::time_point> arrived;
    nodes.wait_for("the viewer sees the new master", [&] {
      const auto events = nodes.ask(next, "GET", "/api/v1/events?kind=role_changed&limit=20");
      for (const auto& each : chaos::list_in(events, "events"))
        if (const auto& fields = each.at("fields");
            event.is_null() && chaos::text_in(fields, "to") == "MASTER" &&
            chaos::number_in(fields, "epoch") > chaos::number_in(before, "epoch"))
          event = each;
      arrived = event.is_null() ? std::nullopt : arrivals.of(next, chaos::number_in(event.at("fields"), "epoch"));
      return arrived.has_value();
    });
    const std::chrono::nanoseconds changed{chaos::number_in(event, "steady_ns")};
    delays_us.push_back(std::chrono::duration<double, std::micro>{arrived->time_since_epoch() - changed}.count());
    nodes.rest(std::chrono::milliseconds{100 + 7 * (delays_us.size() % 10)}); // out of step with the node's ticks
  }
  const auto spread = percentiles(delays_us);
  const auto ms = [&spread](const char* name) { return *find_figure(spread, name) / 1000; };
  return {"role_change", {{"p50_ms", ms("p50_us")}, {"p99_ms", ms("p99_us")}}, {}, {}, {{"", "p99_ms", 100}}};
}

chaos::program start_probed_node(const std::string& folder, std::uint16_t exchange_port) {
  std::ofstream{folder + "/node.yaml"} << fmt::format(R"(apiVersion: caf-node/v1
kind: Node
node: {{io_threads: 1}}
control: {{port: 0, socket: "{}/node.sock"}}
exchanges:
  - name: probe
    venue: deribit
    url: ws://127.0.0.1:{}/probe/ours
    auth: {{method: none}}
    heartbeat: {{silence_limit: 10m}}
    connections: [{{name: probe}}]
)",
                                                      folder, exchange_port);
  auto node = chaos::program::run({std::filesystem::read_symlink("/proc/self/exe").parent_path() / "caf-node",
                                   {"--config", folder + "/node.yaml", "--state", folder + "/state"},
                                   folder + "/node.log"});
  require(node.has_value(), "caf-node does not start");
  return std::move(node).value();
}

double median_ratio(stub_exchange::samples& samples) {
  return *find_figure(percentiles(samples.ours_us), "p50_us") / *find_figure(percentiles(samples.beast_us), "p50_us");
}

/// The heartbeat's ratio to bare Beast, in blocks with and without viewers. The control compares blocks without.
bench_case viewers_case(std::size_t rounds) {
  const scratch_folder scratch{std::filesystem::temp_directory_path()};
  stay_on_processor(0);
  stub_exchange exchange;
  stay_on_processor(1); // the whole node, its control thread included, shares this one with Beast
  const auto node = start_probed_node(scratch.path(), exchange.port());
  bare_client beast{exchange.port()};
  beast.connect("/probe/beast", 1);
  beast.run();
  stay_on_processor(0);
  require(exchange.wait_for(0), "the node did not connect");
  const auto page = log_in_to_page(scratch.path() + "/node.sock");
  std::map<std::string, double> ratios; // means over the blocks
  const auto block = [&](const std::string& name) {
    auto samples = exchange.measure(rounds);
    ratios[name] += median_ratio(samples) / block_pairs;
  };
  const auto viewed_block = [&] {
    const stream_viewers viewers{{page, viewer_count, 1, {"tree", "connections", "orders", "events", "history"}}};
    block("viewed");
    require(viewers.least_messages() >= 7, "a viewer did not get its snapshots");
  };
  for (int pair = 0; pair < block_pairs; ++pair)
    run_in_drawn_order({viewed_block, [&] { block("alone"); }, [&] { block("control"); }});
  leave_processor();
  const auto of = [&ratios](const char* name) { return figures{{"heartbeat_ratio", ratios[name]}}; };
  return {"viewers",
          of("viewed"),
          {{"no_viewers", of("alone")}},
          {{"heartbeat_ratio", "p50"}},
          {{"no_viewers", "p50", 1.03}},
          control_run{"no_viewers", of("control"), of("alone"), 0.03}};
}

} // namespace

report run_dashboard(const dashboard_options& options) {
  report measured{"dashboard", {}};
  {
    chaos::script_stage stage;
    stage.nodes = 3;
    stage.apart = chaos::distances::metro;
    stage.pool.emplace().rebalance = false;
    pool_bed nodes{stage, std::filesystem::temp_directory_path()};
    const auto page = log_in_to_page(nodes.stage().address_of(2));
    measured.cases = {page_case(page.port), role_change_case(nodes, page, options.changes)};
  }
  progress("viewers");
  measured.cases.push_back(viewers_case(options.rounds));
  return measured;
}

} // namespace cafnode::bench
