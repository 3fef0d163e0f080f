#include "migrate/stored_config.hpp"

#include <doctest/doctest.h>

namespace cafnode::migrate {

TEST_CASE("a stored pool of durability `local` becomes `quorum`, and the rest of the text stays") {
  const auto text_with = [](const std::string& plain, const std::string& quoted) {
    return "\xef\xbb\xbf# Z\xc3\xbcrich, durability: local\n"
           "node: {region: local}\n"
           "exchanges:\n"
           "  - orders: {durability: local}\n"
           "    connections:\n"
           "      - {name: a, pool: {durability: " +
           plain + "}}\n      - {name: b, pool: {durability: direct}}\n      - pool.durability: '" + quoted +
           "' # fast\nregions: {tokyo: {exchanges: [{connections: [{pool: {durability: " + plain + "}}]}]}}\n";
  };
  CHECK(converted_config(text_with("local", "Local")) == text_with("quorum", "quorum"));
  CHECK(converted_config(text_with("global", "direct")) == text_with("global", "direct"));
}

TEST_CASE("a durability that is written with an escape or as a block is converted too") {
  CHECK(converted_config("pool:\n  durability: \"loc\\x61l\"\n") == "pool:\n  durability: \"quorum\"\n");
  CHECK(converted_config("pool:\n  durability: >-\n    local\n").find("quorum") != std::string::npos);
}

TEST_CASE("a stored text that is no document stays as it is") {
  for (const std::string text : {"", "pushed", "pool: {durability: local"})
    CHECK(converted_config(text) == text);
}

} // namespace cafnode::migrate
