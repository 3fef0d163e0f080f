#include "bench/program_lost_bench.hpp"

#include "bench/contest.hpp"
#include "bench/venue_cluster.hpp"
#include "chaos/judge/exchange_story.hpp"
#include "chaos/stage/hosted_maker.hpp"

#include <fmt/ranges.h>

#include <csignal>
#include <list>
#include <thread>

namespace cafnode::bench {

namespace {

using namespace std::chrono_literals;

constexpr auto successor_patience = 8s; // less than the time after which the home's copy gets the key back
constexpr auto settling_time = 3s;
constexpr double us_per_ms = 1000;

/// The key of one pool, and its runners.
struct measured_program {
  measured_market market;
  bool is_direct = false;
  std::array<chaos::program, 3> runners{};

  [[nodiscard]] std::string key() const { return venue_cluster::pool_of(market.venue, is_direct); }

  /// The amount tells in the exchange's log which host has placed an order.
  [[nodiscard]] base::numeric amount_at(std::size_t place) const {
    const auto amount = base::numeric::parse(market.amount).value();
    return place == venue_cluster::home_place ? amount : amount + amount;
  }

  [[nodiscard]] chaos::program& home_runner() { return runners.at(venue_cluster::home_place); }
};

double first_successor_order_ms(const measured_program& program, const std::vector<chaos::logged_order>& orders,
                                std::int64_t fault_us) {
  auto first_us = fault_us + successor_patience / 1us;
  for (const auto& order : orders)
    if (order.placed_us >= fault_us && order.amount != program.amount_at(venue_cluster::home_place))
      first_us = std::min(first_us, order.placed_us);
  return static_cast<double>(first_us - fault_us) / us_per_ms;
}

/// Of the side that has gone without a quote for longer.
double unquoted_ms(const measured_program&, const std::vector<chaos::logged_order>& orders, std::int64_t fault_us) {
  const auto end_us = fault_us + successor_patience / 1us;
  std::int64_t worst_us = 0;
  for (const bool buys : {true, false}) {
    std::int64_t gap_us = 0;
    auto quoted_until_us = fault_us;
    for (const auto& order : orders)
      if (order.buys == buys && order.placed_us < end_us) {
        gap_us += std::max<std::int64_t>(0, order.placed_us - quoted_until_us);
        quoted_until_us = std::max(quoted_until_us, order.lives() ? end_us : order.over_us);
      }
    worst_us = std::max(worst_us, gap_us + std::max<std::int64_t>(0, end_us - quoted_until_us));
  }
  return static_cast<double>(worst_us) / us_per_ms;
}

/// One cluster, which meets the three faults in turn.
class program_lost_round {
public:
  program_lost_round(const std::string& folder, venue_samples& samples)
      : cluster_{chaos::distances::continents, folder}, samples_{samples} {
    for (const auto& market : measured_markets)
      for (const bool is_direct : {true, false}) {
        const auto key = programs_.emplace_back(market, is_direct).key();
        const auto why = chaos::create_exclusive_key(api(venue_cluster::home_place), key, key, file(key + ".secret"));
        require(why.empty(), why);
      }
  }

  void run() {
    measure("deploy_gap_ms", unquoted_ms, [this] {
      for (auto& program : programs_)
        program.home_runner().signal(SIGTERM);
    });
    measure("killed_ms", first_successor_order_ms, [this] {
      for (auto& program : programs_)
        ::kill(program.home_runner().family().back(), SIGKILL);
    });
    measure("host_lost_ms", first_successor_order_ms, [this] {
      cluster_.home().signal(SIGSTOP);
      for (auto& program : programs_)
        program.home_runner().signal_family(SIGSTOP);
    });
    for (auto& program : programs_)
      for (auto& runner : program.runners)
        runner.signal_family(SIGKILL);
  }

private:
  [[nodiscard]] const chaos::own_house& house() { return cluster_.bed().stage().launcher(); }

  [[nodiscard]] chaos::json_caller api(std::size_t place) { return chaos::json_caller{house().node(place)}; }

  [[nodiscard]] std::filesystem::path file(const std::string& name) { return house().plan().folder / name; }

  void serve(measured_program& program, std::size_t place) {
    if (program.runners.at(place).is_running())
      return;
    auto started =
        chaos::serve({.programs = house().plan().programs,
                      .key = program.key(),
                      .secret_file = file(program.key() + ".secret"),
                      .gateways = fmt::to_string(fmt::join(cluster_.gateways_from(place), ",")),
                      .arguments = {std::string{program.market.instrument}, program.amount_at(place).to_string()},
                      .log = file(fmt::format("{}-{}.log", program.key(), place + 1))});
    require(started.has_value(), started ? "" : started.fault());
    program.runners.at(place) = std::move(started).value();
  }

  void await_home() {
    for (auto& program : programs_)
      serve(program, venue_cluster::home_place);
    for (auto& program : programs_) {
      cluster_.bed().wait_for("the home's copy holds " + program.key(), [&] {
        return chaos::hosts_in_state(api(0), program.key(), "holding") ==
               std::vector<std::string>{venue_cluster::home_node};
      });
      for (std::size_t place = 0; place < venue_cluster::home_place; ++place)
        serve(program, place);
    }
    for (const auto& program : programs_)
      cluster_.bed().wait_for("two copies wait for " + program.key(),
                              [&] { return chaos::hosts_in_state(api(0), program.key(), "waiting").size() == 2; });
    std::this_thread::sleep_for(settling_time);
  }

  /// By the time of their placing.
  [[nodiscard]] std::vector<chaos::logged_order> orders_of(const measured_program& program) const {
    std::vector<chaos::logged_order> orders;
    for (auto& [id, order] : chaos::read_audit(whole_audit_of(cluster_.exchange(program.market.venue))).orders)
      if (order.account == venue_cluster::account_of(program.is_direct))
        orders.push_back(std::move(order));
    std::ranges::sort(orders, {}, &chaos::logged_order::placed_us);
    return orders;
  }

  void measure(std::string_view name, decltype(unquoted_ms)& figure, const std::function<void()>& strike) {
    await_home();
    const auto fault_us = cluster_.exchange_times_us();
    strike();
    std::this_thread::sleep_for(successor_patience); // reading the logs earlier would hold up the makers
    for (const auto& program : programs_) {
      const auto holders = chaos::hosts_in_state(api(0), program.key(), "holding");
      require(holders.size() == 1 && holders.front() != venue_cluster::home_node,
              fmt::format("{}: no other host has taken {} over", name, program.key()));
      samples_[fmt::format("{}{}", program.is_direct ? "" : "quorum_", name)][program.market.venue].push_back(
          figure(program, orders_of(program), fault_us.at(program.market.venue)));
    }
  }

  venue_cluster cluster_;
  std::list<measured_program> programs_;
  venue_samples& samples_;
};

} // namespace

bench_case program_lost_case(std::size_t rounds, const std::string& folder) {
  venue_samples samples;
  for (std::size_t round = 0; round < rounds; ++round) {
    progress("rounds", round, rounds);
    program_lost_round{folder, samples}.run();
  }
  bench_case done{"program_lost", worst_medians(samples), {}, {}, {}};
  for (const std::string pool : {"", "quorum_"})
    for (const auto& [name, bound] :
         {std::pair{"host_lost_ms", 3'000.0}, {"killed_ms", 1'000.0}, {"deploy_gap_ms", 0.0}})
      done.aims.push_back({{}, pool + name, bound});
  return done;
}

} // namespace cafnode::bench
