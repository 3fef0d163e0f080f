#include "bench/home_lost_bench.hpp"

#include "bench/contest.hpp"
#include "bench/distant_ports.hpp"
#include "bench/exit_strategy.hpp"
#include "bench/pool_bed.hpp"
#include "bench/wire_socket.hpp"
#include "chaos/run/node_text.hpp"
#include "chaos/script/stage_plan.hpp"
#include "runtime/base/descriptor.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/json/parse.hpp>
#include <fmt/format.h>

#include <csignal>
#include <list>

namespace cafnode::bench {

namespace {

using namespace std::chrono_literals;

enum class home_fault : std::uint8_t { killed, frozen, cut };
constexpr std::array<std::string_view, 3> home_fault_words{"killed", "frozen", "cut"};

constexpr std::size_t home_place = 2; // in Frankfurt, nearest to the exchanges
constexpr auto home_node = "node-3";
constexpr std::array ways_in_one_city_ms{4, 4, 0}; // far enough apart that the home is known
constexpr auto quoting_before = 5s;                // the nodes have dealt out the rate by then
constexpr auto reaction_time = 20ms;
constexpr auto arrival_patience = 15s;

struct measured_market {
  conf::venue venue;
  std::string_view instrument;
  std::string_view amount;
};

constexpr auto measured_markets = std::to_array<measured_market>({{conf::venue::deribit, "BTC-PERPETUAL", "100"},
                                                                  {conf::venue::bybit, "BTCUSD", "100"},
                                                                  {conf::venue::okx, "BTC-USDT-SWAP", "0.2"},
                                                                  {conf::venue::binance, "BTCUSDT", "0.004"}});

std::string pool_of(conf::venue venue, bool is_direct) {
  if (venue == conf::venue::deribit && is_direct)
    return std::string{chaos::pool_name};
  return fmt::format("{}-{}", conf::word_of(venue), is_direct ? "direct" : "quorum");
}

/// One cluster for one fault.
class home_lost_round {
public:
  home_lost_round(chaos::distances apart, const std::string& folder)
      : apart_{apart},
        exchanges_{start_exchanges()},
        bed_{stage_at(conf::venue::deribit, true), folder, [this](conf::node_config& node) { adjust(node); }} {
    for (const auto& market : measured_markets)
      for (const bool is_direct : {true, false})
        add_strategy(market, is_direct);
    bed_.wait_for("the home is the master", [this] {
      return chaos::text_in(bed_.ask(home_node, "GET", "/api/v1/pools/quotes"), "coordinator") == home_node;
    });
  }

  /// By venue and whether the pool is direct.
  std::map<std::pair<conf::venue, bool>, arrivals> run(home_fault fault) {
    start_all(&exit_strategy::prepare);
    while (tasks_ != 0)
      serve_for(100ms);
    start_all(&exit_strategy::quote);
    serve_for(quoting_before);
    std::map<conf::venue, std::int64_t> lead_us; // of each exchange's log
    for (const auto& [venue, exchange] : exchanges_)
      lead_us[venue] = chaos::number_in(boost::json::parse(exchange.get("/status")), "t_us") - bed_.stage().now_us();
    for (const auto& each : traders_)
      require(each.strategy.node() == home_node, "a strategy is not at the home");
    const auto fault_us = bed_.stage().now_us();
    strike(fault);
    serve_for(reaction_time);
    start_all(&exit_strategy::get_out);
    std::map<std::pair<conf::venue, bool>, arrivals> found;
    const auto has_all = [](const auto& each) {
      return each.second.cancel && each.second.exit && each.second.new_order;
    };
    for (auto waited = 0s; waited < arrival_patience && (found.empty() || !std::ranges::all_of(found, has_all));) {
      serve_for(3s); // reading the logs would hold up the strategies
      waited += 3s;
      for (const auto& each : traders_)
        found[{each.venue, each.is_direct}] =
            each.strategy.arrivals_at(exchanges_.at(each.venue), fault_us + lead_us.at(each.venue));
    }
    for (std::size_t index = 0; index <= home_place; ++index) // a frozen node would not stop
      bed_.stage().launcher().node_program(index).kill();
    return found;
  }

private:
  struct trader {
    conf::venue venue;
    bool is_direct;
    exit_strategy strategy;

