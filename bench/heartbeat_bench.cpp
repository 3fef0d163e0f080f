#include "bench/heartbeat_bench.hpp"

#include "bench/bare_client.hpp"
#include "bench/contest.hpp"
#include "bench/processor.hpp"
#include "bench/session_bed.hpp"
#include "bench/stub_exchange.hpp"

#include <optional>
#include <stdexcept>
#include <utility>

namespace cafnode::bench {

namespace {

/// One exchange entry, so that probe and load have paths of their own.
conf::exchange_config entry(const std::string& name, std::uint16_t port, const std::string& path, std::size_t count,
                            std::vector<std::string> channels) {
  conf::exchange_config exchange;
  exchange.name = name;
  exchange.url.port = port;
  exchange.url.path = path;
  exchange.heartbeat.silence_limit = std::chrono::minutes{60};
  conf::connection_config connection;
  connection.name = name;
  connection.auth.method = conf::auth_method::none;
  connection.count = static_cast<std::uint32_t>(count);
  connection.channels = std::move(channels);
  exchange.connections.push_back(std::move(connection));
  return exchange;
}

void start_bare(bare_client& client, const std::string& probe, std::size_t loads) {
  client.connect(probe, 1);
  client.connect("/load/bare", loads);
  client.run();
}

/// In a control a second bare client takes the seat of ours.
stub_exchange::samples time_answers(std::size_t rounds, std::size_t loads, bool is_control) {
  // The exchange on one processor, both clients on the next: whoever is asked, the wake-up is the same.
  stay_on_processor(0);
  stub_exchange exchange;
  stay_on_processor(1);
  conf::node_config config;
  config.exchanges.push_back(entry("probe", exchange.port(), "/probe/ours", 1, {}));
  if (loads > 0)
    config.exchanges.push_back(entry("load", exchange.port(), "/load", loads, {"ticker.BTC-PERPETUAL.100ms"}));
  std::optional<session_bed> ours;
  bare_client stand_in{exchange.port()};
  bare_client beast{exchange.port()};
  run_in_drawn_order({[&] { start_bare(beast, "/probe/beast", loads); },
                      [&] {
                        if (is_control)
                          start_bare(stand_in, "/probe/ours", loads);
                        else
                          ours.emplace(config, 1);
                      }});
  stay_on_processor(0);
  if (!exchange.wait_for(loads * 2) || (ours && !ours->wait_for_live(loads + 1, 60)))
    throw std::runtime_error{"the connections of the benchmark did not all come up"};
  auto samples = exchange.measure(rounds);
  if (ours) {
    require(ours->live() == loads + 1, "a connection of ours did not stay live");
    for (const auto& record : ours->board().all())
      require(record->counters.protocol_faults == 0, "a connection of ours has rejected a frame");
  }
  return samples;
}

bench_case heartbeat_case(const std::string& name, std::size_t rounds, std::size_t loads) {
  progress(name);
  auto samples = time_answers(rounds, loads, false);
  bench_case done{name,
                  percentiles(samples.ours_us),
                  {{"beast", percentiles(samples.beast_us)}},
                  {{"p50_us", "p50"}, {"p99_us", "p99"}, {"p999_us", "p999"}}};
  done.ours.emplace_back("rounds_discarded", samples.discarded);
  done.ours.emplace_back("load_frames_per_s", samples.load_frames_per_s);
  if (loads == 0)
    done.aims = {{"beast", "p50", 1.15}, {"beast", "p99", 1.5}};
  progress(name + ", control");
  samples = time_answers(rounds, loads, true);
  done.control = {"beast", percentiles(samples.ours_us), percentiles(samples.beast_us), round_tolerance};
  return done;
}

/// Ours spins, or in a control a bare client in its seat. The spin is short, since both clients share a core.
stub_exchange::samples time_spinning(std::size_t rounds, bool does_peer_spin, bool is_control) {
  constexpr std::chrono::milliseconds spin_for{2};
  stay_on_processor(0);
  stub_exchange exchange;
  stay_on_processor(1);
  conf::node_config config;
  config.io_wait = conf::io_wait::spin;
  config.io_spin_for = spin_for;
  config.exchanges.push_back(entry("probe", exchange.port(), "/probe/ours", 1, {}));
  std::optional<session_bed> ours;
  bare_client stand_in{exchange.port()};
  bare_client beast{exchange.port()};
  beast.connect("/probe/beast", 1);
  beast.run(does_peer_spin ? spin_for : std::chrono::milliseconds{});
  if (is_control) {
    stand_in.connect("/probe/ours", 1);
    stand_in.run(spin_for);
  } else {
    ours.emplace(config, 1);
  }
  stay_on_processor(0);
  require(exchange.wait_for(0) && (!ours || ours->wait_for_live(1, 60)), "the connections did not all come up");
  return exchange.measure_in_blocks(rounds, 3 * spin_for);
}

bench_case spin_case(std::size_t rounds) {
  progress("spin");
  auto sleeping = time_spinning(rounds, false, false);
  auto spinning = time_spinning(rounds, true, false);
  auto control = time_spinning(rounds, true, true);
  spinning.ours_us.insert(spinning.ours_us.end(), sleeping.ours_us.begin(), sleeping.ours_us.end());
  return {"spin",
          percentiles(spinning.ours_us),
          {{"beast", percentiles(sleeping.beast_us)}, {"beast_spin", percentiles(spinning.beast_us)}},
          {{"p50_us", "p50"}, {"p99_us", "p99"}},
          {},
          control_run{"beast_spin", percentiles(control.ours_us), percentiles(control.beast_us), round_tolerance}};
}

} // namespace

report run_heartbeat(std::size_t rounds, std::size_t loads) {
  raise_file_limit();
  return {"heartbeat", {heartbeat_case("idle", rounds, 0), heartbeat_case("loaded", rounds, loads), spin_case(rounds)}};
}

} // namespace cafnode::bench
