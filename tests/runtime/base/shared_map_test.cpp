#include "runtime/base/rng.hpp"
#include "runtime/base/shared_map.hpp"

#include <doctest/doctest.h>

#include <map>
#include <set>

namespace cafnode::base {

SCENARIO("a shared map is a sorted map, its copies stay as they were, and it lists what has changed since") {
  rng chance{20'270'110};
  shared_map<std::uint64_t> rows;
  std::map<std::string, std::uint64_t> expected;
  for (int round = 0; round < 300; ++round) {
    const auto copy = rows;
    const auto before = expected;
    std::set<std::string> written;
    for (auto left = chance.next() % 40; left > 0; --left) {
      const auto name = std::to_string(chance.next() % 700);
      written.insert(name);
      if (chance.next() % 300 < static_cast<std::uint64_t>(round)) {
        rows.erase(name);
        expected.erase(name);
      } else {
        rows[name] = expected[name] = chance.next();
      }
      REQUIRE(rows.contains(name) == expected.contains(name));
    }
    REQUIRE(rows.size() == expected.size());
    REQUIRE(std::ranges::equal(rows, expected));
    REQUIRE(std::ranges::equal(copy, before));
    auto followed = before;
    rows.for_each_change(copy, [&](const std::string& name, const std::uint64_t* row) {
      REQUIRE(written.erase(name) == 1);
      if (row != nullptr)
        followed[name] = *row;
      else
        REQUIRE(followed.erase(name) == 1);
    });
    REQUIRE(followed == expected);
  }
}

} // namespace cafnode::base
