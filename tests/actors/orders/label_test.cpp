#include "actors/orders/label.hpp"

#include <doctest/doctest.h>

#include <string>

using namespace cafnode;
using orders::label_parts;
using orders::label_shape;

SCENARIO("a label says which attempt of which intent it is, and is short enough for its exchange") {
  const label_parts parts{1'800'000'000'000, 77, 3, 12};
  for (const auto& rules : {venues::label_rules{}, venues::label_rules{36, ""}, venues::label_rules{32, ""},
                            venues::label_rules{64, "_-"}, venues::label_rules{40, "."}}) {
    CAPTURE(rules.bytes_max);
    const label_shape alpha{"alpha-2", "desk", rules};
    const auto label = alpha.write(parts);
    CHECK(label.size() <= rules.bytes_max);
    CHECK(alpha.read(label) == parts);
    CHECK_FALSE(label_shape{"alpha", "desk", rules}.read(label));
    CHECK_FALSE(label_shape{"alpha-2", "other desk", rules}.read(label));
  }
  CHECK(label_shape{"alpha", "desk"}.write(parts).starts_with("alpha."));
}

SCENARIO("a label of somebody else is not ours, however much it looks like one") {
  const label_shape alpha{"alpha", "desk"};
  const auto ours = alpha.write({1'800'000'000'000, 1, 0, 1});
  for (const std::string other : {"", "alpha", "alpha.", "alpha.mm", "alpha.1.1", "alpha.1m81j12nv.1.0.1.0000"})
    CHECK_FALSE(alpha.read(other));
  for (std::size_t i = 0; i < ours.size(); ++i) {
    auto changed = ours;
    changed[i] = changed[i] == '7' ? '8' : '7';
    CHECK_FALSE(alpha.read(changed));
    CHECK_FALSE(alpha.read(ours.substr(0, i)));
  }
}

SCENARIO("a label with the mark of a key is read as any other, and tells that key from another") {
  for (const auto& rules : {venues::label_rules{}, venues::label_rules{32, ""}})
    for (const auto& [epoch, attempt] : {std::pair{0U, 1U}, {0U, 255U}, {32'767U, 1U}}) {
      const label_shape alpha{"alpha", "desk", rules};
      const label_parts parts{1'800'000'000'000, 77, epoch, attempt};
      const auto label = alpha.write(parts, "maker");
      CAPTURE(label);
      CHECK(label.size() <= rules.bytes_max);
      CHECK(alpha.read(label) == parts);
      CHECK(alpha.order_name(label) == alpha.order_name(alpha.write(parts)));
      CHECK(alpha.is_of_key(label, "maker"));
      CHECK_FALSE(alpha.is_of_key(label, "taker"));
      CHECK_FALSE(alpha.is_of_key(alpha.write(parts), "maker"));
    }
  const label_shape alpha{"alpha", "desk"};
  const label_parts late{1'800'000'000'000, 77, 0, 256};
  CHECK(alpha.read(alpha.write(late, "maker")) == late);
  CHECK_FALSE(alpha.is_of_key(alpha.write(late, "maker"), "maker"));
}

SCENARIO("a direct label has one shape on every exchange, and tells its key and its ID") {
  const auto mark = orders::direct_mark_of("bid-1@maker");
  CHECK(mark != orders::direct_mark_of("bid-2@maker"));
  CHECK(orders::is_mark_of_key(mark, "maker"));
  CHECK_FALSE(orders::is_mark_of_key(mark, "taker"));
  for (const auto& rules : {venues::label_rules{}, venues::label_rules{32, ""}}) {
    label_shape home{"quotes-1", "desk", rules};
    home.use_birth(1'800'000'000'000);
    const auto first = home.write({1'800'000'000'000, 77, 1, 1, mark});
    const auto second = home.write({1'800'000'000'000, 77, 1, 2, mark});
    CAPTURE(first);
    REQUIRE(first.size() == label_shape::bytes_min);
    REQUIRE(home.read(second));
    CHECK(home.read(second)->direct_mark == mark);
    CHECK(home.read(second)->intent == 77);
    CHECK(home.read(second)->attempt == 2);
    CHECK(home.order_name(first) == home.order_name(second));
    CHECK(home.is_of_key(first, "maker"));
    CHECK_FALSE(label_shape{"quotes-2", "desk", rules}.read(first));
    CHECK(home.can_append("my-label") == (rules.bytes_max > label_shape::bytes_min));
  }
}
