#include "bench/strategy_bench.hpp"

#include "bench/contest.hpp"
#include "bench/strategy_seat.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::bench {

namespace {

using namespace std::chrono_literals;

constexpr std::size_t owner_place = 0;
constexpr std::size_t master_place = 1; // where the roles are apart
constexpr std::size_t third_place = 2;
constexpr std::size_t pool_divisor = 20;
constexpr std::size_t rounds_per_check = 25;

/// Nodes with strategies, and the rules by which those take turns.
class seated_run {
public:
  seated_run(const nodes_plan& plan, const order_variant& variant)
      : fixture{plan, variant.uses_tls}, rest_{variant.rest_or(plan.pool ? 1ms : 150us)} {}

  [[nodiscard]] strategy_seat& at(std::size_t place, bool is_early = true) {
    return loop.seat_at(fixture.nodes(), place, is_early);
  }

  [[nodiscard]] sampler after_rest(strategy_seat& seat, double (strategy_seat::*measure)()) {
    return [this, &seat, measure] {
      loop.rest(rest_);
      return (seat.*measure)();
    };
  }

  [[nodiscard]] sampler logged_place(strategy_seat& seat) {
    return [this, &seat] {
      const auto took = after_rest(seat, &strategy_seat::place_us)();
      wait_for_log(seat, "cancelled");
      return took;
    };
  }

  [[nodiscard]] sampler logged_fill(strategy_seat& seat) {
    return [this, &seat] {
      seat.place_resting();
      wait_for_log(seat, "open");
      const auto took = after_rest(seat, &strategy_seat::fill_us)();
      wait_for_log(seat, "filled");
      return took;
    };
  }

  /// Runs `work` again if the master has changed meanwhile, as it may on a busy machine.
  void with_steady_roles(const std::function<void()>& work) {
    constexpr int tries_max = 10;
    const auto& nodes = fixture.nodes();
    for (int tries = 0; tries < tries_max; ++tries) {
      if (nodes.master_epoch() != checked_epoch_)
        fixture.serve_until("the roles are as planned", [&] {
          loop.rest(50ms);
          checked_epoch_ = nodes.master_epoch();
          return nodes.is_ready();
        });
      work();
      if (nodes.master_epoch() == checked_epoch_)
        return;
      progress("the master has changed, so some rounds are repeated");
    }
    require(false, "the master keeps changing");
  }

  /// Each seat's samples, after a warm-up.
  [[nodiscard]] std::vector<std::vector<double>> sample(const std::vector<sampler>& seats, std::size_t rounds) {
    auto block = sample_in_drawn_order(seats, std::min(rounds, rounds_per_check));
    std::vector<std::vector<double>> all(seats.size());
    for (std::size_t done = 0; done < rounds; done += rounds_per_check) {
      progress("rounds", done, rounds);
      with_steady_roles([&] { block = sample_in_drawn_order(seats, std::min(rounds - done, rounds_per_check)); });
      for (std::size_t seat = 0; seat < seats.size(); ++seat)
        all[seat].insert(all[seat].end(), block[seat].begin(), block[seat].end());
    }
    fixture.serve_until(
        "all connections are still live", [this] { return fixture.nodes().is_ready(); }, 100ms);
    return all;
  }

  /// Adds what the nodes use for one call of `order`, beyond what they use in as much time at rest. It has rounds of
  /// its own, since `wait_for_log` would be counted too.
  void add_usage(figures& to, std::size_t rounds, const std::function<void()>& order) {
    constexpr std::size_t orders_max = 500;
    const auto count = std::min(rounds, rounds_per_check);
    std::vector<double> wake_ups, processor_us;
    for (std::size_t done = 0; done < std::min(rounds, orders_max); done += count) {
      nodes_usage before, busy, idle;
      with_steady_roles([&] {
        before = fixture.nodes().usage();
        const auto began = base::clock::now();
        for (std::size_t each = 0; each < count; ++each) {
          order();
          pause_for_commit();
        }
        const auto took = std::chrono::ceil<std::chrono::microseconds>(base::clock::now() - began);
        busy = fixture.nodes().usage();
        loop.rest(took);
        idle = fixture.nodes().usage();
      });
      const auto per_order = [&](double nodes_usage::*used) {
        return ((busy.*used - before.*used) - (idle.*used - busy.*used)) / static_cast<double>(count);
      };
      wake_ups.push_back(per_order(&nodes_usage::wake_ups));
      processor_us.push_back(per_order(&nodes_usage::processor_us));
    }
    to.insert(to.end(), {{"wake_ups", median_of(wake_ups)}, {"processor_us", median_of(processor_us)}});
  }

