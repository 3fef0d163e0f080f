#include "gateway/market/market_clock.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace std::chrono_literals;

namespace {

/// A host whose wall clock can be wrong, and which knows the true time.
struct erring_host final : base::clock_source {
  [[nodiscard]] base::moment now() const override { return {truth.steady, truth.wall + ahead}; }

  base::moment truth{base::time_point{1h}, base::wall_time{std::chrono::days{20'000}}};
  std::chrono::seconds ahead{};
  gateway::market_clock market{*this, [this](base::moment) { return base::to_unix_ms(truth.wall); }};
};

} // namespace

TEST_CASE("market data goes by the confirmed time on a host that starts with a wrong clock") {
  erring_host host;
  host.ahead = -24h;
  CHECK(host.market.now().wall == host.truth.wall);
}

TEST_CASE("a jump of the host's clock counts for market data until it has stayed unconfirmed for a while") {
  erring_host host;
  host.ahead = 3s;
  CHECK(host.market.now().wall == host.now().wall);
  host.ahead = 24h;
  host.truth = host.truth + 2s;
  CHECK(host.market.now().wall == host.now().wall);
  host.truth = host.truth + gateway::market_clock::jump_trusted_for;
  CHECK(host.market.now().wall == host.truth.wall);
}
