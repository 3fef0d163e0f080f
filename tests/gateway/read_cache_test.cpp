#include "gateway/market/read_cache.hpp"
#include "tests/gateway/market_samples.hpp"

#include <doctest/doctest.h>

using namespace cafnode::gateway;
using namespace cafnode::gateway::samples;
using namespace std::chrono_literals;
using cafnode::venues::refusal_reason;

namespace {

struct cache_with_callers {
  bool passes_on(const read_cache::question& asked, cafnode::base::time_point now = start) {
    return cache.ask(
        asked, [this](const read_result& result) { results.push_back(result); }, now);
  }

  read_cache cache;
  std::vector<read_result> results;
};

} // namespace

TEST_CASE_FIXTURE(cache_with_callers, "equal reads are joined, up to a bound") {
  const read_cache::question asked{"positions", "bot"};
  CHECK(passes_on(asked));
  for (std::size_t waiters = 1; waiters <= read_cache::waiters_max; ++waiters)
    REQUIRE_FALSE(passes_on(asked));
  REQUIRE(results.size() == 1);
  CHECK(results[0].reason == refusal_reason::over_budget);
  cache.answer(asked, {.result = "[]"}, start);
  CHECK((results.size() == read_cache::waiters_max + 1 && results.back().result == "[]"));
  CHECK_FALSE(cache.is_waiting());
  CHECK(passes_on(asked));
}

TEST_CASE_FIXTURE(cache_with_callers, "an answer is kept for its time, and a refusal never") {
  const read_cache::question asked{"instruments", "bot", 1s};
  CHECK(passes_on(asked));
  cache.answer(asked, {refusal_reason::not_live}, start);
  CHECK(passes_on(asked));
  cache.answer(asked, {.result = "[1]"}, start);
  CHECK_FALSE(passes_on(asked, start + 999ms));
  CHECK((results.size() == 3 && results.back().result == "[1]"));
  CHECK(passes_on(asked, start + 1s));
}

TEST_CASE_FIXTURE(cache_with_callers, "each caller has a cap of its own, which refills") {
  for (std::int64_t number = 0; number < read_cache::caller_cap.pool; ++number)
    REQUIRE(passes_on({std::to_string(number), "bot"}));
  cache.forget_old(start);
  CHECK_FALSE(passes_on({"more", "bot"}));
  CHECK(results.at(0).reason == refusal_reason::over_budget);
  CHECK(passes_on({"more", "other"}));
  CHECK_FALSE(passes_on({"more", "bot"}));
  CHECK(results.size() == 1); // joining costs nothing
  CHECK(passes_on({"later", "bot"}, start + 1s));
}

TEST_CASE_FIXTURE(cache_with_callers, "answers beyond the bytes of the cache are kept only when others have expired") {
  const read_result large{.result = std::string(read_cache::bytes_max / 2, ' ')};
  const read_cache::question first{"a", "bot", 1s};
  const read_cache::question second{"b", "bot", 1min};
  cache.answer(first, large, start);
  cache.answer(second, large, start);
  CHECK_FALSE(passes_on(first));
  CHECK(passes_on(second));
  cache.answer(second, large, start + 1s);
  CHECK_FALSE(passes_on(second, start + 2s));
  CHECK(results.size() == 3);
}
