#include "tests/runtime/consensus/hand_group.hpp"

#include <doctest/doctest.h>

#include <bit>
#include <numeric>

extern "C" {
#include "tests/runtime/consensus/libraft_group.h"
}

using namespace cafnode::consensus;

namespace {

/// The same cuts and writes befall libraft and ours.
class twins {
public:
  explicit twins(unsigned servers) : servers_{servers}, ours_{servers} { libraft_begin(servers); }

  ~twins() { libraft_end(); }

  /// Some elect a leader and commit; fewer of them get one more entry; then all are alone. False: from here on the two
  /// need not agree, since libraft has found no leader where it could, has changed it, or has not committed in time.
  bool reign(unsigned some, unsigned fewer) {
    connect(some);
    const auto chosen = libraft_await_leader();
    if (2 * static_cast<unsigned>(std::popcount(some)) <= servers_) {
      ours_.run(1s);
      CHECK(chosen == -1);
      for (member_id each = 1; each <= servers_; ++each)
        CHECK(ours_[each].plays() != role::leader);
      return true;
    }
    if (chosen == -1)
      return false;
    const auto leader = static_cast<unsigned>(chosen);
    REQUIRE(ours_.elect(leader + 1));
    if (!write(leader, 900))
      return false;
    connect((some & fewer) | 1U << leader);
    if (!write(leader, 400))
      return false;
    connect(0);
    libraft_run(5'000);
    ours_.run(500ms);
    for (unsigned each = 0; each < servers_; ++each) {
      const auto& keys = ours_.of(each + 1).applied;
      const std::string applied = std::accumulate(keys.begin(), keys.end(), std::string{}),
                        theirs = libraft_applied(each);
      CHECK(applied.substr(0, theirs.size()) == theirs); // it may be slower, and never otherwise
    }
    return ours_.of(leader + 1).applied.size() == std::string_view{libraft_applied(leader)}.size();
  }

private:
  void connect(unsigned some) {
    libraft_connect(some);
    ours_.passes = [some](const message& each) { return (some >> (each.from - 1) & some >> (each.to - 1) & 1U) != 0; };
  }

  bool write(unsigned leader, unsigned ms) {
    if (!libraft_write(leader, ++letter_))
      return false;
    libraft_run(ms);
    ours_.write(leader + 1, {letter_});
    ours_.run(30ms);
    return true;
  }

  unsigned servers_;
  hand_group ours_;
  char letter_ = 'A';
};

} // namespace

SCENARIO("whom libraft elects ours can elect, and both commit the same") {
  int reigns = 0;
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    CAPTURE(seed);
    cafnode::base::rng chance{seed};
    const auto servers = static_cast<unsigned>(3 + seed % 3);
    const auto draw = [&] { return static_cast<unsigned>(chance.between(0, (1 << servers) - 1)); };
    twins both{servers};
    for (int each = 0; each < 12; ++each, ++reigns)
      if (const auto fewer = draw(); !both.reign(draw() | draw(), fewer))
        break;
  }
  MESSAGE(reigns, " of 1200 rounds were compared");
  CHECK(reigns > 1'000);
}
