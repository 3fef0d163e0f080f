#include "actors/venues/listing_state.hpp"
#include "actors/venues/okx/encode.hpp"
#include "tests/actors/venues/okx_rig.hpp"

#include <array>
#include <tuple>

namespace cafnode::test::okx_rig {

TEST_CASE("okx: signatures are those that an independent HMAC gives") {
  auto config = trading();
  config.client_secret = base::secret{"22582BD0CFF14C41EDBF1AB98506286D"};
  config.own.okx.demo = true;
  CHECK(okx::write_login(config, 1'704'876'947'999) ==
        R"({"op":"login","args":[{"apiKey":"key","passphrase":"phrase","timestamp":"1704876947",)"
        R"("sign":"5/36BgGV6m/6pmdc20zdqk0mzF5ZalmzzPD2fo3wavU="}]})");
  const auto request = okx::write_http({"/api/v5/account/balance", "ccy=BTC"}, config, 1'607'418'537'015);
  const fields headers{request.headers.begin(), request.headers.end()};
  CHECK(headers == fields{{"OK-ACCESS-KEY", "key"},
                          {"OK-ACCESS-PASSPHRASE", "phrase"},
                          {"OK-ACCESS-TIMESTAMP", "2020-12-08T09:08:57.015Z"},
                          {"OK-ACCESS-SIGN", "hdkE9/BjdoYzMzAsTdDVALNBkzQQtL+baxLJKw4pysM="},
                          {"x-simulated-trading", "1"}});
  CHECK(okx::write_http({.path = "/api/v5/public/time", .is_signed = false}, trading(), 1).headers.empty());
}

// knowm/XChange#4968
TEST_CASE("okx: nothing is subscribed before the login's answer, nor resumed before the instruments' codes") {
  rig one;
  CHECK(one.venue->lanes().at(0).path == "/ws/v5/private");
  CHECK(one.sent[0].empty());
  one.tell_time();
  REQUIRE(one.sent[0].size() == 1);
  one.hear(R"({"event":"login","code":"0"})");
  CHECK(
      has(one.sent[0].at(1), R"([{"channel":"orders","instType":"SWAP"},{"channel":"positions","instType":"SWAP"}])"));
  std::swap(one.asked[0], one.asked[1]);
  one.answer(R"({"posMode":"net_mode"})");
  one.hear(R"({"event":"subscribe","arg":{"channel":"orders"}})");
  one.hear(R"({"event":"channel-conn-count","channel":"orders","connCount":"2"})");
  CHECK(!one.is_resumed());
  CHECK(has(one.venue->why_no_orders(one.now.steady), "the instrument list"));
  CHECK(one.answer(instrument_row()) == "/api/v5/public/instruments?instType=SWAP");
  CHECK(one.is_resumed());
  CHECK(one.all<protocol_fault>().empty());
  CHECK(one.venue->traffic().sent.other == one.venue->setup_cost().other);
}

TEST_CASE("okx: a refused login says what to check, and never quotes the passphrase") {
  const std::array<std::tuple<const char*, give_up, const char*>, 5> cases{
      {{"60024", give_up::refused, "auth.passphrase"},
       {"60007", give_up::refused, "client_secret"},
       {"50101", give_up::refused, "okx.demo"},
       {"60012", give_up::refused, "60012"},
       {"63999", give_up::unavailable, "63999"}}};
  for (const auto& [code, end, word] : cases) {
    rig one;
    one.tell_time();
    one.hear(object({{"event", "error"}, {"code", code}, {"msg", "Invalid request: {secret words}"}}));
    CHECK(one.ended == end);
    CHECK(has(one.end_text, word));
    CHECK(!has(one.end_text, "secret words"));
  }
}

TEST_CASE("okx: a set-up that meets no JSON, a firewall or a closed region says so") {
  const std::array<std::tuple<int, give_up, const char*>, 4> cases{{{200, give_up::unavailable, "no JSON"},
                                                                    {403, give_up::unavailable, "firewall"},
                                                                    {404, give_up::unavailable, "REST host"},
                                                                    {451, give_up::refused, "region"}}};
  for (const auto& [status, end, word] : cases) {
    auto config = trading();
    config.follows_orders = false;
    rig reader{config};
    reader.reply({0, status, "<html>no</html>"});
    CHECK(reader.ended.has_value() == (end == give_up::refused));
    CHECK(has(reader.ended ? reader.end_text : reader.venue->why_no_orders(reader.now.steady), word));
    rig trader;
    trader.reply({0, status, "<html>no</html>"});
    CHECK(trader.ended.has_value() == (end == give_up::refused));
    CHECK(has(trader.ended ? trader.end_text : trader.venue->why_no_orders(trader.now.steady), word));
  }
}

TEST_CASE("okx: without the instruments' codes a cancel goes by REST, and the list is asked for again") {
  rig one;
  one.tell_time();
  one.reply({0, 503, "<html>"});
  one.hear(R"({"event":"login","code":"0"})");
  one.answer(R"({"posMode":"net_mode"})");
  one.hear(R"({"event":"subscribe","arg":{"channel":"orders"}})");
  CHECK(!one.is_resumed());
  CHECK(one.venue->cancel_order({swap_name, "1", "a"}, one.now, one) != 0);
  CHECK(one.answer(R"({"ordId":"1","sCode":"0"})") == "/api/v5/trade/cancel-order");
  one.pass(1s);
  CHECK(has(one.answer(instrument_row()), "/public/instruments"));
  CHECK(one.is_resumed());
}

TEST_CASE("okx: a login without an answer ends the connection") {
  rig one;
  one.tell_time();
  one.answer(instrument_row());
  one.pass(7s);
  CHECK(has(one.end_text, "no answer to the login"));
}

TEST_CASE("okx: an order on a USD book names the coin that it spends") {
  auto config = trading(okx_market::spot);
  const auto arguments = [&config](const char* instrument) {
    venues::order_request order;
    order.instrument = instrument;
    return okx::place_arguments(order, config, okx_trade_mode::cash);
  };
  CHECK(!has(arguments("BTC-USD"), "tradeQuoteCcy"));
  config.own.okx.quote_currency = "USDC";
  CHECK(has(arguments("BTC-USD"), R"("tradeQuoteCcy":"USDC")"));
  CHECK(!has(arguments("BTC-USDT"), "tradeQuoteCcy"));
}

TEST_CASE("okx: an account in hedge mode, or in a mode without the market, is refused") {
  auto margin = trading(okx_market::spot);
  margin.own.okx.trade_mode = okx_trade_mode::cross;
  const std::array<std::tuple<machine_config, const char*, const char*>, 5> cases{
      {{trading(), R"({"posMode":"long_short_mode","acctLv":"2"})", "hedge mode"},
       {trading(), R"({"posMode":"net_mode","acctLv":"1"})", "spot mode"},
       {trading(), R"({"posMode":"net_mode","acctLv":"4"})", "portfolio margin"},
       {margin, R"({"posMode":"net_mode","acctLv":"2"})", "okx.trade_mode: cash"},
       {trading(okx_market::spot), R"({"posMode":"long_short_mode","acctLv":"2"})", ""}}};
  for (const auto& [config, account, word] : cases) {
    rig one{config};
    one.log_in();
    one.answer(account);
    CHECK(one.is_resumed() == (*word == '\0'));
    CHECK((one.is_resumed() || (one.ended == give_up::refused && has(one.end_text, word))));
  }
}

TEST_CASE("okx: the limit of the account's settings delays their check, not the connection") {
  rig one;
  one.log_in();
  one.refuse(50011, 429);
  CHECK(one.is_resumed());
  CHECK(one.asked.empty());
  SUBCASE("and it still counts") {
    one.pass(2s);
    CHECK(one.asked.empty()); // requests from before the refusal still count
    one.pass(200ms);
    one.answer(R"({"posMode":"long_short_mode"})");
    CHECK(has(one.end_text, "hedge mode"));
  }
  SUBCASE("and is not tried for ever") {
    for (int tries = 1; tries < 20; ++tries) {
      one.pass(2200ms);
      one.refuse(50011, 429);
    }
    CHECK(one.ended == give_up::unavailable);
  }
}

TEST_CASE("okx: the connections of a node ask for the account's settings once in two seconds") {
  auto config = trading();
  config.listing = std::make_shared<listing_state>();
  rig first{config};
  rig second{config};
  first.log_in();
  second.log_in();
  CHECK((first.asked.size() == 1 && second.asked.empty() && !second.is_resumed()));
  SUBCASE("an answer serves all that wait") {
    first.answer(R"({"posMode":"long_short_mode"})");
    second.pass(5ms);
    CHECK((has(second.end_text, "hedge mode") && second.asked.empty()));
  }
  SUBCASE("another one asks if no answer comes") {
    second.pass(2200ms);
    CHECK(second.asked.size() == 1);
  }
  SUBCASE("one that begins later goes on with the last answer, and then has it checked") {
    first.answer(R"({"posMode":"net_mode"})");
    config.listing->settings().latest->asked -= 1ms;
    second.pass(2s);
    CHECK((second.is_resumed() && second.asked.empty()));
    second.pass(200ms);
    second.answer(R"({"posMode":"long_short_mode"})");
    CHECK(has(second.end_text, "hedge mode"));
  }
}

TEST_CASE("okx: an order or a position in hedge mode ends a live connection") {
  rig one;
  one.go_live();
  one.push("positions", object({{"instId", swap_name}, {"pos", "0"}, {"posSide", "long"}}));
  CHECK(!one.ended);
  SUBCASE("order") {
    one.push("orders", order_row({{"posSide", "long"}}));
  }
  SUBCASE("position") {
    one.push("positions", object({{"instId", swap_name}, {"pos", "1"}, {"posSide", "short"}}));
  }
  CHECK(one.ended == give_up::refused);
  CHECK(one.events.empty());
}

TEST_CASE("okx: a clock that is off is told, and requests are dated by the exchange's") {
  rig one{trading(), 90s};
  one.tell_time();
  CHECK(has(one.take<upkeep_failed>().text, "ahead of OKX's"));
  CHECK(has(one.sent[0].at(0), R"("timestamp":"1799999999")"));
}

TEST_CASE("okx: pings are bare text, go through the heartbeat manager, and must be answered") {
  rig one;
  one.go_live();
  one.pass(10s);
  one.take<test_requested>();
  CHECK(one.sent[0].empty());
  one.venue->answer_heartbeat(one.now, one);
  CHECK(one.sent[0] == std::vector<std::string>{"ping"});
  one.pass(30ms);
  one.hear("pong");
  CHECK(one.take<heartbeat_acknowledged>().round_trip == 30ms);
  one.pass(60s);
  CHECK(one.asked.at(0).target == "/api/v5/public/time");
  one.venue->answer_heartbeat(one.now, one);
  one.pass(7s);
  CHECK(has(one.end_text, "does not answer pings"));
}

// sieblyio/okx-api#141
TEST_CASE("okx: notice 64008 is told once, and what is under way still gets its answer") {
  rig one;
  one.go_live();
  const auto id = one.place();
  for (int i = 0; i < 2; ++i)
    one.hear(R"({"event":"notice","code":"64008","msg":"soon"})");
  CHECK(one.take<connection_ending>().within == 60s);
  one.answer_order(id, "0");
  CHECK(one.take<order_acknowledged>().request == id);
  CHECK(!one.ended);
}

TEST_CASE("okx: unknown events are borne; garbage and a lost channel of orders are not") {
  rig one;
  one.go_live();
  one.hear(R"({"event":"tomorrow"})");
  CHECK(one.take<protocol_fault>().kind == fault_kind::unknown_message);
  SUBCASE("garbage") {
    for (int i = 0; i < 21; ++i)
      one.hear("<html>");
    CHECK(has(one.end_text, "no JSON"));
  }
  SUBCASE("the channel") {
    one.hear(R"({"event":"channel-conn-count-error","channel":"orders","connCount":"30"})");
    CHECK(has(one.end_text, "30 connections"));
  }
}

} // namespace cafnode::test::okx_rig
