#include "runtime/base/mirror_map.hpp"
#include "runtime/base/rng.hpp"
#include "runtime/base/spare_objects.hpp"

#include <doctest/doctest.h>

#include <map>

namespace cafnode::base {

TEST_CASE("a mirrored map equals its source, and says whether it had to change") {
  rng chance{1};
  std::map<std::int64_t, std::int64_t> source, mirror;
  for (int round = 0; round < 2'000; ++round) {
    for (auto changes = chance.between(0, 2); changes > 0; --changes)
      if (const auto key = chance.between(0, 7); chance.chance(1, 2))
        source[key] = chance.between(0, 1);
      else
        source.erase(key);
    const bool differs = mirror != source;
    REQUIRE(mirror_map(mirror, source) == differs);
    REQUIRE(mirror == source);
  }
}

TEST_CASE("a spare object comes back with its contents, and only some are kept") {
  const spare_objects<int> spares;
  std::vector<std::shared_ptr<int>> lent;
  const auto borrow_many = [&] {
    lent.clear();
    for (int count = 0; count < 10; ++count)
      lent.push_back(spares.lend());
  };
  borrow_many();
  for (const auto& object : lent)
    CHECK(++*object == 1);
  borrow_many();
  std::size_t kept = 0;
  for (const auto& object : lent)
    kept += *object == 1 ? 1 : 0;
  CHECK(kept == spare_objects<int>::kept_max);
}

} // namespace cafnode::base
