#include "sim/host/delivery.hpp"
#include "sim/host/json_params.hpp"
#include "sim/virtual/agenda.hpp"
#include "sim/virtual/audit_text.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include <algorithm>
#include <numeric>

namespace cafnode::sim {

namespace {

using namespace std::chrono_literals;

/// The services of the host without lines: what happens to a request is noted as letters in `steps`.
struct host_rig final : alarm {
  host_rig() {
    values.events_before_reply_percent = 0;
    host.clients[1];
  }

  void wake_at(base::time_point /*due*/) override {}

  void add(std::string_view fault) {
    auto spec = read_fault(parse_json(fault).value_or(nullptr).as_object());
    REQUIRE(spec);
    host.faults.add(std::move(spec).value(), time.now().steady);
  }

  void pass(std::chrono::milliseconds span) {
    for (; span > 0ms; --span) {
      time.turn_to(time.now().steady + 1ms);
      host.tasks.run(time.now().steady);
    }
  }

  void send_order(bool is_edit = false) {
    const auto step = [this](char letter) { return std::function<void()>{[this, letter] { steps += letter; }}; };
    pass_to_engine(host, {1, "alice", "order", true}, {step('E'), step('T'), step('U'), is_edit ? step('F') : nullptr});
  }

  [[nodiscard]] bool logged(std::string_view text) const { return log.text().find(text) != std::string::npos; }

  agenda time{base::moment{base::time_point{1h}, base::wall_time{1h}}};
  audit_text log;
  audit_log audit{time, &log};
  host_settings values;
  host_services host{values, time, *this, audit, 1};
  std::string steps; // Executed, Taken, Unknown, Failed late
};

} // namespace

TEST_CASE("an order is answered and executed, in either order") {
  host_rig rig;
  rig.send_order();
  rig.values.events_before_reply_percent = 100;
  rig.send_order();
  CHECK(rig.steps == "TEET");
}

TEST_CASE("a held order is answered at once, overtaken, and executed when the hold ends") {
  host_rig rig;
  rig.add(R"({"type":"hold_orders","count":1,"params":{"ms":7000}})");
  rig.send_order();
  rig.send_order();
  rig.pass(6999ms);
  CHECK(rig.steps == "TTE");
  rig.pass(1ms);
  CHECK(rig.steps == "TTEE");
  CHECK(rig.logged(R"("kind":"order_held","connection":1,"account":"alice","method":"order","ms":7000)"));
}

TEST_CASE("an unknown outcome hides an execution, or that there was none") {
  host_rig rig;
  rig.add(R"({"type":"unknown_outcome","count":1})");
  rig.add(R"({"type":"unknown_outcome","count":1,"params":{"execute":false}})");
  rig.send_order();
  rig.send_order();
  rig.pass(10ms);
  CHECK(rig.steps == "UUE");
  CHECK((rig.logged(R"("executed":true)") && rig.logged(R"("executed":false)")));
}

TEST_CASE("only an edit fails late") {
  host_rig rig;
  rig.add(R"({"type":"fail_edits","count":1})");
  rig.send_order();
  rig.send_order(true);
  rig.pass(1ms);
  CHECK(rig.steps == "TETF");
}

TEST_CASE("a late instrument list holds up no other answer") {
  host_rig rig;
  rig.add(R"({"type":"late_instruments","params":{"ms":500}})");
  std::string answered;
  deliver_reply(rig.host, {1, "", "instruments", false, true, true}, [&answered](client& /*to*/) { answered += "L"; });
  deliver_reply(rig.host, {1, "", "time", false, true}, [&answered](client& /*to*/) { answered += "T"; });
  rig.pass(499ms);
  CHECK(answered == "T");
  rig.pass(2ms);
  CHECK(answered == "TL");
}

TEST_CASE("each query has a delay of its own, and reads as stale a view as the fault says") {
  host_rig rig;
  rig.add(R"({"type":"delay_queries","params":{"ms":500}})");
  rig.add(R"({"type":"query_lag","params":{"ms":300,"method":"open"}})");
  std::vector<int> asked(10);
  std::iota(asked.begin(), asked.end(), 0);
  std::vector<int> answered;
  for (const int number : asked)
    serve_query(rig.host, {1, "alice", number == 0 ? "open" : "fills"},
                [&answered, number](std::chrono::milliseconds lag) {
                  CHECK(lag == (number == 0 ? 300ms : 0ms));
                  return [&answered, number](client& /*to*/) { answered.push_back(number); };
                });
  rig.pass(501ms);
  CHECK(answered != asked);
  std::ranges::sort(answered);
  CHECK(answered == asked);
}

TEST_CASE("weights count for one address, one name and one window") {
  address_limits limits;
  const address_limit limit{"http", 10, 5s};
  const base::time_point start{1h};
  CHECK_FALSE(limits.count("a", limit, 10, start).is_over);
  CHECK(limits.count("a", limit, 1, start + 4s).is_over);
  CHECK(limits.count("b", limit, 1, start).weight == 1);
  CHECK(limits.count("a", {"dials", 10, 5s}, 1, start).weight == 1);
  CHECK(limits.count("a", limit, 1, start + 5s).weight == 1);
}

TEST_CASE("a ban is never shortened, and the table of bans is bounded") {
  address_limits limits;
  const base::time_point start{1h};
  limits.ban("a", start + 10s, start);
  limits.ban("a", start + 1s, start);
  CHECK(limits.banned_until("a", start + 9s) == start + 10s);
  CHECK_FALSE(limits.banned_until("a", start + 10s));
  for (std::size_t number = 0; number < address_limits::entries_max; ++number)
    limits.ban(fmt::format("{}", number), start + 20s, start);
  CHECK_FALSE(limits.banned_until("a", start));
  CHECK(limits.banned_until("0", start));
}

} // namespace cafnode::sim
