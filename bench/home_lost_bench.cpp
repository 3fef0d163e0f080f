#include "bench/home_lost_bench.hpp"

#include "bench/contest.hpp"
#include "bench/exit_strategy.hpp"
#include "bench/venue_cluster.hpp"

#include <boost/asio/co_spawn.hpp>
#include <fmt/format.h>

#include <csignal>
#include <list>

namespace cafnode::bench {

namespace {

using namespace std::chrono_literals;

enum class home_fault : std::uint8_t { killed, frozen, cut };
constexpr std::array<std::string_view, 3> home_fault_words{"killed", "frozen", "cut"};

constexpr auto quoting_before = 5s; // the nodes have dealt out the rate by then
constexpr auto reaction_time = 20ms;
constexpr auto arrival_patience = 15s;

/// One cluster for one fault.
class home_lost_round {
public:
  home_lost_round(chaos::distances apart, const std::string& folder) : cluster_{apart, folder} {
    for (const auto& market : measured_markets)
      for (const bool is_direct : {true, false})
        add_strategy(market, is_direct);
  }

  /// By venue and whether the pool is direct.
  std::map<std::pair<conf::venue, bool>, arrivals> run(home_fault fault) {
    start_all(&exit_strategy::prepare);
    while (tasks_ != 0)
      serve_for(100ms);
    start_all(&exit_strategy::quote);
    serve_for(quoting_before);
    for (const auto& each : traders_)
      require(each.strategy.node() == venue_cluster::home_node, "a strategy is not at the home");
    const auto fault_us = cluster_.exchange_times_us();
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
            each.strategy.arrivals_at(cluster_.exchange(each.venue), fault_us.at(each.venue));
    }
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
                   {venue_cluster::account_of(is_direct), std::string{market.instrument},
                    base::numeric::parse(market.amount).value()}} {}
  };

  void add_strategy(const measured_market& market, bool is_direct) {
    const auto pool = venue_cluster::pool_of(market.venue, is_direct);
    const auto key = cluster_.bed().ask(venue_cluster::home_node, "POST", "/api/v1/keys",
                                        fmt::format(R"({{"name":"{0}","pools":["{0}"]}})", pool));
    strategy::client_options options{.key = pool, .secret = chaos::text_in(key, "secret"), .warn = [](auto) {}};
    options.nodes = cluster_.gateways_from(venue_cluster::home_place);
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
      cluster_.cut_home_from_exchanges();
    else
      cluster_.home().signal(fault == home_fault::killed ? SIGKILL : SIGSTOP);
  }

  venue_cluster cluster_;
  boost::asio::io_context io_{1};
  std::list<trader> traders_;
  std::size_t tasks_ = 0;
};

/// A request that never arrives counts as the whole wait for it.
figures measure_fault(chaos::distances apart, home_fault fault, std::size_t rounds, const std::string& folder) {
  constexpr auto patience_ms = static_cast<double>(arrival_patience / 1ms);
  venue_samples samples;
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
  auto worst = worst_medians(samples);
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
