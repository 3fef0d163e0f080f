#include "actors/session/account_names.hpp"

#include <doctest/doctest.h>

namespace cafnode::session {

TEST_CASE("an account has one name, and a name one account, also after a restart") {
  const account_site site{"deribit", "host:443", "x"};
  account_names names;
  CHECK_FALSE(names.can_confuse(site, "x/main"));
  names.learn("first", site, "1", "x/main");
  names.learn("sub-account", site, "2", "x/main");
  names.learn("second entry", {"deribit", "host:443", "y"}, "1", "y/desk");
  names.learn("other address", {"deribit", "mirror:443", "x"}, "1", "x/main");
  names.learn("other site", {"deribit", "test:443", "z"}, "1", "z/main");
  names.learn("other market", {"deribit spot", "host:443", "x"}, "1", "x/main");
  const account_names stored{names.text()};
  CHECK(stored.name_of("first") == "x/main");
  CHECK(stored.name_of("sub-account") == "x/main-2");
  CHECK(stored.name_of("second entry") == "x/main");
  CHECK(stored.name_of("other address") == "x/main");
  CHECK(stored.name_of("other site") == "z/main");
  CHECK(stored.name_of("other market") == "x/main-1");
  CHECK_FALSE(stored.name_of("unseen").has_value());
  CHECK(stored.can_confuse(site, "x/new"));
}

TEST_CASE("all of a venue's live hosts are one site, and its testnet is another") {
  const auto site_at = [](const char* entry, const char* host) {
    conf::exchange_config exchange;
    exchange.name = entry;
    exchange.venue = conf::venue::okx;
    exchange.url.host = host;
    return site_of(exchange);
  };
  CHECK(site_at("x", "ws.okx.com").is_same_as(site_at("y", "wseea.okx.com")));
  CHECK_FALSE(site_at("x", "ws.okx.com").is_same_as(site_at("y", "wspap.okx.com")));
}

} // namespace cafnode::session
