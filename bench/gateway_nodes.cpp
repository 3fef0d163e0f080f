#include "bench/gateway_nodes.hpp"

#include "bench/contest.hpp"
#include "bench/gateway_exchange.hpp"
#include "bench/processor.hpp"
#include "chaos/stage/own_cluster.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <fstream>
#include <list>
#include <sys/stat.h>

namespace cafnode::bench {

namespace {

std::string node_name_at(std::size_t place) {
  return fmt::format("node-{}", place + 1);
}

std::string whole_file(const std::filesystem::path& file) {
  std::string text;
  std::getline(std::ifstream{file}, text, '\0');
  return text;
}

/// 0 if the file lacks the label, as that of a thread that has just ended does.
double number_behind(std::string_view label, const std::filesystem::path& file) {
  const auto text = whole_file(file);
  const auto at = text.find(label);
  return at == std::string::npos ? 0 : std::strtod(text.c_str() + at + label.size(), nullptr);
}

/// Near nodes dial each other, since the shim would add two wake-ups to each message.
std::string cluster_section(std::size_t place, const pool_layout& pool, const std::string& identity) {
  const auto where = [&pool](std::size_t of) {
    conf::node_config node;
    chaos::put_behind_shim(node, of, {});
    if (pool.commit_delay.count() == 0)
      node.cluster.advertise = fmt::format("{}:{}", node.cluster.address, node.cluster.port);
    return node.cluster;
  };
  const auto own = where(place);
  return fmt::format(
      R"(cluster: {{identity: "{}", address: {}, port: {}, advertise: "{}", seeds: "{},{}", preferred: {}}})", identity,
      own.address, own.port, own.advertise, where(0).advertise, where(1).advertise, place == pool.master);
}

} // namespace

gateway_nodes::gateway_nodes(nodes_plan plan, const std::string& folder, std::uint16_t exchange_port, loopback_tls tls)
    : plan_{std::move(plan)},
      folder_{folder},
      exchange_port_{exchange_port},
      tls_{std::move(tls)},
      ports_(plan_.pool ? 3 : 1) {
  ::setenv("CAF_BENCH_SECRET", "secret", 1);
  std::list<base::descriptor> held; // so that no port is drawn twice
  for (auto& each : ports_)
    held.emplace_back(listen_on_loopback(each));
  held.clear();
  leave_processor();
  if (plan_.pool)
    open_links();
  for (std::size_t place = 0; place < ports_.size(); ++place) {
    if (place == 0 && !plan_.waits_for_commits())
      stay_on_processor(1);
    start(place);
    leave_processor();
  }
}

gateway_nodes::~gateway_nodes() {
  std::ranges::for_each(running_, &chaos::program::kill); // their exchange no longer answers
}

std::filesystem::path gateway_nodes::program_folder() {
  return std::filesystem::read_symlink("/proc/self/exe").parent_path();
}

std::string gateway_nodes::file(std::size_t place, std::string_view ending) const {
  return fmt::format("{}/{}{}", folder_.path(), node_name_at(place), ending);
}

std::string gateway_nodes::path(std::size_t place) const {
  return fmt::format("/node/{}", port(place));
}

void gateway_nodes::open_links() {
  chaos::world_plan world;
  world.cluster = {chaos::distances::none, 1};
  std::vector<std::string> names;
  for (std::size_t place = 0; place < ports_.size(); ++place) {
    world.nodes.emplace_back().name = names.emplace_back(node_name_at(place));
    world.nodes.back().region = place;
  }
  auto opened = chaos::open_cluster(world, folder_.path());
  require(opened.has_value(), opened ? "" : opened.fault());
  if (plan_.waits_for_commits())
    return;
  shim_ = std::move(opened).value();
  shim_->begin({chaos::ways_named("all", names), {.delay = plan_.pool->commit_delay / 2}}, {});
}

std::string gateway_nodes::exchange_entry(std::string_view name, const std::string& dialed) const {
  return fmt::format(R"(
  - name: {0}
    venue: deribit
    url: {1}
    {2}
    auth: {{method: client_credentials, client_id: {0}, client_secret: {{from: env, name: CAF_BENCH_SECRET}}}}
    heartbeat: {{silence_limit: 10m}}
    rate:
      matching: {{per_second: 100000, burst: 100000}}
      other: {{credits: 100000000, per_second: 100000000}}
      address: {{connections: 1000, per_second: 100000, burst: 100000}}
    orders: {{durability: none, in_flight_max: 64}}
    connections: )",
                     name, tls_.url(exchange_port_, dialed),
                     tls_.server ? fmt::format(R"(url.ca_file: "{}")", tls_.files.authority) : "");
}

std::string gateway_nodes::config(std::size_t place) const {
  // The load must not move a connection.
  constexpr std::string_view steady = "rebalance: false, lost_after: 10s, node_max: 1000, sessions_max: 1000";
  auto text = fmt::format(R"(apiVersion: caf-node/v1
kind: Node
node: {{name: {}, region: {}, io_threads: 1}}
control: {{port: 0, socket: "{}"}}
gateway: {{port: {}, sockets_max: 1024{}}}
exchanges:{})",
                          node_name_at(place), chaos::region_names.at(place), file(place, ".sock"), port(place),
                          tls_.server ? fmt::format(R"(, tls: {{certificate: "{}", key: "{}", ca_file: "{}"}})",
                                                    tls_.files.chain, tls_.files.key, tls_.files.authority)
                                      : "",
                          exchange_entry("deribit", path(place)));
  if (!plan_.pool)
    return text + "[{name: quotes}]\n";
  text += fmt::format("[{{name: quotes, count: 1, pool: {{regions: [{}], durability: {}, {}}}}}]",
                      chaos::region_names.front(), plan_.waits_for_commits() ? "quorum" : "direct", steady);
  text += exchange_entry("other", path(place).append(gateway_exchange::other_account));
  return text + fmt::format("[{{name: idle, account: other, count: {}, pool: {{{}}}}}]\n{}\n",
                            plan_.pool->connections - 1, steady,
                            cluster_section(place, *plan_.pool, file(place, ".pem")));
}

