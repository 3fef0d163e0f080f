// History limits, legs of spreads, linear positions, and the edit that cancels.
#include "tests/sim/market/exchange_world.hpp"

using namespace cafnode;
using namespace cafnode::test;

namespace {

constexpr std::string_view spread_name = "BTC-FS-25DEC26_PERP";

std::size_t rows_of_history(exchange_world& world, const std::string& more) {
  return world
      .good("private/get_order_history_by_instrument",
            R"({"instrument_name":"BTC-PERPETUAL","historical":true)" + more + "}")
      .as_array()
      .size();
}

} // namespace

SCENARIO("the history has only what traded, gets it late, and reaches back two days unless asked for more") {
  exchange_world world;
  world.order("sell", "60000", "10", "", "bob");
  const auto filled = R"({"historical":true,"order_id":")" + id_of(world.order("buy", "60000", "10")) + "\"}";
  world.good("private/cancel", R"({"order_id":")" + id_of(world.order("buy", "50000", "10")) + "\"}");
  CHECK(rows_of_history(world, "") == 0);
  CHECK(world.good("private/get_user_trades_by_order", filled).as_array().empty());
  world.pass(1min);
  CHECK(rows_of_history(world, "") == 1);
  CHECK(world.good("private/get_user_trades_by_order", filled).as_array().size() == 1);
  world.pass(48h);
  CHECK(rows_of_history(world, "") == 0);
  CHECK(rows_of_history(world, R"(,"include_old":true)") == 1);
  CHECK(world.bad("private/get_order_history_by_instrument",
                  R"({"instrument_name":"BTC-PERPETUAL","historical":true,"include_unfilled":true})") == -32602);
}

SCENARIO("a spread trades as its legs, which have its label, ids of their own, the fees and the positions") {
  exchange_world world;
  world.order("sell", "120", "10", "", "bob", 2, spread_name);
  const auto bought = world.order("buy", "120", "10", R"(,"label":"s")", "alice", 1, spread_name);
  const auto trades = world.good("private/get_user_trades_by_currency", R"({"currency":"BTC","sorting":"asc"})")
                          .at("trades")
                          .as_array();
  REQUIRE(trades.size() == 3);
  for (const auto& leg : {trades[0], trades[1]}) {
    CHECK(text_at(leg, "label") == "s");
    CHECK(text_at(leg, "order_id") != id_of(bought));
    CHECK(text_at(leg, "combo_id") == spread_name);
    CHECK(text_at(leg, "combo_trade_id") == text_at(trades[2], "trade_id"));
    CHECK(text_at(leg, "fee") != "0.0");
  }
  CHECK(text_at(trades[0], "price") == "60000.0");
  CHECK(text_at(trades[1], "price") == "60120.0");
  CHECK(text_at(trades[2], "fee") == "0.0");
  const auto held = world.good("private/get_positions", R"({"currency":"BTC"})").as_array();
  REQUIRE(held.size() == 2);
  CHECK(text_at(held[0], "instrument_name") == "BTC-PERPETUAL");
  CHECK(text_at(held[0], "size") == "-10.0");
  CHECK(text_at(held[1], "size") == "10.0");
}

SCENARIO("the size of a linear future's position is in the quote currency") {
  exchange_world world;
  world.order("sell", "60000", "0.01", "", "bob", 2, "BTC_USDC-PERPETUAL");
  world.order("buy", "60000", "0.01", "", "alice", 1, "BTC_USDC-PERPETUAL");
  const auto held = world.good("private/get_position", R"({"instrument_name":"BTC_USDC-PERPETUAL"})");
  CHECK(text_at(held, "size") == "600.0");
  CHECK(text_at(held, "size_currency") == "0.01");
}

SCENARIO("a post-only edit that would cross cancels the order, whichever way it is answered") {
  for (const bool fails : {false, true}) {
    auto options = still_market();
    options.crossing_edit_fails = fails;
    exchange_world world{options};
    world.order("sell", "60010", "10", "", "bob");
    const auto named =
        R"({"order_id":")" + id_of(world.order("buy", "60000", "10", R"(,"post_only":true,"reject_post_only":true)"));
    CHECK(world.bad("private/edit", named + R"(","amount":10,"price":60010})") == (fails ? 11054 : 0));
    const auto order = world.good("private/get_order_state", named + "\"}");
    CHECK(text_at(order, "order_state") == "cancelled");
    CHECK(text_at(order, "cancel_reason") == "edit_post_only_reject");
    CHECK(text_at(order, "price") == "60000.0");
  }
}
