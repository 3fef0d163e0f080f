#include "bench/scale_bench.hpp"

#include "bench/chain_cluster.hpp"
#include "bench/contest.hpp"
#include "chaos/judge/exchange_story.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <numeric>
#include <ranges>
#include <set>

namespace cafnode::bench {

namespace {

using namespace std::chrono_literals;

constexpr std::uint32_t unlimited_rate = 100'000; // the most that a node accepts: no request waits for credits
constexpr std::size_t instruments_per_key = 25;
constexpr auto settling_time = 2s; // for the work that follows a burst, such as the history's writes
constexpr auto checkpoint_patience = 120s;
constexpr auto restoring_patience = 35s; // a key's orders are restored only within 30 s
constexpr auto expiry_patience = 150s;   // the positions are compared once a minute
constexpr auto costed_requests = std::to_array<std::string_view>({"place", "edit", "edit_by_label", "fill", "cancel"});

std::size_t keys_for(std::size_t instruments) {
  return std::max<std::size_t>(instruments / instruments_per_key, 1);
}

double sum_of_nodes(const std::array<double, 3>& each) {
  return std::accumulate(each.begin(), each.end(), 0.0);
}

/// What the nodes have used between two readings.
struct processor_use {
  std::array<double, 3> trading_thread{};
  std::array<double, 3> all_threads{};
  double seconds = 0;

  processor_use() = default;

  processor_use(const processor_reading& from, const processor_reading& to)
      : seconds{std::chrono::duration<double>{to.at - from.at}.count()} {
    std::ranges::transform(to.trading_thread, from.trading_thread, trading_thread.begin(), std::minus{});
    std::ranges::transform(to.all_threads, from.all_threads, all_threads.begin(), std::minus{});
  }

  [[nodiscard]] double percent_of(std::size_t node) const { return 100 * all_threads.at(node) / seconds; }
};

/// The highest value of the nodes' metric, which covers at least the last 30 s.
double read_longest_step_ms(chain_cluster& cluster, std::size_t nodes) {
  double longest = 0;
  for (std::size_t node = 0; node < nodes; ++node)
    longest = std::max(longest, cluster.read_metric(node, "caf_node_trading_longest_step_seconds").begin()->second);
  return 1000 * longest;
}

boost::json::array resting_orders(chain_cluster& cluster, const market_maker& maker) {
  auto orders = cluster.ask_exchange("GET", "/orders?account=sim-key").as_array();
  require(orders.size() == maker.quotes().size(),
          fmt::format("{} of {} quotes rest", orders.size(), maker.quotes().size()));
  return orders;
}

/// Another trader takes a tenth of each order, with as many fills under way as the market maker has requests.
void fill_a_tenth(chain_cluster& cluster, market_maker& maker, const boost::json::array& orders) {
  auto made = maker.fills();
  for (const auto& order : orders) {
    maker.serve_until("the fills are logged", [&] { return made - maker.fills() < market_maker::in_flight_max; });
    cluster.ask_exchange("POST", "/market",
                         fmt::format(R"({{"action":"fill","order_id":"{}","amount":0.{}}})",
                                     chaos::text_in(order, "order_id"), order.at("amount").to_number<int>()));
    ++made;
  }
  maker.serve_until("the fills are logged", [&] { return maker.fills() == made; });
}

/// One market maker from its first order until it holds only positions.
class trading_run {
public:
  trading_run(std::size_t instruments, const scale_options& options)
      : instruments_{instruments},
        idle_time_{options.idle_seconds},
        cluster_{instruments, unlimited_rate, options.folder},
        maker_{cluster_.start_maker(keys_for(instruments))} {
    maker_.log_in_bots(cluster_.gateway_port(chain_cluster::home));
    note_longest_step("the start");
  }

  figures run(std::size_t rounds) {
    warm_up();
    const auto oldest_entry = cluster_.oldest_log_entry();
    const auto ways_before = read_ways();
    for (std::size_t round = 0; round < rounds; ++round) {
      progress("rounds", round, rounds);
      measure_round();
    }
    auto requests = 3 * rounds * maker_.quotes().size();
    requests += edit_until_checkpoint(oldest_entry);
    add_ways(ways_before, requests);
    const auto with_positions = measure_idle("positions");
    require(cluster_.has_kept_home(), "the home has moved during the run; the machine may be too busy");
    found_.emplace_back("longest_step_ms", longest_step_ms_);
    add_costs();
    add_idle(with_positions);
    return found_;
  }

private:
  /// The first orders wait for mark prices and blocks. They count for the longest step only.
  void warm_up() {
    empty_ = measure_idle("nothing");
    maker_.place();
    note_longest_step("the first orders");
    with_quotes_ = measure_idle("quotes");
    fill_a_tenth(cluster_, maker_, resting_orders(cluster_, maker_));
    note_longest_step("the first fills");
    const auto books = cluster_.ask_exchange("GET", "/books?account=sim-key");
    require(books.as_array().size() == instruments_, "the account lacks a position in an instrument");
    with_both_ = measure_idle("quotes and positions");
    maker_.edit();
    maker_.edit_by_label();
    maker_.cancel_all();
    note_longest_step("the warm-up");
  }

