#include "actors/orders/kept_ledger.hpp"
#include "actors/orders/transfers.hpp"
#include "actors/risk/trading_state.hpp"
#include "history/disk_room.hpp"
#include "history/recorder.hpp"
#include "history/service.hpp"
#include "tests/actors/orders/ledger_desk.hpp"
#include "tests/history/sample_rows.hpp"
#include "tests/support/scratch_tree.hpp"

#include <doctest/doctest.h>

#include <set>

using namespace cafnode;
using namespace std::chrono_literals;
using history::gap_reason;
using history::row_kind;

namespace {

/// A ledger whose orders are filled at once, ten minutes apart.
struct trading_ledger {
  explicit trading_ledger(std::size_t remembered = 1'000) : kept{remembered} {
    auto archive = std::make_unique<orders::ledger_archive>();
    archive->fills() = orders::fill_feed{kept};
    records =
        std::make_shared<orders::order_records>(std::move(archive), nullptr, orders::ledger_limits{.ended_max = kept});
    ledger = records->open("deribit/alpha", {"alpha", "desk", 64, "._-", 1000});
  }

  void trade(int count, base::numeric fee_in_base = {}) {
    for (int done = 0; done < count; ++done) {
      const auto name = std::to_string(++traded);
      const auto at_ms = test::history_noon_ms + traded * 600'000;
      const auto label =
          ledger->apply(orders::command::place{"id" + name, test::ledger_desk::terms(), at_ms, at_ms + 5'000}).label;
      venues::fill_report fill;
      fill.trade_id = "t" + name;
      fill.order_id = name;
      fill.label = label;
      fill.instrument = "BTC-PERPETUAL";
      fill.amount = test::whole(10);
      fill.price = test::whole(100);
      fill.at_ms = at_ms;
      fill.fee = fee_in_base;
      fill.is_fee_in_base = !fee_in_base.is_zero();
      ledger->apply(orders::command::traded{fill});
      ledger->apply(
          orders::command::reported{test::ledger_desk::report(label, venues::order_state::filled, 10, at_ms, name), 0});
    }
  }

  [[nodiscard]] history::source_view view() const { return {records, {{ledger, kept}}, kept, true, lineage}; }

  void apply(const risk::command::any& what) {
    REQUIRE(
        risk::trading_state{rules, *records, [](const std::string&) { return nullptr; }}.apply(what, "node").refusal ==
        "");
  }

  std::size_t kept;
  std::int64_t traded = 0;
  std::string lineage;
  risk::rule_book rules;
  std::shared_ptr<orders::order_records> records;
  std::shared_ptr<orders::kept_ledger> ledger;
};

/// The history of a cluster's node, in virtual time.
struct recording_node {
  explicit recording_node(const trading_ledger& followed) : source{&followed} { restart(); }

  void restart() {
    recorder.reset();
    recorder.emplace(
        history::recorder_inputs{.folder = folder.root() + "/history",
                                 .own = [] { return history::source_view{}; },
                                 .pools = [this] { return source->view(); },
                                 .free_bytes =
                                     [this] {
                                       ++write_attempts;
                                       return free_bytes;
                                     },
                                 .on_trouble = [this](const std::string& text) { trouble = text; },
                                 .on_open_reader = [this](const std::string& text) { open_reader = text; }});
  }

  history::batch list(row_kind kind) { return recorder.value().read({.kind = kind, .limit = 10'000}, now).value(); }

  void run_for(base::duration span) {
    for (const auto end = now.steady + span; now.steady < end; now = now + 250ms)
      while (recorder.value().step(now)) {
      }
  }

  void fill_gaps_from(recording_node& peer) {
    for (int round = 0; round < 20; ++round, now = now + 1s)
      if (const auto request = recorder.value().next_request({"peer"}, now))
        recorder.value().on_answer(
            history::decode(history::encode(peer.recorder.value().read(request->wanted, now).value())), now);
  }

  /// The causes of its changes, after a check that they add up to the source's positions.
  std::multiset<std::string> causes() {
    std::multiset<std::string> found;
    orders::position_shares sums;
    const auto page = list(row_kind::changes);
    for (const auto& row : page.changes) {
      found.insert(row.cause);
      sums[{row.pool, row.key, row.instrument}] += base::numeric::parse(row.change).value();
    }
    std::erase_if(sums, [](const auto& sum) { return sum.second.is_zero(); });
    CHECK((sums == orders::all_shares(source->records->positions())));
    return found;
  }

  [[nodiscard]] std::int64_t now_ms() const { return base::to_unix_ms(now.wall); }

  const trading_ledger* source;
  test::scratch_tree folder;
  base::moment now{{}, base::wall_time{std::chrono::milliseconds{test::history_noon_ms}}};
  std::uint64_t free_bytes = history::recorder::disk_reserve_bytes;
  int write_attempts = 0;
  std::string trouble;
  std::string open_reader;
  std::optional<history::recorder> recorder;
};

} // namespace

TEST_CASE("one step copies a bounded number of rows, and a restart copies none a second time") {
  trading_ledger trading;
  trading.trade(300);
  history::batch rows;
  CHECK(history::collector{"pools"}.collect(trading.view(), {}, 0, rows).has_more);
  CHECK(rows.fills.size() == history::collector::rows_max);
  CHECK(rows.orders.size() == history::collector::rows_max);
  trading.trade(200);
  history::collector restarted{"pools"};
  std::set<std::string> copied;
  for (bool has_more = true; has_more;) {
    history::batch more;
    has_more = restarted.collect(trading.view(), rows.cursors, 0, more).has_more;
    for (const auto& order : more.orders)
      CHECK(copied.insert(order.id).second);
    for (const auto& moved : more.cursors)
      rows.cursors.at(static_cast<std::size_t>(moved.kind)) = moved;
  }
  CHECK(copied.size() == 500 - history::collector::rows_max);
  CHECK_FALSE(copied.contains("id128"));
}

TEST_CASE("a node that was away says what it lacks, and fills that from another node") {
  trading_ledger trading{64};
  recording_node stayed{trading};
  recording_node away{trading};
  trading.trade(10);
  away.run_for(1s);
  for (int burst = 0; burst < 14; ++burst) {
    stayed.run_for(1s);
    trading.trade(50);
  }
  away.restart();
  REQUIRE(stayed.list(row_kind::fills).fills.size() == 710);
  REQUIRE(stayed.list(row_kind::orders).orders.size() == 710);
  for (const auto kind : {row_kind::fills, row_kind::orders}) {
    CHECK(stayed.list(kind).gaps.empty());
    REQUIRE(away.list(kind).gaps.size() == 1);
    CHECK(away.list(kind).gaps[0].reason == gap_reason::missed);
  }
  CHECK(away.list(row_kind::fills).fills.size() == 10 + 64);
  CHECK(away.causes().count("carried") == 1);
  away.fill_gaps_from(stayed);
  CHECK(away.causes() == stayed.causes());
  CHECK(away.list(row_kind::changes).gaps.empty());
  CHECK(away.list(row_kind::fills) == stayed.list(row_kind::fills));
  CHECK(away.list(row_kind::orders) == stayed.list(row_kind::orders));
}

TEST_CASE("when the numbering begins anew, the old fills stay and the new ones are added") {
  trading_ledger before;
  before.trade(5);
  recording_node node{before};
  node.run_for(1s);
  trading_ledger after;
  after.traded = before.traded;
  after.trade(7);
  node.source = &after;
  node.now = node.now + 1s;
  CHECK(node.list(row_kind::fills).fills.size() == 12);
  CHECK(node.list(row_kind::orders).gaps.size() == 1);
  CHECK(node.causes().count("carried") == 1);
}

TEST_CASE("the time between two runs is whole only if the state has the same lineage") {
  trading_ledger trading;
  trading.trade(1);
  recording_node node{trading};
  node.run_for(1s);
  const auto stopped_ms = node.now_ms();
  node.now = node.now + 5h;
  node.restart();
  const auto started_ms = node.now_ms();
  SUBCASE("a restart") {
    node.run_for(1h);
  }
  SUBCASE("a restore") {
    trading.lineage = "restored";
    node.run_for(1h);
  }
  SUBCASE("a copy that is noticed after the start") {
    node.run_for(1h);
    trading.lineage = "put back";
  }
  for (int run = 0; run < 2; ++run, node.restart())
    for (const auto kind : {row_kind::fills, row_kind::orders, row_kind::changes}) {
      const auto gaps = node.list(kind).gaps;
      REQUIRE(gaps.size() == (trading.lineage.empty() ? 0 : 1));
      for (const auto& missing : gaps) {
        CHECK(missing.from_ms == stopped_ms - 1'000 - history::gap_margin_ms);
        CHECK(missing.to_ms == started_ms + history::gap_margin_ms);
      }
    }
}

TEST_CASE("a new file of a restored state is whole only from the start on") {
  trading_ledger trading;
  trading.lineage = "restored";
  recording_node node{trading};
  CHECK(node.list(row_kind::orders).gaps == std::vector{history::gap{row_kind::orders, "pools", gap_reason::missed, 0,
                                                                     node.now_ms() + history::gap_margin_ms}});
}

TEST_CASE("every change of a position is a row, also in a file that is made anew") {
  trading_ledger trading;
  recording_node node{trading};
  const std::string instrument = "BTC-PERPETUAL";
  const auto at_ms = test::history_noon_ms + history::day_ms;
  trading.trade(3);
  trading.trade(1, test::whole(1));
  for (const auto cause : {risk::position_cause::liquidation, risk::position_cause::deleveraging})
    trading.apply(risk::command::position_moved{.account = "main",
                                                .instrument = instrument,
                                                .cause = cause,
                                                .id = std::string{to_string(cause)},
                                                .change = test::whole(-10),
                                                .at_ms = at_ms,
                                                .pools = {"alpha"},
                                                .changes_rows = true});
  trading.apply(
      risk::command::set_position{"pool:alpha", "alpha", instrument, test::whole(25), test::whole(19), "", "", at_ms});
  trading.apply(risk::command::pool_replaced{"main", "alpha", "bravo", at_ms});
  node.run_for(1s);
  trading.ledger->apply(orders::command::expired{instrument});
  node.run_for(1s);
  trading.apply(risk::command::position_moved{.account = "main",
                                              .instrument = instrument,
                                              .cause = risk::position_cause::expiry,
                                              .id = "expiry",
                                              .at_ms = at_ms + 1,
                                              .pools = {"alpha", "bravo"}});
  const std::multiset<std::string> causes{"fill", "fill",  "fill",  "fill",   "fee",    "liquidation", "deleveraging",
                                          "set",  "moved", "moved", "expiry", "expiry", "expiry"};
  CHECK(node.causes() == causes);
  CHECK(node.list(row_kind::fills).fills.size() == 4);
  std::filesystem::remove_all(node.folder.root() + "/history");
  CHECK(node.causes() == causes);
  CHECK(node.list(row_kind::changes).gaps.empty());
  CHECK(
      node.recorder.value().read({.kind = row_kind::changes, .from_ms = at_ms + 1}, node.now).value().changes.size() ==
      3);
}

TEST_CASE("only the latest transfers are remembered, also by a checkpoint, and the others are a gap") {
  const trading_ledger trading;
  for (std::int64_t at_ms = 1; at_ms <= static_cast<std::int64_t>(orders::transfers_kept) + 1; ++at_ms)
    orders::add_transfer(*trading.records, {.at_ms = at_ms, .cause = "set"});
  const trading_ledger recalled;
  orders::restore_transfers(*recalled.records, orders::saved_transfers(*trading.records));
  const auto kept = orders::transfers_after(*recalled.records, 0, 2 * orders::transfers_kept);
  CHECK(kept.size() == orders::transfers_kept);
  CHECK(kept.front().number == 2);
  history::batch rows;
  CHECK(history::collector{"pools"}.collect(recalled.view(), {}, 0, rows).has_more);
  CHECK(rows.gaps.size() == 2);
}

TEST_CASE("a reader that stays open is named, costs no row, and the log is emptied when it has gone") {
  trading_ledger trading;
  recording_node node{trading};
  node.run_for(1s);
  const auto path = node.folder.root() + "/history/history.sqlite";
  auto reader = control::sqlite_file::open(path, 1U << 30U, nullptr, control::sqlite_mode::shared).value();
  REQUIRE(reader.run("begin; select * from fills"));
  while (node.open_reader.empty() && trading.traded < 1'000) {
    trading.trade(1);
    node.run_for(250ms);
  }
  CHECK(node.open_reader.find("a reader keeps") != std::string::npos);
  CHECK(node.trouble.empty());
  REQUIRE(reader.run("commit"));
  node.run_for(1s);
  CHECK(node.open_reader.empty());
  CHECK(std::filesystem::file_size(path + "-wal") < 100'000);
  CHECK(std::ssize(node.list(row_kind::fills).fills) == trading.traded);
}

TEST_CASE("the history leaves the last of the disk to the journal, tries ever more rarely, and catches up") {
  trading_ledger trading;
  recording_node node{trading};
  trading.trade(1);
  node.run_for(1s);
  node.free_bytes = history::recorder::disk_reserve_bytes - 1;
  trading.trade(2);
  node.run_for(10min);
  CHECK(node.write_attempts < 40);
  CHECK(node.trouble.find("MiB free") != std::string::npos);
  const auto page = node.list(row_kind::fills);
  CHECK(page.fills.size() == 1);
  CHECK(page.gaps.at(0).reason == gap_reason::pending);
  node.free_bytes = history::recorder::disk_reserve_bytes;
  node.run_for(31s);
  CHECK(node.trouble.empty());
  CHECK(node.list(row_kind::orders).orders.size() == 3);
  CHECK(node.list(row_kind::fills).gaps.empty());
}

TEST_CASE("a damaged file is moved aside, but never over an earlier one") {
  trading_ledger trading;
  trading.trade(3);
  recording_node node{trading};
  const std::string junk(8'192, 'x');
  node.folder.put("/history/history.sqlite", junk);
  node.run_for(2s);
  CHECK(node.trouble.empty());
  CHECK(node.list(row_kind::fills).fills.size() == 3);
  node.restart();
  node.folder.put("/history/history.sqlite", junk + junk);
  node.run_for(2s);
  CHECK(node.recorder.value().read({}, node.now).fault().find("remove") != std::string::npos);
  CHECK(std::filesystem::file_size(node.folder.root() + "/history.damaged/history.sqlite") == junk.size());
}

TEST_CASE("a file that is replaced or removed under a running node is brought up to date") {
  trading_ledger trading;
  trading.trade(3);
  recording_node node{trading};
  node.run_for(1s);
  node.restart();
  const auto folder = node.folder.root() + "/history";
  std::filesystem::copy(folder, folder + ".kept");
  trading.trade(4);
  node.run_for(1s);
  node.restart();
  node.run_for(1s);
  std::filesystem::remove(folder + "/history.sqlite");
  std::filesystem::copy(folder + ".kept/history.sqlite", folder);
  trading.trade(2);
  node.run_for(2s);
  CHECK(node.list(row_kind::fills).fills.size() == 9);
  CHECK(node.list(row_kind::orders).orders.size() == 9);
  std::filesystem::remove_all(folder);
  node.run_for(2s);
  CHECK(node.list(row_kind::orders).orders.size() == 9);
}

TEST_CASE("a file of a newer format is left alone") {
  const trading_ledger trading;
  recording_node node{trading};
  node.run_for(1s);
  node.restart();
  const auto path = node.folder.root() + "/history/history.sqlite";
  REQUIRE(control::sqlite_file::open(path, 1U << 30U).value().run("pragma user_version = 3"));
  node.run_for(2s);
  CHECK(node.trouble.find("has format 3") != std::string::npos);
  CHECK_FALSE(std::filesystem::exists(node.folder.root() + "/history.damaged"));
}

TEST_CASE("a shorter retention takes effect at once, and keeps whole days") {
  trading_ledger trading;
  trading.trade(100); // 71 of them before midnight
  recording_node node{trading};
  node.now = node.now + 48h;
  const auto first_day_ms = test::history_noon_ms / history::day_ms * history::day_ms;
  node.recorder.value().expire_before(first_day_ms);
  node.run_for(2min);
  CHECK(node.list(row_kind::fills).fills.size() == 100);
  node.recorder.value().expire_before(first_day_ms + history::day_ms);
  CHECK(node.list(row_kind::fills).fills.size() == 29);
  CHECK(node.list(row_kind::orders).gaps.at(0).reason == gap_reason::expired);
  CHECK(node.causes().count("carried") == 1);
}

TEST_CASE("on a disk that is nearly full, not even a deletion is written") {
  trading_ledger trading;
  trading.trade(3);
  recording_node node{trading};
  node.run_for(1s);
  node.free_bytes = history::disk_floor_bytes - 1;
  node.recorder.value().expire_before(test::history_noon_ms + history::day_ms);
  CHECK(node.list(row_kind::fills).fills.size() == 3);
  node.free_bytes = history::disk_floor_bytes;
  node.run_for(31s);
  CHECK(node.list(row_kind::fills).fills.empty());
}

TEST_CASE("only a bounded number of queries wait, and a stop answers them") {
  struct still_clock final : base::clock_source {
    [[nodiscard]] base::moment now() const override { return {}; }
  };

  const still_clock clock;
  history::service service{clock, [](const history::recorder&) { return std::int64_t{0}; }};
  std::size_t failed = 0;
  const auto count_failure = [&failed](const history::page_result& page) { failed += page ? 0U : 1U; };
  for (std::size_t asked = 0; asked < history::service::queries_of_key_max; ++asked)
    CHECK(service.read({}, count_failure, "greedy"));
  CHECK_FALSE(service.read({}, count_failure, "greedy"));
  for (auto asked = history::service::queries_of_key_max; asked < history::service::queries_max; ++asked)
    CHECK(service.read({}, count_failure, std::to_string(asked)));
  CHECK_FALSE(service.read({}, count_failure));
  service.stop();
  CHECK(failed == history::service::queries_max);
  CHECK_FALSE(service.read({}, count_failure));
}
