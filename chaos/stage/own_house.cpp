#include "chaos/stage/own_house.hpp"

#include "chaos/run/node_text.hpp"
#include "chaos/script/layout.hpp"
#include "chaos/script/proxy_checks.hpp"
#include "chaos/script/stage_plan.hpp"
#include "chaos/stage/fault_hands.hpp"
#include "chaos/stage/own_cluster.hpp"
#include "chaos/stage/own_proxies.hpp"
#include "conf/loader.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <fstream>
#include <iterator>
#include <sys/un.h>
#include <thread>
#include <unistd.h>

namespace cafnode::chaos {

using namespace std::chrono_literals;

namespace {

constexpr auto start_limit = 20s;
constexpr auto between_looks = 10ms;

std::string content_of(const std::filesystem::path& file) {
  std::ifstream in{file};
  return {std::istreambuf_iterator<char>{in}, {}};
}

/// Until `look` gives true; false: it never did, or `who` has ended.
bool wait_for(program& who, const std::function<bool()>& look) {
  for (auto left = std::chrono::milliseconds{start_limit}; left.count() > 0; left -= between_looks) {
    if (look())
      return true;
    if (!who.is_running())
      return false;
    std::this_thread::sleep_for(between_looks);
  }
  return false;
}

/// The port in "HEAD127.0.0.1:PORT/"; 0: it does not stand there yet.
std::uint16_t port_behind(const std::string& text, std::string_view head) {
  constexpr std::string_view host = "127.0.0.1:";
  const auto line = text.find(head);
  const auto at = line == std::string::npos ? line : text.find(host, line);
  std::uint16_t port = 0;
  if (at != std::string::npos && text.find('/', at) != std::string::npos)
    std::from_chars(text.data() + at + host.size(), text.data() + text.size(), port);
  return port;
}

/// What a program said last, which is why it ended, and where all of it is.
std::string last_words(const std::string& log) {
  constexpr std::size_t most = 600;
  auto said = content_of(log);
  said.erase(said.find_last_not_of(" \n") + 1);
  if (said.size() > most)
    said.erase(0, std::max(said.size() - most, said.rfind('\n', said.size() - 2) + 1));
  return fmt::format("{}\n(all that it said is in {})", said.empty() ? "it said nothing" : said, log);
}

std::string write(const std::filesystem::path& file, const std::string& text) {
  std::ofstream out{file};
  out << text;
  return out.flush() ? std::string{} : fmt::format("{} cannot be written", file.string());
}

/// A file of one node: "caf-node.log" of the first, "caf-node-2.log" of the second.
std::string file_of(const house_plan& plan, std::size_t place, std::string_view stem, std::string_view ending = {}) {
  return plan.folder / fmt::format("{}{}{}", stem, place == 0 ? "" : fmt::format("-{}", place + 1), ending);
}

} // namespace

std::string why_no_house(const std::filesystem::path& programs, const std::filesystem::path& where) {
  for (const std::string_view name : {"caf-node", "exchange-sim"})
    if (const auto file = programs / name; ::access(file.c_str(), X_OK) != 0)
      return fmt::format("there is no program {}: --programs names the folder of caf-node and exchange-sim",
                         file.string());
  const auto socket = where / "caf-chaos-XXXXXX" / "control" / "node-15.sock";
  if (socket.string().size() >= sizeof(sockaddr_un::sun_path))
    return fmt::format("{} is too long for the path of a socket: TMPDIR names another place", where.string());
  return {};
}

std::string node_text(const house_plan& plan, std::uint16_t exchange_port, std::size_t place,
                      const std::vector<proxy_status>& proxies) {
  const auto world = plan_of(plan.stage, plan.seed);
  conf::loaded made;
  made.config = node_config_of(world, world.nodes[place]);
  made.config.seed = world.nodes[place].seed;
  made.config.control.port = 0;
  made.config.control.socket = file_of(plan, place, "control/node", ".sock");
  made.config.log_format = conf::log_format::json;
  for (auto& each : made.config.exchanges)
    each.url.port = exchange_port;
  if (world.cluster)
    put_behind_shim(made.config, place, plan.folder);
  put_behind_proxies(made.config, proxies);
  if (plan.adjust)
    plan.adjust(made.config);
  return conf::print_config(made, false);
}

std::string own_house::mount_disks() {
  while (plan_.stage.has_small_disks && disks_.size() < nodes_.size()) {
    auto mounted = small_disk::mount_on(file_of(plan_, disks_.size(), "state"));
    if (!mounted)
      return mounted.fault();
    disks_.push_back(std::move(mounted).value());
  }
  return {};
}

std::string own_house::start_exchange() {
  const auto config = plan_.folder / "exchange.json";
  if (auto why = write(config, fmt::format(R"({{"settings":{}}})", plan_.stage.exchange_settings)); !why.empty())
    return why;
  const auto log = plan_.folder / "exchange-sim.log";
  auto started = program::run(
      {plan_.programs / "exchange-sim",
       {"--venue", std::string{conf::word_of(plan_.stage.venue)}, "--port", "0", "--control-port", "0", "--seed",
        fmt::format("{}", plan_.seed), "--audit", audit_file().string(), "--config", config.string()},
       log});
  if (!started)
    return started.fault();
  exchange_ = std::move(started.value());
  std::uint16_t control = 0, port = 0;
  const bool is_up = wait_for(exchange_, [&] {
    const auto said = content_of(log);
    port = port_behind(said, "websocket");
    control = port_behind(said, "control");
    return port != 0 && control != 0;
  });
  if (!is_up)
    return fmt::format("exchange-sim did not start: {}", last_words(log.string()));
  exchange_control_ = fmt::format("127.0.0.1:{}", control);
  if (auto why = start_proxies(port); !why.empty())
    return why;
  const auto proxies = proxy_states();
  for (std::size_t place = 0; place < nodes_.size(); ++place)
    if (auto why = write(file_of(plan_, place, "node", ".yaml"), node_text(plan_, port, place, proxies)); !why.empty())
      return why;
  return {};
}

std::string own_house::start_proxies(std::uint16_t exchange_port) {
  if (plan_.stage.proxies == 0)
    return {};
  auto opened = proxy_shim::open(proxy_names(plan_.stage), proxy_access(exchange_port));
  if (!opened)
    return opened.fault();
  proxies_ = std::move(opened).value();
  return {};
}

std::vector<proxy_status> own_house::proxy_states() const {
  return proxies_ ? proxies_->status() : std::vector<proxy_status>{};
}

std::vector<std::string> own_house::session_hosts() const {
  std::vector<std::string> hosts;
  for (const auto& line : exchange_lines{api_address{exchange_control_}, {}}.all())
    if (!line.channels.empty()) // a health check subscribes to nothing
      hosts.push_back(host_of_peer(line.peer));
  return hosts;
}

std::string own_house::start_shim() {
  if (nodes_.size() == 1)
    return {};
  auto opened = open_cluster(plan_of(plan_.stage, plan_.seed), plan_.folder);
  if (!opened)
    return opened.fault();
  shim_ = std::move(opened).value();
  return {};
}

std::string own_house::node(std::size_t place) const {
  return file_of(plan_, place, "control/node", ".sock");
}

std::string own_house::start_node(std::size_t place) {
  nodes_[place].stop(std::chrono::seconds{15});
  auto started = program::run(
      {plan_.programs / "caf-node",
       {"--config", file_of(plan_, place, "node", ".yaml"), "--state", file_of(plan_, place, "state"), "--allow-chaos"},
       file_of(plan_, place, "caf-node", ".log")});
  if (!started)
    return started.fault();
  nodes_[place] = std::move(started.value());
  return {};
}

std::string own_house::start_nodes() {
  for (std::size_t place = 0; place < nodes_.size(); ++place) {
    if (auto why = start_node(place); !why.empty())
      return why;
    const json_caller api{node(place), 1s};
    if (!wait_for(nodes_[place],
                  [&] { return static_cast<bool>(api.text("GET", plan_.stage.pool ? "/livez" : "/readyz")); }))
      return fmt::format("caf-node did not start: {}", last_words(file_of(plan_, place, "caf-node", ".log")));
  }
  return {};
}

std::string own_house::start_makers() {
  if (!plan_.stage.has_program)
    return {};
  std::vector<own_makers::host> hosts;
  for (std::size_t place = 0; place < nodes_.size(); ++place)
    hosts.push_back({node(place), file_of(plan_, place, "maker", ".log")});
  makers_ = std::make_unique<own_makers>(plan_.programs, plan_.folder, std::move(hosts));
  return makers_->start();
}

base::result<own_house, std::string> own_house::open(house_plan plan) {
  own_house made{std::move(plan)};
  std::error_code bad;
  std::vector<std::string> folders{file_of(made.plan_, 0, "control")};
  for (std::size_t place = 0; place < made.nodes_.size(); ++place)
    folders.push_back(file_of(made.plan_, place, "state"));
  for (const auto& own : folders) {
    std::filesystem::create_directories(own, bad);
    std::filesystem::permissions(own, std::filesystem::perms::owner_all, bad);
  }
  if (bad)
    return base::failure{fmt::format("{} cannot be used: {}", made.plan_.folder.string(), bad.message())};
  for (auto start : {&own_house::mount_disks, &own_house::start_exchange, &own_house::start_shim,
                     &own_house::start_nodes, &own_house::start_makers})
    if (auto why = (made.*start)(); !why.empty())
      return base::failure{std::move(why)};
  return made;
}

} // namespace cafnode::chaos
