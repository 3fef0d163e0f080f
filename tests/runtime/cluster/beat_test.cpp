#include "runtime/cluster/beats/beat.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <charconv>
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

/// As version 0.1 of the first nodes wrote them, with a key that counts from 1 to 32.
constexpr std::string_view first_heartbeat =
    "63616665617462311111000000000000222200000000000003000000000000000400000000000000"
    "000000000000000000000000000000001027000000000000299a03fe75ad42af9363b5a51d4f533c";
constexpr std::string_view later_heartbeat =
    "63616665617462311111000000000000222200000000000009000000000000000900000000000000"
    "05000000000000000600000000000000e803000000000000d5a4f31739f56d3dddf4008e55c25690";

beat_seal counted_seal() {
  beat_key key{};
  for (std::size_t i = 0; i < key.size(); ++i)
    key[i] = static_cast<unsigned char>(i + 1);
  return beat_seal{key};
}

std::vector<unsigned char> bytes_of(std::string_view hex) {
  std::vector<unsigned char> bytes(hex.size() / 2);
  for (std::size_t i = 0; i < bytes.size(); ++i)
    std::from_chars(hex.data() + 2 * i, hex.data() + 2 * i + 2, bytes[i], 16);
  return bytes;
}

} // namespace

SCENARIO("a heartbeat is read by who has the key, and by nobody else") {
  const auto datagram = sealed(sent, seal(1));
  CHECK(sender_of(datagram.text()) == 0x1111);
  const auto read = opened(datagram.text(), seal(1));
  REQUIRE(read);
  CHECK(read->to == 0x2222);
  CHECK(read->number == 3);
  CHECK(read->every_us == 7);
  CHECK(read->role == role);
  CHECK_FALSE(opened(datagram.text(), seal(2)));
}

SCENARIO("a heartbeat that was changed, cut short or made longer is none") {
  for (const auto form : {beat_form::plain, beat_form::with_role}) {
    const auto good = sealed(sent, seal(1), form);
    REQUIRE(opened(good.text(), seal(1)));
    for (std::size_t at = 0; at < good.size; ++at) {
      auto bad = good;
      bad.bytes[at] ^= 1U;
      CHECK_FALSE(opened(bad.text(), seal(1)));
      CHECK_FALSE(opened(good.text().first(at), seal(1)));
    }
    std::array<unsigned char, beat_bytes_max + 1> longer{};
    std::copy(good.bytes.begin(), good.bytes.end(), longer.begin());
    CHECK_FALSE(opened(std::span{longer}.first(good.size + 1), seal(1)));
  }
}

SCENARIO("an older node's heartbeats are read, and it reads the plain ones of this version") {
  const auto first = bytes_of(first_heartbeat);
  const auto later = bytes_of(later_heartbeat);
  const auto read = opened(first, counted_seal());
  REQUIRE(read);
  CHECK(read->reads == beat_form::plain);
  REQUIRE(opened(later, counted_seal()));
  CHECK(opened(later, counted_seal())->held_us == 6);

  const auto ours = sealed({0x1111, 0x2222, 9, 9, 5, 6, 1000, role}, counted_seal(), beat_form::plain);
  CHECK(std::equal(later.begin(), later.end(), ours.text().begin(), ours.text().end()));
}

SCENARIO("the first heartbeat says whether its sender reads more than it writes there") {
  const auto first = sealed({0x1111, 0x2222, 3, 4, 0, 0, 10'000}, seal(1), beat_form::plain);
  const auto read = opened(first.text(), seal(1));
  REQUIRE(read);
  CHECK(read->reads == beat_form::with_role);
  CHECK(read->held_us == 0);
}
