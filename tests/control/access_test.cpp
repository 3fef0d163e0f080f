#include "tests/control/api_rig.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <string>
#include <vector>

using namespace cafnode;
using control::scope;
using test::api_rig;

namespace {

const std::string read_token = "token-that-reads-0001";
const std::string operate_token = "token-that-operates-1";
const std::string trade_token = "token-that-trades-001";
const std::string both_token = "token-for-two-things-1";

control::access_rules rules(bool open_to_read) {
  control::access_rules out;
  out.open_to_read = open_to_read;
  out.tokens = {{base::secret{read_token}, scope::read},
                {base::secret{operate_token}, scope::operate},
                {base::secret{trade_token}, scope::trade},
                {base::secret{both_token}, scope::operate},
                {base::secret{both_token}, scope::trade}};
  return out;
}

net::http_request request_of(const control::route_facts& route, const std::string& token) {
  net::http_request request;
  request.method = route.method;
  request.path = route.path;
  if (const auto name = request.path.find("{name}"); name != std::string::npos)
    request.path.replace(name, 6, "alpha");
  request.headers.emplace_back("x-caf-node", "1");
  if (!token.empty())
    request.authorization.emplace_back("Bearer " + token);
  return request;
}

/// Whether the rules let a request through, whatever the route makes of it then: a node may have no faults at all,
/// and gives a backup only over its socket.
bool is_let_in(const test::heard_reply& reply) {
  const int status = reply.response.status;
  return status != 401 &&
         (status != 403 || reply.at("/error/code") == "chaos_not_allowed" || reply.at("/error/code") == "socket_only");
}

} // namespace

SCENARIO("every route does for a token what its scope says, and nothing else") {
  const std::map<std::string, std::vector<scope>> good_for{
      {read_token, {scope::none, scope::read}},
      {operate_token, {scope::none, scope::read, scope::operate, scope::stop}},
      {trade_token, {scope::none, scope::read, scope::trade, scope::stop}},
      {both_token, {scope::none, scope::read, scope::operate, scope::trade, scope::stop}},
      {"", {scope::none, scope::read}},
      {"token-of-nobody-00001", {scope::none}}};
  api_rig rig;
  rig.rules = rules(true);
  for (const auto& route : control::route_table())
    for (const auto& [token, scopes] : good_for) {
      if (token.empty() && route.path == "/api/v1/ui/links") // see page_logins_test.cpp
        continue;
      CAPTURE(route.path);
      CAPTURE(route.method);
      CAPTURE(token);
      const bool may = std::find(scopes.begin(), scopes.end(), route.needed) != scopes.end();
      CHECK(is_let_in(*rig.send(request_of(route, token))) == may);
    }
}

SCENARIO(
    "what only looks at health needs no scope, what only looks may be a GET, and what changes something needs more") {
  for (const auto& route : control::route_table()) {
    CAPTURE(route.path);
    if (route.path.starts_with("/api/v1/ui/")) // logins, which grant no more than their maker has
      continue;
    const bool looks = route.method == "GET" && route.path != "/api/v1/gateway/relay"; // which gives a token
    CHECK(looks == (route.needed == scope::none || route.needed == scope::read));
    CHECK(control::is_health(route.path) == (route.needed == scope::none));
    const bool stops = route.path == "/api/v1/halt" || (route.path == "/api/v1/orders" && route.method == "DELETE");
    CHECK(stops == (route.needed == scope::stop));
    if (route.path.starts_with("/api/v1/orders") && !looks && !stops)
      CHECK(route.needed == scope::trade);
  }
}

SCENARIO("by default nothing but health is seen without a token") {
  api_rig rig;
  rig.rules.tokens = rules(true).tokens;
  for (const auto& route : control::route_table()) {
    CAPTURE(route.path);
    const auto answer = rig.send(request_of(route, ""));
    CHECK((answer->response.status == 401) == (route.needed != scope::none));
    CHECK(is_let_in(*rig.send(request_of(route, both_token))));
  }
}

SCENARIO("the token for metrics reads nothing else") {
  api_rig rig;
  rig.rules.tokens = {{base::secret{read_token}, scope::metrics}};
  for (const auto& route : control::route_table()) {
    CAPTURE(route.path);
    CHECK(is_let_in(*rig.send(request_of(route, read_token))) ==
          (route.needed == scope::none || route.path == "/metrics"));
  }
}

