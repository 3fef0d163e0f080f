#include "runtime/cluster/links/seed_lookup.hpp"
#include "runtime/cluster/members/seed_names.hpp"

#include <doctest/doctest.h>

#include <algorithm>

using namespace cafnode::cluster;
using namespace std::chrono_literals;

namespace {

using texts = std::vector<std::string>;

member member_at(std::string node, std::string address, std::uint64_t id) {
  member one;
  one.node = std::move(node);
  one.address = std::move(address);
  one.life = {id, id};
  return one;
}

/// A node whose only seed is a name.
struct named_seed {
  void resolve(const texts& addresses, std::chrono::seconds after = 5s) {
    REQUIRE(names.to_look_up(now += after) == texts{"all.test:1"});
    names.looked_up("all.test:1", addresses, now);
    names.apply_to(members);
  }

  void answer(const std::string& address, const member& who, verdict said = verdict::introduced) {
    members.answered(address, {said, 0, who}, now);
    members.dialed(address, dial_end::answered, now);
    names.apply_to(members);
  }

  [[nodiscard]] texts unanswered() const { return names.unanswered(members); }

  cafnode::base::time_point now{};
  membership members{member_at("m", "10.0.0.1:1", 1), {}, 1};
  seed_names names{{"all.test:1", "10.0.0.9:1", "[::1]:1"}};
};

} // namespace

SCENARIO("every address of a seed name is dialed, and each has to answer") {
  named_seed own;
  CHECK(own.unanswered() == texts{"all.test:1"});
  own.resolve({});
  CHECK(own.unanswered() == texts{"all.test:1"});
  own.resolve({"10.0.0.3:1", "10.0.0.1:1", "10.0.0.2:1"}, 1s);
  CHECK(own.members.to_dial(own.now) == texts{"10.0.0.2:1", "10.0.0.3:1"});
  own.answer("10.0.0.3:1", member_at("c", "10.0.0.3:1", 3));
  CHECK(own.unanswered() == texts{"10.0.0.2:1"});
  own.answer("10.0.0.2:1", member_at("b", "10.0.0.2:1", 2));
  CHECK(own.unanswered().empty());
  WHEN("the name gets another address later") {
    own.resolve({"10.0.0.4:1"});
    CHECK(std::ranges::count(own.members.to_dial(own.now), "10.0.0.4:1") == 1);
  }
}

SCENARIO("an address outlasts an outage of the name server and a partial answer, but not half a minute without it") {
  named_seed own;
  own.resolve({"10.0.0.2:1"});
  own.resolve({"10.0.0.1:1"});
  own.resolve({}, 60s);
  CHECK(own.unanswered() == texts{"10.0.0.2:1"});
  own.resolve({"10.0.0.1:1"});
  CHECK(own.unanswered().empty());
  CHECK(own.members.to_dial(own.now).empty());
}

SCENARIO("a name that a member advertises is that member, whatever other addresses it has") {
  named_seed own;
  own.resolve({"10.0.0.2:1", "192.168.0.2:1"});
  own.answer("10.0.0.2:1", member_at("b", "all.test:1", 2));
  CHECK(own.unanswered().empty());
}

SCENARIO("a name is looked up once at a time, and its addresses are bounded") {
  named_seed own;
  texts many;
  for (int port = 1; port <= 1000; ++port)
    many.push_back("10.0.1.1:" + std::to_string(port));
  own.resolve(many);
  CHECK(own.unanswered().size() == seed_names::addresses_max);
  CHECK(own.names.to_look_up(own.now + 4s).empty());
  CHECK(own.names.to_look_up(own.now + 5s).size() == 1);
  CHECK(own.names.to_look_up(own.now + 1min).empty());
}

SCENARIO("of a name with both IP families only the node's own is dialed") {
  using boost::asio::ip::make_address;
  const auto four = make_address("10.0.0.2"), six = make_address("fd00::2"), local = make_address("127.0.0.1");
  CHECK(dialable({six, four}, make_address("0.0.0.0"), false) == std::vector{four});
  CHECK(dialable({six, four}, make_address("::"), false) == std::vector{six});
  CHECK(dialable({four}, make_address("::"), false) == std::vector{four});
  CHECK(dialable({four, local}, local, true) == std::vector{local});
}
