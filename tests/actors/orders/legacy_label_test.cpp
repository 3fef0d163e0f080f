// Orders whose labels read <connection>.<birth>.<sequence>: nodes without a ledger wrote those.
#include "actors/orders/own_label.hpp"
#include "tests/actors/orders/ledger_desk.hpp"

#include <doctest/doctest.h>

#include <string>

namespace cafnode::test {

namespace {

constexpr std::int64_t legacy_birth_ms = 1'795'348'794'043;
constexpr std::int64_t upgrade_ms = legacy_birth_ms + 60'000;
constexpr const char* legacy_label = "alpha.1m81j12nv.2";

struct upgraded_ledger : ledger_desk {
  upgraded_ledger() { book = ledger{label_shape{"alpha", "test"}, upgrade_ms}; }

  applied find_open(const std::string& order_id, std::int64_t created_ms = upgrade_ms - 1,
                    const std::string& label = legacy_label, venues::order_state state = venues::order_state::open) {
    auto found = report(label, state, 0, 1, order_id);
    found.created_ms = created_ms;
    return book.apply(command::reported{found, 0});
  }
};

} // namespace

SCENARIO("a legacy label is read by its exact shape, and only by its connection") {
  const label_shape alpha{"alpha", "test"};
  CHECK(alpha.read_legacy(legacy_label) == label_parts{legacy_birth_ms, 2, 0, 1});
  CHECK_FALSE(alpha.read(legacy_label));
  CHECK_FALSE(alpha.read_legacy(alpha.write({legacy_birth_ms, 2, 0, 1})));
  for (const std::string other :
       {"", "alpha.", "alpha.mm", "alpha.1.1", "alpha.1m81j12nv", "alpha.1m81j12nv.", "alpha.1m81j12nv.0",
        "alpha.1m81j12nv.02", "alpha.0m81j12nv.2", "alpha.1m81j12nv.2.1", "alpha.1M81J12NV.2", "alpha.arbitrage.2",
        "alpha.1m81j12nv.123456789", "alpha-2.1m81j12nv.2", "alphabet.1m81j12nv.2"}) {
    CAPTURE(other);
    CHECK_FALSE(alpha.read_legacy(other));
  }
  const std::string longest(32, 'a');
  CHECK(label_shape{longest, "test"}.read_legacy(longest + ".1m81j12nv.2"));
}

SCENARIO("a journal's order under a legacy label is read, and its fills count once") {
  upgraded_ledger node;
  CHECK_FALSE(has_own_label(node.book, legacy_label));
  CHECK(node.find_open("7").alarm == alarm_kind::stray);
  CHECK_FALSE(node.find_open("7").changed);
  CHECK(node.book.open_count() == 1);
  CHECK(has_own_label(node.book, legacy_label));
  CHECK(node.at("7").number == node.at(legacy_label).number);
  CHECK(node.trade("t1", legacy_label, 4, "7").fill);
  CHECK_FALSE(node.trade("t1", legacy_label, 4, "7").fill);
  CHECK(node.book.sums().all().at("BTC-PERPETUAL") == whole(4));
}

SCENARIO("an adopted legacy order is never cancelled or placed again unasked") {
  upgraded_ledger node;
  node.find_open("7");
  node.book.apply(command::lost{});
  const auto in_doubt = node.at(legacy_label);
  CHECK_FALSE(has_to_go(in_doubt, in_doubt.latest()));
  node.lose(legacy_label, 0, "7");
  CHECK(node.book.live().empty());
  CHECK_FALSE(node.book.apply(command::place_again{in_doubt.number, 0, 0}).changed);
  CHECK(node.at(legacy_label).latest().report.label == legacy_label);
}

SCENARIO("a second order under an adopted legacy label is left alone, with its fills") {
  upgraded_ledger node;
  node.find_open("7");
  CHECK_FALSE(node.find_open("8").changed);
  CHECK_FALSE(node.trade("t1", legacy_label, 4, "8").changed);
  CHECK(node.at(legacy_label).attempts.size() == 1);
  CHECK(node.book.sums().all().empty());
}

} // namespace cafnode::test
