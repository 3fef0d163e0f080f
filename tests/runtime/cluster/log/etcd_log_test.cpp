// The log on etcd when etcd, or somebody with etcdctl, gets in its way.
#include "runtime/consensus/log/queue_key.hpp"
#include "tests/runtime/cluster/log/log_group.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace std::chrono_literals;
using consensus::act;
using consensus::fate;
using consensus::etcd::operation;
using test::log_group;
using enum operation::kind;

namespace {

struct cluster_on_etcd : log_group {
  explicit cluster_on_etcd(std::unique_ptr<test::etcd_service> service = test::make_etcd_service())
      : log_group{true, std::move(service)} {}

  [[nodiscard]] std::vector<consensus::etcd::key_value> stored(const std::string& key, const std::string& end = {}) {
    return etcd().apply({{}, {{get, key, end}}}).value().values;
  }

  void by_hand(std::vector<operation> operations) { REQUIRE(etcd().apply({{}, std::move(operations)})); }

  void await_trouble(std::size_t place, const char* words) {
    await(words, [&] { return status(place).trouble.find(words) != std::string::npos; });
  }

  void expect_no_master_for(base::duration span) {
    pass(span);
    for (std::size_t place = 0; place < size; ++place)
      CHECK_FALSE(has_lease(place));
  }

  consensus::etcd::key_layout keys{etcd().prefix};
  std::size_t master = await_master();
  std::size_t other = (master + 1) % size;
};

} // namespace

TEST_CASE_FIXTURE(cluster_on_etcd, "the fence refuses the write and the renewal of an old master") {
  auto& way = path(master);
  way.holds_requests = way.drops_events = true;
  const auto late = begin(master, {act::write, {}, {0, "user/late", "x"}});
  pass(300ms);
  freeze(master, true);
  // The claim alone has to do it: the head stays as the old master knows it.
  const auto claim = stored(keys.master);
  await("another node has claimed", [&] { return stored(keys.master) != claim; });
  std::size_t writes = 0, renewals = 0;
  for (auto each : way.held) {
    if (each.conditions.empty())
      continue;
    ++(each.conditions.size() == 1 ? renewals : writes);
    each.conditions.resize(1);
    CHECK_FALSE(etcd().apply(each).value().has_succeeded);
  }
  CHECK((writes > 0 && renewals > 0));
  await_master();
  way.holds_requests = way.drops_events = false;
  freeze(master, false);
  await("it is answered", [&late] { return late->has_value(); });
  CHECK(late->value_or(consensus::wish_answer{fate::done}).was != fate::done);
  CHECK(stored(keys.values + "user/late").empty());
}

TEST_CASE_FIXTURE(cluster_on_etcd, "a master raises the format of an earlier level, and none acts on a later one") {
  namespace records = consensus::etcd;
  const auto revision = write(master, {0, "user/kept", "1"});
  const auto stored_head = [this] { return records::read_head(stored(keys.head).at(0).value).value(); };
  const auto restart_at = [&](std::uint32_t format) {
    for (std::size_t place = 0; place < size; ++place)
      kill(place);
    pass(1s); // requests that are under way arrive
    auto top = stored_head();
    top.format = format;
    by_hand({{put, keys.head, {}, records::encoded(top)}});
    for (std::size_t place = 0; place < size; ++place)
      start(place);
  };
  restart_at(1);
  CHECK(values(await_master(), revision).size() == 1);
  CHECK(stored_head().format == base::level);

  restart_at(base::level + 1);
  const auto before = stored(keys.begin, keys.end);
  await_trouble(master, "written by a later version");
  expect_no_master_for(5s);
  CHECK(stored(keys.begin, keys.end) == before);
}

TEST_CASE_FIXTURE(cluster_on_etcd, "a write whose answer is lost is sent again, and counts once") {
  path(master).drops_events = true;
  path(master).answers_to_lose = 2;
  const auto revision = write(master, {0, "queue/q/", "x"});
  CHECK(path(master).answers_to_lose < 0);
  CHECK(values(other, revision).size() == 1);
  CHECK(stored(keys.values, keys.values_end).size() == 1);
}

TEST_CASE_FIXTURE(cluster_on_etcd, "a node whose watch is silent catches up, also after a compaction") {
  const auto epoch = status(master).term;
  path(other).drops_events = true;
  write(master, {0, "user/a", "1"});
  const auto revision = write(master, {0, "user/b", "2"});
  SUBCASE("with the history") {}
  SUBCASE("without it") {
    etcd().compact();
  }
  pass(4s); // longer than it waits for a pulse
  path(other).drops_events = false;
  CHECK(values(other, revision).size() == 2);
  CHECK(status(master).term == epoch);
}

