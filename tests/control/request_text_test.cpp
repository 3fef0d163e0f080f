#include "control/request_text.hpp"
#include "control/strategies/rule_requests.hpp"
#include "tests/control/orders/gate_rig.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include <string>
#include <vector>

using namespace cafnode;
using control::text_kind;
using test::api_rig;

namespace {

/// An order with one field replaced, which must never reach a gate.
std::string order_with(const std::string& field, const std::string& value) {
  std::string out = "{";
  for (const auto& [name, usual] : std::vector<std::pair<std::string, std::string>>{
           {"connection", "alpha"}, {"instrument", "BTC-PERPETUAL"}, {"side", "buy"}, {"amount", "1"}, {"price", "2"}})
    out += fmt::format("{}\"{}\":\"{}\"", out.size() > 1 ? "," : "", name, name == field ? value : usual);
  return out + "}";
}

struct watched_rig : test::gate_rig {
  watched_rig() {
    answer = session::as_done();
    open_with_gate("alpha");
    actions.kill = [this](const auto&, auto) { return ++acted > 0; };
    actions.close_connection = [this](const auto&, auto, const auto&) { ++acted; };
  }

  [[nodiscard]] int reached() const { return acted + (heard.empty() ? 0 : 1); }

  int acted = 0;
};

} // namespace

SCENARIO("a text that can name nothing goes no further, however long or strange it is") {
  watched_rig rig;
  const std::string long_text(40'000, 'A');
  for (const std::string& bad : {long_text, std::string(65, 'A'), std::string{"A B"}, std::string{"A\\u0000"},
                                 std::string{"A\\n"}, std::string{"\xc2\x9b"}, std::string{"A\\\"B"}}) {
    CAPTURE(bad.substr(0, 80));
    for (const char* field : {"connection", "instrument", "side", "amount", "price"}) {
      CAPTURE(field);
      const auto answer = rig.ask("POST", "/api/v1/orders", order_with(field, bad));
      CHECK(answer->response.status == 400);
      CHECK(answer->response.body.size() < 400);
    }
    const auto edit = fmt::format(R"({{"connection":"alpha","label":"{}","amount":"1","price":"2"}})", bad);
    CHECK(rig.ask("PATCH", "/api/v1/orders", edit)->response.status == 400);
  }
  for (const std::string& bad : {long_text, std::string{"a\tb"}, std::string{"\xff"}, std::string(2, '\0')}) {
    const auto is_refused = [&rig](const std::string& method, const std::string& target) {
      const auto answer = rig.ask(method, target);
      CHECK(answer->response.body.size() < 400);
      return answer->response.status == 400 || answer->response.status == 404;
    };
    CHECK(is_refused("DELETE", "/api/v1/orders?connection=alpha&id=" + bad));
    CHECK(is_refused("DELETE", "/api/v1/orders?id=x&connection=" + bad));
    CHECK(is_refused("GET", "/api/v1/orders?connection=" + bad));
    CHECK(is_refused("GET", "/api/v1/tree?path=" + bad));
    CHECK(is_refused("GET", "/api/v1/tree?after=" + bad));
    CHECK(is_refused("GET", "/api/v1/tree/show?path=" + bad));
    CHECK(is_refused("GET", "/api/v1/connections?after=" + bad));
    CHECK(is_refused("GET", "/api/v1/connections/" + bad));
    CHECK(is_refused("GET", "/api/v1/events?kind=" + bad));
    CHECK(is_refused("GET", "/api/v1/" + bad));
    CHECK(is_refused("POST", "/api/v1/connections/" + bad + "/close"));
  }
  CHECK(rig.ask("POST", "/api/v1/tree/kill", "{\"path\":\"" + long_text + "\"}")->response.status == 400);
  CHECK(rig.reached() == 0);
}

SCENARIO("the names that venues use pass") {
  for (const char* name : {"BTC-PERPETUAL", "BTC-29DEC23-40000-C", "BTC_USDC-PERPETUAL", "XRP_USDC-30JUN23-0d625-C",
                           "BTC-FS-27DEC24_PERP", "BTC-CS-29DEC23-40000_45000", "SOL_USDC.x"})
    CHECK_FALSE(control::why_not(text_kind::instrument, name).has_value());
  CHECK_FALSE(control::why_not(text_kind::order_id, "alpha.1m81j12nv.2").has_value());
  CHECK_FALSE(control::why_not(text_kind::order_id, "ETH-SLIS-12").has_value());
  CHECK_FALSE(control::why_not(text_kind::path, "tokyo/deribit/alpha/exchange_client").has_value());
  CHECK(control::why_not(text_kind::connection, "a_b") == "must be at most 64 letters, digits and '-'");
}

SCENARIO("a parameter that is there twice is refused, and so is an unknown one of a change") {
  watched_rig rig;
  const auto twice = rig.ask("DELETE", "/api/v1/orders?connection=alpha&id=a&id=b");
  CHECK(twice->response.status == 400);
  CHECK(twice->at("/error/message") == "the parameter id is there twice");
  CHECK(rig.ask("GET", "/api/v1/tree?limit=1&limit=1")->response.status == 400);
  const auto unknown = rig.ask("POST", "/api/v1/connections/alpha/close?timeout=1");
  CHECK(unknown->at("/error/message") == "there is no parameter 'timeout' here");
  CHECK(unknown->at("/error/hint") == "what there is: timeout_ms ");
  CHECK(rig.ask("DELETE", "/api/v1/orders?id=a&connection id=1")->response.status == 400);
  CHECK(rig.reached() == 0);
}

SCENARIO("a cancel that names a key does not reach another owner's order") {
  watched_rig rig;
  for (const std::string id : {"a", "a@taker"})
    CHECK(rig.ask("DELETE", "/api/v1/orders?connection=alpha&key=maker&id=" + id)->at("/error/message") ==
          id + " names no order of the key maker");
  CHECK(rig.reached() == 0);
  static_cast<void>(rig.ask("DELETE", "/api/v1/orders?connection=alpha&key=maker&id=a@maker"));
  CHECK(rig.reached() == 1);
}

SCENARIO("a read is answered as if its empty and unknown parameters were not there") {
  watched_rig rig;
  for (const std::string target :
       {"/api/v1/tree?path=&limit=&after=", "/api/v1/tree?path", "/api/v1/tree/show?path=", "/api/v1/orders?state=",
        "/api/v1/orders?connection=&timeout_ms=1000", "/api/v1/events?kind=&since=", "/api/v1/events?limit since=1",
        "/api/v1/status?_=1&_=2", "/readyz?probe=kubelet"}) {
    CAPTURE(target);
    const auto answer = rig.ask("GET", target), plain = rig.ask("GET", target.substr(0, target.find('?')));
    CHECK(answer->response.status == plain->response.status);
    CHECK(answer->response.body == plain->response.body);
  }
  CHECK(rig.ask("GET", "/api/v1/tree?after=&limit=0&_=1")->response.status == 400);
}

SCENARIO("an empty parameter of a change is refused, and a flag that is neither set nor unset") {
  watched_rig rig;
  CHECK(rig.ask("DELETE", "/api/v1/orders?all=true&instrument=")->at("/error/message") ==
        "the parameter instrument is empty");
  CHECK(rig.ask("DELETE", "/api/v1/orders?connection=alpha&id=a&timeout_ms=")->response.status == 400);
  CHECK(rig.reached() == 0);
  for (const auto* target : {"/api/v1/events?follow=2", "/api/v1/events?follow=yes", "/readyz?verbose=on"})
    CHECK(rig.ask("GET", target)->at("/error/message").find("none of 1, true, 0, false") != std::string::npos);
  for (const auto* target : {"/readyz?verbose", "/readyz?verbose=1", "/readyz?verbose=true", "/readyz?verbose=True"})
    CHECK(rig.ask("GET", target)->response.body.find("checks") != std::string::npos);
  for (const auto* target : {"/api/v1/events?follow=0", "/api/v1/events?follow=false"})
    CHECK(rig.ask("GET", target)->at("/last_seq") == "0");
}

SCENARIO("a field that is there twice is refused, however it is spelt") {
  watched_rig rig;
  const std::string rest = R"("connection":"alpha","instrument":"I","side":"buy","price":"1")";
  for (const std::string first : {"amount", "\\u0061mount"}) {
    const auto answer = rig.ask("POST", "/api/v1/orders", "{\"" + first + R"(":"1","amount":"1000",)" + rest + "}");
    CHECK(answer->response.status == 400);
    CHECK(answer->at("/error/message") == "amount is there twice");
  }
  CHECK(rig.reached() == 0);
}

