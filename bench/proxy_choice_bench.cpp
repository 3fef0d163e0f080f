#include "bench/proxy_choice_bench.hpp"

#include "actors/egress/board.hpp"
#include "actors/egress/egress_state.hpp"
#include "actors/egress/plan_maker.hpp"
#include "actors/egress/way.hpp"
#include "bench/contest.hpp"
#include "runtime/host/clock.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace cafnode::bench {

namespace {

constexpr std::size_t choice_count = 1000;
constexpr const char* choice_login = "bench";

conf::node_config config_with_many_proxies() {
  conf::node_config config;
  auto& exchange = config.exchanges.emplace_back();
  exchange.name = "deribit";
  exchange.connections.emplace_back().auth.client_id.literal = choice_login;
  for (std::size_t each = 0; each < choice_count; ++each) {
    auto& proxy = config.egress.proxies.emplace_back();
    proxy.id = fmt::format("proxy-{}", each);
    proxy.host = fmt::format("127.1.{}.{}", each / 250, 1 + each % 250); // nothing is dialed
    proxy.port = 1080;
  }
  return config;
}

/// As after a health check and a login through each, with round trips of 5 to 6 ms.
void make_proxies_ready(egress::egress_state& state, base::moment now) {
  const auto config = config_with_many_proxies();
  state.want(config);
  state.routes.use(egress::plan_maker{}.make(config, config.egress, {}), now.steady);
  std::chrono::microseconds round_trip{5000};
  for (const auto& route : state.routes.routes_of({})) {
    state.routes.passed(*route, ++round_trip, now.steady);
    route->logins[choice_login].is_accepted = true;
  }
}

} // namespace

bench_case proxy_choice_case(std::size_t rounds) {
  const host::machine_clock clock;
  const auto board = std::make_shared<egress::board>(clock, "bench");
  board->with(make_proxies_ready);
  require(std::ranges::count(board->view().routes, egress::proxy_state::ready, &egress::route_view::state) ==
              choice_count,
          "not all proxies are ready");
  std::vector<std::shared_ptr<egress::way>> held(choice_count); // a new connection takes the place of the oldest
  std::vector<double> times_us;
  std::set<std::string> chosen;
  for (std::size_t round = 0; times_us.size() < rounds; ++round) {
    const egress::way_request request{fmt::format("c{}", round), "deribit", std::string{conf::default_egress},
                                      choice_login, egress::purpose::orders};
    auto& slot = held[round % held.size()];
    const auto began = base::clock::now();
    slot.reset();
    auto taken = board->acquire(request);
    const std::chrono::duration<double, std::micro> took = base::clock::now() - began;
    require(taken.has_value(), taken ? "" : taken.fault().why);
    slot = std::move(taken).value();
    chosen.insert(slot->proxy_id());
    if (round >= held.size())
      times_us.push_back(took.count());
  }
  require(chosen.size() > choice_count / 2, "the choices do not spread over the proxies");
  return {"choose", percentiles(times_us), {}, {}, {{{}, "p50_us", 10}, {{}, "p99_us", 10}}};
}

} // namespace cafnode::bench
