#include "conf/cluster_document.hpp"
#include "conf/diff.hpp"
#include "conf/fingerprint.hpp"
#include "conf/loader.hpp"
#include "conf/venue_profile.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

using namespace cafnode::conf;

namespace {

std::string bybit_entry(std::string_view name, std::string_view more, std::string_view key = "me") {
  return fmt::format(
      "  - {{name: {0}, venue: bybit, url: 'wss://stream-testnet.bybit.com/', connections: [{{name: {0}}}], "
      "auth: {{client_id: {2}, client_secret: {{from: env, name: S}}}}, {1}}}\n",
      name, more, key);
}

loaded with_entries(const std::string& entries) {
  return load_text("f.yaml", "apiVersion: caf-node/v1\nkind: Node\nexchanges:\n" + entries);
}

exchange_config bybit_with(std::string_view more) {
  const auto read = with_entries(bybit_entry("x", more));
  REQUIRE_MESSAGE(read.faults.empty(), format_faults(read.faults));
  return read.config.exchanges.at(0);
}

} // namespace

SCENARIO("a Deribit entry is printed without the keys of other venues") {
  const auto printed = print_config(load_built_in(), false);
  for (const auto* word : {"bybit", "query_lag", "rest:", "trade:"})
    CHECK_MESSAGE(printed.find(word) == std::string::npos, word);
}

SCENARIO("defaults follow the venue, wherever it stands in the entry, and fit its limits") {
  const auto read =
      with_entries("  - {heartbeat: {interval: 5s}, rate: {use_percent: 70}, name: x, url: 'wss://h', venue: Bybit, "
                   "connections: [{name: c, auth: {client_id: me, client_secret: {from: env, name: S}}}]}");
  REQUIRE_MESSAGE(read.faults.empty(), format_faults(read.faults));
  const auto& exchange = read.config.exchanges.at(0);
  CHECK_FALSE(exchange.cancel_on_disconnect);
  CHECK(exchange.connections.at(0).auth.method == auth_method::client_signature);
  CHECK(exchange.rate.use_percent == 70);
  CHECK(exchange.rate.matching_per_second == 10);
  CHECK(exchange.rate.other_credits + exchange.rate.other_per_second <= 50 * 500);
  CHECK(exchange.rate.address_burst + 5 * exchange.rate.address_per_second <= 600);
}

SCENARIO("lanes and REST go to the url's host, REST with api for stream, unless they have their own") {
  const auto usual = bybit_with("");
  CHECK(endpoint_of(usual, "trade") == host_override{"trade", "stream-testnet.bybit.com", 443});
  CHECK(endpoint_of(usual, rest_endpoint) == host_override{"rest", "api-testnet.bybit.com", 443});
  const auto own = bybit_with("url.rest: 'https://api.bytick.com/', url.trade: '[::1]:8443', url.public: books.test");
  CHECK(endpoint_of(own, rest_endpoint) == host_override{"rest", "api.bytick.com", 443});
  CHECK(endpoint_of(own, "trade") == host_override{"trade", "::1", 8443});
  CHECK(endpoint_of(own, "public") == host_override{"public", "books.test", 443});
  CHECK(endpoint_of(own, "private").host == "stream-testnet.bybit.com");
  CHECK(profile_of(venue::bybit).rest_host("stream.bybit.com") == "api.bybit.com");
  CHECK(profile_of(venue::bybit).rest_host("streaming.test") == "streaming.test");
  for (const auto* bad : {"h:0", "h:65536", "h:x", "ftp://h", "me@h", "a b", ""})
    CHECK_FALSE_MESSAGE(with_entries(bybit_entry("x", fmt::format("url.rest: '{}'", bad))).usable(), bad);
}

