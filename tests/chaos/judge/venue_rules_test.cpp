#include "chaos/judge/labels.hpp"
#include "chaos/judge/tally.hpp"
#include "tests/chaos/judge/told_life.hpp"

#include <doctest/doctest.h>

#include <algorithm>

using namespace cafnode;
using namespace cafnode::chaos;

namespace {

rules_broken broken_on(std::string_view venue, const told_life& life) {
  rules_broken names;
  for (const auto& each : life.violations(bounds_on(venue)))
    names.push_back(each.rule);
  return names;
}

} // namespace

SCENARIO("a packed label names its connection by a code, and its intent by its start") {
  const auto label = label_code_of("quotes-2") + "01hq2x3ya" + "00000c" + "000" + "01" + "7k2";
  CHECK(is_node_label(label));
  CHECK(is_label_of(label, "quotes-2"));
  CHECK_FALSE(is_label_of(label, "quotes-1"));
  CHECK(intent_of_label(label) == label.substr(0, 24));
  CHECK_FALSE(is_node_label(label + "0"));
}

SCENARIO("requests that were under way may meet a ban, and later ones may not") {
  told_life one;
  one.log_line(10 * log_second, "request_while_banned", R"("address":"a")");
  one.log_line(11 * log_second, "request_while_banned", R"("address":"a")");
  one.log_line(30 * log_second, "request_while_banned", R"("address":"b")");
  CHECK(broken_on("bybit", one).empty());
  one.log_line(31 * log_second, "request_while_banned", R"("address":"a")");
  CHECK(broken_on("bybit", one) == rules_broken{"ban_knocked"});
}

SCENARIO("one refusal for the rate breaks the rule, also where it costs no connection") {
  told_life one;
  one.log_line(10 * log_second, "too_many_requests", R"("connection":1)");
  CHECK(broken_on("bybit", one) == rules_broken{"too_many_requests"});
  CHECK(broken_on("deribit", one) == rules_broken{"too_many_requests"});
}

SCENARIO("a lag beyond the setting excuses no second order") {
  told_life one;
  one.log_line(log_second, "order_held", R"("ms":20000)");
  one.order_id = "o2";
  one.log_order(21 * log_second, "order_placed", "open");
  CHECK(std::ranges::count(broken_on("bybit", one), "placed_twice") == 1);
}

SCENARIO("a label may be sent twice only to an exchange that remembers it") {
  told_life one;
  const auto request = fmt::format(R"("op":"place","label":"{}")", told_life::label);
  one.log_line(2 * log_second, "order_requested", request);
  one.log_line(9 * log_second, "order_requested", request);
  CHECK(broken_on("bybit", one).empty());
  CHECK(broken_on("okx", one) == rules_broken{"label_sent_twice"});
}

SCENARIO("two orders at once are excused by no lag of queries, only by an engine that is late, and with an alarm") {
  const auto is_blamed = [](std::int64_t placed_s, bool has_alarm) {
    told_life one;
    one.log_line(log_second, "fault_began", R"("type":"query_lag","params":{"ms":60000})");
    one.order_id = "o2";
    one.order_label = "c0.01hq2x3ya.1.1.2.7k2m";
    one.log_line(2 * log_second, "order_requested",
                 fmt::format(R"("op":"place","deadline_ms":5000,"label":"{}")", one.order_label));
    one.log_order(placed_s * log_second, "order_placed", "open");
    one.log_order(19 * log_second, "order_cancelled", "cancelled");
    one.tell(placed_s * log_second, "order_changed", {observe::kv("label", one.order_label)});
    if (has_alarm)
      one.tell(19 * log_second, "order_alarm", {observe::kv("label", one.order_label)});
    return std::ranges::count(broken_on("okx", one), "two_at_once") != 0;
  };
  CHECK(is_blamed(16, true));
  CHECK_FALSE(is_blamed(18, true));
  CHECK(is_blamed(18, false));
}

SCENARIO("a marker is no order of a node, and must end unfilled as it arrives") {
  const auto broken_with = [](std::int64_t rests_us) {
    told_life one;
    one.order_id = "o2";
    one.order_label = "cafmark0123456789abc1";
    one.log_order(8 * log_second, "order_placed", "open");
    one.log_order(8 * log_second + rests_us, "order_cancelled", "cancelled");
    return broken_on("okx", one);
  };
  CHECK(broken_with(0).empty());
  CHECK(broken_with(1) == rules_broken{"marker_at_risk"});
}

SCENARIO("an order needs a timer of its own tag") {
  const auto broken_with = [](std::string_view tag) {
    told_life one;
    one.log_line(log_second, "cancel_timer_set", fmt::format(R"("account":"a","ms":10000,"tag":"{}")", tag));
    one.log_line(2 * log_second, "order_requested",
                 fmt::format(R"("op":"place","account":"a","tag":"ours","label":"{}")", told_life::label));
    return judge(read_audit(one.log), one.told, bounds_on("okx", {}, std::chrono::seconds{10})).violations;
  };
  CHECK(broken_with("ours").empty());
  CHECK(broken_with("theirs").at(0).rule == "timer_missing");
  CHECK(broken_with("").at(0).rule == "timer_missing");
}

SCENARIO("a ban is the node's fault unless a fault has ordered it") {
  told_life one;
  one.log_line(10 * log_second, "fault_began", R"("id":0,"type":"ban")");
  one.log_line(10 * log_second, "banned", R"("address":"")");
  CHECK(broken_on("binance", one).empty());
  one.log_line(20 * log_second, "banned", R"("address":"a")");
  CHECK(broken_on("binance", one) == rules_broken{"ban_earned"});
}

SCENARIO("orders of two instruments with one id are two orders") {
  told_life one;
  one.order_label = "c0.01hq2x3ya.2.1.1.7k2m";
  one.log_order(7 * log_second, "order_placed", "open", R"(,"instrument":"other")");
  one.log_order(8 * log_second, "order_cancelled", "cancelled", R"(,"instrument":"other")");
  const auto story = read_audit(one.log);
  CHECK(story.find(told_life::label)->lives());
  CHECK_FALSE(story.find(one.order_label)->lives());
  CHECK(story.find(one.order_label)->order_id == "o1");
}

SCENARIO("a sweep names each rule that applies and had nothing to check") {
  const told_life life;
  const auto reasons_on = [&life](std::string_view venue) {
    const written_life written{read_audit(life.log), life.told, bounds_on(venue)};
    const auto found = judge(written.exchange, written.told, written.limits);
    tally all;
    for (std::size_t count = 0; count < 100; ++count)
      all.take(found.violations, found.dangers, canary{});
    return all.why_red();
  };
  CHECK(std::ranges::count(reasons_on("bybit"), "ban_knocked had nothing to check in 100 runs") == 1);
  CHECK(std::ranges::count(reasons_on("deribit"), "ban_knocked had nothing to check in 100 runs") == 0);
  CHECK(std::ranges::count(reasons_on("deribit"), "fill_untold had nothing to check in 100 runs") == 1);
  CHECK(std::ranges::count(reasons_on("deribit"), "placed_twice had nothing to check in 100 runs") == 0);
}
