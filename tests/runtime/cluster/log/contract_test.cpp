// What every backend of the cluster's log has to do.
#include "runtime/consensus/log/queue_key.hpp"
#include "tests/runtime/cluster/log/log_group.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace std::chrono_literals;
using consensus::act;
using consensus::fate;
using test::log_group;

namespace {

struct embedded : log_group {
  explicit embedded(bool starts = true) : log_group{false, std::make_unique<test::model_service>(), starts} {}
};

struct on_etcd : log_group {
  explicit on_etcd(bool starts = true) : log_group{true, test::make_etcd_service(), starts} {}
};

std::string entry(std::uint64_t number) {
  return consensus::key_in("queue/q/", number);
}

} // namespace

TYPE_TO_STRING(embedded);
TYPE_TO_STRING(on_etcd);

TEST_CASE_TEMPLATE("any node takes a write, and every node reads and watches it", Group, embedded, on_etcd) {
  Group group;
  const std::string bytes{"a\0\xff\n", 4};
  consensus::log_index last = 0;
  for (std::size_t place = 0; place < group.size; ++place) {
    std::optional<consensus::changes> seen;
    group.log((place + 1) % group.size).watch({last, "user/", 10s, [&seen](auto page) { seen = std::move(page); }});
    const auto revision = group.write(place, {0, "user/k", bytes + group.name(place)});
    CHECK(revision > std::exchange(last, revision));
    const auto read = group.ask((place + 2) % group.size, {act::read, {}, {0, "user/k"}});
    CHECK((read.revision == revision && read.bytes == bytes + group.name(place)));
    group.await("the watch tells", [&seen] { return seen.has_value(); });
    CHECK(seen.value_or(consensus::changes{}).values ==
          std::vector<consensus::value>{{"user/k", read.bytes, revision}});
  }
  CHECK(group.values(1, group.write(0, {0, "user/k"})).empty());
}

TEST_CASE_TEMPLATE("a command that is refused changes nothing", Group, embedded, on_etcd) {
  Group group;
  const auto revision = group.write(0, {0, "user/k", "1"});
  const auto epoch = group.status(0).term;
  for (const auto& each : std::vector<consensus::command>{{epoch + 1, "user/k", "2"},
                                                          {epoch + 1, entry(9)},
                                                          {0, "user/k", "2", revision + 1},
                                                          {0, "user/k", "2", 0},
                                                          {0, "user/k", std::string(32'769, 'x')}})
    CHECK(group.ask(1, {act::write, {}, each}).was == fate::refused);
  const auto last = group.write(2, {epoch, "user/other", "3", 0});
  CHECK(group.values(1, last) == std::vector<consensus::value>{{"user/k", "1", revision}, {"user/other", "3", last}});
}

TEST_CASE_TEMPLATE("commands that come at once add up as they would one by one", Group, embedded, on_etcd) {
  Group group{false};
  // The last command waits for all others. On a busy machine, real members need more than the usual deadlines for that.
  for (std::size_t place = 0; place < group.size; ++place)
    group.start(place, [](auto& inputs, auto&) { inputs.who.limits = {.lease = 2s, .patience = 4s, .stall = 20s}; });
  const auto master = group.await_master();
  base::rng chance{7};
  std::vector<std::pair<consensus::command, std::shared_ptr<std::optional<consensus::wish_answer>>>> asked;
  for (std::int64_t count = 0; count < 900; ++count) {
    const auto some = entry(static_cast<std::uint64_t>(chance.between(1, count / 2 + 1)));
    const auto key = "user/" + std::to_string(chance.between(0, count < 300 ? 3 : 1'000));
    const std::string bytes(chance.chance(1, 50) ? 32'768 : 9, 'x');
    const std::vector<consensus::command> kinds{{0, "queue/q/", bytes},
                                                {0, "queue/q/", bytes},
                                                {0, "queue/q/", ""},
                                                {0, key, bytes},
                                                {0, key},
                                                {0, some, ""},
                                                {0, some}};
    const auto& drawn = kinds.at(static_cast<std::size_t>(chance.between(0, count < 400 ? 6 : 3)));
    asked.emplace_back(drawn, group.begin(master, {act::write, {}, drawn}));
  }
  group.await("all are answered", [&asked] { return asked.back().second->has_value(); });
  consensus::value_table expected;
  consensus::log_index last = 0;
  for (const auto& [command, answered] : asked) {
    const auto answer = answered->value_or(consensus::wish_answer{});
    REQUIRE_MESSAGE(answer.was == fate::done, answer.text);
    REQUIRE(answer.revision > std::exchange(last, answer.revision));
    expected.apply(command, {0, answer.revision});
  }
  std::vector<consensus::value> wanted;
  for (const auto& each : expected.all())
    wanted.push_back(*each);
  REQUIRE(wanted.size() > 256);           // more than two pages
  group.start((master + 1) % group.size); // with nothing
  for (std::size_t place = 0; place < group.size; ++place)
    CHECK(group.values(place, last) == wanted);
}

TEST_CASE_TEMPLATE("a lost master is replaced, and what it had acknowledged stays", Group, embedded, on_etcd) {
  Group group;
  const auto old = group.await_master();
  const auto epoch = group.status(old).term;
  group.write(old, {0, "queue/q/", "1"});
  SUBCASE("frozen") {
    group.freeze(old, true);
  }
  SUBCASE("cut off") {
    group.cut_off(old, true);
  }
  const auto next = group.await_master();
  CHECK(group.status(next).term > epoch);
  const auto revision = group.write(next, {0, "queue/q/", "2"});
  group.pass(1s);
  CHECK(group.await_master() == next);
  group.freeze(old, false);
  CHECK(group.ask(old, {act::write, {}, {epoch, "queue/q/", "stale"}}).was != fate::done);
  group.cut_off(old, false);
  const auto values = group.values(old, revision);
  REQUIRE(values.size() == 2);
  CHECK(values.back() == consensus::value{entry(2), "2", revision});
}

TEST_CASE_TEMPLATE("mastership is handed over on request, and by a node that avoids it", Group, embedded, on_etcd) {
  Group group;
  const auto wanted = (group.await_master() + 2) % group.size;
  CHECK(group.ask(0, {act::transfer, "nobody"}).was == fate::refused);
  CHECK(group.ask(0, {act::transfer, group.name(wanted)}).was == fate::done);
  REQUIRE(group.await_master() == wanted);
  SUBCASE("it avoids") {
    group.log(wanted).avoid_mastership(true);
  }
  SUBCASE("it retires") {
    group.log(wanted).retire();
  }
  group.await("it has handed over", [&] { return !group.has_lease(wanted) && group.log(wanted).has_retired(); });
  CHECK(group.await_master() != wanted);
}
