#include "chaos/stage/audit_file.hpp"
#include "chaos/stage/leave_taking.hpp"
#include "chaos/stage/line_finder.hpp"
#include "chaos/stage/link_probe.hpp"

#include <doctest/doctest.h>

#include <chrono>
#include <cstdlib>
#include <fstream>

using namespace cafnode::chaos;

namespace {

shown_order order_of(std::string label, bool is_live) {
  shown_order one;
  one.label = std::move(label);
  one.is_live = is_live;
  return one;
}

} // namespace

SCENARIO("an order that a loss took and that was placed again is still its user's: it goes at the end of the run") {
  const std::set<std::string> placed{"c0.01hq2x3ya.1.0.1.7k2m", "c0.01hq2x3ya.2.0.1.8k2m"};
  const auto left = living_of(placed, {order_of("c0.01hq2x3ya.1.0.1.7k2m", false),
                                       order_of("c0.01hq2x3ya.1.0.2.9k2m", true),   // the same order, once more
                                       order_of("c0.01hq2x3ya.2.0.1.8k2m", false),  // over
                                       order_of("c0.01hq2x3ya.3.0.1.5k2m", true)}); // of somebody else
  REQUIRE(left.size() == 1);
  CHECK(left.front().label == "c0.01hq2x3ya.1.0.2.9k2m");
}

SCENARIO("a connection's line is the one that is heard whenever it is made to ask") {
  request_counts counts{{3, 10}, {7, 10}, {9, 10}};
  int asked = 0;
  const auto look = [&] { return counts; };
  WHEN("a user asks over another line at the same time, now and then") {
    const auto found = find_line(look, [&] {
      ++counts[7];
      counts[3] += asked++ % 2;
      return true;
    });
    CHECK(found == 7);
  }
  WHEN("what is heard first is a user") {
    const auto found = find_line(look, [&] {
      ++counts[asked++ == 0 ? 3 : 7];
      return true;
    });
    CHECK(found == 7);
  }
  WHEN("nothing is heard") {
    CHECK_FALSE(find_line(look, [] { return true; }));
  }
  WHEN("it is not connected, and cannot ask") {
    CHECK_FALSE(find_line(look, [] { return false; }));
  }
}

SCENARIO("a far connection's link is found beside one that is always busy") {
  request_counts counts{{3, 10}, {7, 10}, {9, 10}};
  const auto look = [&] {
    ++counts[3];
    return counts;
  };
  WHEN("it sends one request in a round trip, and drops the other asks") {
    std::chrono::steady_clock::time_point free_at;
    const auto ask = [&] {
      if (const auto now = std::chrono::steady_clock::now(); now >= free_at) {
        free_at = now + std::chrono::milliseconds{100};
        ++counts[7];
      }
      return true;
    };
    CHECK(probe_link(look, ask) == 7);
  }
  WHEN("it cannot ask") {
    CHECK_FALSE(probe_link(look, [] { return false; }));
  }
}

SCENARIO("a server is recognised by a few requests, and not by those of others") {
  request_counts counts{{0, 10}};
  int asks = 0;
  const auto ask_elsewhere = [&] { return ++asks > 0; };
  WHEN("each ask arrives") {
    CHECK(probe_server([&] { return counts; }, [&] { return ++counts[0] > 0 && ask_elsewhere(); }));
  }
  WHEN("only somebody else is busy there") {
    CHECK_FALSE(probe_server([&] { return request_counts{{0, ++counts[0]}}; }, ask_elsewhere));
  }
  CHECK(asks <= 6);
}

SCENARIO("only the log of the exchange that is struck can judge a run") {
  std::string folder = "/tmp/caf-audit-XXXXXX";
  REQUIRE(::mkdtemp(folder.data()) != nullptr);
  const auto file = std::filesystem::path{folder} / "audit.jsonl";
  CHECK(why_no_audit_of("127.0.0.1:9444", file) == "there is no such log of an exchange");
  std::ofstream{file} << "root:x:0:0\n";
  CHECK(why_no_audit_of("127.0.0.1:9444", file).starts_with("this is no log"));
  std::ofstream{file} << R"({"t_us":1,"kind":"started","port":1,"control_port":9111})"
                      << "\n"
                      << R"({"t_us":1,"kind":"started","port":1,"control_port":9444})"
                      << "\n"
                      << R"({"t_us":2,"kind":"opened"})"
                      << "\n";
  CHECK(why_no_audit_of("127.0.0.1:9444", file).empty());
  CHECK(why_no_audit_of("127.0.0.1:9111", file).find("9444") != std::string::npos);
  std::filesystem::remove_all(folder);
}
