#include "actors/orders/account_positions.hpp"
#include "actors/orders/kept_ledger.hpp"
#include "actors/orders/open_records.hpp"
#include "actors/orders/written.hpp"
#include "runtime/base/level.hpp"
#include "tests/actors/orders/ledger_desk.hpp"

#include <doctest/doctest.h>

#include <vector>

using namespace cafnode;
using namespace cafnode::test;
using venues::order_state;

namespace {

/// Keeps records in memory.
class notebook final : public store::journal {
public:
  std::uint64_t append(std::string_view record) override {
    records.emplace_back(record);
    return records.size();
  }

  [[nodiscard]] std::uint64_t synced() const noexcept override { return records.size(); }

  void when_synced(std::uint64_t, std::function<void()> reached) override { reached(); }

  [[nodiscard]] std::string trouble() const override { return {}; }

  std::vector<std::string> records;
};

const ledger_traits alpha{"alpha", "desk", 64, "._-", 1000};

std::string place(kept_ledger& book, std::string id = {}) {
  return book.apply(command::place{std::move(id), ledger_desk::terms(), 0, fence_ms}).label;
}

void trade(kept_ledger& book, const std::string& label, const std::string& trade_id) {
  venues::fill_report fill;
  fill.trade_id = trade_id;
  fill.order_id = "1";
  fill.label = label;
  fill.amount = whole(1);
  book.apply(command::traded{fill});
}

/// The exchange is asked for the positions of the account, and lists one.
void compare(account_positions& account, std::int64_t size, int minute) {
  const auto at = base::time_point{} + minute * 2 * account_positions::every;
  CHECK_FALSE(account.next(&account, at));
  REQUIRE(account.next(&account, at + account_positions::pause));
  account.listed(&account, {{{"BTC-PERPETUAL", whole(size)}}, minute * 60'000, [](std::string_view) { return true; }},
                 at + account_positions::pause);
}

/// What a process finds that starts after this journal was written.
std::unique_ptr<ledger_archive> read_again(const std::vector<std::string>& records) {
  auto found = std::make_unique<ledger_archive>();
  for (std::size_t i = 0; i < records.size(); ++i)
    found->apply(i + 1, records[i]);
  CHECK(found->set_aside() == 0);
  return found;
}

/// Likewise, from a snapshot alone.
std::unique_ptr<ledger_archive> read_snapshot(const ledger_archive& of) {
  auto found = std::make_unique<ledger_archive>();
  of.write([&](std::string_view item) {
    REQUIRE(item.size() < std::size_t{1} << 20U);
    found->recall(item);
  });
  CHECK(found->set_aside() == 0);
  return found;
}

} // namespace

SCENARIO("after a crash each intent is known by name, its fills are told no second time, and no label is used twice") {
  const auto journal = std::make_shared<notebook>();
  const auto before = std::make_shared<order_records>(std::make_unique<ledger_archive>(), journal);
  const auto book = before->open("deribit/alpha", alpha);
  const auto label = place(*book, "hedge-7");
  trade(*book, label, "t1");
  trade(*book, label, "t2");
  trade(*book, label, "t1");
  CHECK(before->fill_numbers() == std::pair<std::uint64_t, std::uint64_t>{1, 2});
  for (const bool from_snapshot : {false, true}) {
    CAPTURE(from_snapshot);
    auto found = read_again(journal->records);
    const auto after = std::make_shared<order_records>(from_snapshot ? read_snapshot(*found) : std::move(found),
                                                       std::make_shared<notebook>());
    CHECK(after->left_behind() == std::map<std::string, std::size_t>{{"deribit/alpha", 1}});
    const auto again = after->open("deribit/alpha", alpha);
    CHECK(after->left_behind().empty());
    REQUIRE(again->find("hedge-7"));
    CHECK(again->find("hedge-7")->filled == whole(2));
    CHECK(again->book().doubt_count() == 1);
    trade(*again, label, "t2");
    CHECK(after->fills_after(2, 10).empty());
    const auto told = after->fills_after(1, 10);
    REQUIRE(told.size() == 1);
    CHECK(told.front().what.trade_id == "t2");
    CHECK(told.front().id == "hedge-7");
    CHECK(told.front().label == label);
    CHECK(place(*again) > label);
    CHECK(after->open("deribit/alpha", alpha) == again);
  }
}

SCENARIO("orders that no connection takes over are in sight all the same, and are its own when it is there again") {
  const auto journal = std::make_shared<notebook>();
  place(*std::make_shared<order_records>(std::make_unique<ledger_archive>(), journal)->open("deribit/alpha", alpha),
        "hedge-7");
  const auto after = std::make_shared<order_records>(read_again(journal->records), journal);
  CHECK(after->opened().empty());
  after->open_left_behind(2000);
  REQUIRE(after->opened().size() == 1);
  CHECK(after->opened()[0]->live_count() == 1);
  CHECK(is_in_doubt(*after->opened()[0]->find("hedge-7")));
  CHECK(after->open("deribit/alpha", alpha) == after->opened()[0]);
}

SCENARIO("an intent of ten thousand fills fits into a snapshot") {
  const auto journal = std::make_shared<notebook>();
  const auto records = std::make_shared<order_records>(std::make_unique<ledger_archive>(), journal);
  const auto book = records->open("deribit/alpha", alpha);
  const auto label = place(*book);
  for (int i = 0; i < 20'000; ++i)
    trade(*book, label, "a trade with a long name, as some have " + std::to_string(i));
  const auto found = read_snapshot(*read_again(journal->records));
  CHECK(found->ledgers().at("deribit/alpha").book.live().begin()->second.fills.size() == 20'000);
}

SCENARIO("a reader of fills that was away goes on where it was, and learns what it has missed") {
  fill_feed fills{3};
  for (int i = 1; i <= 5; ++i)
    CHECK(fills.add({}) == static_cast<std::uint64_t>(i));
  CHECK(fills.first() == 3);
  CHECK(fills.after(0, 10).front().number == 3);
  CHECK(fills.after(4, 10).size() == 1);
  CHECK(fills.after(5, 10).empty());
  CHECK(fills.after(99, 10).empty());
  CHECK(fills.after(0, 2).size() == 2);
}

SCENARIO("records end with the last who has a ledger of theirs, and their journal with them") {
  const auto journal = std::make_shared<notebook>();
  auto records = std::make_shared<order_records>(std::make_unique<ledger_archive>(), journal);
  auto book = records->open("deribit/alpha", alpha);
  records.reset();
  place(*book);
  CHECK(journal.use_count() == 2);
  book.reset();
  CHECK(journal.use_count() == 1);
}

SCENARIO("fills that may not have been told before a crash are told again, by the numbers that they had") {
  const auto journal = std::make_shared<notebook>();
  const auto before = std::make_shared<order_records>(std::make_unique<ledger_archive>(), journal);
  const auto book = before->open("deribit/alpha", alpha);
  const auto label = place(*book);
  trade(*book, label, "t1");
  book->told(1);
  trade(*book, label, "t2");
  for (const bool from_snapshot : {false, true}) {
    CAPTURE(from_snapshot);
    auto found = read_again(journal->records);
    const auto after = std::make_shared<order_records>(from_snapshot ? read_snapshot(*found) : std::move(found));
    const auto again = after->open("deribit/alpha", alpha);
    const auto untold = again->take_untold();
    REQUIRE(untold.size() == 1);
    CHECK(untold.front().number == 2);
    CHECK(untold.front().what.trade_id == "t2");
    CHECK(again->take_untold().empty());
  }
}

SCENARIO("whoever goes on with an old copy of the records gives no label that was given since") {
  const auto journal = std::make_shared<notebook>();
  const auto first = std::make_shared<order_records>(std::make_unique<ledger_archive>(), journal);
  first->open("deribit/alpha", alpha);
  auto later = alpha;
  const auto copy = journal->records;
  const auto label_after = [&](std::int64_t seconds) {
    later.birth_ms = alpha.birth_ms + seconds * 1000;
    const auto records = std::make_shared<order_records>(read_again(copy));
    return place(*records->open("deribit/alpha", later));
  };
  const auto before = label_after(3'600);
  CHECK(before != label_after(7'200));
}

SCENARIO("a note stands until another one of its name, over restarts and in snapshots") {
  const auto journal = std::make_shared<notebook>();
  const auto first = std::make_shared<order_records>(std::make_unique<ledger_archive>(), journal);
  first->write_note("spent a", "1");
  first->write_note("spent b", "2");
  first->write_note("spent a", "3");
  CHECK(first->note("spent a") == "3");
  for (const bool from_snapshot : {false, true}) {
    CAPTURE(from_snapshot);
    auto found = read_again(journal->records);
    const order_records after{from_snapshot ? read_snapshot(*found) : std::move(found)};
    CHECK(after.note("spent a") == "3");
    CHECK(after.note("spent b") == "2");
    CHECK(after.note("spent c").empty());
  }
}

SCENARIO("a note that is longer than a record changes as a whole, wherever a crash or a snapshot comes") {
  const auto journal = std::make_shared<notebook>();
  order_records first{std::make_unique<ledger_archive>(), journal};
  const std::vector<std::string> texts{"", std::string(2'500'000, 'a'), std::string(1'500'000, 'b'), "short"};
  std::vector<std::size_t> complete_at{0}; // for each text, the number of records
  for (const auto& text : std::span{texts}.subspan(1)) {
    first.write_note("rules", text);
    complete_at.push_back(journal->records.size());
  }
  for (const auto& record : journal->records)
    CHECK(record.size() < 1U << 20U);
  for (std::size_t count = 0; count <= journal->records.size(); ++count) {
    CAPTURE(count);
    auto found =
        read_snapshot(*read_again({journal->records.begin(), journal->records.begin() + std::ptrdiff_t(count)}));
    const auto latest = std::ranges::upper_bound(complete_at, count) - complete_at.begin() - 1;
    CHECK((found->notes()["rules"] == texts.at(static_cast<std::size_t>(latest))));
    for (auto next = count; next < complete_at.at(2); ++next)
      found->apply(next + 1, journal->records[next]);
    CHECK((count > complete_at.at(2) || found->notes()["rules"] == texts[2]));
  }
}

SCENARIO("an order of a connection that is gone is in no other ledger, too, and none of its fills is told twice") {
  const auto records = std::make_shared<order_records>(std::make_unique<ledger_archive>());
  const auto gone = records->open("deribit/alpha#1", alpha);
  const auto label = place(*gone, "hedge-7");
  const auto next = records->open("deribit/alpha#2", {"alpha", "desk", 64, "._-", 2000}); // its account has a new key
  CHECK_FALSE(next->apply(command::reported{ledger_desk::report(label, order_state::open), 0}).changed);
  trade(*next, label, "t1");
  CHECK(next->live_count() == 0);
  CHECK(records->fills_after(0, 10).empty());
  trade(*gone, label, "t1");
  CHECK(records->fills_after(0, 10).size() == 1);
  WHEN("its own ledger has it as over, and it lives") {
    gone->apply(command::reported{ledger_desk::report(label, order_state::cancelled, 1), 0});
    REQUIRE_FALSE(may_live(*gone->find(label)));
    CHECK(next->apply(command::reported{ledger_desk::report(label, order_state::open), 0}).alarm == alarm_kind::stray);
  }
}

SCENARIO("positions are not compared while nobody hears of the fills of a connection that is gone") {
  const auto journal = std::make_shared<notebook>();
  {
    const auto before = std::make_shared<order_records>(std::make_unique<ledger_archive>(), journal);
    const auto book = before->open("deribit/alpha", alpha);
    before->account("deribit/main").join(*book);
    place(*book, "hedge-7");
  }
  const auto after = std::make_shared<order_records>(read_again(journal->records), journal);
  auto& account = after->account("deribit/main");
  const auto bravo = after->open("deribit/bravo", {"bravo", "desk", 64, "._-", 1000});
  account.join(*bravo);
  after->open_left_behind(2000);
  for (int minute = 1; minute <= 3; ++minute) // what it has traded meanwhile is not by others
    compare(account, 10, minute);
  REQUIRE(account.rows().size() == 1);
  CHECK(account.rows()[0].compared_ms == 0);
}

SCENARIO("a comparison that finds no room is begun again after a back-off, which an answer ends") {
  using namespace std::chrono_literals;
  const auto records = std::make_shared<order_records>(std::make_unique<ledger_archive>());
  auto& account = records->account("deribit/main");
  base::time_point now{};
  const auto wait_for_question = [&] {
    const auto began = now;
    while (!account.next(&account, now))
      now += 1s;
    return now - began - account_positions::pause;
  };
  wait_for_question();
  for (const auto back_off : {3s, 6s, 12s, 24s, 48s, 60s, 60s}) {
    account.put_off(&account, now);
    CHECK(wait_for_question() == back_off);
  }
  account.listed(&account, {{}, 60'000, [](std::string_view) { return true; }}, now);
  wait_for_question();
  account.put_off(&account, now);
  CHECK(wait_for_question() == 3s);
}

SCENARIO("positions that cannot be compared now are not said to agree when they do not") {
  const auto records = std::make_shared<order_records>(std::make_unique<ledger_archive>());
  auto& account = records->account("deribit/main");
  const auto book = records->open("deribit/alpha", alpha);
  account.join(*book);
  compare(account, 10, 1);
  CHECK(account.rows().at(0).agree_since_ms == 60'000);
  place(*book);
  book->apply(command::lost{});
  compare(account, 10, 2);
  CHECK(account.rows().at(0).agree_since_ms == 60'000);
  compare(account, 15, 3);
  CHECK(account.rows().at(0).agree_since_ms == 0);
}

namespace {

/// Opens a journal that has these records, as a node does. `alarms` gets what its operator is told.
store::result<std::shared_ptr<order_records>> start_with(const std::vector<std::string>& records,
                                                         std::vector<std::string>& alarms) {
  const auto open = [&records](store::digest& start,
                               const store::digest_maker&) -> store::result<std::unique_ptr<store::journal>> {
    for (const auto& each : records)
      start.apply(0, each);
    return std::unique_ptr<store::journal>{std::make_unique<notebook>()};
  };
  return open_records(open, {}, [&alarms](std::string_view text) { alarms.emplace_back(text); });
}

} // namespace

SCENARIO("a record that cannot be applied is set aside with an alarm, and the other orders can be cancelled") {
  const auto journal = std::make_shared<notebook>();
  const auto book = std::make_shared<order_records>(std::make_unique<ledger_archive>(), journal)->open("a", alpha);
  place(*book, "first");
  const auto label = place(*book, "second");
  auto records = journal->records;
  std::string bad;
  GIVEN("an order that is cut short") {
    records.at(1).pop_back();
    bad = records.at(1);
  }
  GIVEN("an order after a start so late that its number fits into no label") {
    records.push_back(ledger_archive::record("a", command::started{std::numeric_limits<std::int64_t>::max()}));
    bad = records.emplace_back(ledger_archive::record("a", command::place{"third", ledger_desk::terms()}));
  }
  GIVEN("a ledger whose labels are too short") {
    bad = records.emplace_back(ledger_archive::opening("b", {"bravo", "desk", 8, "", 1000}));
  }
  GIVEN("a ledger from before 1970") {
    bad = records.emplace_back(ledger_archive::opening("b", {"bravo", "desk", 64, "", -1}));
  }
  std::vector<std::string> alarms;
  const auto opened = start_with(records, alarms);
  REQUIRE(opened);
  REQUIRE(alarms.size() == 1);
  CHECK(alarms[0].starts_with("records of orders were set aside: 1;"));
  CHECK(opened.value()->note("set aside 1") == bad);
  const auto again = opened.value()->open("a", alpha);
  const auto second = again->find("second").value();
  CHECK(second.latest().report.label == label);
  CHECK(again->apply(command::unwanted{second.number, {}}).changed);
}

SCENARIO("only so many records are kept when they are set aside") {
  ledger_archive found;
  for (std::size_t each = 0; each < ledger_archive::set_aside_kept + 5; ++each)
    found.apply(each, "?");
  CHECK(found.set_aside() == ledger_archive::set_aside_kept + 5);
  CHECK(read_snapshot(found)->notes().size() == ledger_archive::set_aside_kept);
}

SCENARIO("a journal of a later level is known by its note") {
  ledger_archive archive;
  archive.apply(1, ledger_archive::note(ledger_archive::level_note, std::to_string(base::level)));
  CHECK_FALSE(archive.is_of_later_release());
  archive.apply(2, ledger_archive::note(ledger_archive::level_note, std::to_string(base::level + 1)));
  CHECK(archive.is_of_later_release());
}

SCENARIO("a cancel from outside the gate marks its order at once, with one record that outlives a crash") {
  const auto journal = std::make_shared<notebook>();
  const auto records = std::make_shared<order_records>(std::make_unique<ledger_archive>(), journal);
  const auto ledger = records->open("deribit/alpha", alpha);
  const auto number = ledger->book().number_of(place(*ledger));
  const auto written = journal->records.size();
  int durable = 0;
  for (int repetition = 0; repetition < 2; ++repetition)
    CHECK(ledger->cancel(number, "halted: by a test", [&durable] { ++durable; }));
  CHECK(durable == 2);
  CHECK(ledger->book().unwanted().contains(number));
  CHECK(journal->records.size() == written + 1);
  CHECK_FALSE(ledger->cancel(number + 1));
  const auto after = std::make_shared<order_records>(read_again(journal->records));
  CHECK(after->open("deribit/alpha", alpha)->book().unwanted().contains(number));
}
