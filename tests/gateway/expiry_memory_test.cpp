#include "gateway/market/expiry_memory.hpp"

#include <doctest/doctest.h>

namespace cafnode::gateway {

using namespace std::chrono_literals;

TEST_CASE("an option that the list no longer has stays expired, and one that it never had is not") {
  base::moment now{};
  now.wall += 1h;
  venues::instrument_rules option;
  option.name = "OLD";
  option.expires_ms = base::to_unix_ms(now.wall);
  const orders::instrument_table before{{option}, true, now.steady};
  const orders::instrument_table after{{}, true, now.steady};
  expiry_memory expiries;
  CHECK_FALSE(expiries.has_expired({"x", "OLD"}, &before, now));
  now.wall += 11s;
  CHECK(expiries.has_expired({"x", "OLD"}, &after, now));
  CHECK_FALSE(expiries.has_expired({"x", "NEW"}, &after, now));
  now.steady += 2 * expiry_memory::kept_for;
  CHECK_FALSE(expiries.has_expired({"x", "OLD"}, nullptr, now));
}

} // namespace cafnode::gateway
