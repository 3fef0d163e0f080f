#include "actors/orders/order_records.hpp"
#include "actors/risk/operator_closes.hpp"
#include "actors/risk/order_check.hpp"
#include "actors/risk/outside_rules.hpp"
#include "actors/risk/risk_board.hpp"
#include "actors/risk/rule_codec.hpp"
#include "actors/risk/trading_state.hpp"
#include "runtime/base/rng.hpp"
#include "tests/actors/risk/holdings_rig.hpp"

namespace cafnode::risk {

namespace {

/// Carries commands out as a node does, on the instrument LINEAR.
struct outside_rig : holdings_rig {
  outside_rig() {
    for (const auto* key : {"a", "b"})
      accept(rules, command::create_key{{key}});
    prices["LINEAR"] = "100";
  }

  [[nodiscard]] std::vector<held_size> rows() {
    std::vector<held_size> sizes;
    for (const auto& [holder, size] : pool().sizes)
      sizes.push_back({holder.first, "p", holder.second, size});
    return sizes;
  }

  [[nodiscard]] base::numeric correction_of(const std::string& key) const {
    return rules.positions().correction(key.empty() ? "pool:p" : key_scope(key), "p", "LINEAR");
  }

  rule_result run(const command::any& what) {
    auto result = accept(rules, what);
    for (const auto& change : result.changes)
      pool().sizes[{"LINEAR", std::string{key_in(change.holder.scope)}}] += change.share;
    book_position({{"p", &pool().profits, pool().sizes}}, what, result.changes);
    held.rules = std::make_shared<rule_book>(rules);
    pool().outside.clear();
    add_outside(held);
    orders::order_records records{std::make_unique<orders::ledger_archive>()};
    REQUIRE(verify(rules, records).empty() ==
            (correction_of("").is_zero() && correction_of("a").is_zero() && correction_of("b").is_zero()));
    set_transfers(records.positions(), rules);
    REQUIRE(verify(rules, records).empty());
    return result;
  }

  rule_result by_hand(std::string_view change, std::string_view price = "100", bool is_shared = false) {
    last_trade = {"LINEAR", std::to_string(++now_ms), dec(change), dec(price), now_ms};
    return run(command::outside_changed{"x/main", {"p"}, is_shared, {last_trade}, {}, rows()});
  }

