#include "sim/host/json_params.hpp"
#include "sim/virtual/virtual_exchange.hpp"

#include <doctest/doctest.h>

namespace cafnode::sim {

namespace {

http_call request_of(std::string method, std::string target, std::string body = "") {
  http_call made;
  made.method = std::move(method);
  made.aim_at(std::move(target));
  made.headers = {{"host", "localhost"}};
  made.body = std::move(body);
  return made;
}

struct last_answer final : client_events {
  void on_answer(int given, std::string_view text) override {
    status = given;
    body = text;
  }

  void on_open() override { status = 101; }

  void on_text(std::string_view /*text*/) override {}

  void on_binary() override {}

  void on_end(int /*code*/, std::string_view /*reason*/) override {}

  int status = 0;
  std::string body;
  http_headers headers;
};

last_answer ask_time(virtual_exchange& world, const std::string& address) {
  last_answer heard;
  const auto user = world.connect(heard, address);
  user->call(request_of("GET", "/v5/market/time"));
  world.pass(std::chrono::milliseconds{100});
  heard.headers = user->headers();
  return heard;
}

bool has(std::string_view text, std::string_view part) {
  return text.find(part) != std::string_view::npos;
}

} // namespace

TEST_CASE("a venue is found by its name, and an unknown one is told which there are") {
  CHECK(find_venue("Deribit").value()->name == "deribit");
  CHECK(find_venue("kraken").fault().starts_with("unknown venue 'kraken'; there are: deribit"));
}

TEST_CASE("a fault that the venue lacks is refused by name, over the control API and in a script") {
  virtual_options options;
  options.front.script = {read_fault({{"type", "hold_orders"}}).value()};
  virtual_exchange world{options};
  const auto answer = world.control(request_of("POST", "/faults", R"({"type":"hedge_mode"})"));
  CHECK(answer.status == 400);
  CHECK(has(json_text(answer.body), "this venue has no fault 'hedge_mode'"));
  world.pass(std::chrono::seconds{1});
  CHECK(has(world.audit(), R"("kind":"fault_refused","type":"hold_orders")"));
}

TEST_CASE("settings change all together or not at all") {
  virtual_exchange world{{}};
  const auto before = world.control(request_of("GET", "/settings")).body;
  for (const auto* wrong : {R"({"shuffle_ms":5,"step_ms":0})", R"({"shuffle_ms":5,"cod_delay_min_ms":900})"})
    CHECK(world.control(request_of("POST", "/settings", wrong)).status == 400);
  CHECK(world.control(request_of("GET", "/settings")).body == before);
}

TEST_CASE("Deribit logs its order requests only when it is asked to") {
  for (const bool wanted : {false, true}) {
    virtual_options options;
    options.front.logs_requests = wanted;
    virtual_exchange world{options};
    last_answer heard;
    const auto user = world.connect(heard);
    user->upgrade();
    world.pass(std::chrono::seconds{1});
    user->send(R"({"id":1,"method":"public/auth","params":{"grant_type":"client_credentials",)"
               R"("client_id":"sim-key","client_secret":"sim-secret"}})");
    user->send(R"({"id":2,"method":"private/buy","params":{"instrument_name":"X","label":"a","valid_until":7}})");
    world.pass(std::chrono::seconds{1});
    CHECK(has(world.audit(), R"("op":"place","message":2,"instrument":"X","label":"a","deadline_ms":7})") == wanted);
  }
}

TEST_CASE("a ban hits one address until it ends, and each request during it is logged") {
  virtual_options options;
  options.venue = "bybit";
  virtual_exchange world{options};
  const auto* ban = R"({"type":"ban","for_ms":5000,"params":{"address":"10.0.0.1"}})";
  REQUIRE(world.control(request_of("POST", "/faults", ban)).status == 200);
  CHECK(ask_time(world, "10.0.0.2").status == 200);
  CHECK_FALSE(has(world.audit(), "request_while_banned"));
  const auto refused = ask_time(world, "10.0.0.1");
  CHECK((refused.status == 403 && !parse_json(refused.body)));
  CHECK(has(world.audit(), R"("kind":"request_while_banned","connection":2,"address":"10.0.0.1")"));
  world.pass(std::chrono::seconds{5});
  CHECK(ask_time(world, "10.0.0.1").status == 200);
}

TEST_CASE("an error page answers the paths that its fault names") {
  virtual_options options;
  options.venue = "bybit";
  virtual_exchange world{options};
  const auto add = [&world](const char* fault) { return world.control(request_of("POST", "/faults", fault)).status; };
  CHECK(add(R"({"type":"http_error","params":{"status":"soon"}})") == 400);
  REQUIRE(add(R"({"type":"http_error","count":1,"params":{"status":502,"path":"/v5/market"}})") == 200);
  const auto page = ask_time(world, "10.0.0.1");
  CHECK((page.status == 502 && page.body.starts_with("<html>")));
  CHECK(page.headers == http_headers{{"content-type", "text/html"}});
  REQUIRE(add(R"({"type":"http_error","params":{"path":"/v5/order"}})") == 200);
  CHECK(ask_time(world, "10.0.0.1").status == 200);
}

TEST_CASE("a setting of another venue is refused by name") {
  const auto why = check_settings(venue_named("bybit"), {{"token_expires_s", 5}});
  CHECK(why.value_or("").starts_with("unknown setting 'token_expires_s'"));
}

} // namespace cafnode::sim
