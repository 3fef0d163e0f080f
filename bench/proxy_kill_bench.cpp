#include "bench/proxy_kill_bench.hpp"

#include "bench/contest.hpp"
#include "bench/launched_nodes.hpp"
#include "bench/scratch_folder.hpp"
#include "chaos/judge/exchange_story.hpp"
#include "chaos/script/proxy_checks.hpp"
#include "chaos/script/scene.hpp"
#include "chaos/stage/own_proxies.hpp"

#include <fmt/format.h>

#include <map>
#include <set>

namespace cafnode::bench {

using namespace std::chrono_literals;

namespace {

constexpr std::size_t proxied_connections = 15;
constexpr std::size_t orders_per_connection = 2;
constexpr std::size_t kills_per_node = 12; // a proxy's cool-down doubles with each ejection

/// A real node whose connections have resting orders, behind the proxies of a chaos stage.
class proxied_node {
public:
  proxied_node() {
    chaos::script_stage wanted;
    wanted.connections = proxied_connections;
    wanted.accounts = 5;
    wanted.proxies = 6;
    stage_ = std::make_unique<launched_nodes>(wanted, folder_.path());
    wait_for_rest();
    for (std::size_t order = 0; order < wanted.connections * orders_per_connection; ++order)
      ask("POST", "/api/v1/orders",
          fmt::format(R"({{"connection":"c{}","instrument":"BTC-PERPETUAL","side":"buy","amount":"10","price":"{}"}})",
                      order % wanted.connections, 40'000 + order));
    orders_ = wanted.connections * orders_per_connection;
    require(count_lost_orders() == 0, "the orders do not rest at the exchange");
  }

  /// Gives, for each connection of the killed proxy, the microseconds until it was live again.
  std::vector<double> kill_busiest_proxy() {
    wait_for_rest();
    const auto before = proxy_by_connection();
    static_cast<void>(stage_->news());
    auto& launcher = stage_->launcher();
    base::rng chance{1};
    const auto busiest = chaos::proxies_meant("active", launcher.proxy_states(), launcher.session_hosts(), chance);
    require(!busiest.empty(), "no proxy is in use");
    const auto& killed = busiest.front();
    const auto killed_us = stage_->now_us();
    const auto fault = launcher.proxies()->begin(busiest, chaos::socks_fault_of({"kill_proxy", killed}), {});
    std::set<std::string> away;
    for (const auto& [connection, proxy] : before)
      if (proxy == killed)
        away.insert(connection);
    require(!away.empty(), "the node had no connection on the killed proxy");
    auto times_us = times_until_live(away, killed_us);
    for (const auto& [connection, proxy] : proxy_by_connection())
      require(proxy != killed, connection + " is still on the killed proxy");
    launcher.proxies()->heal(fault);
    return times_us;
  }

  /// Those that do not rest on an open connection within 30 s, by the exchange's log. Each has a price of its own.
  std::size_t count_lost_orders() {
    std::set<base::numeric> prices;
    wait_until(30s, [&] {
      const auto logged = chaos::read_audit(stage_->audit());
      prices.clear();
      for (const auto& [id, order] : logged.orders)
        if (order.lives() && logged.sessions.at(order.connection).closed_us < 0)
          require(prices.insert(order.price).second, "an order rests twice");
      return prices.size() == orders_;
    });
    return std::exchange(orders_, prices.size()) - prices.size();
  }

  void check_addresses() {
    for (const auto& check : chaos::check_proxy_use(stage_->audit(), stage_->launcher().proxy_states(), 0))
      require(check.result == chaos::finding::passed, check.found);
  }

private:
  boost::json::value ask(const std::string& method, const std::string& target, const std::string& body = {}) {
    auto answer = chaos::json_caller{stage_->address_of(0), 10s}.call(method, target, body);
    require(answer.has_value(), answer ? "" : target + ": " + answer.fault().text);
    return std::move(answer).value();
  }

  /// Looks every 100 ms. False: it did not come true in time.
  bool wait_until(std::chrono::microseconds within, const std::function<bool()>& holds) {
    for (const auto end = stage_->now_us() + within.count(); !holds(); stage_->wait_until(end))
      if (stage_->now_us() >= end)
        return false;
    return true;
  }

  /// An ejected proxy sits out its cool-down, so not all are waited for. The pause refills the budgets.
  void wait_for_rest() {
    const auto is_ready = [](const boost::json::value& proxy) {
      return chaos::text_in(proxy, "state") == "ready" && chaos::text_in(proxy, "cause").empty() &&
             chaos::list_in(proxy, "logins_accepted").size() == proxied_connections;
    };
    const auto is_live = [](const boost::json::value& each) { return chaos::text_in(each, "phase") == "live"; };
    const auto rested_us = stage_->now_us() + 2'000'000;
    require(wait_until(3min,
                       [&] {
                         const auto view = ask("GET", "/api/v1/egress");
                         const auto seen = ask("GET", "/api/v1/connections");
                         return stage_->now_us() >= rested_us &&
                                std::ranges::count_if(chaos::list_in(view, "proxies"), is_ready) >= 5 &&
                                std::ranges::all_of(chaos::list_in(seen, "connections"), is_live);
                       }),
            "fewer than five proxies are ready, or not all connections are live");
  }

  std::map<std::string, std::string> proxy_by_connection() {
    std::map<std::string, std::string> found;
    const auto view = ask("GET", "/api/v1/egress");
    for (const auto& proxy : chaos::list_in(view, "proxies"))
      for (const auto& name : chaos::list_in(proxy, "connections"))
        if (name.as_string().starts_with('c'))
          found.emplace(name.as_string(), chaos::text_in(proxy, "id"));
    return found;
  }

  /// By the node's own events, which carry the time of this machine's steady clock.
  std::vector<double> times_until_live(std::set<std::string> away, std::int64_t killed_us) {
    std::vector<double> times_us;
    stage_->wait_until(stage_->now_us() + 100'000); // a look would take the processor from the node
    require(wait_until(60s,
                       [&] {
                         for (const auto& [at_us, node, event] : stage_->news())
                           if (event.kind == "phase_changed" && chaos::text_field(event, "to") == "live" &&
                               at_us > killed_us && away.erase(event.subject.substr(event.subject.rfind('/') + 1)) != 0)
                             times_us.push_back(static_cast<double>(at_us - killed_us));
                         return away.empty();
                       }),
            "a connection of the killed proxy was not live again within a minute");
    return times_us;
  }

  scratch_folder folder_{std::filesystem::temp_directory_path()};
  std::unique_ptr<launched_nodes> stage_;
  std::size_t orders_ = 0; // that should rest
};

} // namespace

bench_case proxy_kill_case(std::size_t kills) {
  std::vector<double> times_us;
  std::size_t lost = 0;
  for (std::size_t kill = 0; kill < kills;) {
    proxied_node node;
    for (const auto end = std::min(kills, kill + kills_per_node); kill < end; ++kill) {
      progress("kills", kill, kills);
      std::ranges::copy(node.kill_busiest_proxy(), std::back_inserter(times_us));
      lost += node.count_lost_orders();
    }
    node.check_addresses();
  }
  const auto spread = percentiles(times_us);
  const auto ms = [&spread](const char* name) { return *find_figure(spread, name) / 1000; };
  return {"proxy_killed",
          {{"live_p50_ms", ms("p50_us")},
           {"live_p99_ms", ms("p99_us")},
           {"orders_lost", lost},
           {"connections_moved", times_us.size()}},
          {},
          {},
          {{{}, "live_p99_ms", 300}, {{}, "orders_lost", 0}}};
}

} // namespace cafnode::bench
