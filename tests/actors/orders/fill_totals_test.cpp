#include "actors/orders/fill_totals.hpp"

#include <doctest/doctest.h>

namespace cafnode::orders {

SCENARIO("the totals of fills give their averages, in whichever order they come") {
  const auto number = [](const char* text) { return base::numeric::parse(text).value(); };
  fill_totals totals;
  CHECK(!totals.average_price());
  totals.add(number("60000"), number("10"), 2);
  totals.add(number("40000"), number("30"), 1);
  CHECK(totals.average_price() == number("45000"));
  CHECK(totals.harmonic_price() == number("43636.36363636"));
  fill_totals reversed;
  reversed.add(number("40000"), number("30"), 1);
  reversed.add(number("60000"), number("10"), 2);
  CHECK((reversed == totals));
  totals.subtract(number("40000"), number("30"));
  CHECK(totals.average_price() == number("60000"));

  fill_totals fine;
  for (const auto* amount : {"0.00000001", "0.00000007"})
    fine.add(number("0.000000123456789"), number(amount));
  CHECK(fine.average_price() == number("0.000000123456789"));
}

} // namespace cafnode::orders
