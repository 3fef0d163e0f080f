#include "bench/voter_trio.hpp"

#include "bench/cluster_bed.hpp"
#include "chaos/stage/own_cluster.hpp"
#include "conf/loader.hpp"

#include <boost/json.hpp>
#include <fmt/format.h>

#include <fstream>
#include <sys/stat.h>
#include <thread>

namespace cafnode::bench {

namespace {

namespace json = boost::json;

constexpr std::chrono::seconds trio_patience{40};

/// Null: there was no good answer.
json::value fetch_json(net::http_call call) {
  call.timeout = std::chrono::seconds{1};
  const auto answer = net::http_fetch(call);
  return answer && answer.value().status == 200 ? json::parse(answer.value().body) : json::value{};
}

class our_voters final : public voter_trio {
public:
  our_voters(const std::string& above, std::optional<chaos::distances> apart, const std::string& etcd_endpoints = {})
      : voter_trio{above} {
    look_every_ = std::chrono::milliseconds{80}; // a master says by itself since when it acts
    chaos::world_plan plan;
    plan.cluster = {apart.value_or(chaos::distances::none), 1};
    for (std::size_t place = 0; place < count; ++place) {
      plan.nodes.emplace_back().name = trial_nodes::name(place);
      plan.nodes.back().region = place;
    }
    auto shim = chaos::open_cluster(plan, folder_.path());
    if (!shim)
      throw std::runtime_error{shim.fault()};
    shim_ = apart ? std::move(shim).value() : nullptr;
    std::string seeds;
    for (std::size_t place = 0; place < count; ++place) {
      conf::node_config node;
      chaos::put_behind_shim(node, place, {});
      seeds += fmt::format("{}:{},", node.cluster.address, node.cluster.port);
    }
    for (std::size_t place = 0; place < count; ++place) {
      conf::loaded file;
      auto& node = file.config;
      node.name = plan.nodes[place].name;
      node.region = chaos::region_names[place];
      node.control.port = 0;
      node.control.socket = path_of(place) + ".sock";
      chaos::put_behind_shim(node, place, folder_.path());
      node.cluster.etcd.endpoints = etcd_endpoints;
      node.cluster.log = etcd_endpoints.empty() ? conf::log_backend::embedded : conf::log_backend::etcd;
      if (!apart)
        std::tie(node.cluster.advertise, node.cluster.seeds) = std::pair{"", seeds};
      std::ofstream{path_of(place) + ".yaml"} << conf::print_config(file, false);
      ::mkdir(path_of(place).c_str(), 0700);
      start(place);
    }
  }

  std::function<void()> cut(std::size_t place) override {
    chaos::way_fault fault;
    fault.ways = chaos::ways_named(std::to_string(place), {"0", "1", "2"});
    fault.weather.is_cut = true;
    return [this, number = shim_->begin(fault, {})] { shim_->heal(number); };
  }

  net::http_call write_call(std::size_t place) const override {
    auto call = call_to(place, "/api/v1/log/value?key=user/bench");
    call.body = fmt::format(R"({{"value":"{:.<128}"}})", "");
    return call;
  }

private:
  std::string path_of(std::size_t place) const { return folder_.path() + "/" + trial_nodes::name(place); }

  net::http_call call_to(std::size_t place, std::string target) const {
    net::http_call call;
    call.socket = path_of(place) + ".sock";
    call.target = std::move(target);
    return call;
  }

  std::vector<std::string> command(std::size_t place) const override {
    return {std::filesystem::read_symlink("/proc/self/exe").replace_filename("caf-node"), "--config",
            path_of(place) + ".yaml", "--state", path_of(place)};
  }

  look look_at(std::size_t place) const override {
    const auto said = fetch_json(call_to(place, "/api/v1/master"));
    const auto at = base::clock::now();
    if (said.is_null() || said.at("master").is_null())
      return {};
    look seen{{}, std::ranges::all_of(said.at("seats").as_array(), [](const json::value& each) {
                return each.at("heard") == true && (each.at("role") == "MASTER" || !each.at("rank").is_null());
              })};
    if (const auto* takeover = said.as_object().if_contains("takeover")) {
      seen.leads = {place,
                    said.at("epoch").as_int64(),
                    at - std::chrono::microseconds{takeover->at("age_us").as_int64()},
                    {},
                    said.at("lease_lapses").as_int64()};
      const auto& steps = takeover->at("steps").as_array();
      for (const auto& each : steps)
        seen.leads->steps.emplace_back(
            each.at("name").as_string().c_str(),
            (steps.back().at("at_us").to_number<double>() - each.at("at_us").to_number<double>()) / 1000);
    }
    return seen;
  }

  std::unique_ptr<chaos::link_shim> shim_;
};

class etcd final : public voter_trio {
public:
  static constexpr auto program = "/usr/bin/etcd";

