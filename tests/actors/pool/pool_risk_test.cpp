#include "actors/pool/state/outbox.hpp"
#include "tests/actors/pool/strategy_rig.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

namespace {

const risk::command::set_limits position_150{"key:maker", {}, {.position = whole(150)}};

std::string_view verdict_in(const pool_news& news) {
  const auto& why = news.kept.at(0).over_limit;
  return why ? to_string(why->reason) : "passes";
}

} // namespace

TEST_CASE_FIXTURE(strategy_rig,
                  "of two orders on two connections only one gets the last room, and the other takes none") {
  rule(position_150);
  CHECK(verdict_in(write("q-1", keyed("first"))) == "passes");
  const auto second = write("q-2", keyed("second"));
  CHECK(verdict_in(second) == "limit_position");
  CHECK(second.kept.at(0).refused == intent_of("second").latest().report.label);
  CHECK(last_event().order.status == orders::order_status::rejected);
  CHECK(last_event().order.reason == "limit_position");
  CHECK(verdict_in(write("q-2", keyed("third", 50))) == "passes");
}

TEST_CASE_FIXTURE(strategy_rig,
                  "an edit takes its room while it is on its way, and one over the limit changes nothing") {
  rule(position_150);
  rest("q-1", "bid");
  const auto label = intent_of("bid").latest().report.label;
  CHECK(verdict_in(write("q-1", orders::command::edit{label, {whole(160), whole(100)}})) == "limit_position");
  CHECK_FALSE(intent_of("bid").latest().edit);
  CHECK(verdict_in(write("q-1", orders::command::edit{label, {whole(150), whole(100)}})) == "passes");
  CHECK(verdict_in(write("q-2", keyed("more", 1))) == "limit_position");
}

TEST_CASE_FIXTURE(strategy_rig, "a lost order is not restored beyond a limit that was lowered") {
  rest("q-1", "bid", 200);
  lose("q-1", "bid");
  rule(position_150);
  CHECK(verdict_in(write("q-1", orders::command::place_again{intent_of("bid").number})) == "limit_position");
  CHECK(orders::is_settled(intent_of("bid")));
  CHECK(last_event().order.status == orders::order_status::cancelled);
}

TEST_CASE_FIXTURE(strategy_rig, "the entry that ends a lease or halts marks the orders unwanted") {
  rest("q-1", "bid");
  write("q-2", order("of a user"));
  pool_news news;
  SUBCASE("a release") {
    news = rule(risk::command::release_lease{1});
  }
  SUBCASE("a revoke") {
    news = rule(risk::command::revoke_key{"maker"});
  }
  SUBCASE("a halt") {
    news = rule(risk::command::halt{"key:maker"});
  }
  SUBCASE("the loss of its node") {
    news = apply({"b1", 1, 0, 0, false, {command::lapse{"a1", state.tables().nodes.at("a1").heard_at}}});
  }
  REQUIRE(news.cancelled.size() == 1);
  CHECK(news.cancelled[0].connection == "q-1");
  CHECK_FALSE(intent_of("bid").is_wanted);
  CHECK(last_event().order.is_cancelling);
  CHECK(verdict_in(write("q-1", keyed("late"))) != "passes");
}

TEST_CASE_FIXTURE(strategy_rig, "a checkpoint keeps a key's position, open orders and rate") {
  rule(position_150);
  rest("q-1", "bid");
  fill("q-1", "bid@maker", 40);
  rule(risk::command::set_limits{"key:maker", {}, {}, 2});
  write("q-2", keyed("small", 10));
  const auto before = state.checkpoint();
  restart_from_checkpoint();
  CHECK(state.checkpoint() == before);
  CHECK(verdict_in(write("q-2", keyed("over", 41))) == "limit_position");
  CHECK(verdict_in(write("q-2", keyed("fits", 30))) == "passes");
  CHECK(verdict_in(write("q-2", keyed("fast", 1))) == "limit_rate");
}

