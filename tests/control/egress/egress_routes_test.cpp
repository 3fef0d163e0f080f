#include "actors/egress/board.hpp"
#include "actors/egress/egress_state.hpp"
#include "actors/egress/way.hpp"
#include "conf/venue_profile.hpp"
#include "control/cluster/relay.hpp"
#include "control/egress/egress_metrics.hpp"
#include "tests/control/api_rig.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace std::chrono_literals;

namespace {

std::shared_ptr<egress::proxy> planned_proxy(const std::string& id, const std::string& group) {
  auto made = std::make_shared<egress::proxy>();
  made->config.id = id;
  made->config.group = group;
  made->config.host = id + ".example";
  made->config.port = 1080;
  made->dial = std::make_shared<net::proxy_options>();
  return made;
}

/// A node whose proxies `east` and `west` have passed a check, and whose proxy `spare` nothing uses.
struct proxied_api : test::api_rig {
  proxied_api() {
    egress = std::make_shared<egress::board>(*clock, "tokyo-1");
    auto exchange = std::make_shared<conf::exchange_config>();
    exchange->name = "deribit";
    egress::egress_plan plan;
    plan.proxies = {planned_proxy("east", "default"), planned_proxy("west", "default"), planned_proxy("spare", "idle")};
    plan.demands = {{"default", exchange}};
    clock->pass(10s); // the budgets begin empty
    egress->with([&plan](egress::egress_state& state, base::moment now) {
      state.routes.use(plan, now.steady);
      for (const auto& route : state.routes.routes_of({}))
        state.routes.passed(*route, 2ms, now.steady);
    });
  }

  auto post(const std::string& command, const std::string& body) {
    return ask("POST", "/api/v1/egress/" + command, body);
  }
};

} // namespace

SCENARIO("a node without proxies lists none, and says so to a command") {
  test::api_rig rig;
  CHECK(rig.ask("GET", "/api/v1/egress")->at("/proxies") == "[]");
  CHECK(rig.ask("GET", "/api/v1/status")->at("/egress") == "none");
  const auto checked = rig.ask("POST", "/api/v1/egress/check");
  CHECK(checked->response.status == 404);
  CHECK(checked->at("/error/message") == "this node has no proxies");
  CHECK(rig.ask("POST", "/api/v1/egress/lift")->response.status == 404);
}

SCENARIO("a ban of the direct address is in the status and the list until it is lifted") {
  test::api_rig rig;
  rig.egress = std::make_shared<egress::board>(*rig.clock, "tokyo-1");
  conf::node_config config;
  config.exchanges = {conf::default_exchange(conf::venue::bybit)};
  config.exchanges[0].name = "bybit";
  rig.egress->with([&config](egress::egress_state& state, base::moment now) {
    state.want(config);
    state.addresses.banned(state.ruled_addresses().at(0), {}, now);
  });
  CHECK(rig.ask("GET", "/api/v1/egress")->at("/bans/0/left_ms") == "605000");
  CHECK(rig.ask("GET", "/api/v1/status")->at("/state") != "ok");
  CHECK(rig.ask("POST", "/api/v1/egress/lift", R"({"target":"okx"})")->response.status == 404);
  CHECK(rig.ask("POST", "/api/v1/egress/lift", R"({"target":"bybit"})")->at("/lifted") == "1");
  CHECK(rig.ask("GET", "/api/v1/egress")->at("/bans") == "[]");
  CHECK(rig.ask("GET", "/api/v1/status")->at("/state") == "ok");
}

SCENARIO("a proxy or a group is found in any case, and a misspelt name gets the nearest") {
  proxied_api rig;
  CHECK(rig.ask("GET", "/api/v1/egress")->at("/total") == "3");
  CHECK(rig.ask("GET", "/api/v1/egress/default")->at("/total") == "2");
  CHECK(rig.ask("GET", "/api/v1/egress/idle")->at("/proxies/0/id") == "spare");
  const auto one = rig.ask("GET", "/api/v1/egress/WEST");
  CHECK(one->at("/total") == "1");
  CHECK(one->at("/proxies/0/endpoint") == "west.example:1080");
  CHECK(one->at("/proxies/0/state") == "ready");
  CHECK(rig.ask("GET", "/api/v1/egress/wesst")->at("/error/hint") == "did you mean west?");
  CHECK(rig.ask("GET", "/api/v1/egress/wesst")->at("/error/message").ends_with("'wesst' on this node"));
  CHECK(rig.post("drain", R"({"target":"wesst"})")->at("/error/hint") == "did you mean west?");
}

SCENARIO("a check is of its target alone; an empty or misspelt field does not mean all") {
  proxied_api rig;
  for (const auto* body : {R"({"target":""})", R"({"taget":"east"})", R"({"target":7})", "["})
    CHECK(rig.post("check", body)->response.status == 400);
  CHECK(rig.post("check", R"({"target":"East"})")->at("/proxies") == "1");
  CHECK(rig.ask("GET", "/api/v1/egress/east")->at("/proxies/0/check_due") == "true");
  CHECK(rig.ask("GET", "/api/v1/egress/west")->at("/proxies/0/check_due") == "false");
  CHECK(rig.post("check", "")->at("/proxies") == "2");
}

SCENARIO("the last ready proxy is drained only by force, which the status reports until it is undone") {
  proxied_api rig;
  CHECK(rig.post("drain", "{}")->response.status == 400);
  CHECK(rig.post("drain", R"({"target":"east"})")->response.status == 200);
  CHECK(rig.post("drain", R"({"target":"west"})")->response.status == 409);
  CHECK(rig.ask("GET", "/api/v1/status")->at("/state") == "ok");
  CHECK(rig.post("drain", R"({"target":"west","force":true})")->response.status == 200);
  CHECK(rig.ask("GET", "/api/v1/status")->at("/why/0").starts_with("proxy group default cannot serve deribit"));
  CHECK(rig.post("drain", R"({"target":"west","undo":true})")->response.status == 200);
  CHECK(rig.ask("GET", "/api/v1/status")->at("/egress") ==
        R"({"proxies":2,"ready":1,"active":0,"waiting":0,"serving":true,"failing":0})");
}

SCENARIO("a connection names its proxy, and each scrape reads the board") {
  proxied_api rig;
  control::add_egress_metrics(rig.metrics, rig.egress);
  const std::string active = R"(caf_node_proxy_active{exchange="deribit",group="default",proxy="west"} )";
  rig.connection("alpha", session::phase::live);
  CHECK(rig.ask("GET", "/api/v1/connections/alpha")->at("/proxy") == "null");
  CHECK(rig.metrics.render().find(active + "0") != std::string::npos);
  rig.post("drain", R"({"target":"east"})");
  const auto held = rig.egress->acquire({"alpha", "deribit", "default", {}});
  REQUIRE(held);
  CHECK(rig.ask("GET", "/api/v1/connections/alpha")->at("/proxy") == "west");
  CHECK(rig.ask("GET", "/api/v1/connections")->at("/connections/0/proxy") == "west");
  CHECK(rig.metrics.render().find(active + "1") != std::string::npos);
}

SCENARIO("the events of proxies can be asked for before one has happened, and their commands are relayed") {
  test::api_rig rig;
  CHECK(rig.ask("GET", "/api/v1/events?kind=egress_banned")->response.status == 200);
  net::http_request request;
  request.method = "POST";
  request.path = "/api/v1/egress/drain";
  request.body = R"({"target":"east"})";
  const auto relayed = control::read_question(control::question_text(request));
  REQUIRE(relayed);
  CHECK(relayed->body == request.body);
}
