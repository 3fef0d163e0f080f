#include "control/dashboard/dashboard_model.hpp"
#include "control/dashboard/node_meter.hpp"
#include "control/dashboard/view_poller.hpp"
#include "tests/control/api_rig.hpp"

#include <boost/json/parse.hpp>
#include <doctest/doctest.h>

#include <string>
#include <vector>

using namespace cafnode;
using namespace std::chrono_literals;
using control::view_poller;
using control::watched_view;

namespace {

boost::json::object rows_after(watched_view& view, std::string body, int status = 200) {
  view.absorb({status, "application/json", std::move(body)}, {});
  return boost::json::parse(view.table().message_since(0, "t")).at("rows").as_object();
}

struct poller_fixture {
  auto watch(const std::string& node, std::size_t number = 0) {
    return poller->watch({"tree", node, {{"path", std::to_string(number)}}});
  }

  void answer_all() {
    for (const auto& done : std::exchange(reads, {}))
      done({200, "application/json", "{}"});
  }

  std::shared_ptr<test::hand_clock> clock = std::make_shared<test::hand_clock>();
  base::duration cost{};
  std::vector<std::function<void(const net::http_response&)>> reads;
  std::shared_ptr<view_poller> poller = std::make_shared<view_poller>(
      clock,
      [this](const std::string&, const net::http_request&, auto done) {
        clock->pass(cost);
        reads.push_back(std::move(done));
      },
      [] {});
};

} // namespace

TEST_CASE("a view has a row for each entry, and none after an error") {
  auto view = watched_view::open({"tree", "a", {}}).value();
  const auto rows = rows_after(view, R"({"rows":[{"path":"z","in_state_ms":5},{"path":"y"}],"next":"y"})");
  CHECK(rows.at("z") == boost::json::parse(R"({"path":"z"})"));
  CHECK(rows.at("#") == boost::json::parse(R"({"order":["z","y"],"next":"y"})"));
  const auto failed = rows_after(view, R"({"error":{"code":"unavailable"}})", 503);
  CHECK_FALSE(failed.contains("z"));
  CHECK(failed.at("#").at("error").at("code") == "unavailable");
  CHECK(rows_after(view, "[no json").at("#").at("error").at("code") == "bad_answer");
}

TEST_CASE("a view that cannot be had is refused") {
  CHECK(watched_view::open({"trees", "a", {}}).fault().hint.find("tree,") != std::string::npos);
  CHECK_FALSE(watched_view::open({"tree", "a", {{"limit", "501"}}}).has_value());
  CHECK_FALSE(watched_view::open({"events", "a", {{"follow", "1"}}}).has_value());
  CHECK_FALSE(watched_view::open({"order", "a", {}}).has_value());
}

TEST_CASE("events are read from where the view has come to, and anew rather than with a gap") {
  auto view = watched_view::open({"events", "a", {{"limit", "2"}}}).value();
  rows_after(view, R"({"events":[{"seq":1},{"seq":2}],"last_seq":3})");
  CHECK(view.next_request().query_value("since") == "3");
  const auto rows = rows_after(view, R"({"events":[{"seq":4}],"last_seq":4})");
  CHECK((!rows.contains("1") && rows.contains("2") && rows.contains("4")));
  SUBCASE("a burst") {
    rows_after(view, R"({"events":[{"seq":5},{"seq":6}],"last_seq":9})");
  }
  SUBCASE("a restart") {
    rows_after(view, R"({"events":[],"last_seq":1})");
  }
  CHECK(view.next_request().query_value("since").empty());
  CHECK_FALSE(rows_after(view, R"({"events":[{"seq":9}],"last_seq":9})").contains("4"));
}

TEST_CASE_FIXTURE(poller_fixture, "a view is read once a second for all who hold it, and no more when nobody does") {
  auto one = watch("a").value(), other = watch("a").value();
  poller->poll();
  CHECK(reads.size() == 1);
  answer_all();
  poller->poll();
  CHECK(reads.empty());
  clock->pass(1s);
  poller->poll();
  CHECK(reads.size() == 1);
  answer_all();
  one = other = nullptr;
  clock->pass(1s);
  poller->poll();
  CHECK(reads.empty());
}

