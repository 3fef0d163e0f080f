#include "actors/venues/listing_state.hpp"
#include "tests/actors/venues/okx_rig.hpp"

namespace cafnode::test::okx_rig {

TEST_CASE("okx: the timer has the tag, is set before the first order, and is renewed") {
  rig one{timed()};
  one.go_live();
  REQUIRE(one.asked.size() == 1);
  CHECK((one.asked[0].method == "POST" && one.asked[0].body == R"({"timeOut":"10","tag":"mm1"})"));
  CHECK(one.asked[0].deadline == 3333ms);
  one.place(start_ms + 3000);
  one.pass(100ms);
  CHECK(one.sent[0].empty());
  CHECK(one.answer() == "/api/v5/trade/cancel-all-after");
  CHECK(has(one.sent[0].at(0), R"("expTime":"1800000003000")"));
  one.pass(1800ms);
  CHECK(one.asked.empty());
  one.pass(200ms);
  CHECK(one.asked.size() == 1);
}

TEST_CASE("okx: a renewal is awaited for most of the timer's rest, and a third one still leaves in time") {
  rig one{timed()};
  one.go_live();
  one.answer();
  one.pass(2s);
  for (const auto patience : {4800ms, 1919ms}) {
    REQUIRE(one.asked.size() == 1);
    CHECK(one.asked[0].deadline == patience);
    one.pass(patience);
    one.refuse(50001, 503);
    one.pass(1ms);
  }
  CHECK(one.asked.size() == 1);
}

TEST_CASE("okx: a new connection waits out the second of its predecessor's last request") {
  auto config = timed();
  config.listing = std::make_shared<listing_state>();
  rig first{config};
  first.go_live();
  first.pass(300ms);
  SUBCASE("from its answer") {
    first.answer();
  }
  SUBCASE("from the end of the connection, if it had none") {
    first.venue->abandon(first.now, first);
  }
  rig second{config};
  second.log_in();
  second.pass(1399ms);
  CHECK((second.is_resumed() && second.asked.empty()));
  second.pass(1ms);
  CHECK(second.answer() == "/api/v5/trade/cancel-all-after");
}

TEST_CASE("okx: without the permit the timer is neither set, renewed nor switched off") {
  rig one{timed()};
  one.is_writer = false;
  one.go_live();
  one.pass(3s);
  CHECK(one.asked.empty());
  one.is_writer = true;
  one.pass(250ms);
  one.answer();
  one.is_writer = false;
  one.pass(15s);
  one.venue->abandon(one.now, one);
  CHECK(one.asked.empty());
}

TEST_CASE("okx: without a tag there is no timer, since it would cancel the orders of others") {
  rig one;
  one.go_live();
  one.place();
  CHECK((one.asked.empty() && one.sent[0].size() == 1 && !has(one.sent[0][0], "tag")));
}

TEST_CASE("okx: after a firing no order leaves until the timer is set again, but cancels do") {
  rig one{timed()};
  one.go_live();
  one.answer();
  one.push("orders", order_row({{"ordId", "9"}, {"state", "canceled"}, {"cancelSource", "20"}, {"tag", "other"}}));
  one.place();
  CHECK(one.sent[0].size() == 1);
  one.pass(2s);
  one.push("orders", order_row({{"state", "canceled"}, {"cancelSource", "20"}}));
  one.place();
  one.venue->cancel_order({swap_name, "", "b"}, one.now, one);
  CHECK(has(one.sent[0].at(1), R"("op":"cancel-order","args":[{"instIdCode":10459,"clOrdId":"b"}])"));
  one.answer(); // it was asked for before the firing
  one.pass(1100ms);
  CHECK(one.sent[0].size() == 2);
  one.answer();
  CHECK(one.sent[0].size() == 3);
}

TEST_CASE("okx: an order that is held back ends unsent") {
  rig one{timed()};
  one.go_live();
  const auto id = one.place(start_ms + 2000);
  std::string word;
  SUBCASE("if the timer cannot be set") {
    one.refuse(51071);
    CHECK(has(one.take<upkeep_failed>().text, "20 cancel timers"));
    one.pass(2600ms);
    word = "51071";
  }
  SUBCASE("if its deadline has passed") {
    one.pass(2100ms);
    one.answer();
  }
  SUBCASE("if the lease is over") {
    one.has_lease = false;
    one.answer();
    word = "lease";
  }
  SUBCASE("if the connection ends") {
    one.venue->abandon(one.now, one);
  }
  one.pass(1ms);
  const auto failure = one.take<request_failed>();
  CHECK((failure.request == id && failure.disposition == disposition::retry && has(failure.text, word)));
  CHECK(one.sent[0].empty());
}

TEST_CASE("okx: a cancel does not overtake an order that is held back") {
  rig one{timed()};
  one.go_live();
  const auto id = one.place();
  one.venue->cancel_order({swap_name, "", "a"}, one.now, one);
  one.answer();
  one.pass(1ms);
  CHECK(one.take<request_failed>().request == id);
  CHECK(one.sent[0].size() == 1);
}

TEST_CASE("okx: a new owner that meets the last one's second waits it out, and quietly") {
  rig one{timed()};
  one.go_live();
  one.refuse(50011, 429);
  one.pass(1s);
  CHECK(one.asked.empty());
  one.pass(100ms);
  CHECK(one.events.empty());
  one.refuse(50011, 429);
  CHECK(one.take<upkeep_failed>().retry_in == 1100ms);
}

TEST_CASE("okx: the second after a refusal counts from the answer, since the request may have arrived late") {
  rig one{timed()};
  one.go_live();
  one.pass(400ms);
  one.refuse(50011, 429);
  one.pass(1s);
  CHECK(one.asked.empty());
  one.pass(100ms);
  CHECK(one.asked.size() == 1);
}

TEST_CASE("okx: a timer whose renewals fail covers no order near its end") {
  rig one{timed()};
  one.go_live();
  one.answer();
  one.takes_requests = false;
  one.pass(9100ms);
  CHECK(has(one.all<upkeep_failed>().at(0).text, "cancel timer"));
  one.place();
  CHECK(one.sent[0].empty());
}

TEST_CASE("okx: a connection whose timer cannot be set ends, but only long after that has fired") {
  auto config = timed();
  config.heartbeat_interval = 300s;
  rig one{config};
  one.go_live();
  one.answer();
  one.takes_requests = false;
  one.pass(20s);
  CHECK(!one.ended);
  one.pass(10s);
  CHECK(one.ended == give_up::unavailable);
}

} // namespace cafnode::test::okx_rig
