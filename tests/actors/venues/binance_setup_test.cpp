#include "tests/actors/venues/binance_rig.hpp"

#include <set>

namespace cafnode::test::binance_rig {

TEST_CASE("binance: a connection is resumed once the account is checked and its stream is open") {
  rig one;
  CHECK((one.venue->lanes().at(0).name == "trade" && one.venue->lanes().at(1).later));
  CHECK((one.asked.at(0).headers.empty() && one.asked.at(1).method == "POST" &&
         one.asked.at(1).headers.at(0).second == "key"));
  one.tell_time();
  CHECK(one.answer(key_answer) == "/fapi/v1/listenKey");
  CHECK(one.dialed == "/private/ws?listenKey=" + the_key +
                          "&events=ORDER_TRADE_UPDATE/ACCOUNT_UPDATE/ALGO_UPDATE/MARGIN_CALL/listenKeyExpired");
  CHECK(one.asked.at(0).weight == 5);
  CHECK(one.answer(R"({"dualSidePosition":false})").starts_with("/fapi/v1/accountConfig?recvWindow=5000&timestamp="));
  CHECK((!one.is_resumed() && has(one.venue->why_no_orders(one.now.steady), "listen key")));
  one.venue->lane_opened(1, one.now, one);
  CHECK(one.is_resumed());
  CHECK(one.venue->traffic().answered == one.venue->setup_cost());
}

TEST_CASE("binance: a connection that follows no orders has one lane and no listen key") {
  auto config = trading();
  config.follows_orders = false;
  rig one{config};
  one.tell_time();
  one.answer(R"({"dualSidePosition":true})");
  CHECK((one.is_resumed() && one.venue->lanes().size() == 1 && one.asked.empty() && one.place() == 0));
}

TEST_CASE("binance: the set-up says why it fails, and whether to dial again") {
  struct row {
    http_answer answer;
    give_up why;
    std::string cause;
    std::chrono::milliseconds wait{0};
  };

  for (const auto& each : std::vector<row>{{{0, 200, R"({"dualSidePosition":true})"}, give_up::refused, "hedge mode"},
                                           {{0, 400, error_body(-1022)}, give_up::refused, "check client_secret"},
                                           {{0, 401, error_body(-2015)}, give_up::refused, "allow-list"},
                                           {{0, 451, "<html>"}, give_up::refused, "region"},
                                           {{0, 418, error_body(-1003), 300s}, give_up::banned, "banned", 300s},
                                           {{0, 418, "teapot"}, give_up::banned, "banned", 120s},
                                           {{0, 429, error_body(-1003), 7s}, give_up::unavailable, "weight", 7s}}) {
    rig one;
    one.tell_time();
    one.answer(key_answer);
    one.reply(each.answer);
    CAPTURE(one.end_text);
    CHECK(
        (one.ended == each.why && has(one.end_text, each.cause) && one.retry_after == each.wait && one.asked.empty()));
  }
}

TEST_CASE("binance: a check of the account that fails is repeated, and cancels are sent meanwhile") {
  for (const auto& [answer, cause] :
       std::vector<std::pair<http_answer, std::string>>{{{0, 403, "<html>"}, "firewall"},
                                                        {{0, 200, "<html>"}, "no JSON"},
                                                        {{0, 200, "{}"}, "dualSidePosition"},
                                                        {{0, 502, ""}, "HTTP 502"}}) {
    rig one;
    one.tell_time();
    one.answer(key_answer);
    one.venue->lane_opened(1, one.now, one);
    one.reply(answer);
    CHECK((!one.ended && !one.is_resumed() && has(one.venue->why_no_orders(one.now.steady), cause)));
    CHECK(one.venue->cancel_order({"BTCUSDT", "11", "a"}, one.now, one) != 0);
    one.pass(5001ms);           // a firewall is left alone for so long
    if (answer.status >= 500) { // a light query finds out whether the outage is over
      CHECK(has(one.asked.at(0).target, "openOrders?symbol="));
      one.answer("[]");
    }
    CHECK(has(one.asked.at(0).target, "accountConfig"));
  }
}

TEST_CASE("binance: requests are dated by the exchange's clock, which is learned anew when one is refused") {
  rig one{trading(), 1h};
  one.tell_time();
  CHECK(has(one.take<upkeep_failed>().text, "ahead of Binance's"));
  one.answer(key_answer);
  CHECK(has(one.asked.at(0).target, "timestamp=" + std::to_string(start_ms - 1)));
  one.exchange_step_ms = 90'000;
  one.answer(error_body(-1021), 400);
  one.tell_time();
  one.pass(10ms);
  CHECK(has(one.asked.at(0).target, "timestamp=" + std::to_string(start_ms + 90'009)));
}

TEST_CASE("binance: the listen key is renewed, and never deleted") {
  rig one;
  one.go_live();
  for (int round = 0; round < 4; ++round) {
    one.pass(20min);
    CHECK((one.asked.size() == 1 && one.asked.at(0).method == "PUT"));
    CHECK(one.answer(round % 2 == 0 ? key_answer : "{}") == "/fapi/v1/listenKey");
  }
  one.venue->log_out(one.now, one);
  one.venue->abandon(one.now, one);
  CHECK((one.asked.empty() && one.events.empty() && !one.ended));
}

// ccxt/node-binance-api#501
TEST_CASE("binance: a renewal of the listen key that fails is told, and tried again in another way") {
  rig one;
  one.go_live();
  one.pass(20min);
  one.answer("<html>", 404);
  const auto told = one.take<upkeep_failed>();
  CHECK((has(told.text, "the listen key was not renewed") && has(told.text, "404") && told.retry_in == 1s));
  one.pass(1s);
  CHECK(one.asked.at(0).method == "POST");
  SUBCASE("it heals") {
    one.answer(key_answer);
    one.pass(20min);
    CHECK((!one.ended && one.asked.at(0).method == "PUT"));
  }
  SUBCASE("it does not, and the connection ends before the key does") {
    while (!one.ended && one.exchange_ms() < start_ms + 3'600'000)
      one.asked.empty() ? one.pass(1s) : static_cast<void>(one.answer("<html>", 404));
    CHECK((one.ended == give_up::unavailable && has(one.end_text, "listen key")));
    CHECK(one.all<upkeep_failed>().size() < 50);
  }
}

TEST_CASE("binance: an expired listen key ends the connection, however that is learned") {
  rig one;
  one.go_live();
  one.pass(20min);
  SUBCASE("by its event") {
    one.feed(1, R"({"e":"listenKeyExpired","E":"1","listenKey":")" + the_key + "\"}");
  }
  SUBCASE("by the renewal") {
    one.answer(error_body(-1125), 400);
  }
  SUBCASE("by another key") {
    one.answer(R"({"listenKey":"another"})");
  }
  CHECK((one.ended == give_up::unavailable && has(one.end_text, "the listen key has expired")));
}

TEST_CASE("binance: no fault, warning or cause holds a piece of the listen key") {
  const auto quoted = '"' + the_key + '"';
  std::size_t texts = 0;
  for (const auto& text :
       {the_key, quoted, "[" + quoted + "]", R"({"listenKey":)" + the_key + "}", R"({"e":)" + quoted + "}",
        R"({"stream":)" + quoted + R"(,"data":{}})", R"({"id":)" + quoted + "}", key_answer + "}",
        update({{"X", the_key.substr(3, 20)}}), error_body(-1100, "bad " + the_key)})
    for (const int status : {200, 400}) {
      rig one;
      one.go_live();
      one.pass(20min);
      one.answer(text, status);
      for (int often = 0; often < 25; ++often)
        one.feed(1, text);
      auto shown = one.end_text;
      for (const auto& fault : one.all<protocol_fault>())
        shown += fault.detail + fault.text;
      for (const auto& warning : one.all<upkeep_failed>())
        shown += warning.text;
      CAPTURE(shown);
      CHECK(!has(shown, the_key.substr(5, 8)));
      texts += shown.empty() ? 0U : 1U;
    }
  CHECK(texts == 20);
}

TEST_CASE("binance: connections tell their end before 24 hours, each at another time") {
  std::set<std::chrono::milliseconds> times;
  for (std::uint64_t seed = 0; seed < 4; ++seed) {
    auto config = watching({});
    config.nonce_seed = seed;
    rig one{config};
    one.pass(18h);
    CHECK(one.all<connection_ending>().empty());
    one.pass(5h);
    const auto within = one.take<connection_ending>().within;
    CHECK((within >= 138min && within <= 276min && !one.ended));
    times.insert(within);
  }
  CHECK(times.size() == 4);
}

TEST_CASE("binance: each lane is asked for a sign of life, and one that gives none ends the connection") {
  auto config = trading();
  config.heartbeat_interval = 10s;
  rig one{config};
  one.go_live();
  one.pass(10s);
  one.take<test_requested>();
  one.venue->answer_heartbeat(one.now, one);
  CHECK(one.sent[0].at(0) == R"({"id":1000000000,"method":"session.status"})");
  CHECK(one.sent[1].at(0) == R"({"id":1000000000,"method":"GET_PROPERTY","params":["combined"]})");
  one.pass(30ms);
  one.accept(1'000'000'000, R"({"serverTime":1800000010020})");
  CHECK((one.take<heartbeat_acknowledged>().round_trip == 30ms && one.venue->take_exchange_ms() == 1'800'000'010'020));
  one.pass(7s);
  CHECK((one.ended == give_up::unavailable && has(one.end_text, "private lane")));
}

TEST_CASE("binance: probes do not pile up on a stalled socket of streams") {
  rig one;
  one.go_live();
  const auto before = one.sent[1].size();
  for (int turn = 0; turn < 12; ++turn) {
    one.venue->answer_heartbeat(one.now, one);
    one.pass(400ms);
  }
  CHECK(one.sent[1].size() == before + 4);
}

TEST_CASE("binance: further probes cost no weight, and stay below ten messages a second") {
  rig one;
  one.go_live();
  for (int often = 0; often < 100; ++often) {
    one.venue->answer_heartbeat(one.now, one);
    one.pass(10ms);
  }
  CHECK((one.sent[0].empty() && one.sent[1].size() == 4));
}

// hummingbot/hummingbot#1291
TEST_CASE("binance: after a 429 nothing but cancels leaves until Binance's time is over") {
  rig one;
  one.go_live();
  one.venue->list_positions(one.now, one);
  one.reply({0, 429, error_body(-1003), 3s});
  CHECK(one.take<request_failed>().reason == refusal_reason::over_budget);
  one.venue->list_open_orders(one.now, one);
  one.place();
  one.pass(2999ms);
  CHECK((one.take<request_failed>().disposition == disposition::retry && one.asked.empty() && one.sent[0].empty()));
  one.venue->cancel_order({"BTCUSDT", "11", "a"}, one.now, one);
  CHECK(one.sent[0].size() == 1);
  one.pass(1ms);
  CHECK((one.asked.size() == 1 && !one.ended));
}

TEST_CASE("binance: what the order socket says of the address or the key ends the connection") {
  rig one;
  one.go_live();
  one.pass(20s);
  const auto id = one.place();
  SUBCASE("a ban") {
    one.refuse(id, -1003, 418,
               "Way too many requests; IP(1.2.3.4) banned until " + std::to_string(start_ms + 620'000) + ".");
    CHECK((one.ended == give_up::banned && one.retry_after >= 600s && one.retry_after < 601s));
  }
  SUBCASE("a warning, until the minute is over") {
    one.refuse(id, -1003, 429);
    CHECK((one.ended == give_up::banned && one.retry_after >= 40s && one.retry_after < 41s));
  }
  SUBCASE("a revoked key") {
    one.refuse(0, -2015, 401);
    CHECK((one.ended == give_up::refused && has(one.end_text, "allow-list")));
  }
  SUBCASE("hedge mode") {
    one.refuse(id, -4061);
    CHECK((one.ended == give_up::refused && has(one.end_text, "hedge mode")));
  }
}

} // namespace cafnode::test::binance_rig