SCENARIO("each key of Bybit is printed so that it reads back, and shows in the diff") {
  const auto plain = with_entries(bybit_entry("x", ""));
  for (const auto* more : {"bybit: {category: spot}", "bybit: {settle_coins: [usdc]}", "orders: {query_lag: 3s}",
                           "url.rest: '[::1]:1'", "url.private: h"}) {
    CAPTURE(more);
    const auto read = with_entries(bybit_entry("x", more));
    const auto again = load_text("g.yaml", print_config(read, false));
    REQUIRE_MESSAGE(again.faults.empty(), format_faults(again.faults));
    CHECK(diff(read.config, again.config).empty());
    const auto changes = diff(plain.config, again.config);
    REQUIRE(changes.size() == 1);
    CHECK(changes[0].effect == apply_effect::restart_child);
  }
  CHECK(bybit_with("bybit: {settle_coins: [usdc]}").bybit.settle_coins == std::vector<std::string>{"USDC"});
}

SCENARIO("entries with one key may not spend more than its limits together") {
  const auto faults_beside_linear = [](std::string_view more, std::string_view key = "me") {
    return with_entries(bybit_entry("x", "rate: {use_percent: 60}") + bybit_entry("y", more, key)).faults;
  };
  const auto inverse = faults_beside_linear("bybit: {category: inverse}");
  REQUIRE(inverse.size() == 1);
  CHECK(inverse[0].severity == severity::error);
  CHECK(inverse[0].line == 5);
  CHECK(inverse[0].message.ends_with("makes 140 % of the account's limit on orders, together with x"));
  const auto spot = faults_beside_linear("bybit: {category: spot}");
  REQUIRE(spot.size() == 1);
  CHECK(spot[0].severity == severity::warning);
  CHECK(faults_beside_linear("bybit: {category: inverse}, rate: {use_percent: 40}").empty());
  CHECK(faults_beside_linear("bybit: {category: inverse}", "another").empty());
}

SCENARIO("raw market data is refused where no exchange has it, also from a variable") {
  const std::string raw = "gateway: {raw_market_data: true}\n";
  CHECK_FALSE(with_entries(bybit_entry("x", "") + raw).usable());
  const auto mixed = with_entries(bybit_entry("x", "") +
                                  "  - {name: d, venue: deribit, url: 'wss://h', auth: {method: none}, "
                                  "connections: [{name: d}]}\n" +
                                  raw);
  CHECK(mixed.usable());
  CHECK(mixed.faults.size() == 1);
  auto read = with_entries(bybit_entry("x", ""));
  apply_overrides(read, {{"gateway.raw_market_data", "true", origin::env, "VARIABLE"}});
  REQUIRE_FALSE(read.usable());
  CHECK(read.faults[0].file == "VARIABLE");
}

SCENARIO("a region may reach a pool's exchange by its own hosts, but not trade in another market") {
  const auto with_section = [](std::string_view more) {
    return cluster_document{
        "c.yaml", fmt::format("apiVersion: caf-node/v1\nkind: Cluster\nexchanges:\n"
                              "  - {{name: x, venue: bybit, url: 'wss://h', connections: [{{name: p, pool: {{}}}}], "
                              "auth: {{client_id: me, client_secret: {{from: env, name: S}}}}}}\n"
                              "regions: {{tokyo: {{exchanges: [{{name: x, {}}}]}}}}\n",
                              more)};
  };
  const auto near = with_section("url.rest: near.test");
  CHECK_MESSAGE(near.check().empty(), format_faults(near.check()));
  CHECK(endpoint_of(near.resolve({"", "tokyo"}).config.exchanges.at(0), rest_endpoint).host == "near.test");
  CHECK(has_errors(with_section("bybit: {category: spot}").check()));
}

SCENARIO("the order of the settle coins is no change") {
  const auto usual = bybit_with("");
  for (const auto* coins : {"bybit: {settle_coins: [USDT, USDC]}", "bybit: {settle_coins: [usdc, USDT]}"}) {
    CHECK(bybit_with(coins).bybit.settle_coins == usual.bybit.settle_coins);
    CHECK(fingerprint(bybit_with(coins), apply_effect::restart_child) ==
          fingerprint(usual, apply_effect::restart_child));
  }
}