    trader(const measured_market& market, bool in_direct_pool, boost::asio::io_context& io,
           strategy::client_options options)
        : venue{market.venue},
          is_direct{in_direct_pool},
          strategy{io.get_executor(),
                   std::move(options),
                   {chaos::account_name(is_direct ? 0 : 1), std::string{market.instrument},
                    base::numeric::parse(market.amount).value()}} {}
  };

  static std::map<conf::venue, simulator> start_exchanges() {
    std::map<conf::venue, simulator> all;
    for (const auto& market : measured_markets) {
      std::vector<std::string> settings{"accounts=1"};
      if (market.venue == conf::venue::okx) // the nodes dial from one address here, which a cluster's never do
        settings.emplace_back("address_dials_max=0");
      all.try_emplace(market.venue, false, settings, conf::word_of(market.venue));
    }
    return all;
  }

  [[nodiscard]] chaos::script_stage stage_at(conf::venue venue, bool is_direct) const {
    chaos::script_stage stage;
    stage.nodes = stage.connections = 3;
    stage.apart = apart_;
    stage.venue = venue;
    stage.pool.emplace().durability = is_direct ? conf::pool_durability::direct : conf::pool_durability::quorum;
    return stage;
  }

  void adjust(conf::node_config& node) {
    const auto place = place_of_region(node.region);
    const auto& ways_ms = apart_ == chaos::distances::metro ? ways_in_one_city_ms : chaos::ways_to_london_ms;
    node.exchanges.clear();
    for (const auto& [venue, exchange] : exchanges_) {
      auto world = chaos::plan_of(stage_at(venue, true), 1);
      world.nodes.front().connections.push_back({"", 1}); // for the second account's key
      auto& entry = node.exchanges.emplace_back(chaos::node_config_of(world, world.nodes.front()).exchanges.front());
      entry.url.port = ways_.port_for(node.name, exchange.port(), 1ms * ways_ms.at(place));
      auto& direct = entry.connections.back();
      auto quorum = direct;
      direct.name = pool_of(venue, true);
      quorum.name = pool_of(venue, false);
      quorum.account = entry.connections.front().account;
      quorum.auth = entry.connections.front().auth;
      quorum.pool = *stage_at(venue, false).pool;
      entry.connections.front() = std::move(quorum);
    }
    node.cluster.preferred = place == home_place;
    if (gateway_ports_.at(place) == 0)
      static_cast<void>(base::descriptor{listen_on_loopback(gateway_ports_.at(place))});
    node.gateway.port = gateway_ports_.at(place);
  }

  void add_strategy(const measured_market& market, bool is_direct) {
    const auto pool = pool_of(market.venue, is_direct);
    bed_.wait_for(pool + " is healthy, and at its home", [&] {
      const auto shown = bed_.ask(home_node, "GET", "/api/v1/pools/" + pool);
      return chaos::text_in(shown, "state") == "healthy" && (!is_direct || chaos::text_in(shown, "home") == home_node);
    });
    const auto key =
        bed_.ask(home_node, "POST", "/api/v1/keys", fmt::format(R"({{"name":"{0}","pools":["{0}"]}})", pool));
    strategy::client_options options{.key = pool, .secret = chaos::text_in(key, "secret"), .warn = [](auto) {}};
    options.nodes = {fmt::format("127.0.0.1:{}", gateway_ports_[home_place])};
    for (std::size_t place = home_place; place-- > 0;) // the nearest first
      options.nodes.push_back(fmt::format("127.0.0.1:{}", ways_.port_for("strategies", gateway_ports_.at(place),
                                                                         way_between(apart_, home_place, place))));
    traders_.emplace_back(market, is_direct, io_, std::move(options));
  }

