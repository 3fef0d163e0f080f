#include "gateway/market/expiry_memory.hpp"

#include <doctest/doctest.h>

namespace cafnode::gateway {

using namespace std::chrono_literals;

TEST_CASE("an option that the list no longer has stays expired, and one that it never had waits for a new list") {
  using enum expiry_memory::verdict;
  base::moment now{};
  now.wall += 1h;
  venues::instrument_rules option;
  option.name = "OLD";
  option.expires_ms = base::to_unix_ms(now.wall);
  const orders::instrument_table before{{option}, true, now.steady};
  const orders::instrument_table after{{}, true, now.steady};
  expiry_memory expiries;
  CHECK(expiries.judge({"x", "OLD"}, &before, now) == lives);
  now.wall += 11s;
  CHECK(expiries.judge({"x", "OLD"}, &after, now) == has_expired);
  CHECK(expiries.judge({"x", "NEW"}, &after, now) == needs_list);
  now.steady += 20s;
  const orders::instrument_table later{{}, true, now.steady};
  CHECK(expiries.judge({"x", "NEW"}, &later, now) == has_expired);
  now.steady += 2 * expiry_memory::kept_for;
  CHECK(expiries.judge({"x", "OLD"}, nullptr, now) == lives);
}

} // namespace cafnode::gateway
