#include "actors/pool/plan/hedge_plan.hpp"
#include "actors/risk/rule_codec.hpp"
#include "tests/actors/pool/hedge_rig.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

namespace {

orders::instrument_table listing(const std::string& name, bool is_inverse) {
  venues::instrument_rules rules;
  rules.name = name;
  rules.tick = whole(1);
  rules.amount_step = number("0.001");
  rules.amount_min = number("0.002");
  rules.value_min = whole(100);
  rules.is_inverse = is_inverse;
  return {{rules}, true, {}};
}

struct planning : hedge_rig {
  orders::instrument_table from = listing("BTC", true);
  orders::instrument_table to = listing("BTCUSDT", false);
  hedge_market market{&from, &to};
  hedge_row owing{1, "q", rule_of("amount / price")};

  hedge_plan plan(std::string_view owed) {
    owing.owed = number(owed);
    return plan_hedge(state.tables(), owing, market);
  }

  bool is_too_little(std::string_view owed) { return plan(owed).amount.is_zero() && plan(owed).waits_for.empty(); }
};

/// The rule hedges BTC, which has traded at 99, in the linear ETHUSDT, whose mark price is 10.
struct valuing : planning {
  valuing() {
    fill("q-1", "x", 10);
    list_ether({});
    owing.rule = rule_of("amount / price * 9.9");
    owing.rule.to_instrument = "ETHUSDT";
    market.mark = whole(10);
  }

  void list_ether(base::numeric market_amount_max) {
    auto rules = *listing("ETHUSDT", false).find("ETHUSDT");
    rules.tick = number("0.01");
    rules.market_amount_max = market_amount_max;
    to = {{rules}, true, {}};
  }

  void limit(risk::instrument_limits limits) {
    say("a1", command::rule{1, risk::written(risk::command::any{risk::command::set_limits{"pool:h", {}, limits}})});
  }
};

} // namespace