  void measure_round() {
    measure("place", [this] { maker_.place(); });
    measure("edit", [this] { maker_.edit(); });
    measure("edit_by_label", [this] { maker_.edit_by_label(); });
    measure("fill", [this, orders = resting_orders(cluster_, maker_)] { fill_a_tenth(cluster_, maker_, orders); });
    measure("cancel", [this] { maker_.cancel_all(); });
    require(cluster_.ask_exchange("GET", "/orders?account=sim-key").as_array().empty(), "a cancel-all has left orders");
  }

  void measure(std::string_view request, const std::function<void()>& work) {
    const auto before = cluster_.read_processors();
    work();
    spans_[request].emplace_back(before, cluster_.read_processors());
    if (base::clock::now() >= step_read_at_ + 1s) // the nodes answer by walking through all their metrics
      note_longest_step(request);
  }

  processor_use measure_idle(std::string_view held) {
    progress(fmt::format("at rest with {}", held));
    maker_.serve_for(settling_time);
    const auto before = cluster_.read_processors();
    maker_.serve_for(idle_time_);
    const processor_use used{before, cluster_.read_processors()};
    note_longest_step(fmt::format("the rest with {}", held));
    return used;
  }

  /// Gives the number of orders and edits that it has sent.
  std::size_t edit_until_checkpoint(const std::string& oldest_entry) {
    progress("edits until the log is trimmed behind a checkpoint");
    maker_.place();
    auto requests = maker_.quotes().size();
    for (const auto end = base::clock::now() + checkpoint_patience; cluster_.oldest_log_entry() == oldest_entry;) {
      require(base::clock::now() < end, "the master has made no checkpoint");
      for (const auto look_at = base::clock::now() + 1s; base::clock::now() < look_at;) {
        maker_.edit();
        requests += maker_.quotes().size();
      }
      note_longest_step("the edits before a checkpoint");
    }
    maker_.cancel_all();
    return requests;
  }

  void note_longest_step(std::string_view after) {
    step_read_at_ = base::clock::now();
    if (const auto step_ms = read_longest_step_ms(cluster_, 3); step_ms > longest_step_ms_) {
      longest_step_ms_ = step_ms;
      progress(fmt::format("the longest step is {:.1f} ms after {}", step_ms, after));
    }
  }

  std::map<std::string, double> read_ways() {
    constexpr std::string_view label = R"(way=")";
    std::map<std::string, double> ways;
    for (const auto& [labels, count] : cluster_.read_metric(chain_cluster::home, "caf_node_direct_requests_total")) {
      const auto from = labels.find(label) + label.size();
      ways[labels.substr(from, labels.find('"', from) - from)] += count;
    }
    return ways;
  }

  /// A request that the home has not counted did not go ahead either.
  void add_ways(const std::map<std::string, double>& before, std::size_t requests) {
    auto ways = read_ways();
    double counted = 0;
    for (auto& [way, count] : ways)
      counted += count -= before.at(way);
    found_.emplace_back("ahead_percent", 100 * ways.at("ahead") / std::max(counted, static_cast<double>(requests)));
    found_.emplace_back("requests", requests);
    for (const auto& [way, count] : ways)
      if (way != "ahead" && count > 0)
        found_.emplace_back("waited_for_" + way, count);
    for (const auto& [reason, count] : maker_.refusals())
      found_.emplace_back("refused_" + reason, count);
  }

  /// The median of the rounds, for one request. `idle_share` of the load at rest is taken off.
  [[nodiscard]] double cost_us(std::string_view request, std::array<double, 3> processor_use::*threads,
                               double idle_share) const {
    const auto idle_load = idle_share * sum_of_nodes(with_both_.*threads) / with_both_.seconds;
    std::vector<double> costs;
    for (const auto& span : spans_.at(request))
      costs.push_back(sum_of_nodes(span.*threads) - idle_load * span.seconds);
    return 1e6 * median_of(costs) / static_cast<double>(maker_.quotes().size());
  }

