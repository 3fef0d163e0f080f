#include "actors/orders/ledger_archive.hpp"
#include "tests/actors/pool/strategy_rig.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

using orders::order_status;
using orders::order_stream;

TEST_CASE_FIXTURE(strategy_rig, "the stream numbers the events of each key and of all, and has none of users") {
  rule(risk::command::create_key{{.name = "other", .lease_ms = 0}});
  auto others = order("bid@other");
  others.origin = {"other"};
  write("q-1", others);
  write("q-1", order("of a user"));
  rest("q-2", "bid");
  const auto stream = state.stream();
  CHECK(stream->id() != 0);
  CHECK((last_event().number == 2 && last_event().number_of_all == 3));
  CHECK((last_event().order.id == "bid" && last_event().order.label == "text"));
  CHECK(stream->after("maker", 0, 1).value().at(0)->order.status == order_status::pending);
  CHECK(stream->after({}, 0, 2).value().size() == 2);
  CHECK(stream->after("maker", 2, 9).value().empty());
  CHECK_FALSE(stream->after("maker", 3, 9));
  CHECK(stream->snapshot("maker").orders.size() == 1);
  CHECK(stream->snapshot({}).orders.size() == 2);
}

TEST_CASE_FIXTURE(strategy_rig, "a key's open orders are found by their label, also after a checkpoint") {
  rest("q-1", "bid");
  rest("q-2", "second");
  restart_from_checkpoint();
  CHECK(state.stream()->labelled("maker", "text").size() == 2);
  CHECK(state.stream()->labelled("maker", "tex").empty());
  CHECK(state.stream()->labelled("other", "text").empty());
  fill("q-1", "bid@maker", 100);
  const auto left = state.stream()->labelled("maker", "text");
  REQUIRE(left.size() == 1);
  CHECK(left.front().id == "second");
}

TEST_CASE_FIXTURE(strategy_rig, "with a read-only key the stream has users' orders too") {
  write("q-1", order("of a user"));
  fill("q-1", "of a user", 30);
  rule(risk::command::create_key{{.name = "copy", .may_trade = false}});
  CHECK(state.stream()->snapshot({}).orders.at(0).id == "of a user");
  restart_from_checkpoint();
  rest("q-1", "bid");
  fill("q-1", "bid@maker", 5);
  fill("q-1", "of a user", 20);
  CHECK(state.stream()->fills({}).back()->fill.value().position == whole(50));
  CHECK(state.stream()->snapshot({}).positions.size() == 2);
  CHECK((state.stream()->last("maker") == 3 && state.stream()->snapshot("maker").positions.size() == 1));
}

TEST_CASE("a reader of some pools gets their events only, numbered without gaps, also after a checkpoint") {
  order_stream stream{std::make_shared<orders::position_table>(true)};
  stream.include_all_orders({});
  auto book = orders::make_ledger({"q-1", "pool", 64, ".-", 1}, {});
  for (const auto* connection : {"a-1", "b-1", "a-2", "c-1", "b-1"}) {
    const orders::command::any what = pool_rig::order(std::to_string(stream.last({})));
    stream.follow(book, connection, what, book.apply(what));
  }
  orders::stream_scope scope;
  scope.pools = {"a", "c"};
  order_stream read{std::make_shared<orders::position_table>(true)};
  read.restore(stream.saved());
  for (const auto* each : {&stream, &read}) {
    CHECK((each->snapshot(scope).orders.size() == 3 && each->last(scope) == 3));
    const auto events = each->after(scope, 1, 9).value();
    CHECK((events.size() == 2 && events.at(0)->order.id == "2" && events.at(1)->order.id == "3"));
    CHECK_FALSE(each->after(scope, 4, 9));
  }
  CHECK((read.id(scope) == stream.id(scope) && stream.id(scope) != stream.id()));
  auto without_counts = stream.saved();
  without_counts.counts.reset();
  order_stream apart{std::make_shared<orders::position_table>(true)};
  apart.restore(without_counts);
  CHECK((apart.id(scope) != stream.id(scope) && apart.last(scope) == 0));
}

