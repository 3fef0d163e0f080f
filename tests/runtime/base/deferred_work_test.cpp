#include "runtime/base/deferred_work.hpp"

#include <doctest/doctest.h>

#include <stdexcept>
#include <string>
#include <thread>

using cafnode::base::deferred_work;

TEST_CASE("deferred work runs once, after the turn, in order") {
  std::string trace;
  deferred_work work;
  work.around([&] {
    deferred_work::defer([&] { trace += 'b'; });
    deferred_work::defer([&] { trace += 'c'; });
    trace += 'a';
  });
  work.around([] {});
  CHECK(trace == "abc");
}

TEST_CASE("work runs at once outside of a turn, on another thread, and within deferred work") {
  std::string trace;
  deferred_work::defer([&] { trace += 'a'; });
  deferred_work{}.around([&] {
    deferred_work::defer([&] { deferred_work::defer([&] { trace += 'd'; }); });
    std::thread{[&] { deferred_work::defer([&] { trace += 'b'; }); }}.join();
    trace += 'c';
  });
  CHECK(trace == "abcd");
}

TEST_CASE("a turn that throws leaves its work to the next one") {
  int runs = 0;
  deferred_work work;
  const auto turn = [&] {
    deferred_work::defer([&] { ++runs; });
    throw std::runtime_error{"failed"};
  };
  CHECK_THROWS(work.around(turn));
  CHECK(runs == 0);
  work.around([] {});
  CHECK(runs == 1);
}
