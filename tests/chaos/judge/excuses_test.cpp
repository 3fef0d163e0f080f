#include "chaos/excuses/excuses.hpp"
#include "chaos/judge/venue_rules.hpp"
#include "chaos/pool/pool_judge.hpp"
#include "tests/chaos/judge/told_life.hpp"
#include "tests/support/source_tree.hpp"

#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>
#include <iterator>

namespace cafnode::chaos {

namespace {

/// All of chaos/ but the tables.
std::string checker_sources() {
  std::string text;
  for (const auto& each :
       std::filesystem::recursive_directory_iterator{std::filesystem::path{test::source_tree()} / "chaos"})
    if (each.path().extension() == ".cpp" && each.path().parent_path().filename() != "excuses") {
      std::ifstream in{each.path()};
      text.append(std::istreambuf_iterator<char>{in}, {});
    }
  return text;
}

/// "rule" for each violation that stands, and "rule:excuse" for the others.
std::string outcome_of(const std::vector<violation>& all) {
  std::string text;
  for (const auto& one : all)
    text += fmt::format("{}{}{}{}", text.empty() ? "" : " ", one.rule, one.stands() ? "" : ":",
                        one.stands() ? "" : row_of(*one.excused_by).name);
  return text;
}

std::string outcome_on(std::string_view venue, const told_life& life) {
  return outcome_of(judge(read_audit(life.log), life.told, bounds_on(venue)).violations);
}

excuse_tally sweep_with(excuse id, std::string_view venue, std::uint64_t excused_runs, std::uint64_t runs) {
  excuse_tally tally;
  for (std::uint64_t run = 0; run < runs; ++run)
    tally.add(venue, run < excused_runs ? excuse_counts{{std::string{row_of(id).name}, 2}} : excuse_counts{});
  return tally;
}

/// A pool's order of 10 that OKX took long after its deadline, beside its replacement, and that ended with an alarm.
struct doubled_order {
  doubled_order() {
    life.log.clear();
    life.log_line(2 * log_second, "order_requested",
                  fmt::format(R"("op":"place","deadline_ms":5000,"label":"{}")", told_life::label));
    life.order_id = "o2";
    life.order_label = "c0.01hq2x3ya.1.1.2.7k2m";
    life.log_order(18 * log_second, "order_placed", "open", R"(,"price":"100")");
    life.order_id = "o1";
    life.order_label = told_life::label;
    life.log_order(18 * log_second + 1, "order_placed", "open", R"(,"price":"100")");
    life.log_order(19 * log_second, "order_cancelled", "cancelled", R"(,"price":"100")");
    const auto price = base::numeric::parse("100").value();
    told.orders.push_back({"a", "pool", true, base::numeric::parse("10").value(), price, price});
    told.rules.after_loss = conf::pool_loss::restore;
    told.lists.push_back({"node-1"}); // at rest_us 0 it need not show anything yet
    told.limits = bounds_on("okx");
    told.alarmed.emplace(told_life::label);
  }

  [[nodiscard]] std::string outcome() const { return outcome_of(judge_pool(read_audit(life.log), told)); }