TEST_CASE_FIXTURE(strategy_rig, "an order that is lost and restored stays one open order") {
  rest("q-1", "bid");
  const auto first = last_event();
  lose("q-1", "bid");
  CHECK((last_event().order.is_in_doubt && last_event().changes_only_flags));
  write("q-1", orders::command::place_again{intent_of("bid").number});
  write("q-1", report_of("bid", venues::order_state::open));
  CHECK(last_event().number == first.number + 2);
  CHECK(last_event().order.order_id == first.order.order_id);
  CHECK((last_event().order.status == order_status::open && !last_event().order.is_in_doubt));
}

TEST_CASE_FIXTURE(strategy_rig, "an order's end is published after its fills") {
  rest("q-1", "bid");
  auto cancelled = report_of("bid", venues::order_state::cancelled, "user_request");
  cancelled.report.filled = whole(30);
  write("q-1", cancelled);
  CHECK(last_event().order.status == order_status::open);
  fill("q-1", "bid@maker", 30);
  CHECK(last_event().order.status == order_status::cancelled);
  CHECK(last_event().fill.value().position == whole(30));
  CHECK(state.stream()->fills("maker").size() == 1);
}

TEST_CASE_FIXTURE(strategy_rig, "an ID that two connections were asked for at once is one order in the stream") {
  write("q-1", keyed("bid"));
  CHECK(write("q-2", keyed("bid")).kept.at(0).refused != "");
  CHECK(state.stream()->last("maker") == 1);
  CHECK(state.stream()->snapshot("maker").orders.size() == 1);
}

TEST_CASE_FIXTURE(strategy_rig, "the stream goes on from a checkpoint as if nothing had happened") {
  rest("q-1", "bid");
  fill("q-1", "bid@maker", 30);
  const auto id = state.stream()->id();
  restart_from_checkpoint();
  CHECK(state.stream()->id() == id);
  CHECK(state.stream()->after("maker", 0, 9).value().size() == 3);
  write("q-1", report_of("bid", venues::order_state::open));
  fill("q-1", "bid@maker", 70);
  CHECK(last_event().number == 4);
  CHECK(last_event().order.status == order_status::filled);
  CHECK(last_event().fill.value().position == whole(100));
}

TEST_CASE_FIXTURE(strategy_rig, "expiry ends a key's position, also after a checkpoint without open orders") {
  rest("q-1", "bid");
  fill("q-1", "bid@maker", 100);
  write("q-1", report_of("bid", venues::order_state::filled));
  REQUIRE(state.live_orders("q") == 0);
  restart_from_checkpoint();
  CHECK(state.stream()->snapshot("maker").positions.size() == 1);
  write("q-1", orders::command::expired{"BTC"});
  CHECK(state.stream()->snapshot("maker").positions.empty());
  CHECK(state.exposure_of("q", "maker", "BTC").is_empty());
}

TEST_CASE("the stream keeps a bounded number of events and fills, and a checkpoint fewer") {
  auto book = orders::make_ledger({"q-1", "pool", 64, ".-", 1}, {});
  order_stream stream{std::make_shared<orders::position_table>()};
  const auto apply = [&](const orders::command::any& what) { stream.follow(book, "q-1", what, book.apply(what)); };
  const pool_rig rig;
  for (std::uint64_t each = 1; each <= order_stream::events_kept / 2 + 1; ++each) {
    apply(strategy_rig::keyed(std::to_string(each)));
    apply(rig.trade_of(book.find(each).value(), 1));
  }
  CHECK_FALSE(stream.after("maker", 1, 1));
  CHECK(stream.after("maker", 2, 1).value().at(0)->number == 3);
  CHECK(stream.fills("maker").size() == order_stream::fills_kept);
  order_stream read{std::make_shared<orders::position_table>()};
  read.restore(stream.saved());
  CHECK(read.last("maker") == stream.last("maker"));
  CHECK(read.after("maker", read.last("maker") - order_stream::events_written / 4, 1));
  CHECK_FALSE(read.after("maker", read.last("maker") - order_stream::events_written / 4 - 1, 1));
  stream.keep_keys([](const std::string&) { return false; });
  CHECK(stream.last("maker") == 0);
  CHECK(stream.last({}) == read.last({}));
}

} // namespace cafnode::pool
