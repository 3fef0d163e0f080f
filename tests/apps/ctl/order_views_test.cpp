#include "apps/ctl/order_views.hpp"
#include "control/generated/received.hpp"
#include "tests/apps/ctl/json_of.hpp"

#include <doctest/doctest.h>

using cafnode::test::json_of;
using namespace cafnode::ctl;

SCENARIO("orders are a table, by what their users call them, with those in doubt first") {
  const value orders = json_of(
      R"({"orders":[{"id":"","label":"a.1","order_id":"7","connection":"a","instrument":"I","side":"buy",)"
      R"("type":"limit","amount":"10","price":"50000","filled":"0","state":"open",)"
      R"("state_text":"open","in_doubt":false},)"
      R"({"id":"hedge-7","label":"b.1","order_id":"","connection":"b","instrument":"I","side":"buy","type":"limit",)"
      R"("amount":"10","price":"50000","filled":"0","state":"unknown","state_text":"in doubt","in_doubt":true}],)"
      R"("connections":[{"name":"b","phase":"closed","in_phase_ms":4000},{"name":"b","phase":"closed"}]})");
  CHECK(orders_text(orders, {}) ==
        "ORDER    LABEL  EXCHANGE'S ID  CONNECTION  INSTRUMENT  SIDE  TYPE   AMOUNT  PRICE  FILLED  STATE\n"
        "hedge-7  b.1    -              b           I           buy   limit      10  50000       0  in doubt\n"
        "a.1      a.1    7              a           I           buy   limit      10  50000       0  open\n"
        "b is closed for 4s: its orders are shown as they were last known\n");
}

SCENARIO("what to do about the orders of a connection that was removed stands below them") {
  const auto text = orders_text(json_of(R"({"orders":[],"connections":[{"name":"b","phase":"removed"}]})"), {});
  CHECK(text.find("b was taken out of the configuration") != std::string::npos);
  CHECK(text.find("cancel them at the exchange, or give the node its connection back") != std::string::npos);
}

SCENARIO("what was open when its connection went down is not said to be open now, and stands first") {
  const auto text =
      orders_text(json_of(R"({"orders":[{"label":"a.1","connection":"a","state":"open","state_text":"open"},)"
                          R"({"label":"b.1","connection":"b",)"
                          R"("state":"filled","state_text":"filled"},)"
                          R"({"label":"b.2","connection":"b","state":"open","state_text":"open"}],)"
                          R"("connections":[{"name":"a","phase":"live"},{"name":"b","phase":"dialing"}]})"),
                  {});
  CHECK(text.find("open when last known\n") < text.find("a.1"));
  CHECK(text.find("filled\n") != std::string::npos);
}

SCENARIO("the story of an order is told by time, and what it waits for at the end") {
  const value order = json_of(
      R"({"id":"hedge-7","connection":"a","side":"buy","instrument":"I","type":"limit","amount":"10","price":"100",)"
      R"("filled":"4","remainder":"6","state":"unknown","state_text":"in doubt","in_doubt":true,)"
      R"("after_loss":"restore","wanted":true,)"
      R"("waits_for":"evidence","note":"","connection_now":{"name":"a","phase":"closed","in_phase_ms":5000},)"
      R"("story":[{"at_ms":1000,"text":"sent: 10 at 99, as a.1"},{"at_ms":null,"text":"changed since then"}],)"
      R"("waiting":"for its cancel"})");
  CHECK(order_text(order, {}) ==
        "hedge-7  buy I 10 at 100  in doubt\n"
        "filled        4 of 10, 6 left\n"
        "connection    a\n"
        "after a loss  what is left of it is placed again\n"
        "\n"
        "1970-01-01 00:00:01.000  sent: 10 at 99, as a.1\n"
        "                         changed since then\n"
        "now it waits for its cancel\n"
        "a is closed for 5s: this is what was last known of it, and the exchange is asked before the connection is "
        "live again\n");
}

SCENARIO("an order that is not wanted is called cancelled only if it was") {
  const auto says = [](const char* state, const char* words) {
    const value order = json_of(fmt::format(R"({{"wanted":false,"state":"{}"}})", state));
    return order_text(order, {}).find(words) != std::string::npos;
  };
  CHECK(says("cancelled", "it was cancelled"));
  CHECK(says("filled", "it filled before the cancel"));
  for (const auto* state : {"filled", "open", "rejected", "unknown"})
    CHECK_FALSE(says(state, "it was cancelled"));
}

SCENARIO("what came of a request is shown with the words that came with it") {
  const value again = json_of(R"({"outcome":"done","text":"this order was placed before","id":"hedge-7",)"
                              R"("connection":"a","order":{"label":"a.1","state":"open"}})");
  const auto text = order_outcome_text(again, {});
  CHECK(text.find("hedge-7  a.1") != std::string::npos);
  CHECK(text.ends_with("open\nthis order was placed before\n"));
}

SCENARIO("a value with a comma or a quote stands in quotes in a spreadsheet") {
  const auto line = order_csv_line(json_of(R"({"id":"a","note":"say \"no\", then go","average_price":"59999.4"})"));
  CHECK(line.starts_with("a,,"));
  CHECK(line.ends_with(",\"say \"\"no\"\", then go\",59999.4,,,,,,\r\n"));
}

SCENARIO("no cell of the export is a formula, and a negative price stays a number") {
  const auto line = order_csv_line(
      json_of(R"({"id":"-A1","label":"@x","order_id":" +1","price":"-5.5","cancel_reason":"=1+1","note":"a;=1"})"));
  CHECK(line.starts_with("'-A1,'@x,' +1,"));
  CHECK(line.find(",-5.5,") != std::string::npos);
  CHECK(line.ends_with(",'=1+1,\"a;=1\",,,,,,,\r\n"));
}
