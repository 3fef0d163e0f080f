#include "tests/sim/dialects/bybit/bybit_bench.hpp"

#include <boost/json/parse.hpp>

#include <cstdlib>
#include <fstream>
#include <map>

namespace cafnode::sim::bybit::test {

namespace {

/// Message `line` of a file in $CAFNODE_FRAMES/bybit.
json real_frame(const std::string& name, int line = 0) {
  const char* folder = std::getenv("CAFNODE_FRAMES");
  REQUIRE(folder != nullptr);
  std::ifstream file{std::string{folder} + "/bybit/" + name};
  std::string text;
  for (int i = 0; i <= line; ++i)
    REQUIRE_MESSAGE(static_cast<bool>(std::getline(file, text)), "no frame in ", name);
  return boost::json::parse(text);
}

/// Notes each key that one side lacks and each value of another type. Lists are compared by their first rows.
void compare(const json& real, const json& ours, const std::string& path, texts& found) {
  if (real.kind() != ours.kind()) {
    found.push_back("type " + path);
  } else if (real.is_array() && !real.get_array().empty()) {
    if (ours.get_array().empty())
      found.push_back("empty " + path);
    else
      compare(real.at(0), ours.at(0), path, found);
  } else if (real.is_object() && !path.ends_with("cumFeeDetail")) { // its keys are coins
    for (const auto& each : real.get_object()) {
      if (const json* same = ours.get_object().if_contains(each.key()))
        compare(each.value(), *same, path + "/" + each.key_c_str(), found);
      else
        found.push_back("lacks " + path + "/" + each.key_c_str());
    }
    for (const auto& each : ours.get_object())
      if (!real.get_object().contains(each.key()))
        found.push_back("adds " + path + "/" + each.key_c_str());
  }
}

texts differences(const json& real, const json& ours) {
  texts found;
  compare(real, ours, "", found);
  return found;
}

} // namespace

TEST_CASE("answers and events have the keys and types of real frames" * doctest::test_suite("frames") *
          doctest::skip()) {
  bench b{{{"dcp_accounts", "all"}}};
  object request = b.order_request("order.create", {});
  request["reqId"] = "1";
  const json taken = b.ask(*b.trade, request);
  b.fill(text_at(taken, "/data/orderId"), "0.001");
  const std::map<std::string, json> ours{
      {"trade_auth.json", b.trade->frames.at(0)},
      {"trade_pong.json", b.ask(*b.trade, object{{"op", "ping"}})},
      {"order_ack.json", taken},
      {"order_update.json", b.stream->frames_of("order").at(1)},
      {"position.json", b.stream->frames_of("position").at(0)},
      {"rest_open_orders.json", b.get(realtime)},
      {"rest_fills.json", b.get(executions)},
      {"rest_dcp_info.json", b.get("/v5/account/query-dcp-info")},
      {"rest_instruments.json", b.get("/v5/market/instruments-info?category=linear")}};
  for (const auto& each : ours)
    CHECK_MESSAGE(differences(real_frame(each.first), each.second) == texts{}, each.first);
  // Extra fees are local taxes.
  CHECK(differences(real_frame("fill.json"), b.stream->frames_of("execution").at(0)) == texts{"empty /data/extraFees"});
}

TEST_CASE("books have the keys and types of real frames" * doctest::test_suite("frames") * doctest::skip()) {
  bench b{{}, 100};
  peer& socket = b.open("/v5/public/linear");
  b.subscribe(socket, {"orderbook.50.BTCPERP"});
  b.exchange.pass(3s);
  const json frames = socket.frames_of("orderbook.50.BTCPERP");
  const texts newer{"adds /cts"}; // documented, but younger than the recording
  CHECK(differences(real_frame("book_snapshot_delta.jsonl"), frames.at(0)) == newer);
  const json delta = real_frame("book_snapshot_delta.jsonl", 1);
  CHECK(std::any_of(frames.as_array().begin() + 1, frames.as_array().end(),
                    [&delta, &newer](const json& each) { return differences(delta, each) == newer; }));
}

} // namespace cafnode::sim::bybit::test
