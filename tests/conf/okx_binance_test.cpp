#include "conf/diff.hpp"
#include "conf/fingerprint.hpp"
#include "conf/loader.hpp"
#include "conf/places.hpp"
#include "conf/venue_profile.hpp"
#include "tests/support/source_tree.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

using namespace cafnode::conf;

namespace {

loaded load_exchanges(const std::string& entries) {
  return load_text("f.yaml", "apiVersion: caf-node/v1\nkind: Node\nexchanges:\n" + entries);
}

std::string okx_entry(std::string_view more, std::string_view name = "x", int count = 1, std::string_view key = "me") {
  return fmt::format("  - {{name: {0}, venue: okx, url: 'wss://ws.okx.com', connections: [{{name: {0}, count: {1}}}], "
                     "auth.client_id: {2}, auth.client_secret: {{from: env, name: S}}, "
                     "auth: {{passphrase: {{from: env, name: P}}}}, {3}}}\n",
                     name, count, key, more);
}

exchange_config measured_at(std::string_view venue, std::string_view host) {
  const auto read = load_exchanges(fmt::format("  - {{name: x, venue: {}, url: 'wss://{}'}}\n", venue, host));
  REQUIRE_MESSAGE(read.faults.empty(), format_faults(read.faults));
  return read.config.exchanges.at(0);
}

} // namespace

SCENARIO("the files for the testnets load without a word, and lead to no host of real money") {
  const auto entry_of = [](std::string_view venue) {
    const auto read = load_file(fmt::format("{}/conf/{}-test.yaml", cafnode::test::source_tree(), venue));
    REQUIRE_MESSAGE(read.faults.empty(), format_faults(read.faults));
    return read.config.exchanges.at(0);
  };
  const auto okx = entry_of("okx");
  CHECK(okx.okx.demo);
  CHECK(okx.cancel_on_disconnect);
  CHECK(endpoint_of(okx, "private") == host_override{"private", "wspap.okx.com", 443});
  CHECK(location_of(okx).value().name == "hong-kong");
  const auto binance = entry_of("binance");
  CHECK_FALSE(binance.cancel_on_disconnect);
  CHECK(endpoint_of(binance, rest_endpoint).host == "demo-fapi.binance.com");
  CHECK(endpoint_of(binance, "trade").host == "testnet.binancefuture.com");
  CHECK(location_of(binance).value().name == "tokyo");
}

SCENARIO("the other hosts follow from that of the streams, and one that is not known serves all") {
  CHECK(endpoint_of(measured_at("okx", "WS.okx.com"), rest_endpoint).host == "openapi.okx.com");
  CHECK(endpoint_of(measured_at("okx", "wseeapap.okx.com"), rest_endpoint).host == "eea.okx.com");
  CHECK(measured_at("okx", "wseeapap.okx.com").okx.demo);
  CHECK_FALSE(measured_at("okx", "wseea.okx.com").okx.demo);
  const auto binance = measured_at("binance", "fstream.binance.com");
  CHECK(endpoint_of(binance, rest_endpoint).host == "fapi.binance.com");
  CHECK(endpoint_of(binance, "trade").host == "ws-fapi.binance.com");
  CHECK(endpoint_of(binance, "private").host == "fstream.binance.com");
  for (const auto* lane : {"rest", "trade", "private", "public", "market"})
    CHECK(endpoint_of(measured_at("binance", "near.test:99"), lane) == host_override{lane, "near.test", 99});
}

SCENARIO("an exchange's host that is not known needs its other hosts written out") {
  const auto faults_of = [](std::string_view venue, std::string_view url) {
    return format_faults(
        load_exchanges(fmt::format("  - {{name: x, venue: {}, url: {}, connections: []}}\n", venue, url)).faults);
  };
  CHECK(faults_of("binance", "'wss://fstream-mm.binance.com'").find("add url.rest and url.trade") != std::string::npos);
  CHECK(faults_of("okx", "'wss://wsaws.okx.com'").find("add url.rest, or") != std::string::npos);
  CHECK(faults_of("okx", "{host: wsaws.okx.com, port: 443, tls: true, rest: aws.okx.com}").empty());
  CHECK(faults_of("deribit", "'wss://www.deribit.com'").empty());
}

SCENARIO("an entry without connections gets one probe, which has no login") {
  const auto exchange = measured_at("deribit", "h");
  REQUIRE(exchange.connections.size() == 1);
  CHECK(exchange.connections[0].name == "x-probe");
  CHECK(exchange.connections[0].auth.method == auth_method::none);
  const auto read = load_exchanges(
      fmt::format("  - {{name: {}, venue: okx, url: 'wss://h', connections: []}}\n", std::string(32, 'a')));
  const auto again = load_text("g.yaml", print_config(read, false));
  REQUIRE_MESSAGE(again.faults.empty(), format_faults(again.faults));
  CHECK(diff(read.config, again.config).empty());
}

SCENARIO("each key of OKX is printed so that it reads back, and spot trades in cash unless it is told otherwise") {
  const auto plain = load_exchanges(okx_entry(""));
  for (const auto* more :
       {"okx: {market: futures}", "okx: {trade_mode: isolated}", "cancel_after: 2m", "cancel_on_disconnect: false"}) {
    CAPTURE(more);
    const auto again = load_text("g.yaml", print_config(load_exchanges(okx_entry(more)), false));
    REQUIRE_MESSAGE(again.faults.empty(), format_faults(again.faults));
    CHECK(diff(plain.config, again.config).size() == 1);
  }
  const auto mode_of = [](std::string_view more) {
    return load_exchanges(okx_entry(more)).config.exchanges.at(0).okx.trade_mode;
  };
  CHECK(mode_of("okx: {market: spot}") == okx_trade_mode::cash);
  CHECK(mode_of("okx: {market: spot, trade_mode: cross}") == okx_trade_mode::cross);
}

SCENARIO("another passphrase restarts the connections, and only the owner may push it") {
  const auto before = load_exchanges(okx_entry("")).config;
  auto after = before;
  auto& exchange = after.exchanges.at(0);
  exchange.auth.passphrase.name = exchange.connections.at(0).auth.passphrase.name = "Q";
  CHECK(first_for_owner(before, after).value().path == "exchanges.x.auth.passphrase");
  CHECK(fingerprint(exchange.connections[0], apply_effect::restart_child) !=
        fingerprint(before.exchanges[0].connections[0], apply_effect::restart_child));
}

SCENARIO("an OKX account has 20 timers and 30 logins, over all its entries") {
  const auto beside_15 = [](std::string_view more, int count, std::string_view key = "me") {
    const auto rest = fmt::format("okx: {{market: spot}}, rate: {{use_percent: 20}}, {}", more);
    return format_faults(load_exchanges(okx_entry("", "x", 15) + okx_entry(rest, "y", count, key)).faults);
  };
  CHECK(beside_15("", 5).empty());
  CHECK(beside_15("", 6).find("makes 21 connections with a cancel timer") != std::string::npos);
  CHECK(beside_15("", 6, "another").empty());
  CHECK(beside_15("cancel_on_disconnect: false", 14).empty());
  CHECK(beside_15("cancel_on_disconnect: false", 15).find("makes 30 logins") != std::string::npos);
}