TEST_CASE_FIXTURE(valuing, "a hedge in another coin waits for a mark price, and for a value near its fill's") {
  CHECK(plan("-5").amount == whole(-5));
  market.mark = whole(10'000);
  CHECK(plan("-5").waits_for == "`size` is wrong: a fill of 1 BTC is worth 1, and its hedge in ETHUSDT would be worth "
                                "1000: more than five times that");
  market.mark = number("0.01");
  CHECK(plan("-5").waits_for.ends_with("less than a twentieth"));
  market.mark.reset();
  CHECK(plan("-5").waits_for == "there is no fresh mark price of ETHUSDT to value it by");
}

TEST_CASE_FIXTURE(valuing, "a hedge in the same coin needs no mark price") {
  to = listing("BTCUSDT", false);
  owing.rule = rule_of("amount / price");
  market.mark.reset();
  CHECK(plan("1").amount == whole(1));
}

TEST_CASE_FIXTURE(valuing, "a node without the list of the fill's exchange takes the contract from the log") {
  market.from = nullptr;
  CHECK(plan("1").waits_for == "no node has read the contract size of BTC yet");
  use({owing.rule});
  ask(hedge_command::describe{balance().number, {"future", true, {}}});
  owing.source = pool_state::recall(state.checkpoint()).value().tables().hedges.rows.at(0).source;
  CHECK(plan("1").amount == whole(1));
  owing.source->unit_size = whole(100);
  CHECK(plan("1").waits_for.ends_with("less than a twentieth"));
}

TEST_CASE_FIXTURE(valuing, "a hedge is cut to the exchange's largest order and to each limit of its pool") {
  list_ether(whole(2'000));
  CHECK(plan("-3200").amount == whole(-2'000));
  limit({.amount = number("700.0005")});
  CHECK(plan("-3200").amount == whole(-700));
  limit({.value = whole(1'020)});
  CHECK(plan("-3200").amount == whole(-100));
  limit({.position = whole(90)});
  market.held = {whole(-50), {}, whole(10)};
  CHECK(plan("-3200").amount == whole(-30));
  market.held.selling = whole(40);
  CHECK(plan("-3200").waits_for.ends_with("short, and pool h allows 90"));
  CHECK(plan("20").amount == whole(20));
}

TEST_CASE_FIXTURE(valuing, "a hedge that cannot be valued is not cut to a limit") {
  auto option = *from.find("BTC");
  option.kind = "option";
  from = {{option}, true, {}};
  limit({.amount = whole(10)});
  CHECK(plan("10").amount == whole(10));
  CHECK(plan("11").waits_for == "the amount is 11, and pool h allows 10");
}

TEST_CASE_FIXTURE(valuing, "without a price in USD, a hedge in the same coin is compared by its amount") {
  auto source = *from.find("BTC");
  source.is_inverse = false;
  source.base_currency = "ETH";
  const auto waits_for = [&](std::string kind, std::string_view size) {
    source.kind = std::move(kind);
    from = {{source}, true, {}};
    owing.rule.size = rule_of(size).size;
    return plan("10").waits_for;
  };
  CHECK(waits_for("spot", "amount").empty());
  CHECK(waits_for("spot", "amount / 100").ends_with("0.01 ETH: less than a twentieth"));
  CHECK(waits_for("option", "amount / 100").empty()); // that may be its delta
  CHECK(waits_for("option", "amount * 100").ends_with("100 ETH: more than five times that"));
  CHECK(waits_for("future_combo", "amount * price").ends_with("99 ETH: more than five times that"));
}

TEST_CASE_FIXTURE(valuing, "under a collar a hedge is an immediate order inside it") {
  const auto terms = [this](std::int64_t amount) {
    return within_collar(state.tables(), "h", hedge_terms(owing.rule, whole(amount)), market);
  };
  CHECK(terms(1).kind == venues::order_kind::market);
  limit({.collar = whole(1)});
  CHECK((terms(1).price == number("10.05") && terms(-1).price == number("9.95")));
  CHECK((terms(1).kind == venues::order_kind::limit && terms(1).tif == venues::time_in_force::immediate_or_cancel));
  CHECK(plan("1").amount == whole(1));
}

TEST_CASE_FIXTURE(valuing, "cover in another instrument needs the list and a right value, and what reduces neither") {
  auto both = to.all();
  both.push_back(*from.find("BTC"));
  const orders::instrument_table table{both, true, {}};
  cover_row cover{"h", hedge_terms(owing.rule, number("-5.0005")), {}, 1, true, "BTC", whole(99)};
  market = {&table, &table, {}, whole(2)};
  CHECK(plan_cover(state.tables(), cover, market).amount == whole(5));
  market.mark = whole(10);
  CHECK(plan_cover(state.tables(), cover, market).waits_for.starts_with("`cover_instrument` is wrong"));
  CHECK(plan_cover(state.tables(), cover, {}).waits_for == "the lot of ETHUSDT is not known yet");
  cover.terms.reduce_only = true;
  limit({.value = whole(1), .collar = whole(1), .position = whole(1)});
  CHECK(plan_cover(state.tables(), cover, {}).amount == number("5.0005"));
}

SCENARIO("a hedge order has whole lots that the instrument takes, and no more than is owed") {
  planning rig;
  CHECK(rig.plan("-0.01099999").amount == number("-0.01"));
  CHECK(rig.plan("0.0025").amount == number("0.002"));
  CHECK(rig.is_too_little("0.0019"));
  rig.market.price = whole(30'000);
  CHECK(rig.is_too_little("0.0039"));
  CHECK(rig.plan("0.004").amount == number("0.004"));
  rig.owing.rule.order_max = number("0.0105");
  CHECK(rig.plan("-7").amount == number("-0.01"));
}

SCENARIO("a hedge waits with its cause") {
  planning rig;
  std::string cause;
  GIVEN("a halt of the target pool") {
    rig.say("a1", command::rule{1, risk::written(risk::command::any{risk::command::halt{"pool:h"}})});
    cause = "pool h is halted";
  }
  GIVEN("no live connection") {
    rig.say(rig.row("h-1").node, command::connection_report{"h-1", rig.row("h-1").epoch});
    cause = "no connection of h is live";
  }
  GIVEN("no such pool") {
    rig.owing.rule.to_pool = "gone";
    cause = "there is no pool gone";
  }
  GIVEN("no list of instruments") {
    rig.market.to = nullptr;
    cause = "the lot of BTCUSDT is not known yet";
  }
  GIVEN("a misspelt instrument") {
    rig.owing.rule.to_instrument = "BTCUSTD";
    cause = "its exchange does not list BTCUSTD (did you mean BTCUSDT?)";
  }
  GIVEN("USD that would be taken for coins") {
    rig.owing.rule = rule_of("amount");
    cause = "BTC is inverse and BTCUSDT is not, so `size` needs `/ price`";
  }
  GIVEN("a largest order below the least") {
    rig.owing.rule.order_max = number("0.001");
    cause = "`order_max` is less than an order in BTCUSDT can be";
  }
  CHECK(rig.plan("1").waits_for == cause);
  CHECK(rig.plan("1").amount.is_zero());
}

SCENARIO("a size that is far from the fill's value is a flaw, and the right one is named") {
  const auto contracts = [](const std::string& name, bool is_inverse, std::string_view unit) {
    auto rules = *listing(name, is_inverse).find(name);
    rules.unit_size = number(unit);
    return orders::instrument_table{{rules}, true, {}};
  };
  const auto flaw = [&](const std::string& from, std::string_view size, const std::string& to) {
    const auto table_of = [&](const std::string& name) {
      return name == "BTC-USD-SWAP"    ? contracts(name, true, "100")
             : name == "BTC-USDT-SWAP" ? contracts(name, false, "0.01")
                                       : listing(name, name == "BTC-PERPETUAL");
    };
    const auto source = table_of(from);
    const auto target = table_of(to);
    auto rule = rule_of(size);
    rule.instrument = from;
    rule.to_instrument = to;
    return flaw_of(rule, {&source, &target});
  };
  CHECK(flaw("ETHUSDC", "amount * price", "BTC-USD-SWAP").ends_with("the same value is `amount * price / 100`"));
  CHECK(flaw("BTC-USDT-SWAP", "amount", "BTCUSDT").ends_with("the same value is `amount * 0.01`"));
  CHECK(flaw("BTC-PERPETUAL", "amount / price", "BTC-USDT-SWAP").find("less than a twentieth") != std::string::npos);
  CHECK(flaw("ETHUSDC", "amount * price", "ETHUSDT").ends_with("both count coins, so `size` takes no `price`"));
  CHECK(
      flaw("BTC-PERPETUAL", "amount / price", "BTC-USD-SWAP").ends_with("both count USD, so `size` takes no `price`"));
  CHECK(flaw("BTCPERP", "amount * 5 / 0.01", "BTC-USDT-SWAP").empty());
  CHECK(flaw("BTCUSDT", "amount * price / 2000", "BTC-USD-SWAP").empty());
  CHECK(flaw("BTCUSDT", "amount * 20", "ETHUSDT").empty());
  CHECK(flaw("ETHBTC", "amount * price", "BTCUSDT").empty());
}

SCENARIO("fills of an instrument that is listed no more are still hedged, and a halt of their own pool stops nothing") {
  planning rig;
  rig.owing.rule.instrument = "BTC-25DEC26";
  rig.say("a1", command::rule{1, risk::written(risk::command::any{risk::command::halt{"pool:q"}})});
  CHECK(flaw_of(rig.owing.rule, rig.market).starts_with("its exchange does not list BTC-25DEC26"));
  CHECK(rig.plan("1").amount == whole(1));
}

} // namespace cafnode::pool
