#include "trading/state_audit.hpp"

#include <doctest/doctest.h>

namespace cafnode::trading {

TEST_CASE("a finding raises one alert when it shows twice in a row") {
  base::time_point now{};
  state_audit audit{now};
  CHECK_FALSE(audit.is_due(now));
  const auto next = [&](const std::vector<std::string>& findings) {
    now += state_audit::every;
    REQUIRE(audit.is_due(now));
    return audit.take(findings, now);
  };
  CHECK(next({"a passing sum"}).empty());
  CHECK(next({"a sum", "an index"}).empty());
  CHECK(next({"a sum", "an index"}).find("in a sum, and in 1 more") != std::string::npos);
  CHECK(next({"a sum", "an index"}).empty());
  CHECK(next({}).empty());
  CHECK(next({"a sum"}).empty());
  CHECK_FALSE(next({"a sum"}).empty());
}

} // namespace cafnode::trading
