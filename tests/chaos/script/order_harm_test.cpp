#include "chaos/run/run_history.hpp"
#include "chaos/script/order_harm.hpp"

#include <doctest/doctest.h>

SCENARIO("a cancel in doubt is harm, unless it only overtook a placement that was confirmed promptly") {
  using namespace cafnode::chaos;
  const auto in_doubt = [](std::int64_t placed_us, last_word cancel) {
    run_history history;
    auto& order = history.pool.emplace().orders.emplace_back();
    order.id = "u1";
    order.place = last_word::done;
    order.answers = {{placed_us, user_act::place, last_word::done}, {2'000'000, user_act::cancel, cancel}};
    std::vector<recorded_recovery> rows(1);
    rows.front().from_us = 0;
    count_harm(rows, history, 0);
    return rows.front().orders.in_doubt;
  };
  CHECK(in_doubt(2'200'000, last_word::promised) == 0U);
  CHECK(in_doubt(1'990'000, last_word::promised) == 0U);
  CHECK(in_doubt(1'000'000, last_word::promised) == 1U);
  CHECK(in_doubt(4'000'000, last_word::promised) == 1U);
  CHECK(in_doubt(2'200'000, last_word::unknown) == 1U);
}