  rule_result read(std::string_view beside, bool is_confirmed = true, std::int64_t after_ms = 60'000) {
    now_ms += after_ms;
    const position_reading reading{"LINEAR", dec(beside), now_ms - 3'000, now_ms, is_confirmed};
    return run(command::outside_changed{"x/main", {"p"}, false, {}, {reading}, rows()});
  }

  rule_result force(std::string_view change, std::string_view price, std::int64_t ago_ms = 0) {
    return run(command::position_moved{.account = "x/main",
                                       .instrument = "LINEAR",
                                       .cause = position_cause::liquidation,
                                       .id = std::to_string(++now_ms),
                                       .change = dec(change),
                                       .at_ms = now_ms - ago_ms,
                                       .pools = {"p"},
                                       .holders = {{"key:a", "p"}, {"pool:p", "p"}},
                                       .price = dec(price),
                                       .fee = dec("4"),
                                       .changes_rows = true,
                                       .step = dec("1"),
                                       .held = rows()});
  }

  void set_at(std::string_view size, std::optional<base::numeric> price) {
    const auto was = std::exchange(pool().sizes[{"LINEAR", "a"}], dec(size));
    run(command::set_position{.scope = "key:a",
                              .pool = "p",
                              .instrument = "LINEAR",
                              .size = dec(size),
                              .was = was,
                              .at_ms = now_ms,
                              .held = was,
                              .price = price});
  }

  [[nodiscard]] std::string size_of(const std::string& key) { return pool().size_of("LINEAR", key).to_string(); }

  [[nodiscard]] std::string outside() { return pool().outside_size("LINEAR").to_string(); }

  [[nodiscard]] std::string doubt_of(const std::string& key) const {
    const auto* row = rules.positions().find(key_scope(key), "p", "LINEAR");
    return row != nullptr ? row->doubt.to_string() : "0";
  }

  [[nodiscard]] bool passes(venues::side side, std::string_view amount) {
    checked_request request{request_kind::place, "p", {"a"}, {}, dec(amount)};
    request.terms.instrument = "LINEAR";
    request.terms.side = side;
    return !check_position(rules, request, [this](std::string_view key, std::string_view) {
      return orders::exposure{pool().size_of("LINEAR", key)};
    });
  }

  rule_book rules;
  foreign_trade last_trade;
};

} // namespace

TEST_CASE_FIXTURE(outside_rig, "a trade by others comes out of an earlier holding before any key is doubted") {
  read("50", false);
  trade("LINEAR", "10", "100");
  CHECK(by_hand("-50").news.empty());
  CHECK(outside() == "0");
  CHECK(by_hand("-4").news.size() == 2); // the key and its pool
  CHECK(doubt_of("a") == "-4");
  CHECK(by_hand("-20").news.empty()); // the alert stands already
  CHECK(doubt_of("a") == "-10");
  CHECK(size_of("a") == "10");
  CHECK(outside() == "-24");
  CHECK_FALSE(view().keys.at(0).positions.at(0).is_certain);
}

TEST_CASE_FIXTURE(outside_rig, "a doubt ends when others have bought back, and not when the key sells") {
  trade("LINEAR", "10", "100");
  by_hand("-10");
  trade("LINEAR", "-10", "100");
  by_hand("3");
  CHECK(doubt_of("a") == "-7");
  by_hand("7");
  CHECK(doubt_of("a") == "0");
  CHECK(view().keys.at(0).positions.at(0).is_certain);
}

TEST_CASE_FIXTURE(outside_rig, "a position limit holds for both sizes of a doubted position, and restricts no more") {
  accept(rules, command::set_limits{"key:a", {}, {.position = dec("10")}});
  trade("LINEAR", "10", "100");
  CHECK(passes(venues::side::sell, "20"));
  by_hand("-10");
  CHECK(restrictions(rules).empty());
  CHECK(passes(venues::side::sell, "10"));
  CHECK_FALSE(passes(venues::side::sell, "11"));
  CHECK_FALSE(passes(venues::side::buy, "1"));
}

TEST_CASE_FIXTURE(outside_rig, "a loss limit goes by the worse of both sizes") {
  trade("LINEAR", "10", "100");
  by_hand("-10", "90");
  prices["LINEAR"] = "120";
  CHECK(loss("USDT").loss == dec("100"));
  prices["LINEAR"] = "80";
  CHECK(loss("USDT").loss == dec("200"));
  set_at("0", std::nullopt); // at the price of the trade by hand
  CHECK(loss("USDT").loss == dec("100"));
  CHECK(doubt_of("a") == "0");
}

TEST_CASE_FIXTURE(outside_rig, "the doubt of a flat key begins each day at the last price") {
  trade("LINEAR", "10", "100");
  by_hand("-10");
  trade("LINEAR", "-10", "100");
  book_command(pool().profits, pool().sizes, command::book_values{"p", {.prices = {{"LINEAR", {dec("130"), now_ms}}}}});
  now_ms += day_ms;
  prices["LINEAR"] = "131";
  CHECK(loss("USDT").loss == dec("10"));
  trade("LINEAR", "1", "131");
  CHECK(loss("USDT").loss <= dec("10"));
}

TEST_CASE_FIXTURE(outside_rig, "an old reading does not undo a later trade") {
  trade("LINEAR", "10", "100");
  by_hand("-5");
  read("-5");
  const position_reading old{"LINEAR", dec("-5"), now_ms - 3'000, now_ms, true};
  by_hand("5");
  CHECK_FALSE(is_news(rules.positions(), "x/main", old));
  CHECK(by_hand("-5").news.empty()); // it was told a moment ago
}

TEST_CASE_FIXTURE(outside_rig, "a liquidation passes over a position without a key that outside offsets") {
  trade("LINEAR", "10", "100");
  by_hand("-10");
  set_at("0", std::nullopt);
  trade("LINEAR", "5", "100");
  force("-5", "80");
  CHECK(size_of("a") == "0");
}

TEST_CASE_FIXTURE(outside_rig, "on a shared account no key is doubted, and earlier doubts end") {
  trade("LINEAR", "10", "100");
  by_hand("-3");
  CHECK(by_hand("-3", "100", true).news.empty());
  CHECK(doubt_of("a") == "0");
  CHECK(outside() == "-6");
}

TEST_CASE_FIXTURE(outside_rig, "a trade counts once, whoever reports it and whatever a late list says") {
  trade("LINEAR", "10", "100");
  by_hand("-4");
  CHECK_FALSE(is_news(rules.positions(), "x/main", last_trade));
  auto twin = last_trade;
  twin.id = "in the same millisecond";
  run(command::outside_changed{"x/main", {"p"}, false, {last_trade, twin, twin}, {}, rows()});
  CHECK(outside() == "-8");
  read("0", true, 2'000);
  CHECK(outside() == "-8");
  read("-9");
  CHECK(doubt_of("a") == "-9");
  twin.at_ms = now_ms - 1;
  CHECK_FALSE(is_news(rules.positions(), "x/main", twin));
}

TEST_CASE_FIXTURE(outside_rig, "a first comparison alone doubts nobody") {
  trade("LINEAR", "10", "100");
  CHECK(read("-10", false).news.empty());
  CHECK(outside() == "0");
  CHECK_FALSE(read("-10").news.empty());
  CHECK(doubt_of("a") == "-10");
}

TEST_CASE_FIXTURE(outside_rig, "a liquidation takes outside, then what has no key, then the keys by size") {
  read("5");
  trade("LINEAR", "2", "100", "");
  trade("LINEAR", "10", "100", "a");
  trade("LINEAR", "20", "100", "b");
  force("-17", "90");
  CHECK(outside() == "0");
  CHECK(size_of("a") == "7");
  CHECK(size_of("b") == "13");
  CHECK(size_of("") == "20");
  CHECK(view().keys.at(0).positions.at(0).profit.realised == dec("-30"));
  CHECK(view().pools.at(0).positions.at(0).profit.realised == dec("-120"));
  CHECK(view().keys.at(0).positions.at(0).is_exact);
  CHECK(rules.positions().find("key:a", "p", "LINEAR")->restricts());
}

TEST_CASE_FIXTURE(outside_rig, "a liquidation that a comparison has found first still counts at its own price") {
  trade("LINEAR", "10", "100");
  read("-10");
  force("-10", "90", 30'000);
  CHECK(size_of("a") == "0");
  CHECK(outside() == "0");
  CHECK(doubt_of("a") == "0");
  CHECK(loss("USDT").loss == dec("104"));
}

TEST_CASE_FIXTURE(outside_rig, "a position that is set at a price has a cost") {
  set_at("5", dec("80"));
  const auto row = view().keys.at(0).positions.at(0);
  CHECK(row.entry_price == dec("80"));
  CHECK(row.profit.open == dec("100"));
  CHECK((row.is_exact && row.is_cost_known));
}

TEST_CASE_FIXTURE(outside_rig, "an operator's reduce-only order closes an earlier holding, and a plain one does not") {
  read("50");
  trade("LINEAR", "-30", "100", "");
  orders::told_fill fill;
  fill.instrument = "LINEAR";
  fill.side = venues::side::sell;
  fill.what = {"t1", "o1", 1, dec("100"), dec("30"), {}, {}, now_ms};
  const auto closes = [&](bool is_reduce_only) {
    return find_operator_closes(held, pool(), {{"p", fill}}, 0,
                                [is_reduce_only](const auto&) { return is_reduce_only; });
  };
  CHECK(closes(false).empty());
  auto close = closes(true).at(0);
  close.held = rows();
  CHECK(run(close).news.empty());
  CHECK(size_of("") == "0");
  CHECK(outside() == "20");
  prices["LINEAR"] = "50";
  CHECK(position().profit.net == dec("0"));
  trade("LINEAR", "-5", "100", "");
  CHECK(closes(true).empty());
}

TEST_CASE_FIXTURE(outside_rig, "the pools and outside add up to the account after any trades") {
  base::rng chance{7};
  std::int64_t account = 0;
  for (int step = 0; step < 600; ++step) {
    const auto change = chance.between(1, 9) * (chance.chance(1, 2) ? 1 : -1);
    const auto kind = chance.between(0, 5);
    account += change;
    if (kind == 0)
      force(std::to_string(change), "100");
    else if (kind == 1)
      by_hand(std::to_string(change));
    else
      trade("LINEAR", std::to_string(change), "100", kind == 2 ? "" : kind == 3 ? "a" : "b");
    REQUIRE(pool().size_of("LINEAR") + pool().outside_size("LINEAR") == base::numeric::whole(account));
    for (const auto& [holder, row] : pool().profits.rows)
      REQUIRE(row.total.size == pool().sizes.at(holder));
  }
  CHECK(written(read_rules(written(rules)).value()) == written(rules));
}

TEST_CASE_FIXTURE(outside_rig, "doubts and outside are stored with the rules") {
  trade("LINEAR", "10", "100");
  by_hand("-4");
  rules = read_rules(written(rules)).value();
  CHECK(doubt_of("a") == "-4");
  CHECK(rules.positions().outside_size({"x/main", "LINEAR"}, {}) == dec("-4"));
  CHECK_FALSE(is_news(rules.positions(), "x/main", last_trade));
}

TEST_CASE("trades of others wait within a bound, and go to the rules four times a second at most") {
  risk_board board;
  const base::time_point now{1s};
  for (std::size_t count = 0; count < 2 * risk_board::outside_reports_max; ++count)
    board.report_outside({.account = "x/main", .trades = {{"LINEAR"}}, .readings = {{"LINEAR"}}});
  const auto reports = board.take_outside_reports(now);
  CHECK(reports.at(0).trades.size() == risk_board::outside_reports_max);
  CHECK(reports.at(0).readings.size() == 1);
  board.report_outside({.account = "x/main", .trades = {{"LINEAR"}}});
  CHECK(board.take_outside_reports(now + 100ms).empty());
  CHECK(board.take_outside_reports(now + 250ms).size() == 1);
  for (std::size_t count = 0; count < risk_board::outside_reports_max; ++count)
    board.report_outside({.account = "x/main", .trades = {{"LINEAR"}}, .readings = {{std::to_string(count)}}});
  CHECK(board.take_outside_reports(now + 500ms).size() == 2); // each has to fit into an entry of the log
}

} // namespace cafnode::risk
