#include "control/push/later_changes.hpp"

#include <doctest/doctest.h>

using namespace cafnode::control;

TEST_CASE("a rollback takes back only what its author can have meant") {
  const std::vector<past_change> changes{
      {2, "ben over TCP", "set a"}, {3, "anna over TCP", "set b"}, {6, "anna over the unix socket", "set c"}};
  const auto refusal = [&changes](std::string who, std::uint64_t version, std::uint64_t index) {
    config_wish rollback;
    rollback.who = std::move(who);
    rollback.version = version;
    rollback.index = index;
    return why_rollback_takes_more(rollback, 6, changes).value_or(config_answer{}).text;
  };
  CHECK(refusal("anna over TCP", 2, 0).empty());
  CHECK(refusal("ben over TCP", 3, 0).empty());
  CHECK(refusal("ben over TCP", 1, 6).empty());
  CHECK(refusal("ben over TCP", 2, 0).ends_with("version 6 by anna (set c); version 3 by anna (set b)"));
  CHECK(refusal("anna over TCP", 1, 0).ends_with("version 2 by ben (set a)"));
  CHECK(refusal("anna over TCP", 2, 3).ends_with("take back version 6 by anna (set c)"));
}