  etcd(const std::string& above, int heartbeat_ms) : voter_trio{above}, heartbeat_ms_{heartbeat_ms} {
    std::ranges::generate(ports_, free_port);
    for (std::size_t place = 0; place < count; ++place)
      start(place);
  }

  std::function<void()> cut(std::size_t) override {
    throw std::runtime_error{"the shim cannot tell etcd's members apart"};
  }

  net::http_call write_call(std::size_t place) const override {
    return call_to(place, "/v3/kv/put", fmt::format(R"({{"key":"YmVuY2g=","value":"{:A<171}="}})", ""));
  }

private:
  std::string url(std::size_t port) const { return fmt::format("http://127.0.0.1:{}", ports_.at(port)); }

  net::http_call call_to(std::size_t place, std::string target, std::string body) const {
    net::http_call call;
    call.port = ports_.at(count + place);
    call.method = "POST";
    call.target = std::move(target);
    call.body = std::move(body);
    return call;
  }

  std::vector<std::string> command(std::size_t place) const override {
    return {program,
            fmt::format("--name=e{}", place),
            fmt::format("--data-dir={}/e{}", folder_.path(), place),
            "--listen-peer-urls=" + url(place),
            "--initial-advertise-peer-urls=" + url(place),
            "--listen-client-urls=" + url(count + place),
            "--advertise-client-urls=" + url(count + place),
            fmt::format("--initial-cluster=e0={},e1={},e2={}", url(0), url(1), url(2)),
            "--pre-vote",
            fmt::format("--heartbeat-interval={}", heartbeat_ms_),
            fmt::format("--election-timeout={}", 10 * heartbeat_ms_)};
  }

  /// It counts from when it leads and reports its new term: it has no lease to wait for.
  look look_at(std::size_t place) const override {
    const auto at = base::clock::now();
    const auto said = fetch_json(call_to(place, "/v3/maintenance/status", "{}"));
    if (said.is_null() || !said.as_object().contains("leader"))
      return {};
    if (said.at("leader") != said.at("header").at("member_id"))
      return {{}, true};
    return {reign{place, std::stoll(said.at("raftTerm").as_string().c_str()), at, {{"acting", 0}}}, true};
  }

  int heartbeat_ms_;
  std::array<std::uint16_t, 2 * count> ports_{}; // of peers, then of clients
};

} // namespace

void voter_trio::start(std::size_t place) {
  running_.at(place).kill();
  const auto words = command(place);
  auto started = chaos::program::run(
      {words.front(), {words.begin() + 1, words.end()}, fmt::format("{}/{}.log", folder_.path(), place)});
  if (!started)
    throw std::runtime_error{started.fault()};
  running_[place] = std::move(started.value());
}

void voter_trio::signal(std::size_t place, int number) {
  running_.at(place).signal(number);
}

/// The same in two looks: links between those who follow come up a little later.
voter_trio::reign voter_trio::settle() {
  std::int64_t before = 0;
  for (const auto end = base::clock::now() + trio_patience; base::clock::now() < end;
       std::this_thread::sleep_for(std::chrono::milliseconds{120})) {
    std::vector<reign> leaders;
    bool is_in_step = true;
    for (std::size_t place = 0; place < count; ++place) {
      const auto seen = look_at(place);
      is_in_step = is_in_step && seen.is_in_step;
      if (seen.leads)
        leaders.push_back(*seen.leads);
    }
    if (const auto term = is_in_step && leaders.size() == 1 ? leaders.front().term : 0;
        std::exchange(before, term) == term && term != 0)
      return leaders.front();
  }
  throw std::runtime_error{command(0).front() + ": three members do not come to agree"};
}

voter_trio::reign voter_trio::await_successor(const reign& before) {
  for (const auto end = base::clock::now() + trio_patience; base::clock::now() < end;) {
    std::this_thread::sleep_for(look_every_);
    for (std::size_t step = 1; step < count; ++step)
      if (const auto seen = look_at((before.place + step) % count); seen.leads && seen.leads->term > before.term)
        return *seen.leads;
  }
  throw std::runtime_error{command(0).front() + ": nobody takes over"};
}

std::unique_ptr<voter_trio> our_trio(const std::string& folder, std::optional<chaos::distances> apart) {
  return std::make_unique<our_voters>(folder, apart);
}

std::unique_ptr<voter_trio> our_trio_on(const voter_trio& etcd, std::size_t member, const std::string& folder) {
  return std::make_unique<our_voters>(folder, std::nullopt, fmt::format("127.0.0.1:{}", etcd.write_call(member).port));
}

bool has_etcd() {
  return std::filesystem::exists(etcd::program);
}

std::unique_ptr<voter_trio> etcd_trio(const std::string& folder, int heartbeat_ms) {
  return has_etcd() ? std::make_unique<etcd>(folder, heartbeat_ms) : nullptr;
}

} // namespace cafnode::bench
