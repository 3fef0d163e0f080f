#include "chaos/proxies/proxy_network.hpp"
#include "chaos/world/memory_link.hpp"
#include "runtime/net/proxy_options.hpp"

#include <doctest/doctest.h>

#include <optional>
#include <string>

namespace cafnode::chaos {

using namespace std::chrono_literals;

namespace {

/// One link of a node through the only proxy.
struct proxied_link final : net::ws_link_handler {
  proxied_link() {
    weather.proxies = &network;
    net::dial_options options;
    options.host = "ex.test";
    options.path = "/ws/api/v2";
    auto proxy = std::make_shared<net::proxy_options>();
    proxy->name = "proxy-1";
    options.proxy = std::move(proxy);
    link = std::make_unique<memory_link>(exchange, time, weather, options, net::link_limits{}, *this,
                                         dial_origin{"node-1", "c0"});
  }

  void on_link_open() override { link->read_next(); }

  void on_link_frame() override {
    ++frames;
    link->read_next();
  }

  void on_link_closed(const net::close_info& info) override { closed = info; }

  void pass(std::chrono::milliseconds span) {
    for (; span > 0ms; span -= 1ms) {
      time.turn_to(time.now().steady + 1ms);
      exchange.turn_to(time.now().steady);
      time.run_due();
    }
  }

  void open() {
    link->open();
    pass(100ms);
  }

  [[nodiscard]] bool has_logged(std::string_view part) const {
    return exchange.audit().find(part) != std::string::npos;
  }

  sim::virtual_exchange exchange{{}};
  sim::agenda time{exchange.now()};
  proxy_network network{{1, {{"proxy-1", "192.0.2.1"}}}, exchange, time};
  link_weather weather;
  int frames = 0;
  std::optional<net::close_info> closed;
  std::unique_ptr<memory_link> link;
};

constexpr std::string_view test_call = R"({"jsonrpc":"2.0","id":1,"method":"public/test"})";
constexpr std::string_view login_call = R"({"jsonrpc":"2.0","id":2,"method":"public/auth","params":{"grant_type":)"
                                        R"("client_credentials","client_id":"sim-key","client_secret":"sim-secret"}})";
constexpr std::string_view buy_call = R"({"jsonrpc":"2.0","id":3,"method":"private/buy","params":{"instrument_name":)"
                                      R"("BTC-PERPETUAL","amount":10,"price":59000}})";

} // namespace

TEST_CASE("the exchange sees a proxy's address, and the proxy counts requests up to the login") {
  proxied_link one;
  one.open();
  REQUIRE(one.link->is_open());
  CHECK(one.link->upgrade_time() > 0us);
  CHECK(one.has_logged(R"("peer":"192.0.2.1:)"));
  for (const auto call : {test_call, login_call, test_call})
    one.link->send(call);
  one.pass(100ms);
  CHECK(one.frames == 3);
  CHECK(one.network.history().dials.at(0).requests_us.size() == 3);
}

TEST_CASE("a dead or stalled proxy fails a dial as the proxy's fault") {
  for (const auto kind : {proxy_fault_kind::kill, proxy_fault_kind::stall}) {
    proxied_link one;
    const auto heal = one.network.strike(kind, 0, {});
    one.open();
    CHECK(one.closed.has_value() == (kind == proxy_fault_kind::kill));
    one.pass(net::dial_options{}.deadline);
    REQUIRE(one.closed);
    CHECK(one.closed->cause == net::close_cause::proxy_failed);
    CHECK_FALSE(one.has_logged("opened"));
  }
}

TEST_CASE("a proxy that dies resets both sides, and one that lags delays both ways") {
  proxied_link one;
  one.open();
  const auto heal = one.network.strike(proxy_fault_kind::lag, 0, 300ms);
  one.link->send(test_call);
  one.pass(599ms);
  CHECK(one.frames == 0);
  one.pass(100ms);
  CHECK(one.frames == 1);
  const auto revive = one.network.strike(proxy_fault_kind::kill, 0, {});
  one.pass(50ms);
  REQUIRE(one.closed);
  CHECK(one.closed->cause == net::close_cause::reset);
  CHECK(one.has_logged(R"("kind":"closed")"));
}

TEST_CASE("a late proxy delivers an order after the node's side has ended, and closes only then") {
  proxied_link one;
  one.open();
  one.link->send(login_call);
  one.pass(100ms);
  const auto heal = one.network.strike(proxy_fault_kind::late, 0, 50ms);
  one.link->send(buy_call);
  one.pass(2s);
  REQUIRE(one.closed);
  CHECK_FALSE(one.has_logged("order_placed"));
  CHECK_FALSE(one.has_logged(R"("kind":"closed")"));
  heal();
  one.pass(100ms);
  CHECK(one.has_logged("order_placed"));
  CHECK(one.has_logged(R"("kind":"closed")"));
  CHECK(one.network.history().dials.at(0).late_orders == 1);
}

} // namespace cafnode::chaos
