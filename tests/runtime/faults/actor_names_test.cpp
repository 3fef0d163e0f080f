#include "runtime/base/actor_names.hpp"

#include <doctest/doctest.h>

using namespace cafnode::base;

TEST_CASE("a star stands for any part of one level") {
  CHECK(matches_path("tokyo/deribit/*/exchange_client", "tokyo/deribit/alpha/exchange_client"));
  CHECK(matches_path("tokyo/deribit/alpha-*", "tokyo/deribit/alpha-12"));
  CHECK(matches_path("tokyo/*/a*a-1", "tokyo/deribit/alpha-1"));
  CHECK_FALSE(matches_path("tokyo/*", "tokyo/deribit/alpha"));
  CHECK_FALSE(matches_path("tokyo/*", "tokyo"));
  CHECK_FALSE(matches_path("tokyo/deribit", "tokyo/deribit2"));
}

TEST_CASE("two stars stand for any number of levels, at the end for at least one") {
  CHECK(matches_path("**/order_gate", "tokyo/deribit/alpha/order_gate"));
  CHECK(matches_path("**/order_gate", "order_gate"));
  CHECK(matches_path("tokyo/**/order_gate", "tokyo/order_gate"));
  CHECK(matches_path("tokyo/**", "tokyo/deribit/alpha"));
  CHECK(matches_path("**", "tokyo"));
  CHECK_FALSE(matches_path("tokyo/**", "tokyo"));
  CHECK_FALSE(matches_path("**/order_gate", "tokyo/deribit/alpha/exchange_client"));
}

TEST_CASE("without a star a pattern means one path, and an empty one none") {
  CHECK(matches_path("tokyo/deribit", "tokyo/deribit"));
  CHECK_FALSE(matches_path("", "tokyo"));
  CHECK_FALSE(matches_path("/tokyo", "tokyo"));
}

TEST_CASE("many stars take no more than a moment") {
  std::string pattern;
  std::string path;
  for (int level = 0; level < 200; ++level) {
    pattern += "**/*a*a*a*/";
    path += "aaaaaaaaaaaaaaaaaaaa/";
  }
  CHECK_FALSE(matches_path(pattern + "b", path + "c"));
}

TEST_CASE("a name is the end of a path, a whole path wins, and a misspelt name gets the nearest") {
  using names = std::vector<std::string>;
  const names paths{"t", "t/d/t", "t/d/q-1/order_gate", "t/d/q-2/order_gate"};
  CHECK(resolve_actor_name("q-2/order_gate", paths).matches == names{paths[3]});
  CHECK(resolve_actor_name("q-*/order_gate", paths).matches == names{paths[2], paths[3]});
  CHECK(resolve_actor_name("t", paths).matches == names{"t"});
  CHECK(resolve_actor_name("gate", paths).matches.empty());
  CHECK(resolve_actor_name("", paths).matches.empty());
  CHECK(resolve_actor_name("q-2/order-gat", paths).nearest == "q-2/order_gate");
  CHECK(resolve_actor_name("unlike", paths).nearest.empty());
}
