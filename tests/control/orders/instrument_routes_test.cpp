#include "actors/orders/instrument_book.hpp"
#include "tests/control/api_rig.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace std::chrono_literals;
using test::api_rig;

namespace {

/// A rig with an exchange that has listed these, a minute ago.
struct listing_rig : api_rig {
  listing_rig() {
    std::vector<venues::instrument_rules> all;
    for (const auto* name : {"BTC-PERPETUAL", "BTC-25DEC26-76000-C", "BTC-25DEC26-76000-P", "ETH-PERPETUAL"}) {
      auto& one = all.emplace_back();
      one.name = name;
      one.kind = "future";
      one.tick = base::numeric::scaled(5, 1);
      one.steps = {{base::numeric::whole(1), base::numeric::whole(2)}};
    }
    const auto book = std::make_shared<orders::instrument_book>();
    book->has_read(1, all, true, clock->at.steady - 60s);
    instruments = {{"deribit", book}, {"new", std::make_shared<orders::instrument_book>()}};
  }
};

} // namespace

SCENARIO("instruments are listed with their rules, numbers as texts") {
  listing_rig rig;
  const auto all = rig.ask("GET", "/api/v1/instruments");
  CHECK(all->response.status == 200);
  CHECK(all->at("/instruments/0/name") == "BTC-25DEC26-76000-C");
  CHECK(all->at("/instruments/3/name") == "ETH-PERPETUAL");
  CHECK(all->at("/instruments/3/exchange") == "deribit");
  CHECK(all->at("/instruments/3/tick") == "0.5");
  CHECK(all->at("/instruments/3/tick_steps/0/above") == "1");
  CHECK(all->at("/instruments/3/expires_ms") == "null");
  CHECK(all->at("/next") == "null");
  CHECK(all->at("/exchanges/0/read_ms_ago") == "60000");
  CHECK(all->at("/exchanges/0/complete") == "true");
  CHECK(all->at("/exchanges/1/read_ms_ago") == "null");
}

SCENARIO("a pattern is parts of a name in their order, in any case") {
  listing_rig rig;
  const auto count = [&](const std::string& pattern) {
    return rig.ask("GET", "/api/v1/instruments?name=" + pattern)->json().at("instruments").as_array().size();
  };
  CHECK(count("PERP") == 2);
  CHECK(count("btc*-c") == 1);
  CHECK(count("*76000*") == 2);
  CHECK(count("C*BTC") == 0);
  CHECK(count("*") == 4);
}

SCENARIO("a page ends where the next one begins") {
  listing_rig rig;
  const auto first = rig.ask("GET", "/api/v1/instruments?limit=3");
  CHECK(first->at("/instruments/2/name") == "BTC-PERPETUAL");
  REQUIRE(first->at("/next") == "deribit/BTC-PERPETUAL");
  const auto second = rig.ask("GET", "/api/v1/instruments?limit=3&after=deribit/BTC-PERPETUAL");
  CHECK(second->at("/instruments/0/name") == "ETH-PERPETUAL");
  CHECK(second->at("/instruments/1/name") == "none");
  CHECK(second->at("/next") == "null");
}

SCENARIO("a name that several exchanges list is shown for each, with its least value") {
  listing_rig rig;
  venues::instrument_rules rules;
  rules.name = "ETH-PERPETUAL";
  rules.value_min = base::numeric::whole(5);
  const auto book = std::make_shared<orders::instrument_book>();
  book->has_read(1, {rules}, true, rig.clock->at.steady);
  rig.instruments = {*rig.instruments.begin(), {"spot", book}};
  const auto both = rig.ask("GET", "/api/v1/instruments/ETH-PERPETUAL");
  CHECK(both->at("/exchange") == "deribit");
  CHECK(both->at("/value_min") == "null");
  CHECK(both->at("/elsewhere/0/exchange") == "spot");
  CHECK(both->at("/elsewhere/0/value_min") == "5");
  CHECK(rig.ask("GET", "/api/v1/instruments/ETH-PERPETUAL?exchange=spot")->at("/elsewhere/0/name") == "none");
}

SCENARIO("one instrument is shown, or the names near it") {
  listing_rig rig;
  CHECK(rig.ask("GET", "/api/v1/instruments/ETH-PERPETUAL")->at("/name") == "ETH-PERPETUAL");
  const auto mistyped = rig.ask("GET", "/api/v1/instruments/ETH-PERPETUL");
  CHECK(mistyped->response.status == 404);
  CHECK(mistyped->at("/error/hint") == "near it: ETH-PERPETUAL, BTC-PERPETUAL");
  CHECK(rig.ask("GET", "/api/v1/instruments/ETH-PERPETUAL?exchange=new")->response.status == 404);
  CHECK(rig.ask("GET", "/api/v1/instruments/X?exchange=new")->at("/error/message").ends_with("whole list of new"));
  CHECK(rig.ask("GET", "/api/v1/instruments?exchange=nobody")->response.status == 404);
}