TEST_CASE_FIXTURE(cluster_on_etcd, "a master restores values that were changed by hand") {
  write(master, {0, "user/a", "1"});
  const auto revision = write(master, {0, "user/b", "2"});
  const auto before = values(master, revision);
  by_hand({{put, keys.values + "user/a", {}, "mine"},
           {erase, keys.values + "user/b"},
           {put, keys.values + "user/c", {}, "\x01\x01x"}});
  start(other);
  CHECK(values(other, revision) == before);
  CHECK(stored(keys.values, keys.values_end).size() == 2);
}

TEST_CASE_FIXTURE(cluster_on_etcd, "a master key that is changed by hand costs a takeover, and no more") {
  const auto revision = write(master, {0, "user/a", "1"});
  const auto epoch = status(master).term;
  SUBCASE("removed") {
    by_hand({{erase, keys.master}});
  }
  SUBCASE("overwritten") {
    by_hand({{put, keys.master, {}, "me"}});
  }
  await("there is a new epoch", [&] { return status(other).term > epoch && !status(other).master.empty(); });
  CHECK(values(other, revision).size() == 1);
}

TEST_CASE_FIXTURE(cluster_on_etcd, "nodes stop when etcd has lost writes, until one of them writes its copy back") {
  write(master, {0, "user/old", "1"});
  std::vector<operation> put_back{{erase, keys.values + "user/new"}};
  for (const auto& each : stored(keys.begin, keys.end))
    put_back.push_back({put, each.key, {}, each.value});
  const auto revision = write(master, {0, "user/new", "2"});
  const auto before = values(other, revision);
  const auto third = (master + 2) % size;
  kill(third);
  SUBCASE("restored") {
    by_hand(put_back);
  }
  SUBCASE("wiped") {
    by_hand({{erase, keys.begin, keys.end}});
  }
  await_trouble(master, "etcd has lost");
  await_trouble(other, "etcd has lost");
  start(third); // it cannot see that itself
  expect_no_master_for(5s);
  CHECK(ask(other, {act::write, {}, {0, "user/x", "3"}}).was == fate::unavailable);
  CHECK(ask(third, {act::recover}).was == fate::refused);
  CHECK(ask(other, {act::weigh_recovery}).text.find("writes its copy") != std::string::npos);
  CHECK(ask(other, {act::recover}).was == fate::done);
  await_master();
  CHECK(values(third, revision + consensus::revision_leap) == before);
}

TEST_CASE_FIXTURE(cluster_on_etcd, "damaged values stop nodes that have no copy, until a person accepts them") {
  write(master, {0, "user/a", "1"});
  const auto revision = write(master, {0, "user/b", "2"});
  for (std::size_t place = 0; place < size; ++place)
    kill(place);
  by_hand({{put, keys.values + "user/a", {}, "mine"}});
  start(0);
  start(1);
  await_trouble(0, "not those that a master wrote");
  expect_no_master_for(4s);
  CHECK(ask(0, {act::recover}).was == fate::done);
  await_master();
  CHECK(values(1, revision + consensus::revision_leap) == std::vector<consensus::value>{{"user/b", "2", revision}});
}

TEST_CASE_FIXTURE(cluster_on_etcd, "a recovery of a sound log makes the leap, and loses nothing") {
  const auto revision = write(master, {0, "user/a", "1"});
  CHECK(ask(other, {act::recover}).was == fate::done);
  await("all have the leap", [&] { return status(master).commit > consensus::revision_leap; });
  CHECK(values(master, write(await_master(), {0, "user/b", "2"})).front() == consensus::value{"user/a", "1", revision});
}

TEST_CASE_FIXTURE(cluster_on_etcd, "a node leaves the prefix of another cluster alone") {
  for (std::size_t place = 0; place < size; ++place)
    kill(place);
  pass(100ms);
  const auto before = stored(keys.begin, keys.end);
  for (std::size_t place = 0; place < size; ++place)
    start(place, [](auto& inputs, auto&) { inputs.who.cluster = "other"; });
  await_trouble(0, "belongs to another cluster");
  expect_no_master_for(4s);
  CHECK(ask(0, {act::recover}).was == fate::refused);
  CHECK(stored(keys.begin, keys.end) == before);
}

