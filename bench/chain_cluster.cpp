#include "bench/chain_cluster.hpp"

#include "bench/contest.hpp"
#include "bench/thread_usage.hpp"

#include <fmt/format.h>

#include <cmath>
#include <ctime>
#include <sstream>

namespace cafnode::bench {

namespace {

constexpr auto chain_home_name = "node-3";

chaos::script_stage chain_stage(std::size_t instruments, std::uint32_t orders_per_second) {
  chaos::script_stage stage;
  stage.nodes = stage.connections = 3;
  stage.pool.emplace().durability = conf::pool_durability::direct;
  stage.exchange_settings = fmt::format(R"({{"extra_instruments":{0},"chain_tick_ms":1000,)"
                                        R"("matching_per_second":{1},"matching_burst":{1}}})",
                                        instruments, orders_per_second);
  return stage;
}

double trading_thread_seconds(pid_t process) {
  for (const auto& thread : read_thread_usage(process))
    if (thread.name == "io.0")
      return thread.seconds;
  throw std::runtime_error{"not measured: /proc does not have the processor time of a node's trading thread"};
}

double all_threads_seconds(pid_t process) {
  clockid_t clock{};
  timespec used{};
  require(::clock_getcpuclockid(process, &clock) == 0 && ::clock_gettime(clock, &used) == 0,
          "a node's processor time cannot be read");
  return static_cast<double>(used.tv_sec) + static_cast<double>(used.tv_nsec) / 1e9;
}

boost::json::value answer_of(const std::string& address, const std::string& method, const std::string& target,
                             const std::string& body = {}) {
  auto answer = chaos::json_caller{address, std::chrono::seconds{20}}.call(method, target, body);
  require(answer.has_value(), answer ? "" : target + ": " + answer.fault().text);
  return std::move(answer).value();
}

} // namespace

chain_cluster::chain_cluster(std::size_t instruments, std::uint32_t orders_per_second, const std::string& folder)
    : instruments_{instruments},
      orders_per_second_{orders_per_second},
      bed_{chain_stage(instruments, orders_per_second), folder, [this](conf::node_config& node) { adjust(node); }} {
  bed_.wait_for("the preferred node is the master",
                [this] { return chaos::text_in(bed_.pool(), "coordinator") == chain_home_name; });
  pin_home();
  bed_.rest({});
  ask_exchange("POST", "/market", R"({"action":"balance","account":"sim-key","currency":"BTC","amount":100000})");
}

void chain_cluster::adjust(conf::node_config& node) {
  auto& exchange = node.exchanges.front();
  exchange.rate.matching_per_second = exchange.rate.matching_burst = orders_per_second_;
  exchange_port_ = exchange.url.port;
  usable_share_ = exchange.rate.use_percent / 100.0;
  node.cluster.preferred = node.name == chain_home_name;
  auto& port = gateway_ports_.at(launched_nodes::index_of(node.name));
  static_cast<void>(base::descriptor{listen_on_loopback(port)});
  node.gateway.port = port;
}

/// On loopback no node is nearest to the exchange. Only a home that was moved by hand stays where it is.
void chain_cluster::pin_home() {
  const auto move_to = [this](const std::string& node) {
    bed_.wait_for("the home moves to " + node, [&] {
      return chaos::json_caller{nodes().address_of(home), std::chrono::seconds{10}}
          .call("POST", "/api/v1/connections/quotes-1/move?to=" + node)
          .has_value();
    });
  };
  if (has_kept_home())
    move_to("node-2");
  move_to(chain_home_name);
  bed_.wait_for("the home has moved", [this] { return has_kept_home(); });
}

bool chain_cluster::has_kept_home() const {
  return chaos::text_in(bed_.pool(), "home") == chain_home_name;
}

/// The exchange lists the chain behind its usual options.
std::vector<quoted_option> chain_cluster::read_chain() const {
  const auto answer = answer_of(fmt::format("127.0.0.1:{}", exchange_port_), "GET",
                                "/api/v2/public/get_book_summary_by_currency?currency=BTC&kind=option");
  const auto& rows = chaos::list_in(answer, "result");
  require(rows.size() >= instruments_, "the exchange lists too few options");
  std::vector<quoted_option> chain;
  for (auto index = rows.size() - instruments_; index < rows.size(); ++index)
    chain.push_back({chaos::text_in(rows[index], "instrument_name"),
                     std::llround(rows[index].at("mark_price").to_number<double>() * 10'000)});
  return chain;
}

market_maker chain_cluster::start_maker(std::size_t keys) {
  std::vector<maker_key> made;
  while (made.size() < keys) {
    const auto name = fmt::format("maker-{}", made.size() + 1);
    const auto key = bed_.ask(chain_home_name, "POST", "/api/v1/keys",
                              fmt::format(R"({{"name":"{}","pools":["quotes"],"max_amount":"100","max_value":"100",)"
                                          R"("collar_percent":"50","max_position":"1000","max_rate":100000,)"
                                          R"("max_loss":"1000","loss_currency":"BTC"}})",
                                          name));
    made.push_back({name, chaos::text_in(key, "secret")});
  }
  market_maker maker{std::move(made), read_chain()};
  maker.log_in(gateway_port(home));
  return maker;
}

boost::json::value chain_cluster::ask_exchange(const std::string& method, const std::string& target,
                                               const std::string& body) {
  return answer_of(nodes().launcher().exchange(), method, target, body);
}

processor_reading chain_cluster::read_processors() {
  processor_reading reading;
  for (std::size_t node = 0; node < reading.all_threads.size(); ++node) {
    const auto process = nodes().launcher().node_program(node).id();
    reading.trading_thread.at(node) = trading_thread_seconds(process);
    reading.all_threads.at(node) = all_threads_seconds(process);
  }
  reading.at = base::clock::now();
  return reading;
}

std::map<std::string, double> chain_cluster::read_metric(std::size_t node, const std::string& name) {
  const auto page = chaos::json_caller{nodes().address_of(node), std::chrono::seconds{20}}.text("GET", "/metrics");
  require(page.has_value(), page ? "" : "a node's metrics cannot be read: " + page.fault().text);
  std::map<std::string, double> series;
  std::istringstream lines{page.value()};
  for (std::string line; std::getline(lines, line);)
    if (line.starts_with(name + " ") || line.starts_with(name + "{"))
      series[line.substr(name.size(), line.rfind(' ') - name.size())] = std::stod(line.substr(line.rfind(' ')));
  require(!series.empty(), "a node lacks the metric " + name);
  return series;
}

std::size_t chain_cluster::count_positions() const {
  const auto listed = bed_.ask(chain_home_name, "GET", "/api/v1/positions");
  return static_cast<std::size_t>(std::ranges::count_if(
      chaos::list_in(listed, "positions"), [](const auto& row) { return chaos::text_in(row, "ours") != "0"; }));
}

std::string chain_cluster::oldest_log_entry() const {
  const auto page = bed_.ask(chain_home_name, "GET", "/api/v1/log/changes?prefix=queue/pools/");
  require(!chaos::list_in(page, "changes").empty(), "the log has no entry of the pool");
  return chaos::text_in(chaos::list_in(page, "changes").front(), "key");
}

} // namespace cafnode::bench