SCENARIO("a method that does not work here says in Allow which ones do") {
  api_rig rig;
  using headers = std::vector<std::pair<std::string, std::string>>;
  CHECK(rig.ask("PUT", "/api/v1/orders")->response.headers == headers{{"Allow", "GET, HEAD, POST, PATCH, DELETE"}});
  CHECK(rig.ask("POST", "/livez")->response.headers == headers{{"Allow", "GET, HEAD"}});
  CHECK(rig.ask("GET", "/api/v1/connections/alpha/close")->response.headers == headers{{"Allow", "POST"}});
  CHECK(rig.ask("OPTIONS", "/metrics")->response.status == 405);
}

SCENARIO("every bad name of a new key is told the same rule") {
  const auto read_name = [](const std::string& name) { return control::read_new_key(R"({"name":")" + name + R"("})"); };
  for (const auto& name : std::vector<std::string>{"", "a_b", "7up", std::string(25, 'a'), std::string(65, 'a')}) {
    CAPTURE(name);
    const auto refused = read_name(name);
    REQUIRE_FALSE(refused.has_value());
    CHECK(refused.fault().message.find("begin with a letter, and be at most 24 letters") != std::string::npos);
  }
  CHECK(read_name("Maker-1").value().key.name == "maker-1");
  CHECK(read_name(std::string(24, 'a')).has_value());
}