TEST_CASE_FIXTURE(poller_fixture, "views, and the reads that wait for one node, are bounded") {
  std::vector<std::shared_ptr<const watched_view>> held;
  while (held.size() < view_poller::views_max)
    held.push_back(watch("frozen", held.size()).value());
  CHECK(watch("other").fault().code == "too_many_views");
  held.push_back(poller->watch({"node", "other", {}}, true).value());
  poller->poll();
  CHECK(reads.size() == view_poller::reads_per_node_max + 1);
}

TEST_CASE_FIXTURE(poller_fixture, "costly views get a fifth of the thread") {
  cost = 50ms;
  std::vector<std::shared_ptr<const watched_view>> held;
  while (held.size() < 100)
    held.push_back(watch("a", held.size()).value());
  std::size_t started = 0;
  for (const auto end = clock->at.steady + 10s; clock->at.steady < end; clock->pass(20ms)) {
    poller->poll();
    started += reads.size();
    answer_all();
  }
  CHECK(started <= 41);
  CHECK(started >= 35);
}

TEST_CASE(
    "the dashboard shows nothing old of a dead node but its place, and reads the gossip of a node without a summary") {
  const control::dashboard_parts parts{
      exact_json::parse_or_null(R"({"nodes":[
        {"name":"dead","region":"x","state":"down","health":{"cpu_permille":5},"sees":[{"node":"old"}]},
        {"name":"old","region":"tokyo","state":"up","health":{"exchanges":[{"name":"e","round_trip_us":7}]}}]})"),
      exact_json::parse_or_null(R"({"master":"old"})"),
      exact_json::parse_or_null(R"({"pools":[{"name":"p","state":"unknown",
        "connections":[{"node":"dead","state":"live","open":3}]}]})"),
      {{"dead",
        {exact_json::parse_or_null(R"({"location":{"latitude":1},"orders":{"sent":9,"own_open":4},
                                "exchanges":[{"name":"e","venue":"deribit","round_trip_us":5}]})"),
         true}}}};
  const boost::json::value dashboard = boost::json::parse(control::build_dashboard(parts).written());
  CHECK(dashboard.at_pointer("/nodes/0/location/latitude") == 1);
  CHECK(dashboard.at_pointer("/nodes/0/health").is_null());
  CHECK(dashboard.at_pointer("/nodes/0/links").as_array().empty());
  CHECK(dashboard.at_pointer("/nodes/0/orders/sent").is_null());
  CHECK(dashboard.at_pointer("/nodes/0/orders/open").is_null());
  CHECK(dashboard.at_pointer("/nodes/0/orders/known_open") == 3);
  CHECK(dashboard.at_pointer("/pools/0/connections/0/state") == "unknown");
  CHECK(dashboard.at_pointer("/exchanges/0/links/0/round_trip_us").is_null());
  CHECK(dashboard.at_pointer("/nodes/1/location/name") == "tokyo");
  CHECK(dashboard.at_pointer("/exchanges/0/links/1/round_trip_us") == 7);
}

TEST_CASE("orders sent stay counted when their connection has moved away") {
  test::api_rig rig;
  const auto record = rig.connection("alpha", session::phase::live);
  record->counters.orders_sent = 2;
  CHECK(rig.ask("GET", "/api/v1/dashboard")->at("/nodes/0/orders/sent") == "2");
  record->counters.orders_sent = 3;
  rig.board->close("alpha");
  const auto dashboard = rig.ask("GET", "/api/v1/dashboard");
  CHECK(dashboard->at("/nodes/0/orders/sent") == "3");
  CHECK(dashboard->at("/cluster/master") == "tokyo-1");
}