  /// Two steps that shared a commit would seem cheaper than they are.
  void pause_for_commit() { loop.rest(std::max<std::chrono::microseconds>(rest_, 3ms)); }

  gateway_fixture fixture;
  strategy_loop loop{fixture};

private:
  /// A strategy is answered before the log has the answer, and that commit must not fall into the next seat's time.
  void wait_for_log(const strategy_seat& seat, std::string_view status) {
    if (!reader_)
      reader_ = fixture.log_in(third_place, "reader", fixture.make_key(fixture.nodes(), "reader", true));
    const auto params = fmt::format(R"({{"id":"{}"}})", seat.last_order());
    fixture.serve_until("the third node has read an order from the log", [&] {
      return value_of(R"("status":")", fixture.call(*reader_, "order.get", params)) == status;
    });
  }

  std::chrono::microseconds rest_;
  std::optional<std::int64_t> checked_epoch_;
  std::optional<strategy_wire> reader_;
};

/// A case for each name, whose strategy is at the node of the same place.
std::vector<bench_case> cases_beside_floor(const order_variant& variant, const pool_layout& layout,
                                           const std::vector<std::string>& names) {
  seated_run run{{layout}, variant};
  std::vector<strategy_seat*> ours;
  std::vector<sampler> seats;
  while (ours.size() < names.size())
    seats.push_back(run.logged_place(*ours.emplace_back(&run.at(ours.size()))));
  for (const auto floor : {passer::relay, passer::control})
    seats.push_back(run.after_rest(run.loop.seat_at(floor), &strategy_seat::place_us));
  const auto rounds = variant.rounds_by(pool_divisor);
  const auto times_us = run.sample(seats, rounds);
  std::vector<bench_case> cases;
  for (std::size_t place = 0; place < names.size(); ++place) {
    auto& one = cases.emplace_back(
        latency_case(names[place], times_us[place], "floor", times_us[names.size()], times_us.back()));
    run.add_usage(one.ours, rounds, [&] { ours[place]->place_us(); });
  }
  return cases;
}

/// On a cluster of its own: a second cluster would use the processors even at rest.
figures edit_on_new_cluster(const order_variant& variant, const std::string& programs) {
  constexpr std::size_t under_way = 64;
  const std::chrono::milliseconds lasts{std::clamp<std::size_t>(variant.rounds / 2, 200, 3'000)};
  seated_run run{{pool_layout{}, programs}, variant};
  auto& seat = run.at(owner_place);
  for (std::size_t placed = 0; placed < under_way; ++placed)
    seat.place_resting();
  seat.edit_for(lasts / 5);
  figures measured;
  run.with_steady_roles([&] {
    const auto before = run.fixture.nodes().usage();
    const auto began = base::clock::now();
    const auto times_us = seat.edit_for(lasts);
    const std::chrono::duration<double> took = base::clock::now() - began;
    const auto after = run.fixture.nodes().usage();
    const auto edits = static_cast<double>(times_us.size());
    measured = {{"per_second", edits / took.count()},
                {"p50_us", median_of(times_us)},
                {"wake_ups", (after.wake_ups - before.wake_ups) / edits},
                {"processor_us", (after.processor_us - before.processor_us) / edits}};
  });
  return measured;
}

} // namespace

order_variant::order_variant(std::string full_name, std::size_t rounds_asked)
    : name{std::move(full_name)}, plain_name{name}, rounds{rounds_asked} {
  const auto take_ending = [this](std::string_view ending) {
    const bool has_it = plain_name.ends_with(ending);
    plain_name.resize(plain_name.size() - (has_it ? ending.size() : 0));
    return has_it;
  };
  is_rested = take_ending("_rested");
  uses_tls = take_ending("_tls");
}

std::chrono::microseconds order_variant::rest_or(std::chrono::microseconds usual) const {
  return is_rested ? 10ms : usual;
}

std::size_t order_variant::rounds_by(std::size_t divisor) const {
  return std::max<std::size_t>(1, rounds / (is_rested ? std::max(divisor, pool_divisor) : divisor));
}

bench_case pool_place_case(const order_variant& variant, std::size_t connections) {
  auto done = cases_beside_floor(variant, {owner_place, connections}, {variant.name}).front();
  done.aims = {{"floor", "p50", 1.4}};
  return done;
}

std::vector<bench_case> pool_place_apart_cases(const order_variant& variant) {
  const auto ending = variant.name.substr(variant.plain_name.size());
  auto cases = cases_beside_floor(
      variant, {master_place},
      {"pool_place_at_owner" + ending, "pool_place_at_master" + ending, "pool_place_at_third" + ending});
  cases[master_place].control = cases[third_place].control = std::nullopt; // they share the first case's
  return cases;
}

bench_case pool_fill_case(const order_variant& variant) {
  seated_run run{{pool_layout{master_place}}, variant};
  auto& third = run.at(third_place);
  const auto rounds = variant.rounds_by(pool_divisor);
  auto times_us =
      run.sample({run.logged_fill(third), run.logged_fill(run.at(owner_place)), run.logged_fill(run.at(owner_place)),
                  run.logged_fill(run.at(owner_place, false)), run.logged_fill(run.at(master_place))},
                 rounds);
  auto done = latency_case(variant.name, times_us[0], "owner", times_us[1], times_us[2]);
  done.peers.emplace_back("owner_logged", percentiles(times_us[3]));
  done.peers.emplace_back("master", percentiles(times_us[4]));
  done.aims = {{"owner", "p50", 1.3}};
  run.add_usage(done.ours, rounds, [&] {
    third.place_resting();
    run.pause_for_commit();
    third.fill_us();
  });
  return done;
}

bench_case direct_place_case(const order_variant& variant) {
  constexpr auto commit_delay = 300ms;
  constexpr double delay_us = commit_delay / 1us;
  seated_run run{{pool_layout{.commit_delay = commit_delay}}, variant};
  const auto& own = run.fixture.add_nodes({});
  const auto& control = run.fixture.add_nodes({});
  const auto logged_us = run.at(owner_place, false).place_us();
  require(logged_us >= delay_us, "an order that waits for the log is not delayed");
  const auto placing = [&run](const gateway_nodes& nodes) {
    return run.after_rest(run.loop.seat_at(nodes, owner_place), &strategy_seat::place_us);
  };
  const std::vector seats{placing(run.fixture.nodes()), placing(own), placing(control)};
  const auto is_ahead = [](double us) { return us < delay_us / 2; };
  run.fixture.serve_until("an order goes ahead of the log", [&] { return is_ahead(seats.front()()); });
  const auto times_us = run.sample(seats, variant.rounds_by(5));
  auto done = latency_case(variant.name, times_us[0], "own", times_us[1], times_us[2]);
  const auto ahead = static_cast<double>(std::ranges::count_if(times_us[0], is_ahead));
  done.ours.emplace_back("ahead_percent", 100 * ahead / static_cast<double>(times_us[0].size()));
  done.ours.emplace_back("logged_us", logged_us);
  done.aims = {{"own", "p50", 1.2}, {"", "ahead_percent", 99, true}};
  return done;
}

bench_case tick_to_trade_case(const order_variant& variant) {
  seated_run run{{}, variant};
  std::vector<sampler> seats;
  for (const auto at : all_passers)
    seats.push_back(run.after_rest(at == passer::ours ? run.at(owner_place) : run.loop.seat_at(at),
                                   &strategy_seat::tick_to_trade_us));
  const auto times_us = run.sample(seats, variant.rounds_by(5));
  return latency_case(variant.name, times_us[0], "relay", times_us[1], times_us[2]);
}

bench_case pool_edits_case(const order_variant& variant, const std::string& other_programs) {
  std::vector<figures> ours, other, control;
  std::vector<std::function<void()>> seats{[&] { ours.push_back(edit_on_new_cluster(variant, {})); }};
  if (!other_programs.empty())
    for (auto* runs : {&other, &control})
      seats.emplace_back([&, runs] { runs->push_back(edit_on_new_cluster(variant, other_programs)); });
  for (const auto runs = variant.rounds_by(4'000); ours.size() < runs; run_in_drawn_order(seats))
    progress("runs", ours.size(), runs);
  const auto middle = [](std::vector<figures>& runs) {
    std::ranges::sort(runs, {}, [](const figures& each) { return *find_figure(each, "per_second"); });
    return runs[runs.size() / 2];
  };
  if (other_programs.empty())
    return {variant.name, middle(ours), {}, {}};
  return {variant.name,
          middle(ours),
          {{"other", middle(other)}},
          {{"per_second", "per_second"}, {"processor_us", "processor"}},
          {{"other", "per_second", 2.5, true}},
          control_run{"other", middle(control), middle(other), run_tolerance}};
}

} // namespace cafnode::bench