  void start_all(strategy::task<void> (exit_strategy::*step)()) {
    for (auto& each : traders_) {
      ++tasks_;
      boost::asio::co_spawn(io_, (each.strategy.*step)(), [this](const std::exception_ptr& thrown) {
        --tasks_;
        if (thrown)
          std::rethrow_exception(thrown);
      });
    }
  }

  void serve_for(std::chrono::milliseconds lasts) { io_.run_for(lasts); }

  void strike(home_fault fault) {
    if (fault == home_fault::cut)
      ways_.cut(home_node);
    else
      bed_.stage().launcher().node_program(home_place).signal(fault == home_fault::killed ? SIGKILL : SIGSTOP);
  }

  chaos::distances apart_;
  std::map<conf::venue, simulator> exchanges_;
  distant_ports ways_;
  std::array<std::uint16_t, 3> gateway_ports_{};
  pool_bed bed_; // starts the nodes, which needs all above
  boost::asio::io_context io_{1};
  std::list<trader> traders_;
  std::size_t tasks_ = 0;
};

/// Each figure is the median of its worst exchange. A request that never arrives counts as the whole wait for it.
figures measure_fault(chaos::distances apart, home_fault fault, std::size_t rounds, const std::string& folder) {
  constexpr auto patience_ms = static_cast<double>(arrival_patience / 1ms);
  std::map<std::string, std::map<conf::venue, std::vector<double>>> samples;
  double lost = 0;
  for (std::size_t round = 0; round < rounds; ++round) {
    progress(fmt::format("rounds with the home {}", home_fault_words.at(static_cast<std::size_t>(fault))), round,
             rounds);
    for (const auto& [pool, found] : home_lost_round{apart, folder}.run(fault))
      for (const auto& [name, ms] :
           {std::pair{"cancel_ms", found.cancel}, {"exit_ms", found.exit}, {"new_order_ms", found.new_order}}) {
        samples[fmt::format("{}{}", pool.second ? "" : "quorum_", name)][pool.first].push_back(
            ms.value_or(patience_ms));
        lost += ms ? 0 : 1;
      }
  }
  figures worst;
  for (const auto& [name, by_venue] : samples) {
    auto& figure = worst.emplace_back(name, 0).second;
    for (const auto& [venue, times] : by_venue)
      figure = std::max(figure, median_of(times));
  }
  worst.emplace_back("never_arrived", lost);
  return worst;
}

} // namespace

bench_case home_lost_case(std::size_t rounds, const std::string& folder) {
  bench_case done{"home_lost", {}, {}, {}, {{{}, "never_arrived", 0}}};
  for (const auto fault : {home_fault::killed, home_fault::frozen, home_fault::cut}) {
    const auto found = measure_fault(chaos::distances::continents, fault, rounds, folder);
    done.peers.emplace_back(home_fault_words.at(static_cast<std::size_t>(fault)), found);
    done.ours.resize(found.size());
    std::ranges::transform(found, done.ours, done.ours.begin(), [](const auto& figure, const auto& worst) {
      return std::pair{figure.first, std::max(figure.second, worst.second)};
    });
  }
  for (const std::string pool : {"", "quorum_"})
    for (const auto& [name, bound] : {std::pair{"cancel_ms", 700.0}, {"exit_ms", 1'500.0}, {"new_order_ms", 1'500.0}})
      done.aims.push_back({{}, pool + name, bound});
  return done;
}

bench_case home_lost_near_case(std::size_t rounds, const std::string& folder) {
  return {"home_lost_near",
          measure_fault(chaos::distances::metro, home_fault::killed, rounds, folder),
          {},
          {},
          {{{}, "never_arrived", 0}, {{}, "exit_ms", 100}, {{}, "quorum_exit_ms", 100}}};
}

} // namespace cafnode::bench
