#include "actors/orders/written.hpp"
#include "actors/risk/rule_fields.hpp"
#include "tests/actors/risk/risk_samples.hpp"

namespace cafnode::risk {

namespace {

rate_meters emptied_at(std::int64_t at_ms) {
  rate_meters rates;
  for (int each = 0; each < 10; ++each)
    rates.count("key:maker", 10, at_ms);
  return rates;
}

} // namespace

TEST_CASE("a scope's bucket refills evenly, and holds one second's worth") {
  const auto rates = emptied_at(10'000);
  CHECK(rates.left("key:maker", 10, 10'099) == 0);
  CHECK(rates.left("key:maker", 10, 10'100) == 1);
  CHECK(rates.left("key:maker", 10, 99'000) == 10);
  CHECK(rates.left("key:other", 10, 10'000) == 10);
  CHECK(rates.left("key:maker", 2, 10'500) == 1); // a lowered limit leaves no debt
}

TEST_CASE("commands that are out of order refill nothing twice") {
  rate_meters rates;
  for (const std::int64_t at_ms : {10'000, 9'000, 10'000, 9'000})
    rates.count("key:maker", 4, at_ms);
  CHECK(rates.left("key:maker", 4, 10'000) == 0);
}

TEST_CASE("a bucket goes on from a clock that was set back") {
  rate_meters rates;
  rates.count("key:maker", 2, 100'000);
  rates.count("key:maker", 2, 10'000);
  CHECK(rates.left("key:maker", 2, 11'000) == 2);
}

TEST_CASE("the meters of idle scopes are dropped") {
  rate_meters rates;
  std::size_t largest = 0;
  for (std::int64_t each = 0; each < 4'000; ++each) {
    rates.count(std::to_string(each), 1, each * 100);
    largest = each % 100 == 0 ? std::max(largest, orders::record_of(rates).size()) : largest;
  }
  CHECK(largest < 1'024 * 16);
}

} // namespace cafnode::risk