void gateway_nodes::start(std::size_t place) {
  std::ofstream{file(place, ".yaml")} << config(place);
  auto command = plan_.launcher;
  command.insert(command.end(), {(plan_.programs.empty() ? program_folder() : plan_.programs) / "caf-node", "--config",
                                 file(place, ".yaml")});
  ::mkdir(file(place, "").c_str(), 0700);
  command.insert(command.end(), {"--state", file(place, "")});
  auto node = chaos::program::run({command.front(), {command.begin() + 1, command.end()}, file(place, ".log")});
  require(node.has_value(), node ? "" : "caf-node does not start: " + node.fault());
  running_.push_back(std::move(node).value());
}

bool gateway_nodes::is_ready() const {
  if (!plan_.pool)
    return chaos::json_caller{file(0, ".sock")}.call("GET", "/api/v1/gateway").has_value();
  for (std::size_t place = 0; place < ports_.size(); ++place) {
    const auto shown = chaos::json_caller{file(place, ".sock")}.call("GET", "/api/v1/pools");
    if (!shown)
      return false;
    std::int64_t healthy = 0;
    for (const auto& pool : chaos::list_in(shown.value(), "pools"))
      if (chaos::text_in(pool, "coordinator") == node_name_at(plan_.pool->master))
        healthy += chaos::number_in(pool, "healthy_connections");
    if (std::cmp_not_equal(healthy, plan_.pool->connections))
      return false;
  }
  return true;
}

std::int64_t gateway_nodes::master_epoch() const {
  if (!plan_.pool)
    return 0;
  const auto shown = chaos::json_caller{file(0, ".sock")}.call("GET", "/api/v1/master");
  require(shown.has_value(), "a node does not say who is master");
  return chaos::number_in(shown.value(), "epoch");
}

std::string gateway_nodes::make_key(const std::string& name, bool is_read_only) const {
  constexpr std::string_view limits = R"("max_amount":"100","max_value":"1000",)"
                                      R"("collar_percent":"10","max_position":"1000000","max_rate":100000)";
  const auto key = chaos::json_caller{file(0, ".sock")}.call(
      "POST", "/api/v1/keys",
      fmt::format(R"({{"name":"{}","lease_ms":600000,{}{}}})", name, plan_.pool ? R"("pools":["quotes"],)" : "",
                  is_read_only ? R"("read_only":true)" : limits));
  require(key.has_value(), key ? "" : "the node makes no key: " + key.fault().text);
  return chaos::text_in(key.value(), "secret");
}

bool gateway_nodes::has_key(const std::string& name) const {
  for (std::size_t place = 0; place < ports_.size(); ++place)
    if (const auto keys = chaos::json_caller{file(place, ".sock")}.text("GET", "/api/v1/strategies");
        !keys || !asks_for(fmt::format(R"("{}")", name), keys.value()))
      return false;
  return true;
}

bool gateway_nodes::is_running() {
  return std::ranges::all_of(running_, &chaos::program::is_running);
}

std::vector<std::filesystem::path> gateway_nodes::threads() const {
  std::vector<std::filesystem::path> all;
  for (const auto& node : running_)
    for (const auto& thread : std::filesystem::directory_iterator{fmt::format("/proc/{}/task", node.id())})
      all.push_back(thread.path());
  return all;
}

bool gateway_nodes::is_asleep() const {
  return std::ranges::all_of(threads(), [](const auto& each) { return asks_for(") S ", whole_file(each / "stat")); });
}

nodes_usage gateway_nodes::usage() const {
  nodes_usage sum;
  for (const auto& each : threads())
    sum.wake_ups += number_behind("\nvoluntary_ctxt_switches:", each / "status");
  for (const auto& node : running_) {
    clockid_t clock{};
    timespec used{};
    require(::clock_getcpuclockid(node.id(), &clock) == 0 && ::clock_gettime(clock, &used) == 0,
            "a node's processor time cannot be read");
    sum.processor_us += 1e6 * static_cast<double>(used.tv_sec) + static_cast<double>(used.tv_nsec) / 1e3;
  }
  return sum;
}

double gateway_nodes::bytes() const {
  const auto kib = number_behind("\nAnonymous:", fmt::format("/proc/{}/smaps_rollup", running_.front().id()));
  require(kib > 0, "the node's memory cannot be read");
  return kib * 1024;
}

std::string gateway_nodes::logs() const {
  constexpr std::size_t shown_max = 3'000;
  std::string all;
  for (std::size_t place = 0; place < running_.size(); ++place) {
    const auto log = whole_file(file(place, ".log"));
    all += fmt::format("\nthe log of {}:\n{}", node_name_at(place),
                       log.substr(log.size() - std::min(log.size(), shown_max)));
  }
  return all;
}

} // namespace cafnode::bench
