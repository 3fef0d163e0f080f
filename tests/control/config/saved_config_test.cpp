#include "control/config/saved_config.hpp"
#include "tests/control/config/store_rig.hpp"

#include <doctest/doctest.h>

namespace cafnode::control {

TEST_CASE("a backup's configuration of format 1 becomes the running version, and a later format is refused") {
  using namespace std::string_literals;
  const auto file_hash = config_hash("the file");
  auto saved = "\x01\x40"s + file_hash + "\x40" + config_hash("pushed") + "\x06pushed";
  const auto store = make_memory_config_store();
  REQUIRE(restore_config(*store, saved, 1));
  CHECK(store->get(1).value().text == "pushed");
  CHECK(store->file_hash().value() == file_hash);
  CHECK(saved_config(*store) == saved);
  saved[0] = 2;
  CHECK_FALSE(restore_config(*make_memory_config_store(), saved, 1));
}

} // namespace cafnode::control
