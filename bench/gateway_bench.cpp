#include "bench/gateway_bench.hpp"

#include "bench/contest.hpp"
#include "bench/continents_bench.hpp"
#include "bench/order_exchange.hpp"
#include "bench/order_round.hpp"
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
double microseconds_after_rest(What what) {
  std::this_thread::sleep_for(gateway_rest);
  return microseconds_of(what);
}

double median_of(std::vector<double> samples) {
  return *find_figure(percentiles(samples), "p50_us");
}

/// Each passer's samples, in an order that is drawn for each round.
by_passer alternate(gateway_fixture& fixture, std::size_t rounds, std::size_t warm_up,
                    const std::function<double(passer)>& sample) {
  by_passer samples;
  std::vector<std::function<void()>> seats;
  for (const auto at : all_passers)
    seats.emplace_back([&, at] { samples[at].push_back(sample(at)); });
  for (std::size_t round = 0; round < warm_up + rounds; ++round) {
    progress("rounds", round, warm_up + rounds);
    if (round == warm_up)
      samples.clear();
    fixture.serve();
    run_in_drawn_order(seats);
  }
  return samples;
}

bench_case latency_case(std::string name, by_passer times_us, double aim_p50) {
  const auto relay = percentiles(times_us[passer::relay]);
  return {std::move(name),
          percentiles(times_us[passer::ours]),
          {{"relay", relay}},
          {{"p50_us", "p50"}, {"p99_us", "p99"}},
          {{"relay", "p50", aim_p50}},
          control_run{"relay", percentiles(times_us[passer::control]), relay, round_tolerance}};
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
  return latency_case(std::move(name),
                      alternate(fixture, rounds, gateway_warm_up, [&](passer at) { return reader.tick_us(at); }), 1.2);
}

bench_case gateway_place_case(gateway_fixture& fixture, std::size_t rounds) {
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
  auto times_us = alternate(fixture, rounds, gateway_warm_up, [&](passer at) {
    if (base::clock::now() - marked > std::chrono::milliseconds{100}) {
      marks.tick_us(passer::ours);
      marked = base::clock::now();
    }
    order_round round{fixture, at, strategies.at(at), ++number};
    const auto took = microseconds_after_rest([&round] { round.send(); });
    round.answer(); // it is over before the next one
    return took;
  });
  require_collar();
  return latency_case("place", std::move(times_us), 1.5);
}

bench_case fan_out_case(gateway_fixture& fixture, std::size_t blocks) {
  audience readers{fixture, "book", fan_out_readers};
  auto rates = alternate(fixture, blocks, 1, [&](passer at) { return readers.per_second(at); });
  const auto of = [&rates](passer at) { return figures{{"per_second", median_of(rates[at])}}; };
  return {"fan_out",
          of(passer::ours),
          {{"relay", of(passer::relay)}},
          {{"per_second", "per_second"}},
          {{"relay", "per_second", 0.8, true}},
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

bench_case gateway_case(const std::string& name, const gateway_options& options) {
  if (name == "continents")
    return continents_case(std::max<std::size_t>(3, options.rounds / 500));
  gateway_fixture fixture; // a node of its own, whose memory no earlier case has grown
  if (name == "idle_reader")
    return idle_reader_case(fixture);
  if (name == "place")
    return gateway_place_case(fixture, options.rounds);
  if (name == "fan_out")
    return fan_out_case(fixture, options.blocks);
  if (name == "never_reads")
    return never_reads_case(fixture, std::max<std::size_t>(1, options.blocks / 5));
  return tick_case(fixture, name, options.rounds, name == "tick_crowded" ? fan_out_readers : 0);
}

} // namespace

report run_gateway(const gateway_options& options) {
  report measured{"gateway", {}};
  for (const auto& name : options.cases) {
    progress(name);
    measured.cases.push_back(gateway_case(name, options));
  }
  return measured;
}

} // namespace cafnode::bench