TEST_CASE("an alarm about an order stays on the dashboard until it is acknowledged") {
  test::api_rig rig;
  for (const auto* kind : {"order_alarm", "order_alarm", "phase_changed"})
    rig.happened(kind);
  CHECK(rig.ask("GET", "/api/v1/dashboard")->at("/nodes/0/alarm/count") == "2");
  rig.clock->pass(48h);
  CHECK(rig.ask("GET", "/api/v1/dashboard")->at("/nodes/0/alarm/count") == "2");
  CHECK(rig.ask("POST", "/api/v1/alarms/acknowledge")->at("/count") == "2");
  CHECK(rig.ask("GET", "/api/v1/dashboard")->at("/nodes/0/alarm") == "null");
}

TEST_CASE("a build without the page says so") {
  const auto answer = test::api_rig{}.ask("GET", "/")->response;
  CHECK(answer.status == 404);
  CHECK(answer.body.find("built without its dashboard page") != std::string::npos);
}

TEST_CASE("each answer and each refusal is in one sample, also after its connection has moved away") {
  test::api_rig rig;
  observe::counter refused;
  control::dashboard_inputs inputs;
  inputs.sites.use(conf::built_in_config());
  inputs.refusals.emplace("halted", &refused);
  control::node_views views;
  views.stage = rig.stage;
  views.clock = rig.clock;
  views.board = rig.board;
  views.tree = rig.tree;
  views.events = rig.events;
  control::node_meter meter{views, inputs};
  rig.board->open("staying", "deribit", "tokyo/deribit/staying");
  const auto moving = rig.board->open("moving", "deribit", "tokyo/deribit/moving");
  moving->counters.order_round_trip.record(3ms);
  refused.increment(2);
  REQUIRE_FALSE(meter.summary_json().empty()); // which reads the counters too
  meter.take_sample();
  moving->counters.order_round_trip.record(5ms);
  rig.board->close("moving");
  meter.take_sample();
  meter.take_sample();
  const auto history = boost::json::parse(meter.history_json());
  CHECK(history.at_pointer("/exchanges/0/answers") == boost::json::parse("[1,1,0]"));
  CHECK(history.at_pointer("/exchanges/0/answers_us") == boost::json::parse("[3000,5000,0]"));
  CHECK(history.at("refusals").as_array().size() == 1);
  CHECK(history.at_pointer("/refusals/0/count") == 2);
}

TEST_CASE("the curve of profit reaches back to the points that were recorded before anybody looked") {
  control::profit_curve curve;
  curve.add({600'000, base::numeric::whole(3)});
  const auto joined = curve.joined_with({{60'000, base::numeric::whole(1)}, {660'000, base::numeric::whole(4)}});
  REQUIRE(joined.points().size() == 3);
  CHECK(joined.points()[0].at_ms == 60'000);
  CHECK(joined.points()[1].profit == base::numeric::whole(3));
}

TEST_CASE("the curve of profit spans the whole day with a bounded number of points, and begins anew at midnight") {
  constexpr std::int64_t midnight = 86'400'000;
  control::profit_curve curve;
  for (std::int64_t at = 0; at < midnight; at += 2'000)
    if (curve.is_due(at))
      curve.add({at, base::numeric::whole(at)});
  CHECK(curve.points().size() <= control::profit_curve::points_max);
  CHECK(curve.points().front().profit == base::numeric{});
  CHECK(curve.points().back().at_ms > midnight - 600'000);
  REQUIRE(curve.is_due(1'000)); // the clock was set back
  curve.add({1'000, std::nullopt});
  CHECK(curve.points().size() == 2);
  curve.add({midnight, base::numeric{}});
  CHECK(curve.points().size() == 1);
  CHECK(curve.is_due(midnight + control::profit_curve::first_step_ms));
}

TEST_CASE("a summary that is nested too deeply does not break the snapshot") {
  control::dashboard_parts parts{exact_json::parse_or_null(R"({"nodes":[{"name":"n","state":"up"}]})"), {}, {}, {}};
  parts.summaries["n"] = {exact_json::parse_or_null(R"({"alarm":)" + std::string(31, '[') + std::string(31, ']') + "}"),
                          true};
  CHECK(control::build_dashboard(parts)["nodes"].at(0)["answers"].is_false());
}
