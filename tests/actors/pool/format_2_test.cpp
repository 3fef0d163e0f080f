// Entries and a checkpoint as the first build with format 2 wrote them, with every command that it added. The files in
// format-2 are never written again: each later build has to read them.
#include "tests/actors/pool/pool_rig.hpp"
#include "tests/support/source_tree.hpp"

#include <doctest/doctest.h>

#include <fstream>

namespace cafnode::pool {

namespace {

/// A line of hexadecimal digits each.
std::vector<std::string> stored_records(const std::string& name) {
  std::ifstream file{test::source_tree() + "/tests/actors/pool/format-2/" + name};
  std::vector<std::string> all;
  for (std::string line; std::getline(file, line);) {
    auto& bytes = all.emplace_back();
    for (std::size_t at = 0; at < line.size(); at += 2)
      bytes += static_cast<char>(std::stoi(line.substr(at, 2), nullptr, 16));
  }
  return all;
}

} // namespace

SCENARIO("what was stored in format 2 is read, whole") {
  pool_state state;
  GIVEN("its entries") {
    for (const auto& each : stored_records("entries.hex"))
      REQUIRE(state.apply(read_batch(each).value()).is_taken);
  }
  GIVEN("its checkpoint") {
    state = pool_state::recall(stored_records("checkpoint.hex").at(0)).value();
  }
  CHECK(state.tables().format() == 2);
  CHECK(state.order("q", "amended").value().amount == whole(70));
  CHECK(state.order("q", "amended").value().price == whole(98));
  CHECK(state.order("q", "errored").value().latest().refusal == "19999 new_error");
  CHECK_FALSE(state.order("q", "cancelled").value().is_wanted);
  CHECK(state.order("q", "spread").value().filled.is_zero());
  const auto& legs = state.ledger("q-1")->book().legs().positions();
  CHECK(legs.at("LEG-1") == whole(5));
  CHECK_FALSE(legs.contains("LEG-2"));
  CHECK(state.tables().extension.edits.of("q-1").at(3).price == whole(97));
}

} // namespace cafnode::pool