TEST_CASE_FIXTURE(cluster_on_etcd, "a node with another prefix founds no second log") {
  start(other, [this](auto&, auto& settings) { settings.prefix = etcd().prefix + "typo/"; });
  await_trouble(other, "give all the same");
  pass(4s);
  CHECK(stored(keys.begin + "typo/", keys.begin + "typo0").empty());
  CHECK(has_lease(master));
}

TEST_CASE_FIXTURE(cluster_on_etcd, "a restored backup replaces the log, once") {
  const auto revision = write(master, {0, "user/saved", "1"});
  const auto saved = copy(master);
  write(master, {0, "user/later", "2"});
  consensus::etcd::log_content backup{{.name = saved.owner.log, .at = {5'000, 10 * consensus::revision_leap}},
                                      saved.committed.values};
  backup.top.name.recoveries += 10;
  int removed = 0;
  const auto restore = [&](auto&, cluster::etcd_inputs& settings) {
    settings.restored = backup;
    settings.on_restored = [&removed] { ++removed; };
  };
  start(other, restore);
  CHECK(values(master, backup.top.at.index) == std::vector<consensus::value>{{"user/saved", "1", revision}});
  const auto last = write(await_master(), {0, "user/after", "3"});
  start(other, restore); // as after a crash before its copy was removed
  CHECK(values(other, last).size() == 2);
  CHECK(removed == 2);
}

TEST_CASE_FIXTURE(cluster_on_etcd,
                  "a node whose backup is of another log says so beside a master, and writes nothing") {
  consensus::etcd::log_content backup{{.name = copy(master).owner.log}, {}};
  backup.top.name.id += 2;
  start(other, [&backup](auto&, cluster::etcd_inputs& settings) { settings.restored = backup; });
  await("it knows the master", [&] { return !status(other).master.empty(); });
  await_trouble(other, "a restored backup of another log");
  CHECK(ask(other, {act::write, {}, {0, "user/x", "1"}}).was == fate::unavailable);
  await_trouble(master, "a backup of another log");
  kill(master);
  await("the third node takes over", [&] { return has_lease((other + 1) % size); });
}

TEST_CASE_FIXTURE(cluster_on_etcd, "nodes that start beside a backup of another log do not run the old one") {
  consensus::etcd::log_content backup{{.name = copy(master).owner.log}, {}};
  backup.top.name.id += 2;
  for (std::size_t place = 0; place < size; ++place)
    kill(place);
  start(0, [&backup](auto&, cluster::etcd_inputs& settings) { settings.restored = backup; });
  await_trouble(0, "a restored backup of another log");
  start(1);
  start(2);
  expect_no_master_for(5s);
  CHECK(status(1).why_not.starts_with("a has a restored backup"));
  kill(0);
  await("they run it once that node is stopped", [&] { return has_lease(1) || has_lease(2); });
}

TEST_CASE_FIXTURE(cluster_on_etcd, "an etcd that does not compact is reported") {
  start(other, [](auto&, auto& settings) { settings.compaction_within = 2s; });
  await_trouble(other, "--auto-compaction-retention");
  etcd().compact();
  await("it is not any more", [&] { return status(other).trouble.empty(); });
}

TEST_CASE("while etcd is away or full nothing is acknowledged, and a master returns with it") {
  auto service = std::make_unique<test::model_service>();
  auto& etcd = service->etcd;
  cluster_on_etcd group{std::move(service)};
  const char* said = "does not answer";
  SUBCASE("away") {
    etcd.strike(chaos::etcd_fault::no_leader, {}, 3min);
  }
  SUBCASE("full") {
    etcd.strike(chaos::etcd_fault::full_quota, {}, 3min);
    said = "alarm disarm";
  }
  std::vector<std::shared_ptr<std::optional<consensus::wish_answer>>> answers;
  for (std::size_t count = 0; count < consensus::etcd::log_writer::requests_max + 200; ++count)
    answers.push_back(group.begin(group.master, {act::write, {}, {0, "user/" + std::to_string(count), "x"}}));
  group.pass(5ms);
  CHECK(answers.back()->has_value()); // there was no room for it
  group.expect_no_master_for(20s);
  CHECK(group.status(group.other).why_not.find(said) != std::string::npos);
  etcd.heal();
  const auto values = group.values(group.other, group.write(group.await_master(), {0, "user/after", "x"}));
  for (std::size_t count = 0; count < answers.size(); ++count) {
    const auto was = answers[count]->value_or(consensus::wish_answer{fate::done}).was;
    const bool is_kept = std::ranges::count(values, "user/" + std::to_string(count), &consensus::value::key) != 0;
    REQUIRE((was == fate::unknown || (was == fate::unavailable && !is_kept)));
  }
}
