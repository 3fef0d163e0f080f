#include "actors/session/from_config.hpp"
#include "conf/venue_profile.hpp"

#include <doctest/doctest.h>

#include <set>
#include <string>

using namespace cafnode;

SCENARIO("every venue that a configuration may name is in the registry, and the other way round") {
  std::set<std::string_view> rows;
  for (const auto& row : venues::all_venues())
    CHECK(rows.insert(row.name).second);
  const auto& words = conf::words_of(conf::venue{});
  CHECK(std::set<std::string_view>{words.begin(), words.end()} == rows);
  for (std::size_t each = 0; each < words.size(); ++each) {
    conf::exchange_config exchange;
    exchange.venue = static_cast<conf::venue>(each);
    CHECK(session::venue_of(exchange).name == words[each]);
    CHECK(venues::find_venue(words[each]) == &session::venue_of(exchange));
  }
  CHECK(venues::find_venue("nobody") == nullptr);
}

SCENARIO("a row's rules are such as labels and budgets can be made by, and its machine is made") {
  for (const auto& row : venues::all_venues()) {
    CAPTURE(row.name);
    CHECK(row.labels.bytes_max >= 32);
    CHECK(row.subscribe_credits > 0);
    CHECK(row.query_credits > 0);
    const auto machine = row.make({});
    REQUIRE(machine != nullptr);
    CHECK(!machine->lanes().empty());
  }
}

SCENARIO("what the section of a venue says reaches its machine") {
  auto config = conf::built_in_config();
  config.exchanges[0].deribit.scope = "trade:read";
  const auto tree = session::wanted_of(config);
  CHECK(session::machine_config_of(tree.exchanges[0].connections[0]).own.deribit.scope == "trade:read");
  const auto before = session::wanted_of(conf::built_in_config()).exchanges[0].connections[0];
  CHECK(tree.exchanges[0].connections[0].revision != before.revision);
}

SCENARIO("lanes and HTTP requests go where the configuration says, but for what their machine says") {
  conf::exchange_config exchange;
  exchange.url.host = "ex.test";
  exchange.url.port = 443;
  exchange.url.path = "/ws";
  exchange.connect.deadline = std::chrono::milliseconds{7000};
  const auto usual = session::dial_options_of(exchange, venues::lane_spec{});
  CHECK(usual.host == "ex.test");
  CHECK(usual.port == 443);
  CHECK(usual.path == "/ws");
  CHECK(usual.deadline == exchange.connect.deadline);
  const auto other = session::dial_options_of(exchange, venues::lane_spec{"news", "news.test", 8443, "/k?1"});
  CHECK(other.host == "news.test");
  CHECK(other.port == 8443);
  CHECK(other.path == "/k?1");

  venues::http_request request;
  request.deadline = std::chrono::milliseconds{1234};
  CHECK(session::dial_options_of(exchange, request).host == "ex.test");
  CHECK(session::dial_options_of(exchange, request).port == 443);
  CHECK(session::dial_options_of(exchange, request).deadline == request.deadline);
  request.host = "api.test";
  request.port = 8444;
  CHECK(session::dial_options_of(exchange, request).host == "api.test");
  CHECK(session::dial_options_of(exchange, request).port == 8444);
}

SCENARIO("a Bybit entry gives its connections the row's rules, with its own lag, limit, hosts and category") {
  auto config = conf::built_in_config();
  auto exchange = conf::default_exchange(conf::venue::bybit);
  exchange.url.host = "stream.ex.test";
  exchange.url.hosts = {{"trade", "orders.test", 8443}};
  exchange.connections = config.exchanges[0].connections;
  CHECK(session::proof_rules_of(exchange).lag_max_ms == 10'000);
  exchange.orders.query_lag = std::chrono::seconds{3};
  config.exchanges = {exchange};
  const auto linear = session::wanted_of(config).exchanges[0].connections[0];
  const auto settings = session::session_config_of(linear);
  CHECK(settings.care.proof.lag_max_ms == 3000);
  CHECK(settings.care.proof.remembers_labels);
  CHECK_FALSE(settings.traits.end_with_connection);
  CHECK(settings.address.ban_status == 403);
  const auto limits = session::rate_limits_of(exchange);
  REQUIRE(limits.rules.size() == 5);
  CHECK(limits.rules[0].limit == 8);
  CHECK(limits.matching.per_second >= 4 * 8);
  CHECK(limits.other.pool >= 25 * settings.query_credits);
  CHECK(session::dial_options_of(exchange, venues::lane_spec{"trade"}).port == 8443);
  CHECK(session::dial_options_of(exchange, venues::lane_spec{"private"}).host == "stream.ex.test");
  CHECK(session::dial_options_of(exchange, venues::http_request{}).host == "api.ex.test");
  config.exchanges[0].bybit.category = conf::bybit_category::spot;
  const auto spot = session::wanted_of(config).exchanges[0].connections[0];
  CHECK(session::machine_config_of(spot).own.bybit.category == venues::bybit_category::spot);
  CHECK(spot.identity != linear.identity);
}
