#include "bench/gateway_bench.hpp"

#include "bench/contest.hpp"
#include "bench/continents_bench.hpp"
#include "bench/order_exchange.hpp"
#include "bench/order_round.hpp"
#include "bench/strategy_bench.hpp"
#include "runtime/base/time.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <thread>

namespace cafnode::bench {

namespace {

/// Between two rounds, so that what follows from one is done, and everybody asleep, when the next begins.
constexpr std::chrono::microseconds gateway_rest{150};
constexpr std::size_t gateway_warm_up = 100;
constexpr std::size_t idle_readers = 500;
constexpr std::size_t fan_out_readers = 100;
constexpr std::size_t other_readers = 10; // beside the one that never reads
constexpr std::size_t block_changes = 200;
constexpr std::size_t changes_in_flight = 8; // too few for the node to merge any

using by_passer = std::map<passer, std::vector<double>>;

template<class What>
double microseconds_of(What what) {
  const auto began = base::clock::now();
  what();
  return std::chrono::duration<double, std::micro>{base::clock::now() - began}.count();
}

template<class What>
double microseconds_after_rest(What what, std::chrono::microseconds rest = gateway_rest) {
  std::this_thread::sleep_for(rest);
  return microseconds_of(what);
}

/// Each passer's samples, in an order that is drawn for each round.
by_passer alternate(gateway_fixture& fixture, std::size_t rounds, std::size_t warm_up,
                    const std::function<double(passer)>& sample) {
  by_passer samples;
  std::vector<sampler> seats;
  for (const auto at : all_passers)
    seats.emplace_back([&, at] { return sample(at); });
  for (std::size_t round = 0; round < warm_up + rounds; ++round) {
    progress("rounds", round, warm_up + rounds);
    fixture.serve();
    const auto taken = sample_in_drawn_order(seats, 1);
    for (std::size_t seat = 0; round >= warm_up && seat < seats.size(); ++seat)
      samples[all_passers.at(seat)].push_back(taken[seat].front());
  }
  return samples;
}

bench_case case_beside_relay(std::string name, by_passer times_us, double aim_p50) {
  auto done = latency_case(std::move(name), times_us[passer::ours], "relay", times_us[passer::relay],
                           times_us[passer::control]);
  done.aims = {{"relay", "p50", aim_p50}};
  return done;
}

std::vector<strategy_wire> connect_many(gateway_fixture& fixture, passer at, const std::string& channel,
                                        std::size_t count) {
  std::vector<strategy_wire> wires;
  while (wires.size() < count)
    wires.push_back(fixture.connect(at, channel));
  return wires;
}

/// The same number of clients at each passer.
class audience {
public:
  audience(gateway_fixture& fixture, std::string channel, std::size_t count)
      : fixture_{fixture}, channel_{std::move(channel)} {
    for (const auto at : all_passers)
      wires_[at] = connect_many(fixture, at, channel_, count);
  }

  /// From the exchange's write of one frame until the last reader has it.
  double tick_us(passer at) {
    const bool is_book = channel_ == "book";
    const auto at_ms = gateway_fixture::now_ms();
    const auto frame = is_book ? fixture_.next_change(at) : gateway_fixture::ticker(at_ms);
    auto& exchange = fixture_.exchange(at, channel_);
    std::vector<std::string_view> arrived;
    arrived.reserve(wires_[at].size());
    const auto took = microseconds_after_rest([&] {
      exchange.write(frame);
      for (auto& each : wires_[at])
        arrived.push_back(each.read());
    });
    const auto mark = is_book ? change_mark(at, fixture_.last_change(at)) : fmt::format(":{},", at_ms);
    for (const auto each : arrived)
      require(asks_for(mark, each), fmt::format("another message arrived than the one with {} {}", mark, each));
    return took;
  }

  /// Messages that readers get in a second. Each reader must get each change by itself, in order.
  double per_second(passer at, std::size_t changes = block_changes) {
    std::vector<std::string> frames;
    std::vector<std::string> marks;
    while (frames.size() < changes) {
      frames.push_back(fixture_.next_change(at));
      marks.push_back(change_mark(at, fixture_.last_change(at)));
    }
    auto& exchange = fixture_.exchange(at, channel_);
    std::size_t got = 0;
    const auto took_us = microseconds_of([&] {
      for (std::size_t written = 0, read = 0; read < changes; ++read) {
        for (; written < std::min(changes, read + changes_in_flight); ++written)
          exchange.write(frames[written]);
        for (auto& each : wires_[at]) {
          require(asks_for(marks[read], each.read()), "a reader got merged changes, or missed one");
          ++got;
        }
      }
    });
    return 1e6 * static_cast<double>(got) / took_us;
  }

