#include "chaos/script/proxy_checks.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

using namespace cafnode::chaos;
using namespace std::chrono_literals;

namespace {

const proxy_status first_proxy{"proxy-1", "127.0.0.11"};

std::string opened_from(std::string_view address) {
  return fmt::format(R"({{"kind":"opened","peer":"{}:40122"}})"
                     "\n",
                     address);
}

std::string peak_of(int connections, int requests, std::string_view address = "127.0.0.11") {
  return fmt::format(R"({{"kind":"address_peak","address":"{}","connections":{},"requests":{}}})"
                     "\n",
                     address, connections, requests);
}

/// "ID: what was found" of each check that fails.
std::string failed_checks(const std::string& audit, const proxy_status& proxy = first_proxy) {
  const auto checks = check_proxy_use(audit, {proxy, {"proxy-2", "127.0.0.12"}}, 0);
  REQUIRE(checks.size() == 2);
  std::string text;
  for (const auto& each : checks)
    if (each.result != finding::passed)
      text += each.id + ": " + each.found;
  return text;
}

} // namespace

TEST_CASE("the whole share may be used, and a torn last line does no harm") {
  CHECK(failed_checks(opened_from("127.0.0.11") + peak_of(6, 20) + R"({"kind":"ope)") == "");
  CHECK(check_proxy_use(opened_from("127.0.0.1"), {}, 0).empty());
}

TEST_CASE("one connection or request from another address fails never-direct") {
  const auto good = opened_from("127.0.0.11") + peak_of(1, 2);
  CHECK(failed_checks(good + opened_from("127.0.0.1")) ==
        "never-direct: 127.0.0.1 is no proxy, and the exchange saw it (connections: 1)");
  CHECK(failed_checks(good + peak_of(0, 1, "127.0.0.1")).starts_with("never-direct"));
}

TEST_CASE("one connection or request too many fails within-share, whenever it was") {
  const auto opened = opened_from("127.0.0.11");
  CHECK(failed_checks(opened + peak_of(7, 2) + peak_of(1, 1)) == "within-share: proxy-1 had 7 connections at once");
  CHECK(failed_checks(opened + peak_of(1, 21)) == "within-share: proxy-1 had a burst of 21 requests, of 20 allowed");
}

TEST_CASE("a proxy that held bytes back is judged at its entrance, with what the bucket gained meanwhile") {
  auto held = first_proxy;
  held.longest_hold = 2s;
  held.clients_max = 6;
  const auto opened = opened_from("127.0.0.11");
  CHECK(failed_checks(opened + peak_of(9, 28), held) == "");
  CHECK(failed_checks(opened + peak_of(9, 29), held) ==
        "within-share: proxy-1 had a burst of 29 requests, of 28 allowed");
  held.clients_max = 7;
  CHECK(failed_checks(opened + peak_of(1, 1), held) == "within-share: proxy-1 had 7 connections at once");
}

TEST_CASE("a check that finds nothing to check fails") {
  for (const auto& each : check_proxy_use("", {first_proxy}, 0)) {
    CHECK(each.result == finding::failed);
    CHECK(each.found.ends_with("nothing was checked"));
  }
  CHECK(failed_checks(opened_from("127.0.0.11")) == "within-share: the exchange's log has no address_peak of proxy-1");
}
