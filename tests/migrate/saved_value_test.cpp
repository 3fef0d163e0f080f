#include "actors/risk/rule_codec.hpp"
#include "tests/migrate/stored_log.hpp"

namespace cafnode::pool {

TEST_CASE("a strategy's saved value of level 11 is read") {
  const auto read = risk::read_command(stored_records("level-11/saved-value.hex").at(0));
  REQUIRE(read);
  const auto& [key, saved] = std::get<risk::command::save_value>(*read);
  CHECK(key == "maker");
  CHECK(*saved.text == R"({"edge":"0.10"})");
  CHECK(saved.sequence == 7);
}

} // namespace cafnode::pool
