#include "control/rollout/log_copy.hpp"

#include <doctest/doctest.h>

using namespace cafnode::control::rollout;
using namespace std::string_literals;

namespace {

struct copy_fixture {
  void put(std::string key, std::optional<std::string> bytes) {
    ++revision;
    log.apply({{{std::move(key), std::move(bytes), revision}}, revision, false});
  }

  log_copy log;
  std::uint64_t revision = 0;
};

} // namespace

TEST_CASE_FIXTURE(copy_fixture, "a text is there only with all of its pieces") {
  put(piece_key("h", 1), "two");
  CHECK_FALSE(log.text({"h", 2}));
  put(piece_key("h", 0), "one ");
  CHECK(log.text({"h", 2}) == "one two");
}

TEST_CASE_FIXTURE(copy_fixture, "only what no version and no trial refers to is removed, and only as it was seen") {
  put(std::string{state_key}, encode(cluster_state{{{.number = 1, .text = {"kept", 1}}}}));
  put(trial_key("a"), encode(trial{1, {"tried", 1}}));
  for (const auto& key : {piece_key("kept", 0), piece_key("tried", 0), answer_key("a", "b"), report_key("b"),
                          answer_key("b", "a"), piece_key("old", 0)})
    put(key, "x");
  const auto removals = log.removals();
  REQUIRE(removals.size() == 2);
  CHECK(removals[0].key == answer_key("b", "a"));
  CHECK(removals[1].key == piece_key("old", 0));
  CHECK(removals[1].if_revision == revision);
}

TEST_CASE_FIXTURE(copy_fixture, "a state of a later format is left alone, with its texts") {
  put(piece_key("h", 0), "x");
  put(std::string{state_key}, "\x02 whatever");
  CHECK(log.is_unreadable());
  CHECK(log.removals().empty());
}

TEST_CASE_FIXTURE(copy_fixture, "after a gap nothing that may have been removed is believed") {
  put(trial_key("a"), encode(trial{}));
  put(report_key("a"), "x");
  CHECK_FALSE(log.apply({{}, 99, true}));
  CHECK(log.trials().empty());
  CHECK(log.resume() == 0);
}

TEST_CASE_FIXTURE(copy_fixture, "a snapshot of many pages is read to its end") {
  namespace consensus = cafnode::consensus;
  std::vector<consensus::shared_value> values;
  const auto add = [&](std::string key, std::string bytes) {
    values.push_back(
        std::make_shared<const consensus::value>(consensus::value{std::move(key), std::move(bytes), ++revision}));
  };
  add(piece_key("h", 0), "text");
  for (int each = 0; each < 10'000; ++each)
    add("user/" + std::to_string(each), "x");
  add(std::string{state_key}, encode(cluster_state{{{.number = 1, .text = {"h", 1}}}}));
  const consensus::value_table table{values, revision};
  int pages = 0;
  for (; log.resume() < revision && pages < 100; ++pages)
    CHECK(log.apply(table.since(log.resume(), key_prefix)));
  CHECK(pages > 2);
  CHECK(log.state_revision() == revision);
  CHECK(log.text({"h", 1}) == "text");
}

TEST_CASE("format 1 of the state stays readable") {
  const auto state =
      decode<cluster_state>("\x01\x01\x07\x09\x04\x02me\x01y\x01h\x01\x01\x02\x00\x01\x14\x01\x01\x01n\x05"s)
          .value_or(cluster_state{});
  REQUIRE(state.versions.size() == 1);
  const auto& only = state.versions.front();
  CHECK(only.number == 7);
  CHECK(only.who == "me");
  CHECK(only.text.hash == "h");
  CHECK(only.progress == progress::stable);
  CHECK(only.healthy_within_ms == 10);
  CHECK(state.released.at(0).life_id == 5);
}
