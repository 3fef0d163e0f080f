#include "conf/places.hpp"

#include <doctest/doctest.h>

#include <string>

using namespace cafnode;

namespace {

std::string place_of_region(const std::string& region) {
  conf::node_config node;
  node.region = region;
  const auto found = conf::location_of(node);
  return found ? found->name : "none";
}

} // namespace

TEST_CASE("a region is placed by the city or cloud region in its name") {
  CHECK(place_of_region("tokyo") == "tokyo");
  CHECK(place_of_region("aws-tokyo-2") == "tokyo");
  CHECK(place_of_region("tokyo2") == "tokyo");
  CHECK(place_of_region("ap-northeast-1a") == "tokyo");
  CHECK(place_of_region("europe-west1") == "st-ghislain");
  CHECK(place_of_region("europe-west10") == "berlin");
  CHECK(place_of_region("europe-west12") == "none");
  CHECK(place_of_region("comparison") == "none");
  CHECK(place_of_region("local") == "none");
  CHECK(place_of_region("") == "none");
}

TEST_CASE("coordinates are read as people write them") {
  for (const auto* text : {"-33.87,151.21", " -33.87, +151.21 ", "-33.87 151.21", "33.87S 151.21E",
                           "33.87\u00b0 S, 151.21\u00b0 E", "\u221233.87; 151.21"}) {
    CAPTURE(text);
    const auto read = conf::parse_location(text);
    REQUIRE(read.has_value());
    CHECK(read.value() == conf::location{"", -33'870, 151'210});
  }
  CHECK(conf::parse_location("Hong Kong").value().name == "hong-kong");
}

TEST_CASE("what is no place is refused with the cause") {
  for (const auto* text : {"", "atlantis", "35.68", "35,68 139,69", "1 2 3", "nan, nan", "1.2.3, 4", "-5S 4E"})
    CHECK_MESSAGE(!conf::parse_location(text).has_value(), text);
  CHECK(conf::parse_location("139.69, 35.68").fault().find("latitude comes first") != std::string::npos);
  CHECK(conf::parse_location("0, 181").fault().find("longitude") != std::string::npos);
}

TEST_CASE("a configured location wins over the region's and the venue's") {
  conf::node_config node;
  node.region = "tokyo";
  node.location = "1,2";
  CHECK(conf::location_of(node) == conf::location{"", 1'000, 2'000});
  conf::exchange_config exchange;
  CHECK(conf::location_of(exchange)->name == "london");
  exchange.location = "Zurich";
  CHECK(conf::location_of(exchange)->name == "zurich");
}
