#include "runtime/base/record_codec.hpp"
#include "runtime/cluster/members/address.hpp"
#include "runtime/cluster/members/greeting.hpp"

#include <doctest/doctest.h>

using namespace cafnode::cluster;

namespace {

member tokyo() {
  member one;
  one.node = "tokyo-1";
  one.region = "tokyo";
  one.address = "10.0.0.7:7700";
  one.life = {77, 0xabcdef};
  one.revision = 5;
  one.said = standing::draining;
  one.health.cpu_permille = 31;
  one.sees = {{"singapore-1", 9, sight::silent, 74'000}};
  return one;
}

} // namespace

SCENARIO("what nodes tell each other is read as it was written, and half of it is nothing") {
  const auto text = written(gossip{{tokyo()}, {{"frankfurt-1", 3}}});
  gossip read_back;
  REQUIRE(read(text, read_back));
  REQUIRE(read_back.members.size() == 1);
  const auto& one = read_back.members.front();
  CHECK(one.life == tokyo().life);
  CHECK(one.said == standing::draining);
  CHECK(one.sees == tokyo().sees);
  CHECK(one.health.cpu_permille == 31);
  CHECK(read_back.forgotten.front().node == "frankfurt-1");
  for (std::size_t size = 0; size < text.size(); ++size) {
    gossip half;
    CHECK_FALSE(read(text.substr(0, size), half));
  }
}

SCENARIO("a later version may say more than this one knows") {
  greeting_answer answer{verdict::raise, 12, tokyo()};
  greeting_answer read_back;
  REQUIRE(read(written(answer) + "and more", read_back));
  CHECK(read_back.number == 12);
  CHECK(read_back.from.node == "tokyo-1");
}

SCENARIO("of a node of another level only the names are read, whatever follows them") {
  std::string names;
  cafnode::base::record_writer{names}(tokyo().node, tokyo().region, tokyo().address, std::string{"9.0.0"});
  for (const std::uint32_t level : {1U, cafnode::base::level, cafnode::base::level + 1}) {
    std::string text;
    cafnode::base::record_writer{text}(level, line_use::actors, names);
    greeting hello;
    CHECK(read(text, hello) == (level != cafnode::base::level));
    CHECK(hello.level == level);
    CHECK(hello.from.version == "9.0.0");
  }
}

SCENARIO("who has no name, or one without end, is nobody") {
  auto one = tokyo();
  greeting read_back;
  one.node.clear();
  CHECK_FALSE(read(written(greeting{one}), read_back));
  one.node.assign(254, 'x');
  CHECK_FALSE(read(written(greeting{one}), read_back));
}

SCENARIO("an address is a host and a port, and nothing more") {
  for (const std::string good : {"tokyo-1.desk:7700", "10.0.0.7:1", "[::1]:65535"})
    CHECK(split_address(good).value().text() == good);
  for (const auto* bad : {"", "host", ":1", "a:", "a:0", "a:65536", "a:1x", "a:-1", "::1", "http://a:1", "[]:1"})
    CHECK_FALSE(split_address(bad));
}