  void add_costs() {
    for (const auto request : costed_requests) {
      const auto net_us = cost_us(request, &processor_use::trading_thread, 1);
      require(net_us > 0, fmt::format("the nodes use more at rest than for a {}", request));
      found_.emplace_back(fmt::format("{}_us", request), net_us);
    }
    for (const auto request : costed_requests)
      found_.emplace_back(fmt::format("{}_gross_us", request), cost_us(request, &processor_use::all_threads, 0));
  }

  /// Of the node whose load the positions raise most.
  void add_idle(const processor_use& with_positions) {
    const auto ratio_of = [&](std::size_t node) { return with_positions.percent_of(node) / empty_.percent_of(node); };
    const auto node = std::ranges::max({std::size_t{0}, std::size_t{1}, std::size_t{2}}, {}, ratio_of);
    found_.emplace_back("idle_empty_percent", empty_.percent_of(node));
    found_.emplace_back("idle_quotes_percent", with_quotes_.percent_of(node));
    found_.emplace_back("idle_positions_percent", with_positions.percent_of(node));
    found_.emplace_back("idle_both_percent", with_both_.percent_of(node));
    found_.emplace_back("idle_ratio", ratio_of(node));
  }

  std::size_t instruments_;
  std::chrono::seconds idle_time_;
  chain_cluster cluster_;
  market_maker maker_;
  processor_use empty_, with_quotes_, with_both_;
  std::map<std::string_view, std::vector<processor_use>> spans_;
  double longest_step_ms_ = 0;
  base::time_point step_read_at_{};
  figures found_;
};

/// When the exchange got each quote that rests again since the kill, on the clock of its log.
std::vector<std::int64_t> restored_times_us(const std::string& audit, const std::vector<maker_quote>& quotes,
                                            std::int64_t killed_us) {
  std::set<std::tuple<std::string, bool, base::numeric>> wanted, seen;
  for (const auto& quote : quotes)
    wanted.emplace(quote.instrument, quote.buys, quote.price);
  std::vector<std::int64_t> times_us;
  for (const auto& [id, order] : chaos::read_audit(audit).orders) {
    const std::tuple terms{order.instrument, order.buys, order.price};
    if (!order.lives() || !wanted.contains(terms))
      continue;
    require(seen.insert(terms).second, "a quote rests twice in " + order.instrument);
    if (order.placed_us > killed_us)
      times_us.push_back(order.placed_us);
  }
  return times_us;
}

/// It has a cluster of its own, whose rate is low enough to be what limits the restoration.
void add_takeover(bench_case& chain, const scale_options& options) {
  progress("takeover: the quotes are placed");
  chain_cluster cluster{options.instruments, options.takeover_rate, options.folder};
  auto maker = cluster.start_maker(keys_for(options.instruments));
  maker.place();
  maker.serve_for(settling_time); // the account saves up its burst again
  require(cluster.has_kept_home(), "the home has moved during the run; the machine may be too busy");
  progress("takeover: the home is killed");
  auto& nodes = cluster.nodes();
  const auto killed_us = nodes.now_us();
  nodes.launcher().node_program(chain_cluster::home).kill();
  maker.log_in(cluster.gateway_port(0));
  std::vector<std::int64_t> times_us;
  double step_ms = 0;
  while (times_us.size() < maker.quotes().size() && nodes.now_us() < killed_us + restoring_patience / 1us) {
    maker.serve_for(2s); // reading the log takes processor time from the nodes
    times_us = restored_times_us(nodes.audit(), maker.quotes(), killed_us);
    step_ms = std::max(step_ms, read_longest_step_ms(cluster, chain_cluster::home));
    progress("quotes restored", times_us.size(), maker.quotes().size());
  }
  const auto since_kill_ms = [killed_us](std::int64_t at_us) { return static_cast<double>(at_us - killed_us) / 1000; };
  const bool has_all = times_us.size() == maker.quotes().size();
  const auto quotes = static_cast<double>(maker.quotes().size());
  chain.ours.emplace_back("restored_percent", 100 * static_cast<double>(times_us.size()) / quotes);
  chain.ours.emplace_back("restored_ms", since_kill_ms(has_all ? std::ranges::max(times_us) : nodes.now_us()));
  if (!times_us.empty())
    chain.ours.emplace_back("first_restored_ms", since_kill_ms(std::ranges::min(times_us)));
  if (has_all) { // by the pace of the second half, when the lost home's quota has long been passed on
    std::ranges::sort(times_us);
    const auto half = times_us.size() / 2;
    const auto ms_per_quote = (since_kill_ms(times_us.back()) - since_kill_ms(times_us[half])) /
                              static_cast<double>(times_us.size() - 1 - half);
    chain.ours.emplace_back("restored_per_second", 1000 / ms_per_quote);
    chain.ours.emplace_back("quota_wait_ms", since_kill_ms(times_us.back()) - quotes * ms_per_quote);
  }
  chain.ours.emplace_back("takeover_longest_step_ms", step_ms);
  const auto usable_rate = cluster.usable_share() * options.takeover_rate; // and the usable burst
  chain.peers.push_back({"bound", {{"restored_ms", 1000 * std::max(quotes - usable_rate, 0.0) / usable_rate}}});
  chain.ratios.emplace_back("restored_ms", "restored");
}

/// Each option of the chain has both quotes and a position when all of them expire at one moment.
void add_expiry(bench_case& chain, const scale_options& options) {
  progress("expiry: the quotes are placed and filled");
  chain_cluster cluster{options.instruments, unlimited_rate, options.folder};
  auto maker = cluster.start_maker(keys_for(options.instruments));
  maker.place();
  fill_a_tenth(cluster, maker, resting_orders(cluster, maker));
  require(cluster.count_positions() == options.instruments, "the pool lacks a position in an instrument");
  const auto expires_at = base::clock::now() + 5s;
  for (const auto& quote : maker.quotes() | std::views::filter(&maker_quote::buys)) {
    maker.serve();
    cluster.ask_exchange("POST", "/market",
                         fmt::format(R"({{"action":"price","instrument":"{}","expires_in_ms":{}}})", quote.instrument,
                                     std::max<std::int64_t>((expires_at - base::clock::now()) / 1ms, 0)));
  }
  double step_ms = 0;
  for (auto held = options.instruments; held != 0;) {
    require(base::clock::now() < expires_at + expiry_patience, "the nodes keep positions that have expired");
    progress("positions dropped", options.instruments - held, options.instruments);
    maker.serve_for(2s);
    held = cluster.count_positions();
    step_ms = std::max(step_ms, read_longest_step_ms(cluster, 3));
  }
  maker.serve_for(settling_time);
  chain.ours.emplace_back("expiry_longest_step_ms", std::max(step_ms, read_longest_step_ms(cluster, 3)));
}

/// Adds the ratio of each request's cost, and the worst of them.
void compare_costs(bench_case& chain, const figures& tenth) {
  figures peer;
  for (const std::string kind : {"", "_gross"}) {
    std::pair<double, double> worst{0, 1};
    for (const auto request : costed_requests) {
      const auto name = fmt::format("{}{}", request, kind);
      const std::pair costs{find_figure(chain.ours, name + "_us").value(), find_figure(tenth, name + "_us").value()};
      worst = std::ranges::max(worst, costs, {}, [](const auto& each) { return each.first / each.second; });
      peer.emplace_back(name + "_us", costs.second);
      chain.ratios.emplace_back(name + "_us", name);
    }
    const auto name = fmt::format("worst{}_cost", kind);
    chain.ours.emplace_back(name + "_us", worst.first);
    peer.emplace_back(name + "_us", worst.second);
    chain.ratios.emplace_back(name + "_us", name);
  }
  chain.peers.emplace_back("tenth", std::move(peer));
}

} // namespace