  static std::string change_mark(passer at, std::uint64_t id) {
    return fmt::format(R"("{}":{},)", at == passer::ours ? "change" : "change_id", id);
  }

private:
  gateway_fixture& fixture_;
  std::string channel_;
  std::map<passer, std::vector<strategy_wire>> wires_;
};

/// Each is logged in, has got a snapshot of the book, and waits for changes.
bench_case idle_reader_case(gateway_fixture& fixture) {
  const auto first = connect_many(fixture, passer::ours, "book", other_readers); // they pay for what all share
  const auto before = fixture.nodes().bytes();
  const auto readers = connect_many(fixture, passer::ours, "book", idle_readers);
  const auto each = (fixture.nodes().bytes() - before) / idle_readers;
  require(each > 0, "the readers took no memory");
  return {"idle_reader", {{"bytes", each}}, {}, {}, {{"", "bytes", 64'000}}};
}

/// `bystanders` read a book in which nothing happens.
bench_case tick_case(gateway_fixture& fixture, std::string name, std::size_t rounds, std::size_t bystanders) {
  const audience idle{fixture, "book", bystanders};
  audience reader{fixture, name == "tick_book" ? "book" : "ticker", 1};
  return case_beside_relay(std::move(name),
                           alternate(fixture, rounds, gateway_warm_up, [&](passer at) { return reader.tick_us(at); }),
                           1.15);
}

/// The strategies are bare: the client's time in both seats would bring the ratio nearer to 1.
bench_case gateway_place_case(gateway_fixture& fixture, const order_variant& variant) {
  const auto rounds = variant.rounds_by(1);
  std::map<passer, strategy_wire> strategies;
  for (const auto at : all_passers)
    strategies.emplace(at, fixture.connect(at, "orders"));
  audience marks{fixture, "ticker", 1};
  const auto require_collar = [&] {
    marks.tick_us(passer::ours);
    const auto response =
        fixture.call(strategies.at(passer::ours), "order.place", order_params(gateway_fixture::mark_price / 2));
    require(asks_for("limit_collar", response), "the key's limits are not checked: " + response);
  };
  require_collar();
  std::uint64_t number = 0;
  auto marked = base::clock::now();
  auto times_us = alternate(fixture, rounds, std::min(rounds, gateway_warm_up), [&](passer at) {
    if (base::clock::now() - marked > std::chrono::milliseconds{100}) {
      marks.tick_us(passer::ours);
      marked = base::clock::now();
    }
    order_round round{fixture, at, strategies.at(at), ++number};
    const auto took = microseconds_after_rest([&round] { round.send(); }, variant.rest_or(gateway_rest));
    round.answer(); // it is over before the next one
    return took;
  });
  require_collar();
  return case_beside_relay(variant.name, std::move(times_us), 1.5);
}

bench_case fan_out_case(gateway_fixture& fixture, std::size_t blocks) {
  audience readers{fixture, "book", fan_out_readers};
  auto rates = alternate(fixture, blocks, 1, [&](passer at) { return readers.per_second(at); });
  const auto of = [&rates](passer at) { return figures{{"per_second", median_of(rates[at])}}; };
  return {"fan_out",
          of(passer::ours),
          {{"relay", of(passer::relay)}},
          {{"per_second", "per_second"}},
          {{"relay", "per_second", 0.9, true}},
          control_run{"relay", of(passer::control), of(passer::relay), run_tolerance}};
}

/// It reads at last: it must have been kept, and have been so far behind that its changes were merged.
void require_stalled(strategy_wire& reader, std::uint64_t last_change, std::size_t changes_max) {
  const auto last = audience::change_mark(passer::ours, last_change);
  std::size_t messages = 1;
  while (!asks_for(last, reader.read()))
    ++messages;
  require(messages < changes_max, "the buffers of the reader that never reads were not full");
}

/// Ten readers, in blocks with and without one more that never reads. The control compares blocks without.
bench_case never_reads_case(gateway_fixture& fixture, std::size_t blocks) {
  constexpr std::size_t filling_changes = 2'000;
  constexpr std::size_t block_ticks = 300;
  constexpr std::size_t block_rates = 5;
  audience readers{fixture, "book", other_readers};
  std::map<std::string, std::vector<double>> ticks_us;
  std::map<std::string, std::vector<double>> rates;
  const auto block = [&](const std::string& name) {
    auto stalled = name == "stalled" ? std::optional{fixture.connect(passer::ours, "book", 32'768)} : std::nullopt;
    readers.per_second(passer::ours, filling_changes);
    for (std::size_t tick = 0; tick < block_ticks; ++tick)
      ticks_us[name].push_back(readers.tick_us(passer::ours));
    for (std::size_t rate = 0; rate < block_rates; ++rate)
      rates[name].push_back(readers.per_second(passer::ours));
    if (stalled)
      require_stalled(*stalled, fixture.last_change(passer::ours), filling_changes);
    fixture.serve();
  };
  for (std::size_t done = 0; done < blocks; ++done) {
    progress("blocks", done, blocks);
    run_in_drawn_order({[&] { block("stalled"); }, [&] { block("alone"); }, [&] { block("control"); }});
  }
  const auto of = [&](const char* name) {
    return figures{{"p50_us", median_of(ticks_us[name])}, {"per_second", median_of(rates[name])}};
  };
  return {"never_reads",
          of("stalled"),
          {{"without", of("alone")}},
          {{"p50_us", "p50"}, {"per_second", "per_second"}},
          {{"without", "p50", 1.05}, {"without", "per_second", 0.95, true}},
          control_run{"without", of("control"), of("alone"), round_tolerance}};
}

bench_case gateway_case(const order_variant& variant, const gateway_options& options) {
  const auto& name = variant.plain_name;
  if (name == "pool_place" || name == "pool_place_200")
    return pool_place_case(variant, name == "pool_place" ? 4 : 200);
  if (name == "pool_fill")
    return pool_fill_case(variant);
  if (name == "pool_edits")
    return pool_edits_case(variant, options.other_programs);
  if (name == "direct_place")
    return direct_place_case(variant);
  if (name == "tick_to_trade")
    return tick_to_trade_case(variant);
  if (name == "continents")
    return continents_case(std::max<std::size_t>(3, options.rounds / 500));
  if (name == "continents_recovery")
    return continents_recovery_case(std::max<std::size_t>(1, options.rounds / 2'000));
  gateway_fixture fixture{{}, variant.uses_tls}; // a node of its own, whose memory no earlier case has grown
  if (name == "idle_reader")
    return idle_reader_case(fixture);
  if (name == "place")
    return gateway_place_case(fixture, variant);
  if (name == "fan_out")
    return fan_out_case(fixture, options.blocks);
  if (name == "never_reads")
    return never_reads_case(fixture, std::max<std::size_t>(1, options.blocks / 5));
  return tick_case(fixture, name, options.rounds, name == "tick_crowded" ? fan_out_readers : 0);
}

} // namespace

std::vector<std::string> all_gateway_cases() {
  std::vector<std::string> all{"idle_reader", "tick",       "tick_book",           "tick_crowded", "fan_out",
                               "never_reads", "continents", "continents_recovery", "pool_edits",   "pool_edits_tls"};
  for (const std::string name :
       {"place", "tick_to_trade", "direct_place", "pool_place", "pool_place_200", "pool_place_apart", "pool_fill"})
    for (const auto* ending : {"", "_tls", "_rested", "_tls_rested"})
      all.push_back(name + ending);
  return all;
}

report run_gateway(const gateway_options& options) {
  require(options.other_programs.empty() || std::filesystem::exists(options.other_programs + "/caf-node"),
          "there is no caf-node in " + options.other_programs);
  report measured{"gateway", {}};
  for (const auto& name : options.cases) {
    progress(name);
    const order_variant variant{name, options.rounds};
    if (variant.plain_name == "pool_place_apart")
      std::ranges::move(pool_place_apart_cases(variant), std::back_inserter(measured.cases));
    else
      measured.cases.push_back(gateway_case(variant, options));
  }
  return measured;
}

} // namespace cafnode::bench
