#include "actors/venues/data_query.hpp"
#include "actors/venues/registry.hpp"
#include "tests/actors/venues/rest_rig.hpp"

namespace cafnode::test::data_queries {

using namespace rest_rig;

namespace {

const data_dialect& dialect_of(std::string_view venue) {
  return *find_venue(venue)->data;
}

/// Gives the query exactly as many answers as it asks for.
template<class Query>
auto result_of(Query query, const std::vector<std::string>& answers) {
  for (const auto& each : answers) {
    REQUIRE(query.next());
    REQUIRE(query.take(each) == "");
  }
  CHECK(!query.next());
  return query.result();
}

} // namespace

TEST_CASE("stats are in the same words at every venue") {
  const auto stats_of = [](std::string_view venue, const std::vector<std::string>& answers) {
    return result_of(stats_reading{dialect_of(venue), {}, "X"}, answers);
  };
  const instrument_stats same{number("-0.01"), 8, number("5")};
  CHECK(stats_of("bybit", {R"({"list":[{"symbol":"X","fundingRate":"-0.01","nextFundingTime":"8",)"
                           R"("openInterest":"10"}]})"}) == same);
  auto hourly = same;
  hourly.funding_interval_ms = 3'600'000;
  CHECK(stats_of("bybit", {R"({"list":[{"symbol":"X","fundingRate":"-0.01","nextFundingTime":"8",)"
                           R"("fundingIntervalHour":"1","openInterest":"10"}]})"}) == hourly);
  CHECK(stats_of("okx", {R"([{"instId":"X","fundingRate":"-0.01","fundingTime":"8","nextFundingTime":"3600008"}])",
                         R"([{"instId":"X","oi":"5"}])"}) == hourly);
  CHECK(stats_of("binance", {R"({"symbol":"X","lastFundingRate":"-0.01","nextFundingTime":8})",
                             R"({"symbol":"X","openInterest":"5"})"}) == same);
  CHECK(stats_of("deribit", {R"({"instrument_name":"X","mark_iv":55.5,"greeks":{"gamma":2e-5,"rho":0}})"}) ==
        instrument_stats{.mark_iv = number("55.5"), .gamma = number("0.00002"), .rho = numeric{}});
}

TEST_CASE("candles are the latest that were asked for, with their volume in the base currency") {
  const std::map<std::string, std::string> answers{
      {"bybit", R"({"list":[["120000","2","4","1","3","7","0"],["60000","1","1","1","1","1","1"]]})"},
      {"okx", R"([["120000","2","4","1","3","700","7"]])"},
      {"binance", R"([[120000,"2","4","1","3","7"],[180000,"1","1","1","1","1"]])"},
      {"deribit", R"({"ticks":[120000],"open":[2],"high":[4],"low":[1],"close":[3],"volume":[7]})"}};
  const std::vector<candle> same{{120'000, number("2"), number("4"), number("1"), number("3"), number("7")}};
  for (const auto& each : answers)
    CHECK(result_of(candle_reading{dialect_of(each.first), {}, {"X", candle_periods[0], 1, 120'000}, start_ms},
                    {each.second}) == same);
}

TEST_CASE("funding payments come once each, the oldest first, over all pages") {
  const auto page = [](const std::string& time, const std::string& amount, const std::string& cursor) {
    return R"({"nextPageCursor":")" + cursor + R"(","list":[)" +
           object({{"id", time}, {"symbol", "X"}, {"funding", amount}, {"transactionTime", time}}) + "]}";
  };
  funding_reading reading{dialect_of("bybit"), {}, 10, 100};
  CHECK(reading.take(page("30", "-1", "1%3A2")) == "");
  CHECK(has(reading.next().value_or(data_call{}).params, R"("cursor":"1:2")"));
  const auto all = result_of(reading, {page("30", "-1", "b"), page("25", "", "c"), page("20", "2", "d"),
                                       page("9", "3", ""), R"({"list":[]})"});
  REQUIRE(all.payments.size() == 2);
  CHECK((all.payments[0].id == "20/X" && all.payments[1].amount == number("-1") && !all.has_more));
  for (std::size_t pages = 2; pages <= funding_reading::pages_max; ++pages)
    CHECK(reading.take(page("30", "-1", "again")).empty() == (pages < funding_reading::pages_max));
}

TEST_CASE("funding payments have their currency at every venue, and a long time has several pages") {
  const std::string none = R"({"settlements":[]})";
  const std::map<std::string, std::vector<std::string>> answers{
      {"okx", {R"([{"billId":"1","instId":"X","ccy":"ETH","pnl":"-2","ts":"20"}])", "[]"}},
      {"binance", {R"([{"tranId":1,"incomeType":"FUNDING_FEE","symbol":"X","asset":"ETH","income":"-2","time":20}])"}},
      {"deribit", {none, R"({"settlements":[{"instrument_name":"X","funding":-2,"timestamp":20}]})", none, none}}};
  for (const auto& each : answers) {
    const auto page = result_of(funding_reading{dialect_of(each.first), {}, 0, 200'000'000}, each.second);
    CHECK((page.payments.at(0).currency == "ETH" && page.payments.at(0).amount == number("-2")));
    CHECK((page.has_more && page.until_ms == 172'800'000));
  }
}

namespace {

std::string income_row(const std::string& type, const std::string& symbol, std::int64_t time) {
  return object({{"tranId", "1"},
                 {"incomeType", type},
                 {"symbol", symbol},
                 {"asset", "USDT"},
                 {"income", "-2"},
                 {"time", std::to_string(time)}});
}

} // namespace

TEST_CASE("all of Binance's income is read, and a type that is not known is no zero") {
  const funding_reading reading{dialect_of("binance"), {}, 0, 100};
  CHECK_FALSE(has(reading.next().value_or(data_call{}).params, "incomeType"));
  std::string rows = "[" + income_row("TOMORROW", "", 9);
  std::int64_t time = 10;
  for (const auto* type : {"FUNDING_FEE", "SPECIAL_FUNDING_FEE", "INSURANCE_CLEAR", "COMMISSION", "TOMORROW"})
    rows += "," + income_row(type, "X", ++time);
  const auto all = result_of(reading, {rows + "]"}).payments;
  REQUIRE(all.size() == 4);
  CHECK((!all[0].is_fee && !all[1].is_fee && all[2].is_fee && all[3].is_fee));
  CHECK((all[2].unknown_word.empty() && all[3].unknown_word == "TOMORROW"));
}

TEST_CASE("the log is read after the funding, which counts without it") {
  funding_reading reading{dialect_of("okx"), {}, 0, 100};
  REQUIRE(reading.take("[]") == "");
  CHECK_FALSE(has(reading.next().value_or(data_call{}).params, R"("type")"));
  const auto bill = [](const std::string& type) {
    return object({{"billId", "1"}, {"type", type}, {"instId", "X"}, {"balChg", "-2"}, {"ts", "20"}});
  };
  const auto all = result_of(reading, {"[" + bill("2") + "," + bill("10") + "," + bill("777") + "]"}).payments;
  REQUIRE(all.size() == 2);
  CHECK((all[0].is_fee && all[0].unknown_word.empty() && all[1].unknown_word == "777"));
  const auto moneyless = object({{"billId", "1"}, {"type", "777"}, {"instId", "X"}, {"balChg", ""}, {"ts", "20"}});
  CHECK(result_of(reading, {"[" + moneyless + "]"}).payments.at(0).unknown_word == "777");
  CHECK((reading.skip() && !reading.next()));
  CHECK_FALSE(funding_reading{dialect_of("okx"), {}, 0, 100}.skip());
}

TEST_CASE("a long list of Binance's income ends early, and the next reading goes on from there") {
  std::vector<std::string> pages;
  for (std::int64_t time = 10; pages.size() < funding_reading::dated_pages_max; time += 10) {
    auto& page = pages.emplace_back("[" + income_row("FUNDING_FEE", "X", time));
    for (int row = 1; row < 1000; ++row)
      page += "," + income_row("COMMISSION", "X", time + 5);
    page += "]";
  }
  const auto read = result_of(funding_reading{dialect_of("binance"), {}, 0, 1000}, pages);
  CHECK((read.has_more && read.until_ms == 84 && !read.payments.empty()));
}

TEST_CASE("deliveries are read back to the time that is asked for") {
  const auto page = [](const std::string& time) {
    return R"({"continuation":"more","settlements":[{"type":"delivery","instrument_name":"X","mark_price":0,)"
           R"("index_price":60000,"timestamp":)" +
           time + "}]}";
  };
  const delivery_reading reading{dialect_of("deribit"), "BTC", 10};
  const auto all = result_of(reading, {page("20"), page("9")});
  CHECK((all.size() == 2 && all.at(0).instrument == "X" && all.at(0).price.is_zero() && all.at(0).at_ms == 20));
  CHECK(result_of(reading, std::vector(delivery_reading::pages_max, page("20"))).size() == delivery_reading::pages_max);
  CHECK(delivery_reading{reading}.take("{}") != "");
  CHECK(!delivery_reading{dialect_of("bybit"), "USDT", 10}.next());
}

TEST_CASE("an answer of another shape is a failure, and never an empty list") {
  for (const auto& each : all_venues())
    for (const auto& answer :
         std::vector<std::string>{"", "null", "{}", "[[1]]", "[{}", std::string(999, '[') + std::string(999, ']')}) {
      CHECK(stats_reading{*each.data, {}, "X"}.take(answer) != "");
      CHECK(candle_reading{*each.data, {}, {"X"}, start_ms}.take(answer) != "");
      CHECK(funding_reading{*each.data, {}, 0, start_ms}.take(answer) != "");
    }
}

} // namespace cafnode::test::data_queries
