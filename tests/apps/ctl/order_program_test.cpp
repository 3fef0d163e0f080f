#include "tests/apps/ctl/fake_node.hpp"
#include "tests/apps/program_run.hpp"

#include <doctest/doctest.h>

using cafnode::test::fake_node;
using cafnode::test::program_run;
using cafnode::test::run_program;

namespace {

program_run cafctl(std::vector<std::string> words, const std::vector<std::string>& environment = {}) {
  words.insert(words.begin(), CAFNODE_CAFCTL);
  return run_program(words, environment);
}

} // namespace

SCENARIO("an order may have its user's own id, and whoever got no answer may ask again") {
  fake_node node;
  const std::vector<std::string> words{"order",   "place", "--id",          "hedge-7",      "alpha",
                                       "buy",     "10",    "BTC-PERPETUAL", "--after-loss", "leave",
                                       "--price", "60000", "--addr",        node.address()};
  node.answers("POST /api/v1/orders", 200,
               R"({"outcome":"done","id":"hedge-7","order":{"label":"n1","state":"open"}})");
  const auto run = cafctl(words);
  CHECK(run.out.find("hedge-7") != std::string::npos);
  CHECK(node.heard().find(R"("price":"60000","id":"hedge-7","after_loss":"leave",)") != std::string::npos);
  node.answers("POST /api/v1/orders", 504, R"({"error":{"code":"timed_out","message":"no answer"}})");
  const auto lost = cafctl(words);
  CHECK(lost.status == 7);
  CHECK(lost.err.find("it is safe to repeat the command") != std::string::npos);
}

SCENARIO("an order is changed, cancelled and shown by its name alone") {
  fake_node node;
  node.answers("PATCH /api/v1/orders", 200, R"({"outcome":"done","order":{"label":"n1"}})");
  node.answers("GET /api/v1/orders/hedge-7", 200, R"({"id":"hedge-7","state":"open"})");
  CHECK(cafctl({"order", "edit", "hedge-7", "--price", "60010", "--addr", node.address()}).status == 0);
  CHECK(node.heard() == R"(PATCH /api/v1/orders?timeout_ms=4500 {"id":"hedge-7","price":"60010"})");
  CHECK(cafctl({"order", "edit", "hedge-7", "--addr", node.address()}).status == 2);
  CHECK(cafctl({"order", "show", "hedge-7", "--connection", "a", "--addr", node.address()}).status == 0);
  CHECK(node.heard() == "GET /api/v1/orders/hedge-7?connection=a ");
  node.answers("POST /api/v1/connections/a/reconcile", 200, R"({"connection":"a","asked":true})");
  CHECK(cafctl({"order", "reconcile", "a", "--addr", node.address()}).status == 0);
}

SCENARIO("an order is changed and cancelled by its connection and its label") {
  fake_node node;
  node.answers("PATCH /api/v1/orders", 200, R"({"outcome":"done","order":{"label":"n1"}})");
  node.answers("DELETE /api/v1/orders", 200, R"({"outcome":"done","order":{"label":"n1"}})");
  CHECK(cafctl({"order", "edit", "alpha", "n1", "--amount", "20", "--price", "7", "--addr", node.address()}).status ==
        0);
  CHECK(node.heard() ==
        R"(PATCH /api/v1/orders?timeout_ms=4500 {"id":"n1","connection":"alpha","amount":"20","price":"7"})");
  CHECK(cafctl({"order", "cancel", "alpha", "n1", "--addr", node.address()}).status == 0);
  CHECK(node.heard() == "DELETE /api/v1/orders?connection=alpha&id=n1&timeout_ms=4500 ");
  CHECK(cafctl({"order", "cancel", "alpha", "n1", "--connection", "bravo", "--addr", node.address()}).status == 2);
  CHECK(cafctl({"order", "cancel", "alpha", "n1", "--all", "--addr", node.address()}).status == 2);
  CHECK(cafctl({"order", "cancel", "alpha", "", "--addr", node.address()}).status == 2);
  CHECK(cafctl({"order", "cancel", "alpha", "n1", "n2", "--addr", node.address()}).status == 2);
}

