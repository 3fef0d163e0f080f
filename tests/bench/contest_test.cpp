#include "bench/contest.hpp"

#include <doctest/doctest.h>

#include <set>
#include <string>

using namespace cafnode::bench;

SCENARIO("each contestant runs once in a round, and every order occurs") {
  std::set<std::string> orders;
  for (int round = 0; round < 1000; ++round) {
    std::string order;
    run_in_drawn_order({[&] { order += 'a'; }, [&] { order += 'b'; }, [&] { order += 'c'; }});
    orders.insert(order);
  }
  CHECK(orders == std::set<std::string>{"abc", "acb", "bac", "bca", "cab", "cba"});
}
