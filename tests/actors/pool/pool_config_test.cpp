#include "actors/pool/pool_offer.hpp"
#include "conf/diff.hpp"
#include "conf/loader.hpp"
#include "conf/pool_check.hpp"

#include <doctest/doctest.h>

namespace cafnode::conf {

namespace {

loaded with(const std::string& entries) {
  return load_text("pool.yaml", "apiVersion: caf-node/v1\nkind: Node\nexchanges:\n"
                                "  - {name: d, venue: deribit, url: {host: localhost, port: 1, tls: false},\n"
                                "     auth: {client_id: a, client_secret: {from: env, name: S}}, connections: [" +
                                    entries + "]}\n");
}

} // namespace

SCENARIO("a pool that cannot work is refused with the reason") {
  for (const auto& each : {std::pair{"{name: q, count: 16, pool: {}}", "a takeover needs one more"},
                           {"{name: q, count: 8, pool: {}}, {name: r, count: 8, pool: {}}", "16 sessions"},
                           {"{name: q, pool: {}}, {name: r, account: other, pool: {}}", "another budget"},
                           {"{name: q, count: 15, pool: {spares: 1}}", "no session for a spare"},
                           {"{name: q, pool: {}}, {name: r}", "shares its account"},
                           {"{name: q, pool: {}}, {name: q-probe, auth: {method: none}}", "could be taken for"},
                           {"{name: q-1, pool: {}}, {name: q, count: 2, auth: {method: none}}", "could be taken for"},
                           {"{name: q, auth: {method: none}, pool: {}}", "no login"},
                           {"{name: q, pool: {cover: on_loss}}", "no second connection"},
                           {"{name: q, pool: {regions: [tokyo_1]}}", "not a valid name for a region"}}) {
    CAPTURE(each.first);
    CHECK(with(each.first).faults.at(0).message.find(each.second) != std::string::npos);
  }
}

SCENARIO("the durability `local` is refused with its remedy") {
  const auto faults = with("{name: q, pool: {durability: local}}").faults;
  REQUIRE(faults.size() == 1);
  CHECK(faults.front().message.ends_with("pool.durability cannot be `local`"));
  CHECK(faults.front().hint.find("`direct`") != std::string::npos);
  CHECK(faults.front().hint.find("`quorum`") != std::string::npos);
}

SCENARIO("spares are refused where orders outlive their connection") {
  auto config = with("{name: q, pool: {spares: 2}}").config;
  CHECK(check_pools(config).empty());
  config.exchanges.at(0).venue = venue::okx;
  CHECK(check_pools(config).at(0).message == "the pool q has no use for spares on OKX");
}

SCENARIO("one key is one account, by whichever reference a file names it") {
  ::setenv("S", "secret", 1);
  const std::string auth = "auth: {client_id: {from: env, name: POOL_TEST_ID}, client_secret: {from: env, name: S}}";
  for (const std::string more : {", pool: {}", ""}) {
    const auto both = with("{name: q, pool: {}}, {name: r, account: other, " + auth + more + "}");
    REQUIRE(both.faults.empty());
    ::setenv("POOL_TEST_ID", "b", 1);
    CHECK(pool::offers_of(both.config));
    ::setenv("POOL_TEST_ID", "a", 1);
    CHECK_FALSE(pool::offers_of(both.config));
  }
}

SCENARIO("a webhook has a host, a port that there can be, and no user") {
  for (const auto* url : {"http://a", "https://a:443/x?y=@", "http://[::1]/x", "http://[::1]:80"})
    CHECK(is_plain_url(url));
  for (const auto* url : {"ftp://a", "http:///x", "http://token@a/x", "http://a:99999/", "http://a:/", "http://a:b"})
    CHECK_FALSE(is_plain_url(url));
}

SCENARIO("an empty section makes a pool, which stays one in print, and changes while the node runs") {
  const auto pool = with("{name: q, pool: {}}");
  CHECK(load_text("printed", print_config(pool, false)).config.exchanges.at(0).connections.at(0).is_pool);
  for (const auto* other : {"{name: q}", "{name: q, count: 2, pool: {}}", "{name: r, pool: {}}"})
    for (const auto& each : diff(pool.config, with(other).config))
      CHECK((each.concerns_pool && each.effect != apply_effect::restart_node));
  CHECK_FALSE(check_beside_pools(pool.config, with("{name: q}").config).empty());
}

} // namespace cafnode::conf
