#include "actors/orders/ledger_archive.hpp"
#include "actors/pool/state/pool_fields.hpp"
#include "tests/actors/pool/hedge_rig.hpp"
#include "tests/actors/pool/stored_records.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

namespace {

constexpr std::string_view later_text = "of a later version";

/// Writes format 7 as a version would that has appended one field to every struct.
struct later_writer {
  static constexpr bool is_reading = false;

  template<class... Values>
  void operator()(base::unknown_fields& /*unknown*/, Values&... values) {
    later_writer inner;
    (inner.put(values), ...);
    inner.put(std::string{later_text});
    base::record_writer{bytes}(sizeof...(values) + 1, inner.bytes);
  }

  // A struct of a checkpoint that has no `unknown` does not compile here. The one exception is named.
  void put(const conf::hedge_rule& rule) { base::envelope_writer{bytes}.put(rule); }

  template<class Value>
  void put(const Value& value) {
    namespace stored = base::stored;
    if constexpr (stored::scalar<Value> || std::is_enum_v<Value> || stored::is_a<Value, std::chrono::duration>) {
      base::envelope_writer{bytes}.put(value);
    } else if constexpr (stored::is_a<Value, std::optional>) {
      put(value.has_value());
      if (value)
        put(*value);
    } else if constexpr (stored::is_a<Value, std::shared_ptr>) {
      put(*value);
    } else if constexpr (stored::is_a<Value, std::pair>) {
      put(value.first);
      put(value.second);
    } else if constexpr (stored::is_a<Value, std::variant>) {
      put(value.index());
      std::visit([this](const auto& one) { this->put(one); }, value);
    } else if constexpr (stored::map<Value> || stored::sequence<Value>) {
      put(value.size());
      for (const auto& each : value)
        put(each);
    } else {
      fields(*this, const_cast<Value&>(value));
    }
  }

  std::string bytes;
};

template<class Value>
std::string later_record(const Value& value) {
  later_writer to{std::string{orders::record_mark}};
  to.put(value);
  return to.bytes;
}

std::string later_checkpoint(const std::string& checkpoint) {
  const auto begin = checkpoint.find(orders::record_mark);
  pool_tables tables;
  saved_pools saved{tables};
  REQUIRE(orders::read_record(checkpoint.substr(begin), saved));
  for (auto& [name, items] : saved.ledgers)
    for (auto& each : items) {
      orders::ledger_item item;
      REQUIRE(orders::read_record(each, item));
      each = later_record(item);
    }
  return checkpoint.substr(0, begin) + later_record(saved);
}

std::vector<std::string> snapshot_of(const orders::ledger_archive& archive) {
  std::vector<std::string> items;
  archive.write([&items](std::string_view item) { items.emplace_back(item); });
  return items;
}

} // namespace

// The files in format-7 are as the first build with that format wrote them, and are never written again.
SCENARIO("what was stored of pools in format 7 is read, whole") {
  pool_state state;
  GIVEN("the entries, of which the first are of format 6") {
    for (const auto& each : stored_records("format-7/entries.hex"))
      REQUIRE(state.apply(read_batch(each).value()).is_taken);
  }
  GIVEN("the checkpoint after them") {
    state = pool_state::recall(stored_records("format-7/checkpoint.hex").at(0)).value();
  }
  const auto& tables = state.tables();
  CHECK(tables.level() == 7);
  CHECK(tables.nodes.at("a1").said.wait_of("q-1") == 5);
  CHECK(tables.nodes.at("a1").said.outlook.forecasts.size() == 1);
  CHECK(state.order("q", "pepe@maker").value().price.to_string() == "0.000000012345");
  CHECK(state.position_of("q", "PEPE").to_string() == "200000000000000");
  CHECK(state.order("h", "cover::1.1").value().asked.purpose == orders::purpose::hedge);
  CHECK(state.order("q", "x").value().asked.purpose == orders::purpose::user);
  CHECK(tables.hedges.rows.at(0).open.size() == 1);
  CHECK(tables.rules.limits().at("key:maker").of("PEPE").amount == number("1000000000000000"));
  CHECK(tables.rules.halts().contains("pool:other"));
  CHECK(tables.claim_of("q", "big")->parts.size() == 2);
  CHECK(state.stream()->fills("maker").size() == 1);
  CHECK(state.ledger("q-1")->book().losses().was_cancelling("label", 5));
  CHECK(state.ledger("q-1")->book().sums().legs().at("LEG") == whole(3));
}

SCENARIO("what was stored of a node's own orders in format 7 is read, whole") {
  orders::ledger_archive archive;
  GIVEN("the records") {
    for (const auto& each : stored_records("format-7/journal-records.hex"))
      archive.apply(0, each);
  }
  GIVEN("the snapshot after them") {
    for (const auto& each : stored_records("format-7/journal-snapshot.hex"))
      archive.recall(each);
  }
  CHECK(archive.set_aside() == 0);
  const auto& book = archive.ledgers().at("alpha").book;
  CHECK(book.find(book.number_of("pepe@maker")).value().price.to_string() == "0.000000012345");
  CHECK(book.exposure_of("maker", "PEPE").position == book.exposure_of({}, "PEPE").position);
  CHECK(book.sums().all().at("PEPE").to_string() == "200000000000000");
  CHECK(book.ended().size() == 1);
  CHECK(archive.fills().all().at(0).what.fee.to_string() == "0.000000000001");
}

SCENARIO("a field that a later version adds to any struct of a checkpoint is read past, kept and written again") {
  const auto today = stored_records("format-7/checkpoint.hex").at(0);
  const auto later = later_checkpoint(today);
  REQUIRE(later.size() > today.size() + 100 * later_text.size());
  pool_rig rig;
  rig.state = pool_state::recall(later).value();
  CHECK((rig.state.checkpoint() == later));
  WHEN("this version goes on with an order") {
    rig.fill("q-1", "x", 1);
    const auto order = pool_state::recall(rig.state.checkpoint()).value().order("q", "x").value();
    CHECK(order.filled == whole(11));
    for (const auto& kept : {order.unknown, order.asked.unknown, order.latest().unknown})
      CHECK(kept.bytes().ends_with(later_text));
  }
}

SCENARIO("a field that a later version adds to an order's terms gets from its record into this version's snapshot") {
  auto wanted = pool_rig::order("x");
  wanted.terms.unknown = {1, "\x03new"};
  orders::ledger_archive first;
  first.apply(1, orders::ledger_archive::opening("alpha", {"alpha", "test", 64, ".", 1000}));
  first.apply(2, orders::ledger_archive::record("alpha", wanted));
  orders::ledger_archive second;
  for (const auto& each : snapshot_of(first))
    second.recall(each);
  CHECK(second.ledgers().at("alpha").book.find(1).value().asked.unknown.bytes() == "\x03new");
}

} // namespace cafnode::pool