report run_scale(const scale_options& options) {
  const auto has = [](const auto& names, std::string_view name) { return std::ranges::count(names, name) != 0; };
  const auto trade = [&](const std::string& name, std::size_t divisor) {
    progress(name);
    return trading_run{options.instruments / divisor, options}.run(options.rounds * divisor);
  };
  const bool trades = has(options.parts, "trading");
  report measured{"scale", {}};
  if (has(options.cases, "chain")) {
    auto& chain = measured.cases.emplace_back(bench_case{"chain", trades ? trade("chain", 1) : figures{}, {}, {}});
    chain.aims = {{{}, "ahead_percent", 99, true}, {{}, "restored_percent", 100, true}, {{}, "longest_step_ms", 5},
                  {{}, "idle_ratio", 2},           {"bound", "restored", 1.15},         {"tenth", "worst_cost", 1.3}};
  }
  if (has(options.cases, "tenth") && trades)
    measured.cases.push_back({"tenth", trade("tenth", 10), {}, {}});
  if (measured.cases.size() == 2)
    compare_costs(measured.cases.front(), measured.cases.back().ours);
  if (has(options.cases, "chain") && has(options.parts, "takeover"))
    add_takeover(measured.cases.front(), options);
  if (has(options.cases, "chain") && has(options.parts, "expiry"))
    add_expiry(measured.cases.front(), options);
  require(!measured.cases.empty(), "the case tenth has only the part trading");
  return measured;
}

} // namespace cafnode::bench