TEST_CASE_FIXTURE(strategy_rig, "the log refuses a late resume") {
  rule(risk::command::halt{"all"});
  const risk::command::resume late{"all", state.tables().rules.version()};
  rule(risk::command::halt{"all"});
  restart_from_checkpoint();
  rule(late);
  CHECK_FALSE(state.tables().rules.halts().empty());
}

TEST_CASE_FIXTURE(strategy_rig, "an order that left ahead of the log before a halt is cancelled when it is found") {
  const auto owner = row("q-1").node;
  const auto report_block = [&](std::int64_t from_ms) {
    say(owner, command::connection_report{
                   .connection = "q-1", .epoch = row("q-1").epoch, .block = {from_ms, from_ms + 3'000, {"BTC"}}});
  };
  report_block(10'000);
  rule(risk::command::halt{"pool:q"});
  rule(risk::command::resume{"pool:q"});
  bool is_from_before = true;
  SUBCASE("its owner is lost at once") {}
  SUBCASE("its owner has traded on since the resume") {
    report_block(20'000);
    is_from_before = false;
  }
  decree(command::assign{"q-1", row("q-1").epoch, owner, move_cause::lost});
  const auto& book = state.ledger("q-1")->book();
  venues::order_report found;
  found.order_id = found.label = book.labels().write({row("q-1").traits.birth_ms, 5, 1, 1});
  found.instrument = "BTC";
  found.amount = found.price = whole(100);
  found.state = venues::order_state::open;
  const auto news = write("q-1", orders::command::reported{found});
  REQUIRE(book.live().size() == 1);
  CHECK(book.live().begin()->second.is_wanted != is_from_before);
  CHECK(news.cancelled.empty() != is_from_before);
}

TEST_CASE("a command that is withdrawn is not sent again, and those beside it are") {
  outbox out{"a1", 1};
  const command::rule resume{1, risk::written(risk::command::any{risk::command::resume{"all"}})};
  out.push(resume);
  REQUIRE(out.next(0, {}));
  out.taken(1, {});
  out.push(resume);
  const auto place = out.push(resume);
  REQUIRE(out.next(0, {}));
  out.withdraw(place);
  out.send_again();
  const auto again = read_batch(out.next(0, {}).value()).value();
  CHECK(std::holds_alternative<command::rule>(again.commands.at(0)));
  CHECK(std::holds_alternative<command::sign>(again.commands.at(1)));
}

TEST_CASE_FIXTURE(strategy_rig, "the sender of a rule learns why it was refused") {
  const auto news = rule(risk::command::halt{"key:nobody"});
  CHECK(news.ruled.at(0).first == 7);
  CHECK(news.ruled.at(0).second == "no key has the name nobody");
}

TEST_CASE_FIXTURE(strategy_rig, "the log lets a reduce-only order pass a limit only by the evidence in its record") {
  rule(position_150);
  auto closing = keyed("of nothing", 200);
  closing.terms.reduce_only = true;
  CHECK(verdict_in(write("q-1", closing)) == "not_reducing");
  auto entry = keyed("entry");
  entry.terms.side = venues::side::sell;
  REQUIRE(verdict_in(write("q-1", entry)) == "passes");
  closing.id = orders::keyed_id("plain", "maker");
  CHECK(verdict_in(write("q-1", closing)) == "limit_position");
  closing.id = orders::keyed_id("reducing", "maker");
  closing.evidence->is_reducing = true;
  CHECK(verdict_in(write("q-1", closing)) == "passes");
}

TEST_CASE_FIXTURE(strategy_rig, "an entry tells once of each resting order that it makes unwanted") {
  rest("q-1", "bid");
  const auto news = rule(risk::command::halt{"key:maker"});
  CHECK(news.unwanted == decltype(news.unwanted){{"q-1", intent_of("bid").number}});
  CHECK(write("q-1", orders::command::unwanted{intent_of("bid").number, {}}).unwanted.empty());
}

} // namespace cafnode::pool
