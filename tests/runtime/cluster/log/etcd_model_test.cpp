// What the model of etcd does. Run on real members, these hold the model to them.
#include "tests/runtime/cluster/log/etcd_service.hpp"

#include <doctest/doctest.h>

#include <mutex>

using namespace cafnode;
using namespace cafnode::consensus::etcd;
using namespace std::chrono_literals;
using enum operation::kind;

namespace {

struct keys {
  std::unique_ptr<test::etcd_service> etcd = test::make_etcd_service();
  std::string a = etcd->prefix + "a", b = etcd->prefix + "b", end = etcd->prefix + "z";

  [[nodiscard]] reply apply(transaction wanted) const { return etcd->apply(std::move(wanted)).value(); }

  /// Until there are `count` events, or the watch ends.
  [[nodiscard]] std::pair<std::vector<key_value>, std::optional<failure::kind>> watch(revision_number from,
                                                                                      std::size_t count) const {
    std::mutex mutex;
    std::pair<std::vector<key_value>, std::optional<failure::kind>> seen;
    const auto client = etcd->connect("watcher");
    client->watch({a, end, from,
                   [&](const std::vector<key_value>& events) {
                     const std::lock_guard guard{mutex};
                     seen.first.insert(seen.first.end(), events.begin(), events.end());
                   },
                   [&](const failure& why) {
                     const std::lock_guard guard{mutex};
                     seen.second = why.is;
                   }});
    for (const auto until = etcd->now().steady + 10s;; etcd->step())
      if (const std::lock_guard guard{mutex}; seen.second || seen.first.size() >= count || etcd->now().steady > until)
        return seen;
  }
};

} // namespace

TEST_CASE_FIXTURE(keys, "etcd: a transaction is done only if all its conditions hold") {
  const auto first = apply({{{a}}, {{put, a, {}, "1"}, {put, b, {}, "2"}}});
  REQUIRE(first.has_succeeded);
  for (const auto& wrong :
       std::vector<condition>{{a}, {a, "2"}, {a, {}, first.revision + 1}, {end, ""}, {end, {}, 1}}) {
    const auto said = apply({{{b, "2"}, wrong}, {{put, a, {}, "3"}}, {{get, a}}});
    CHECK_FALSE(said.has_succeeded);
    CHECK(said.values == std::vector<key_value>{{a, "1", first.revision}});
  }
  const auto renewal = apply({{{a, "1"}, {b, {}, first.revision}}, {{erase, end}}});
  CHECK((renewal.has_succeeded && renewal.revision == first.revision));
}

TEST_CASE_FIXTURE(keys, "etcd: it refuses a key twice, and too many operations") {
  CHECK_FALSE(etcd->apply({{}, {{put, a, {}, "1"}, {put, a, {}, "2"}}}));
  CHECK_FALSE(etcd->apply({{}, {{erase, a, end}, {put, b, {}, "2"}}}));
  CHECK(etcd->apply({{}, {{erase, a, end}, {erase, b, end}, {erase, b}}}));
  CHECK(etcd->apply({{}, std::vector<operation>(transaction::operations_max, {get, a})}));
  CHECK_FALSE(etcd->apply({{}, std::vector<operation>(transaction::operations_max + 1, {get, a})}));
}

TEST_CASE_FIXTURE(keys, "etcd: history is read and watched until it is compacted") {
  const std::string large(300'000, '\n');
  const auto first = apply({{}, {{put, a, {}, large}, {put, b, {}, ""}}}).revision;
  const auto second = apply({{}, {{erase, a, b}}}).revision;
  CHECK(apply({{}, {{get, a, end, {}, first, 1}}}).values == std::vector<key_value>{{a, large, first}});
  CHECK(apply({{}, {{get, a, end}}}).values == std::vector<key_value>{{b, "", first}});
  CHECK(watch(first, 3).first == std::vector<key_value>{{a, large, first}, {b, "", first}, {a, "", second, true}});
  etcd->compact();
  CHECK(etcd->apply({{}, {{get, a, end, {}, first}}}).fault().is == failure::kind::compacted);
  CHECK(watch(first, 1).second == failure::kind::compacted);
}
