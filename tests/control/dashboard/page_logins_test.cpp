#include "control/cluster/relay.hpp"
#include "control/dashboard/page_logins.hpp"
#include "runtime/base/record_codec.hpp"
#include "tests/control/api_rig.hpp"

#include <doctest/doctest.h>

#include <string>

using namespace cafnode;
using namespace std::chrono_literals;
using control::scope;

namespace {

const std::string operator_token = "token-that-operates-1";

struct login_fixture {
  explicit login_fixture(const std::string& configured = operator_token) {
    rig.rules = {{{base::secret{configured}, scope::operate}}, false};
  }

  std::shared_ptr<test::heard_reply> over_tcp(const std::string& method, const std::string& path,
                                              const std::string& token, const std::string& body = {}) {
    net::http_request request{method, path, {}, {{"x-caf-node", "1"}}, {}, body};
    if (!token.empty())
      request.authorization.emplace_back("Bearer " + token);
    return rig.send(std::move(request));
  }

  std::string link(const std::string& body = {}) { return rig.ask("POST", "/api/v1/ui/links", body)->at("/code"); }

  std::string redeem(const std::string& code) {
    return over_tcp("POST", "/api/v1/ui/session", "", R"({"code":")" + code + "\"}")->at("/token");
  }

  std::string scopes(const std::string& token) { return over_tcp("GET", "/api/v1/ui/session", token)->at("/scopes"); }

  test::api_rig rig;
};

} // namespace

TEST_CASE_FIXTURE(login_fixture, "a link works once, and only until it expires") {
  const auto code = link(), late = link();
  CHECK(scopes(redeem(code)) == R"(["read","operate","trade"])");
  CHECK(redeem(code) == "none");
  CHECK(redeem("") == "none");
  rig.clock->pass(2min);
  CHECK(redeem(late) == "none");
}

TEST_CASE_FIXTURE(login_fixture, "a link grants no more than its maker has or wants") {
  const auto made = over_tcp("POST", "/api/v1/ui/links", operator_token);
  const auto session = redeem(made->at("/code"));
  CHECK(scopes(session) == R"(["read","operate"])");
  CHECK(over_tcp("POST", "/api/v1/orders", session)->response.status == 403);
  CHECK(scopes(redeem(link(R"({"read_only":true})"))) == R"(["read"])");
}

TEST_CASE_FIXTURE(login_fixture, "neither a session nor an anonymous reader makes links") {
  rig.rules.open_to_read = true;
  CHECK(over_tcp("POST", "/api/v1/ui/links", "")->response.status == 403);
  CHECK(over_tcp("POST", "/api/v1/ui/links", redeem(link()))->response.status == 403);
}

TEST_CASE_FIXTURE(login_fixture, "a session ends after its lifetime, and cannot be prolonged") {
  auto session = redeem(link());
  rig.clock->pass(control::page_logins::session_lifetime);
  CHECK(scopes(session) == "none");
  CHECK(scopes(session.insert(session.find('.') + 1, "9")) == "none");
  for (const auto* broken : {"session.", "session.99999999999999", "session.99999999999999..", "session...."})
    CHECK(scopes(broken) == "none");
}

TEST_CASE_FIXTURE(login_fixture, "a session outlives its node only in the scopes whose tokens are still the same") {
  const auto session = redeem(link());
  CHECK(login_fixture{}.scopes(session) == R"(["read","operate"])");
  CHECK(login_fixture{"a-replaced-token-0001"}.scopes(session) == "none");
}

TEST_CASE_FIXTURE(login_fixture, "a stream ends when its session expires") {
  net::http_request follow{"GET", "/api/v1/events", {{"follow", "1"}}, {}, {}, {}};
  follow.authorization.emplace_back("Bearer " + redeem(link()));
  const auto heard = rig.send(follow);
  rig.clock->pass(control::page_logins::session_lifetime - 1s);
  rig.api().review_reads();
  rig.happened("early");
  rig.settle();
  rig.clock->pass(1s);
  rig.api().review_reads();
  rig.happened("late");
  rig.settle();
  CHECK_FALSE(heard->streaming);
  CHECK(heard->streamed.find("early") != std::string::npos);
  CHECK(heard->streamed.find("late") == std::string::npos);
}

TEST_CASE_FIXTURE(login_fixture, "a replaced token leaves no session and no link that it has made") {
  const auto make_link = [this] {
    return over_tcp("POST", "/api/v1/ui/links", operator_token, R"({"read_only":true})")->at("/code");
  };
  const auto session = redeem(make_link()), unused = make_link();
  rig.api().know({{base::secret{operator_token}, scope::operate}});
  CHECK(scopes(session) == R"(["read"])");
  rig.api().know({{base::secret{"a-replaced-token-0001"}, scope::operate}});
  CHECK(scopes(session) == "none");
  CHECK(redeem(unused) == "none");
}

TEST_CASE_FIXTURE(login_fixture, "of too many links the oldest goes") {
  const auto oldest = link(), second = link();
  for (std::size_t made = 2; made <= control::page_logins::links_max; ++made)
    link();
  CHECK(redeem(oldest) == "none");
  CHECK(redeem(second) != "none");
}

TEST_CASE("a node carries out another's kill or restart, and no other write") {
  const net::http_request kill{"POST", "/api/v1/tree/kill", {}, {}, {}, "{}"};
  const auto read = control::read_question(control::question_text(kill));
  REQUIRE(read.has_value());
  CHECK((read->method == "POST" && read->body == "{}"));
  std::string order;
  base::record_writer{order}(std::string{"/api/v1/orders"}, std::vector<std::string>{}, kill.method, kill.body);
  CHECK_FALSE(control::read_question(order).has_value());
}

TEST_CASE("a node that allows no chaos cannot be killed") {
  test::api_rig rig;
  bool is_killed = false;
  rig.actions.kill_node = [&is_killed] { is_killed = true; };
  CHECK(rig.ask("POST", "/api/v1/nodes/tokyo-1/kill")->at("/error/code") == "chaos_not_allowed");
  CHECK_FALSE(is_killed);
}