SCENARIO("a market order is placed without the time in force that it was given") {
  fake_node node;
  node.answers("POST /api/v1/orders", 200, R"({"outcome":"done","order":{"label":"n1"}})");
  const auto place = [&node](const std::string& tif) {
    return cafctl({"order", "place", "a", "buy", "1", "I", "--market", "--tif", tif, "--addr", node.address()});
  };
  const auto at_once = place("immediate_or_cancel");
  CHECK(at_once.status == 0);
  CHECK(at_once.err.empty());
  CHECK(node.heard().find(R"("type":"market","post_only":false)") != std::string::npos);
  const auto whole = place("fill_or_kill");
  CHECK(whole.status == 0);
  CHECK(whole.err.find("may be filled in part") != std::string::npos);
}

SCENARIO("a time in force may be abbreviated, in either case") {
  fake_node node;
  node.answers("POST /api/v1/orders", 200, R"({"outcome":"done","order":{"label":"n1"}})");
  const auto place = [&node](const std::string& tif) {
    return cafctl({"order", "place", "a", "buy", "1", "I", "--price", "1", "--tif", tif, "--addr", node.address()});
  };
  CHECK(place("IOC").status == 0);
  CHECK(node.heard().find("immediate_or_cancel") != std::string::npos);
  CHECK(place("gtd").status == 2); // elsewhere that is good till a date
}

SCENARIO("orders are exported a line each, for programs or for a spreadsheet") {
  fake_node node;
  node.answers("GET /api/v1/orders", 200, R"({"orders":[{"id":"a"},{"id":"b","note":"x, y"}],"next":null})");
  CHECK(cafctl({"order", "export", "--addr", node.address()}).out ==
        "{\"id\":\"a\"}\n{\"id\":\"b\",\"note\":\"x, y\"}\n");
  CHECK(node.heard() == "GET /api/v1/orders?all=1&attempts=1 ");
  const auto csv = cafctl({"order", "export", "--csv", "--addr", node.address()}).out;
  CHECK(csv.starts_with("id,label,order_id,"));
  CHECK(csv.ends_with(",\"x, y\",,,,,,,\r\n"));
  CHECK(node.heard() == "GET /api/v1/orders?all=1 ");
}

SCENARIO("who asks for fills behind one that never was hears which is the latest") {
  fake_node node;
  node.answers("GET /api/v1/fills", 200, R"({"fills":[],"first":1,"last":0,"missed":true,"next":null})");
  const auto run = cafctl({"fills", "--after", "4711", "--addr", node.address()});
  CHECK(run.err.find("there is no fill with number 4711: the latest has number 0") != std::string::npos);
}

SCENARIO("fills are shown once each, and what is missing before them is said") {
  fake_node node;
  node.answers("GET /api/v1/fills", 200,
               R"({"fills":[{"number":9,"id":"hedge-7","instrument":"I","side":"buy","amount":"4","price":"7"}],)"
               R"("first":9,"last":9,"missed":true,"next":null})");
  const auto run = cafctl({"fills", "--after", "3", "--addr", node.address()});
  CHECK(run.status == 0);
  CHECK(node.heard() == "GET /api/v1/fills?after=3 ");
  CHECK(run.out.starts_with("9  -  bought 4 I at 7  hedge-7"));
  CHECK(run.err.find("some fills after number 3 are no longer kept") != std::string::npos);
  const auto following =
      run_program({"/bin/sh", "-c", std::string{"timeout 2 "} + CAFNODE_CAFCTL + " fills -f --addr " + node.address()});
  CHECK(following.status == 124); // it was still at it
  CHECK(node.heard() == "GET /api/v1/fills?after=9 ");
}
