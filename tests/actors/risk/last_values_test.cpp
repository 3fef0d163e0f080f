// A loss has a figure when prices stop, days end and instruments expire.
#include "actors/orders/written.hpp"
#include "actors/risk/account_board.hpp"
#include "actors/risk/due_bookings.hpp"
#include "actors/risk/funding_shares.hpp"
#include "actors/risk/loss_watch.hpp"
#include "actors/risk/rule_fields.hpp"
#include "tests/actors/risk/holdings_rig.hpp"

#include <random>

namespace cafnode::risk {

namespace {

using namespace std::chrono_literals;

struct booking_rig : holdings_rig {
  [[nodiscard]] due_bookings due() {
    const rate_table rates{held.tables};
    const auto deliveries = [this](const std::string&, const std::string&) { return delivered; };
    return find_due_bookings(held, pool(), {heard(), &rates, deliveries}, now_ms);
  }

  /// Books until nothing is due, as a node does within a few seconds.
  void keep_books() {
    for (int round = 0; round < 4; ++round) {
      const auto found = due();
      for (const auto& each : found.changes)
        book_command(pool().profits, pool().sizes, each);
      book_command(pool().profits, pool().sizes, command::book_values{"p", found.values});
    }
    const auto left = due();
    REQUIRE((left.values.empty() && left.changes.empty()));
  }

  void limit_loss(const std::string& currency) {
    auto rules = *held.rules;
    accept(rules, command::set_limits{.scope = "pool:p", .loss = loss_limit{dec("1"), currency}});
    held.rules = std::make_shared<rule_book>(rules);
  }

  /// The exchange forgets LINEAR, and the ledgers drop its positions.
  void expire() {
    pool().listed.erase("LINEAR");
    pool().ended.insert("LINEAR");
    prices.erase("LINEAR");
    for (auto& [holder, size] : pool().sizes)
      size = {};
  }