SCENARIO("anybody learns that a node is not ready, and only a reader learns why") {
  api_rig rig;
  rig.rules = rules(false);
  rig.stage->store(control::node_stage::draining);
  const control::route_facts ready{"GET", "/readyz", scope::none};
  const auto anonymous = rig.send(request_of(ready, ""));
  CHECK(anonymous->response.status == 503);
  CHECK(anonymous->response.body.find("draining") == std::string::npos);
  CHECK(rig.send(request_of(ready, read_token))->at("/checks/0/why") == "the node is draining");
}

SCENARIO("a read that waits is refused once its token is gone, and a write keeps its answer") {
  api_rig rig;
  rig.rules = rules(false);
  std::vector<control::completion<control::config_answer>> waiting;
  rig.actions.config = [&waiting](const auto&, auto, auto finish) { waiting.push_back(std::move(finish)); };
  const auto revoked = rig.send(request_of({"GET", "/api/v1/config", scope::read}, operate_token));
  const auto kept = rig.send(request_of({"GET", "/api/v1/config", scope::read}, read_token));
  auto push = request_of({"POST", "/api/v1/config/apply", scope::operate}, operate_token);
  push.body = "a text";
  const auto pushed = rig.send(push);
  rig.api().know({{base::secret{read_token}, scope::read}});
  REQUIRE(waiting.size() == 3);
  for (const auto& finish : waiting)
    finish(control::config_answer{control::config_outcome::done, {}, {}, "{}"});
  CHECK(revoked->response.status == 401);
  CHECK(kept->response.status == 200);
  CHECK(pushed->response.status == 200);
}

SCENARIO("over the unix socket everything may be done, and a HEAD is a GET") {
  api_rig rig;
  rig.rules = rules(false);
  for (const auto& route : control::route_table()) {
    auto request = request_of(route, "");
    request.origin = net::http_origin::local;
    CHECK(is_let_in(*rig.send(request)));
  }
  control::route_facts head{"HEAD", "/api/v1/status", scope::read};
  CHECK(rig.send(request_of(head, ""))->response.status == 401);
  CHECK(rig.send(request_of(head, read_token))->response.status == 200);
}

SCENARIO("a refusal says which scope is missing and how to get it") {
  api_rig rig;
  rig.rules = rules(true);
  const control::route_facts place{"POST", "/api/v1/orders", scope::trade};
  const auto bare = rig.send(request_of(place, ""));
  CHECK(bare->at("/error/code") == "forbidden");
  CHECK(bare->at("/error/message") == "this needs scope trade: without a token, TCP allows only reading");
  CHECK(bare->at("/error/hint").find("unix socket") != std::string::npos);
  CHECK(rig.send(request_of(place, operate_token))->at("/error/message") ==
        "this needs scope trade: the token does not have that scope");
  const auto wrong = rig.send(request_of(place, trade_token + "x"));
  CHECK(wrong->response.status == 401);
  CHECK(wrong->response.headers ==
        std::vector<std::pair<std::string, std::string>>{{"WWW-Authenticate", "Bearer realm=\"caf-node\""}});
  CHECK(wrong->response.body.find(trade_token) == std::string::npos);
}

SCENARIO("an Authorization that is no one Bearer token opens nothing") {
  const control::route_facts status{"GET", "/api/v1/status", scope::read};
  api_rig rig;
  rig.rules = rules(true);
  for (const std::string& field :
       std::vector<std::string>{"", "Bearer", "Bearer ", "Basic " + read_token, read_token, "Bearer  " + read_token,
                                "Bearer " + read_token + " ", "Bearer " + read_token.substr(0, 20)}) {
    CAPTURE(field);
    auto request = request_of(status, "");
    request.authorization.emplace_back(field);
    CHECK(rig.send(request)->response.status == 401);
  }
  auto twice = request_of(status, read_token);
  twice.authorization.emplace_back("Bearer " + trade_token);
  CHECK(rig.send(twice)->response.status == 400);
  auto spelt = request_of(status, "");
  spelt.authorization.emplace_back("bEARER " + read_token);
  CHECK(rig.send(spelt)->response.status == 200);
}