  told_life life;
  pool_testimony told;
};

} // namespace

SCENARIO("each excuse has a reason, names rules that exist, and is used") {
  const auto sources = checker_sources();
  for (const auto& row : all_excuses()) {
    CAPTURE(row.name);
    CHECK(fmt::format("{}", fmt::join(defects_of(row), "; ")) == "");
    CHECK(sources.find(fmt::format("excuse::{}", row.name)) != std::string::npos);
    for (const auto rule : row.rule_names())
      CHECK_MESSAGE(sources.find(fmt::format("\"{}\"", rule)) != std::string::npos, rule);
  }
}

SCENARIO("an excuse without a rule, a reason, or the source of its limit is refused") {
  const excuse_row whole{{}, "x", excuse_kind::exchange_limit, "a b", "It is so.", "https://exchange.test/page"};
  auto rows = std::vector(3, whole);
  rows[0].rules = " ";
  rows[1].reason = "";
  rows[2].source = "";
  CHECK(defects_of(whole).empty());
  for (const auto& each : rows)
    CHECK(defects_of(each).size() == 1);
}

SCENARIO("an excuse takes only the rules that it names, and what it takes is counted") {
  std::vector<violation> all;
  for (const auto* rule : {"two_at_once", "placed_twice", "overfilled", "two_at"})
    all.emplace_back(violation{rule, {}, 0, {}, {}}).excuse_with(excuse::taken_after_proof);
  CHECK(take_excused(all) == excuse_counts{{"taken_after_proof", 2}});
  CHECK(outcome_of(all) == "placed_twice two_at");
}

SCENARIO("an excused violation does not hide a later one of its rule") {
  std::vector<violation> all;
  add_first(all, {"place_lost", {}, 0, {}, {}, excuse::timer_fires_at_move});
  add_first(all, {"place_lost", {}, 1, {}, {}});
  add_first(all, {"place_lost", {}, 2, {}, {}});
  CHECK(outcome_of(all) == "place_lost:timer_fires_at_move place_lost");
}

SCENARIO("a sweep fails when an excuse is taken in more runs than its recorded share allows") {
  constexpr std::uint64_t runs = 2000;
  for (const auto& row : all_excuses())
    for (const auto* venue : {"deribit", "okx"}) {
      CAPTURE(row.name);
      const auto most = excused_runs_max(recorded_permille(row.name, venue), runs);
      REQUIRE(most < runs); // or nothing would bound it
      CHECK(sweep_with(row.id, venue, most, runs).problems().empty());
      CHECK(sweep_with(row.id, venue, most + 1, runs).problems().size() == 1);
    }
  CHECK(excused_runs_max(100, 1000) == 132);
  CHECK(excused_runs_max(0, 2000) == 12);
  CHECK(sweep_with(excuse::stalled_request_counted, "", runs, runs).problems().empty());
}

SCENARIO("one refusal of a new connection's cancel timer is excused in a cluster, and no second one") {
  told_life one;
  const auto refuse = [&one](std::int64_t at_us) {
    one.log_line(at_us, "too_many_requests", R"("method":"/api/v5/trade/cancel-all-after")");
  };
  refuse(3 * log_second);
  CHECK(outcome_on("okx", one) == "too_many_requests");
  for (const auto* node : {"tokyo-1", "tokyo-2"}) {
    one.tell(0, "node_changed", {});
    one.told.events.back().node = node;
  }
  CHECK(outcome_on("okx", one) == "too_many_requests:first_request_of_connection");
  refuse(4 * log_second);
  CHECK(outcome_on("okx", one) == "too_many_requests:first_request_of_connection too_many_requests");
}

SCENARIO("a stalled link excuses one refusal of the cancel timer for each renewal that it can have outlasted") {
  const auto outcome = [](std::int64_t stall_s, std::initializer_list<std::int64_t> refused_s) {
    told_life one;
    one.told.troubles.push_back({(60 - stall_s) * log_second, 60 * log_second, "hold_link", "c0"});
    for (const auto at_s : refused_s)
      one.log_line(at_s * log_second, "too_many_requests", R"("method":"/api/v5/trade/cancel-all-after")");
    return outcome_of(judge(read_audit(one.log), one.told, bounds_on("okx", {}, std::chrono::seconds{10})).violations);
  };
  CHECK(outcome(4, {60}) == "too_many_requests:stalled_request_counted");
  CHECK(outcome(4, {60, 60}) == "too_many_requests:stalled_request_counted too_many_requests");
  CHECK(outcome(4, {62}) == "too_many_requests");
  CHECK(outcome(3, {60}) == "too_many_requests");
}

SCENARIO("after a stall a refused cancel is excused, and an order only if its node has ended meanwhile") {
  const auto outcome = [](std::string_view method, std::int64_t at_s, bool is_killed = false) {
    told_life one;
    one.told.troubles.push_back({56 * log_second, 60 * log_second, "hold_link", "c0"});
    if (is_killed)
      one.told.troubles.push_back({57 * log_second, 58 * log_second, "kill_node", "node-1"});
    one.log_line(at_s * log_second, "too_many_requests", fmt::format(R"("method":"{}")", method));
    return outcome_on("bybit", one);
  };
  CHECK(outcome("order.cancel", 60) == "too_many_requests:stalled_request_counted");
  CHECK(outcome("order.cancel", 63) == "too_many_requests");
  CHECK(outcome("order.create", 60) == "too_many_requests");
  CHECK(outcome("order.create", 60, true) == "too_many_requests:stalled_request_counted");
}

SCENARIO("a warning that is met again is excused only if it cannot have reached the sender") {
  constexpr std::int64_t ms = log_second / 1000;
  const auto outcome = [](const std::vector<trouble>& troubles, bool is_cluster, std::int64_t again_ms,
                          std::string address = "a") {
    exchange_story story;
    story.troubles.push_back({9'990 * ms, 10'010 * ms, "exchange_rate_limit", ""});
    story.too_many_us = {10'000 * ms, again_ms * ms};
    story.too_many_addresses = {{10'000 * ms, "a"}, {again_ms * ms, std::move(address)}};
    const auto found = overruns_in(story, bounds_on("binance"), troubles, is_cluster);
    REQUIRE(found.size() == 1);
    return found.front().excused_by == excuse::warning_not_heard;
  };
  const trouble late_kill{11'000 * ms, 11'500 * ms, "kill_node", ""};
  const trouble cut{9'000 * ms, 13'000 * ms, "net_cut", ""};
  CHECK(!outcome({}, false, 10'500));
  CHECK(outcome({{10'050 * ms, 11'500 * ms, "kill_node", ""}}, false, 12'000));
  CHECK(!outcome({late_kill}, false, 12'000));
  CHECK(outcome({late_kill, {9'000 * ms, 11'000 * ms, "disk_fails", ""}}, false, 12'000));
  CHECK(outcome({{9'000 * ms, 13'000 * ms, "lag_proxy", ""}}, false, 12'000));
  CHECK(outcome({}, true, 10'500));
  CHECK(!outcome({}, true, 10'500, "b"));
  CHECK(!outcome({}, true, 12'000));
  CHECK(outcome({cut}, true, 12'000));
  CHECK(!outcome({cut}, false, 12'000));
}

SCENARIO("a proxy's spent weight excuses an absence for one window, and only that of the connection which waited") {
  const auto outcome = [](std::string_view waiting, std::int64_t back_s, bool has_proxy = true) {
    told_life one;
    one.told.rest_us = 200 * log_second;
    if (has_proxy)
      one.tell(0, "egress_changed", {});
    one.tell(log_second, "phase_changed", {observe::kv("to", "live")});
    one.tell(10 * log_second, "phase_changed", {observe::kv("to", "closed")});
    one.tell(11 * log_second, "link_closed", {}, waiting);
    one.told.events.back().what.cause = "the address has used its budget at binance";
    one.tell(back_s * log_second, "phase_changed", {observe::kv("to", "live")});
    return outcome_on("binance", one);
  };
  CHECK(outcome("c0", 80) == "connection_away:address_weight_spent");
  CHECK(outcome("c1", 80) == "connection_away");
  CHECK(outcome("c0", 150) == "connection_away");
  CHECK(outcome("c0", 80, false) == "connection_away");
}

SCENARIO("a pool's order that the engine took late is excused with an alarm, and its other faults are not") {
  doubled_order one;
  CHECK(one.outcome() == "I1_doubled:taken_after_proof I2_too_much:taken_after_proof");
  WHEN("there is no alarm") {
    one.told.alarmed.clear();
    CHECK(one.outcome() == "I1_doubled I2_too_much");
  }
  WHEN("the second order outlives a cancel") {
    one.told.orders[0].cancel = last_word::done;
    one.told.orders[0].cancelled_us = 30 * log_second;
    CHECK(one.outcome().ends_with(" I3_lives_after_cancel"));
  }
}

} // namespace cafnode::chaos