  std::optional<dated_price> delivered;
};

} // namespace

TEST_CASE_FIXTURE(booking_rig, "a position without a fresh price counts at its last one, and hides no other loss") {
  prices = {{"LINEAR", "100"}, {"SWAP", "100"}};
  trade("LINEAR", "10", "100");
  trade("SWAP", "100", "104");
  keep_books();
  CHECK(loss("USDT").gap.lacks.empty());
  prices = {{"LINEAR", "90"}};
  CHECK((loss("USDT").loss == dec("104") && loss("USDT").doubt == dec("100")));
  CHECK(loss("USDT").gap.lacks == "a fresh mark price of SWAP at x");
  CHECK(loss("USDT").gap.positions == std::set<position_place>{{"p", "SWAP"}});
  CHECK_FALSE(loss("USDT").gap.is_whole_scope);
  CHECK_FALSE(view().pools.at(0).positions.at(1).mark_price);
  old_prices["SWAP"] = {dec("80"), now_ms + 5'000};
  CHECK(view().profit.day == dec("-124"));
  keep_books();
  old_prices.clear(); // the node has restarted
  CHECK(loss("USDT").loss == dec("124"));
}

TEST_CASE_FIXTURE(booking_rig, "what has never had a value is named, and the rest of the loss still counts") {
  prices["LINEAR"] = "90";
  trade("LINEAR", "10", "100", "a", "1", "POINTS");
  CHECK((loss("USDT").loss == dec("100") && loss("USDT").doubt == dec("0")));
  CHECK(loss("USDT").gap.lacks == "a rate from POINTS to USDT");
  CHECK(loss("USDT").gap.is_whole_scope);
  keep_books();
  now_ms += day_ms;
  CHECK(loss("USDT").gap.lacks.empty());
}

TEST_CASE_FIXTURE(booking_rig, "a pegged coin without a market is worth a dollar") {
  prices = {{"LINEAR", "100"}};
  trade("LINEAR", "1", "100", "a", "30", "BNFCR");
  CHECK(loss("USD").loss == dec("30"));
  CHECK(loss("USD").gap.lacks.empty());
  CHECK(rate_table{held.tables}.convert(dec("50"), "BNFCR", "BTC", "x", marks()) == dec("0.5"));
}

TEST_CASE_FIXTURE(booking_rig, "the rate that a limit needs is stored") {
  prices = {{"INVERSE", "50000"}};
  limit_loss("USD");
  trade("INVERSE", "1000", "100000");
  trade("INVERSE", "-1000", "50000");
  keep_books();
  prices.clear();
  CHECK(loss("USD").loss == dec("500"));
  CHECK(loss("USD").gap.lacks == "a fresh rate from BTC to USD");
}

TEST_CASE_FIXTURE(booking_rig, "zero is the price of an option, and of no future") {
  bool is_option = false;
  SUBCASE("a future") {}
  SUBCASE("an option") {
    is_option = true;
    pool().listed["LINEAR"].kind = "option";
  }
  prices["LINEAR"] = "5";
  trade("LINEAR", "2", "5");
  keep_books();
  prices["LINEAR"] = "0";
  CHECK(loss("USDT").loss == dec(is_option ? "10" : "0"));
  CHECK(loss("USDT").gap.lacks.empty() == is_option);
}

TEST_CASE_FIXTURE(booking_rig, "a day begins at the last price of the day before") {
  prices["LINEAR"] = "100";
  trade("LINEAR", "2", "110");
  keep_books();
  now_ms += day_ms;
  prices["LINEAR"] = "70";
  CHECK(loss("USDT").loss == dec("60"));
  SUBCASE("a price comes first") {
    keep_books();
  }
  SUBCASE("a fill of another key comes first") {
    trade("LINEAR", "1", "70", "b");
  }
  SUBCASE("a liquidation of the night is found") {
    keep_books();
    liquidate("-2", "72", day_ms - 1);
  }
  CHECK(loss("USDT").loss == dec("60"));
  CHECK(view().profit.day == dec("-60"));
}

TEST_CASE_FIXTURE(booking_rig, "the days add up to the total, and the keys to their pool, through outages") {
  std::mt19937 chance{7}; // NOLINT(bugprone-random-generator-seed): each run is to be the same
  const auto near = [](base::numeric left, base::numeric right) {
    return (left - right).magnitude() < dec("0.000001");
  };
  base::numeric days;
  for (int day = 0; day < 40; ++day) {
    for (int step = 0; step < 12; ++step, now_ms += day_ms / 24) {
      const auto price = std::to_string(80 + chance() % 40);
      prices.clear();
      if (chance() % 3 != 0 || step + day == 0)
        prices["LINEAR"] = price;
      if (chance() % 2 == 0 || step + day == 0)
        trade("LINEAR", chance() % 2 == 0 ? "3" : "-2", price, chance() % 2 == 0 ? "a" : "b", "0.5");
      keep_books();
    }
    prices.clear();
    now_ms -= 1;
    const auto seen = view();
    days += seen.profit.day.value();
    REQUIRE(near(days, seen.profit.net.value()));
    REQUIRE(near(view({"a"}).profit.day.value() + view({"b"}).profit.day.value(), seen.profit.day.value()));
    now_ms += day_ms / 2 + 1;
  }
}

TEST_CASE_FIXTURE(booking_rig, "a stored price of last week does not value a new position") {
  prices["LINEAR"] = "100";
  trade("LINEAR", "1", "100");
  keep_books();
  trade("LINEAR", "-1", "100");
  prices.clear();
  now_ms += 7 * day_ms;
  trade("LINEAR", "1", "150");
  CHECK(loss("USDT").loss == dec("0"));
}

TEST_CASE_FIXTURE(booking_rig, "an expired position counts at its last price, and then at its delivery price") {
  pool().listed["LINEAR"].expires_ms = now_ms + 5'000;
  prices["LINEAR"] = "60";
  trade("LINEAR", "2", "100");
  keep_books();
  now_ms += 30'000;
  expire();
  delivered = {dec("1"), now_ms - day_ms / 3}; // a settlement after which the contract went on
  keep_books();
  CHECK(loss("USDT").loss == dec("80"));
  CHECK(loss("USDT").gap.lacks.empty());
  CHECK(due().undelivered.contains("USDT"));
  bool is_read = true;
  SUBCASE("the exchange states it") {
    delivered = {dec("55"), now_ms};
  }
  SUBCASE("it never does") {
    is_read = false;
    now_ms += std::chrono::milliseconds{delivery_wait}.count();
  }
  keep_books();
  CHECK(position().profit.realised == dec(is_read ? "-90" : "-80"));
  CHECK(position().is_exact == is_read);
  CHECK(pool().profits.rows.at({"LINEAR", "a"}).total.size.is_zero());
  CHECK(due().undelivered.empty());
}

TEST_CASE_FIXTURE(booking_rig, "a new contract size changes no profit that was realised") {
  trade("SWAP", "100", "100");
  trade("SWAP", "-100", "60");
  keep_books();
  pool().listed["SWAP"].unit_size = dec("0.1");
  CHECK(loss("USDT").loss == dec("40"));
  keep_books();
  CHECK(loss("USDT").loss == dec("40"));
  trade("SWAP", "10", "60");
  trade("SWAP", "-10", "50");
  CHECK(loss("USDT").loss == dec("50"));
}

TEST_CASE_FIXTURE(booking_rig, "prices are stored once a period, by the pool's first node or else by another") {
  prices["LINEAR"] = "100";
  trade("LINEAR", "1", "100");
  keep_books();
  now_ms += 57'000;
  CHECK(due().values.empty());
  now_ms += 1'000;
  CHECK(due().values.prices.contains("LINEAR"));
  pool().is_here = false;
  CHECK(due().values.empty());
  now_ms += 60'000;
  CHECK(due().values.prices.contains("LINEAR"));
}

TEST_CASE_FIXTURE(booking_rig, "a node that is not the pool's home stores a price that no other has stored") {
  pool().is_here = false;
  trade("LINEAR", "1", "100");
  prices["LINEAR"] = "90";
  CHECK(due().values.prices.contains("LINEAR"));
  keep_books();
  prices.clear();
  old_prices["LINEAR"] = {dec("80"), now_ms + 2'000};
  now_ms += 10'000;
  CHECK(due().values.prices.at("LINEAR").value == dec("80"));
}

TEST_CASE_FIXTURE(booking_rig, "a chain that expires before its prices are stored is booked at its delivery price") {
  for (std::size_t number = 0; number < booked_values_max; ++number) {
    const auto name = std::to_string(number);
    (pool().listed[name] = pool().listed["LINEAR"]).expires_ms = now_ms + 5'000;
    pool().ended.insert(name);
    trade(name, "1", "100", "");
  }
  now_ms += 30'000;
  for (auto& [holder, size] : pool().sizes)
    size = {};
  delivered = {dec("90"), now_ms};
  keep_books();
  for (const auto& [holder, row] : pool().profits.rows)
    CHECK(row.last_price == dec("90"));
}

TEST_CASE_FIXTURE(booking_rig, "stored values have their bounds") {
  for (std::size_t number = 0; number < booked_values_max; ++number) {
    const auto name = std::to_string(number);
    pool().listed[name] = pool().listed["LINEAR"];
    prices[name] = "1";
    trade(name, "1", "1", "");
  }
  const auto first = due().values;
  CHECK(first.contracts.size() + first.prices.size() == booked_values_max);
  keep_books();
  command::book_values more{"p", {.prices = {{"never traded", {dec("1"), now_ms}}}}};
  for (std::size_t number = 0; number <= stored_rates_max; ++number)
    more.values.rates[{std::to_string(number), "USD"}] = {dec("1"), now_ms};
  book_command(pool().profits, pool().sizes, more);
  CHECK(pool().profits.values.prices.size() == booked_values_max);
  CHECK(pool().profits.values.rates.size() == stored_rates_max);
}

TEST_CASE_FIXTURE(booking_rig, "the fee of a liquidation is a fee") {
  prices["LINEAR"] = "100";
  trade("LINEAR", "1", "100");
  for (const auto& each : funding_shares(held, "x/main", {"1", "LINEAR", "USDT", dec("-7"), now_ms + 1, true}, {}))
    book_command(pool().profits, pool().sizes, each);
  CHECK(view().profit.fees == dec("7"));
  CHECK(loss("USDT").loss == dec("7"));
}

TEST_CASE_FIXTURE(booking_rig, "a fee and a funding payment count once each, whichever is listed late") {
  prices["LINEAR"] = "100";
  trade("LINEAR", "1", "100");
  keep_books();
  std::array<venues::funding_payment, 2> paid{
      {{"1", "LINEAR", "USDT", dec("-7"), now_ms + 2, false}, {"2", "LINEAR", "USDT", dec("-7"), now_ms + 1, false}}};
  SUBCASE("the fee") {
    paid[1].is_fee = true;
  }
  SUBCASE("the funding") {
    paid[0].is_fee = true;
  }
  for (int reading = 0; reading < 2; ++reading) {
    for (const auto& payment : paid)
      for (const auto& each : funding_shares(held, "x/main", payment, {}))
        book_command(pool().profits, pool().sizes, each);
    CHECK((view().profit.fees == dec("7") && loss("USDT").loss == dec("14")));
    const auto bytes = orders::record_of(pool().profits);
    pool().profits = {};
    REQUIRE(orders::read_record(bytes, pool().profits));
  }
}

TEST_CASE_FIXTURE(booking_rig, "payments of one kind count once each, also if they are listed late or share a time") {
  prices["LINEAR"] = "100";
  trade("LINEAR", "1", "100");
  keep_books();
  const auto pay = [this](const std::string& id, std::int64_t after_ms) {
    for (const auto& share : funding_shares(held, "x/main", {id, "LINEAR", "USDT", dec("-1"), now_ms + after_ms}, {}))
      book_command(pool().profits, pool().sizes, share);
  };
  for (int reading = 0; reading < 2; ++reading) {
    pay("funding", 2);
    pay("dividend", 2);
    pay("late", 1);
  }
  CHECK(view().profit.funding == dec("-3"));
  for (int reading = 0; reading < 2; ++reading)
    for (int number = 0; number < 100; ++number)
      pay(std::to_string(number), 10 + number);
  CHECK(view().profit.funding == dec("-103"));
  CHECK(pool().profits.payments.size() < 100);
}

TEST_CASE("deliveries are asked for with pauses, and the oldest is forgotten") {
  account_board board;
  const base::time_point start{};
  const auto asks_at = [&](base::duration after) {
    board.want_deliveries("x/main", "BTC", 5, start + after);
    const auto due = board.take_due(start + after);
    return due.size() == 1 && due[0].delivered_in == "BTC" && due[0].since_ms == 5;
  };
  CHECK((asks_at(0s) && !asks_at(9s) && asks_at(account_board::deliveries_every)));
  for (std::size_t number = 0; number <= account_board::deliveries_max; ++number)
    board.add_delivery("x/main", {std::to_string(number), dec("2"), static_cast<std::int64_t>(number)});
  CHECK((!board.delivery_of("x/main", "0") && board.delivery_of("x/main", "1")));
}

TEST_CASE("a limit is reached only by a loss that no missing price can have made good") {
  const base::time_point start{1h};
  loss_watch watch{start, false};
  const auto check = [&](const char* loss, figure doubt, base::duration after) {
    return watch.check({dec(loss), {"a fresh price"}, doubt}, dec("10"), start + after);
  };
  CHECK(watch.check({dec("11")}, dec("10"), start).is_reached);
  CHECK_FALSE(check("10", dec("5"), 14s).gap);
  for (const auto& doubt : {figure{dec("5")}, figure{}}) {
    const auto beyond = check("15", doubt, 14s);
    CHECK((!beyond.is_reached && beyond.gap.value().is_whole_scope && !beyond.raises_alert));
  }
  CHECK(check("16", dec("5"), 14s).is_reached);
  const auto lasting = check("10", dec("5"), loss_watch::missing_max);
  CHECK((lasting.raises_alert && !lasting.gap.value().is_whole_scope));
  CHECK_FALSE(check("10", dec("5"), 16s).raises_alert);
  CHECK_FALSE(watch.check({dec("10")}, dec("10"), start + 17s).gap);
}

TEST_CASE("a restart does not lift what a missing price restricts") {
  const base::time_point start{1h};
  const day_loss blind{dec("1"), {"a fresh price"}};
  CHECK(loss_watch{start, true}.check(blind, dec("10"), start).gap);
  CHECK(loss_watch{start, false}.check(blind, dec("10"), start + loss_watch::first_within).gap);
}

TEST_CASE_FIXTURE(booking_rig, "a leg that has expired unseen is in doubt until its delivery price is read") {
  pool().listed["LINEAR"].expires_ms = now_ms + 30'000;
  prices = {{"LINEAR", "100"}, {"SWAP", "100"}};
  trade("LINEAR", "1", "100");
  trade("SWAP", "-100", "100");
  keep_books();
  now_ms += 60'000;
  expire();
  pool().sizes[{"SWAP", "a"}] = pool().sizes[{"SWAP", ""}] = dec("-100");
  prices["SWAP"] = "130";
  CHECK((loss("USDT").loss == dec("30") && loss("USDT").doubt == dec("100")));
  CHECK(loss("USDT").gap.lacks == "the delivery price of LINEAR at x");
  delivered = {dec("130"), now_ms};
  keep_books();
  CHECK((loss("USDT").loss == dec("0") && loss("USDT").gap.lacks.empty()));
}

TEST_CASE_FIXTURE(booking_rig, "a position without its contract may offset any loss") {
  trade("NEW", "1", "100");
  CHECK_FALSE(loss("USDT").doubt);
  CHECK(loss("USDT").gap.lacks == "the contract of NEW at x");
}

// These bytes are as the first build of level 9 wrote them, and are never written again.
TEST_CASE_FIXTURE(booking_rig, "a profit book of level 9 is read, whole") {
  constexpr std::string_view stored_hex =
      "f7ffff0004c0010107494e564552534500084e051980a0b787e905020b808088fccdbcc323ff887a020200000000051980a0b787e90502"
      "0b808088fccdbcc323ff887a020200000000c0b802808095e789c604010104040000000080b8b5f6ca640107494e564552534580b8b5f6"
      "ca640003540107494e5645525345081706667574757265000100034254430355534403425443000107494e5645525345030e80c0caf384"
      "a30280b8b5f6ca6400010342544303555344030e80c0caf384a30280b8b5f6ca6400";
  std::string bytes;
  for (std::size_t at = 0; at < stored_hex.size(); at += 2)
    bytes += static_cast<char>(std::stoi(std::string{stored_hex.substr(at, 2)}, nullptr, 16));
  pool().listed.clear();
  REQUIRE(orders::read_record(bytes, pool().profits));
  pool().sizes[{"INVERSE", ""}] = dec("1000");
  const auto lost = losses_of(held, {{"pool:p", "USD"}}, rate_table{{}}, heard(), now_ms).at("pool:p");
  CHECK(lost.loss == dec("500"));
  CHECK_FALSE(lost.gap.is_whole_scope);
}

} // namespace cafnode::risk
