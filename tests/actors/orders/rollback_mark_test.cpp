// A node's own journal beside its counter, over several starts.
#include "actors/orders/kept_ledger.hpp"
#include "actors/orders/open_records.hpp"
#include "actors/orders/rollback.hpp"
#include "actors/orders/rollback_mark.hpp"
#include "chaos/world/virtual_folder.hpp"
#include "runtime/store/sync_counter.hpp"
#include "tests/actors/orders/ledger_desk.hpp"

#include <doctest/doctest.h>

namespace cafnode::test {

namespace {

using record_list = std::vector<std::string>;

/// Syncs each record at once, and raises its counter for it.
class counted_journal final : public store::journal {
public:
  counted_journal(record_list& records, std::shared_ptr<store::sync_counter> counter)
      : records_{records}, counter_{std::move(counter)} {}

  std::uint64_t append(std::string_view record) override {
    records_.emplace_back(record);
    if (counter_)
      CHECK_FALSE(counter_->raise(synced()));
    return synced();
  }

  [[nodiscard]] std::uint64_t synced() const noexcept override { return records_.size(); }

  void when_synced(std::uint64_t, std::function<void()> reached) override { reached(); }

  [[nodiscard]] std::string trouble() const override { return {}; }

private:
  record_list& records_;
  std::shared_ptr<store::sync_counter> counter_;
};

struct counted_host {
  enum class with { counter, no_counter, old_release };

  /// Starts the node, which then places an order. Gives that order's number.
  std::uint64_t run(with how = with::counter) {
    told.clear();
    now_ms += 1000;
    const auto counter = how != with::counter
                             ? nullptr
                             : store::sync_counter::open(std::make_unique<chaos::virtual_folder>(outside),
                                                         static_cast<std::uint64_t>(now_ms))
                                   .value();
    const auto open = [&](store::digest& start,
                          const store::digest_maker&) -> store::result<std::unique_ptr<store::journal>> {
      for (const auto& each : state)
        start.apply(0, each);
      return std::unique_ptr<store::journal>{std::make_unique<counted_journal>(state, counter)};
    };
    const auto check = how == with::old_release ? std::nullopt : std::optional{counter_check{counter.get(), now_ms}};
    records = open_records(
                  open, {}, [this](std::string_view text) { told += text; }, check)
                  .value();
    const auto book = records->open("alpha", {"alpha", "desk", 64, "._-", now_ms});
    return book->apply(command::place{{}, ledger_desk::terms(), now_ms + 1, fence_ms}).intent;
  }

  record_list state;
  chaos::virtual_disk outside;
  std::int64_t now_ms = birth_ms;
  std::shared_ptr<order_records> records;
  std::string told;
};

} // namespace

SCENARIO("a state is the latest at an ordinary restart, and at its first start with a counter") {
  counted_host host;
  host.run(counted_host::with::old_release);
  for (int start = 0; start < 3; ++start) {
    host.run();
    CHECK(host.told.empty());
    CHECK(rolled_back_ms(*host.records) == 0);
    CHECK(unconfirmed_ms(*host.records) == 0);
  }
}

SCENARIO("a state that is one record behind its counter is a copy, and the next start remembers that") {
  counted_host host;
  host.run();
  host.state.pop_back();
  CHECK(host.run() > numbers_after_rollback);
  CHECK(host.told.find("put back from a copy") != std::string::npos);
  const auto until_ms = host.now_ms;
  host.run();
  CHECK(host.told.empty());
  CHECK(rolled_back_ms(*host.records) == until_ms);
  CHECK(host.records->fill_numbers().second > numbers_after_rollback);
  CHECK(take_rollback_news(*host.records, "alpha"));
  CHECK_FALSE(take_rollback_news(*host.records, "alpha"));
}

SCENARIO("a copy that is noticed under a clock that is days ahead does not outdate later orders") {
  counted_host host;
  host.run();
  host.state.pop_back();
  host.run();
  const auto noticed_ms = rolled_back_ms(*host.records);
  limit_rollback_mark(*host.records, noticed_ms - 1'000);
  CHECK(rolled_back_ms(*host.records) == noticed_ms);
  limit_rollback_mark(*host.records, noticed_ms - 100'000);
  CHECK(rolled_back_ms(*host.records) == noticed_ms - 100'000);
}

SCENARIO("a second copy is known although it is longer than the state that the first one began") {
  counted_host host;
  host.run();
  const auto shorter = host.state;
  for (int start = 0; start < 5; ++start)
    host.run();
  const auto longer = std::exchange(host.state, shorter);
  const auto after_first = host.run();
  REQUIRE(host.state.size() < longer.size());
  host.state = longer;
  CHECK(host.run() > after_first + numbers_after_rollback / 2);
  CHECK(host.told.find("put back from a copy") != std::string::npos);
}

SCENARIO("without its counter a state is not confirmed, and only the orders from before are in question") {
  counted_host host;
  host.run();
  auto how = counted_host::with::counter;
  GIVEN("a counter that was removed") {
    host.outside.replace_all({});
  }
  GIVEN("a counter that was damaged") {
    host.outside.replace_all({{"counter", std::string(600, 'x')}});
  }
  GIVEN("a counter that cannot be opened") {
    how = counted_host::with::no_counter;
  }
  GIVEN("a counter that has missed a run") {
    host.run(counted_host::with::no_counter);
  }
  const auto placed_ms = host.now_ms + 1;
  CHECK(host.run(how) < numbers_after_rollback);
  CHECK(host.told.starts_with("no counter confirms"));
  CHECK(unconfirmed_ms(*host.records) == placed_ms);
  CHECK(rolled_back_ms(*host.records) == 0);
}

SCENARIO("a new state beside an old counter raises no alarm, and the state that it replaced is a copy") {
  counted_host host;
  host.run();
  const auto before = std::exchange(host.state, {});
  host.run();
  CHECK(host.told.empty());
  host.state = before;
  host.run();
  CHECK(rolled_back_ms(*host.records) != 0);
}

SCENARIO("a fill of an order that the ledger lacks counts for the key that it comes with") {
  ledger_desk first;
  command::place wanted{keyed_id("a", "maker"), ledger_desk::terms(), 0, fence_ms};
  wanted.origin.key = "maker";
  wanted.origin.is_in_label = true;
  const auto label = first.book.apply(wanted).label;
  first.lose(label);
  const auto again = first.book.apply(command::place_again{1, 0, fence_ms}).label;
  CHECK(first.book.labels().is_of_key(label, "maker"));
  CHECK(first.book.labels().is_of_key(again, "maker"));

  ledger_desk restored;
  command::traded traded;
  traded.fill.trade_id = traded.fill.order_id = "1";
  traded.fill.label = again;
  traded.fill.instrument = "BTC-PERPETUAL";
  traded.fill.amount = whole(4);
  traded.key = "maker";
  std::string bytes;
  command::append_to(bytes, traded);
  command::any stored;
  REQUIRE(command::read_from(bytes, stored));
  restored.book.apply(stored);
  CHECK(restored.book.exposure_of("maker", "BTC-PERPETUAL").position == whole(4));
  CHECK(restored.at(again).id == "found-1@maker");
}

} // namespace cafnode::test
