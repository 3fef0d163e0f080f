#include "runtime/cluster/beats/beat.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <string_view>
#include <vector>

using namespace cafnode::cluster;

namespace {

constexpr beat_role role{7, 6, 5, 0xffff'ffff'ff, true, true, false};
constexpr beat sent{0x1111, 0x2222, 3, 4, 5, 6, 7, role};

beat_seal seal(unsigned char first) {
  beat_key made{};
  made.front() = first;
  return beat_seal{made};
}

} // namespace

SCENARIO("a heartbeat is read by who has the key, and by nobody else") {
  const auto datagram = sealed(sent, seal(1));
  CHECK(sender_of(datagram) == 0x1111);
  const auto read = opened(datagram, seal(1));
  REQUIRE(read);
  CHECK(read->to == 0x2222);
  CHECK(read->number == 3);
  CHECK(read->every_us == 7);
  CHECK(read->role == role);
  CHECK_FALSE(opened(datagram, seal(2)));
}

SCENARIO("a heartbeat that was changed, cut short or made longer is none") {
  const auto good = sealed(sent, seal(1));
  for (std::size_t at = 0; at < good.size(); ++at) {
    auto bad = good;
    bad[at] ^= 1U;
    CHECK_FALSE(opened(bad, seal(1)));
    CHECK_FALSE(opened(std::span{good}.first(at), seal(1)));
  }
  std::vector<unsigned char> longer{good.begin(), good.end()};
  longer.push_back(0);
  CHECK_FALSE(opened(longer, seal(1)));
}

SCENARIO("a later version may say more before the sum") {
  const auto ours = sealed(sent, seal(1));
  std::vector<unsigned char> later{ours.begin(), ours.end()};
  std::ranges::copy(seal(1).of(ours), std::back_inserter(later));
  CHECK(opened(later, seal(1)).value().role == role);
}

SCENARIO("the sum is HMAC-SHA256, as the second case of RFC 4231 has it") {
  constexpr std::string_view text = "what do ya want for nothing?";
  const beat_seal::sum known{0x5b, 0xdc, 0xc1, 0x46, 0xbf, 0x60, 0x75, 0x4e,
                             0x6a, 0x04, 0x24, 0x26, 0x08, 0x95, 0x75, 0xc7};
  CHECK(beat_seal{beat_key{'J', 'e', 'f', 'e'}}.of(std::vector<unsigned char>{text.begin(), text.end()}) == known);
}
