#include "gateway/wait_table.hpp"

#include <doctest/doctest.h>

namespace cafnode::gateway {

namespace {

struct wait_clock final : base::clock_source {
  [[nodiscard]] base::moment now() const override { return at; }

  base::moment at{};
};

/// A thousand responses, each of which waits for its own order.
struct wait_rig {
  wait_rig() {
    for (int each = 0; each < 1'000; ++each)
      waits.add(
          std::to_string(each) + "@bot",
          [this, each] {
            ++looks;
            return each == known;
          },
          loop.now() + std::chrono::seconds{1}, [this](bool holds) { ++(holds ? answered : timed_out); });
    looks = 0;
  }

  wait_clock clock;
  event_loop loop{&clock, {}, {}, {}, {}};
  wait_table waits{loop};
  int known = -1;
  int looks = 0;
  int answered = 0;
  int timed_out = 0;
};

} // namespace

SCENARIO("news of one order look at no other response") {
  wait_rig rig;
  rig.known = 7;
  rig.waits.note_order("7", "another key");
  rig.waits.check_changed();
  CHECK(rig.looks == 0);
  rig.waits.note_order("7", "bot");
  rig.waits.note_order("8", "bot");
  rig.waits.check_changed();
  CHECK(rig.looks == 2);
  CHECK(rig.answered == 1);
}

SCENARIO("a response that nothing wakes ends at its deadline, once") {
  wait_rig rig;
  rig.waits.check_all();
  CHECK(rig.timed_out == 0);
  rig.clock.at = rig.clock.at + std::chrono::seconds{1};
  rig.waits.check_all();
  rig.waits.check_all();
  CHECK(rig.timed_out == 1'000);
  CHECK(rig.waits.is_empty());
}

} // namespace cafnode::gateway
