#include "tests/actors/risk/holdings_rig.hpp"

namespace cafnode::risk {

TEST_CASE_FIXTURE(holdings_rig, "after a word that is not known, no loss is known until the position is set") {
  trade("LINEAR", "1", "60000");
  prices["LINEAR"] = "30000";
  REQUIRE(loss("USDT").loss == dec("30000"));
  auto rules = *held.rules;
  SUBCASE("from the moment at which the node hears it") {
    held.unknown_words[{"x/main", "LINEAR"}] = "Split";
  }
  SUBCASE("by the rules, also without a position limit") {
    const auto result = accept(rules, command::position_moved{.account = "x/main",
                                                              .instrument = "LINEAR",
                                                              .cause = position_cause::unknown_word,
                                                              .id = "t",
                                                              .holders = {{"key:a", "p"}},
                                                              .word = "Split"});
    CHECK(result.news.at(0).cause.contains("`Split`"));
    CHECK(restriction(rules, "a", "p", "LINEAR") != nullptr);
    held.rules = std::make_shared<rule_book>(rules);
    held.has_unknown_rows = true;
  }
  CHECK_FALSE(loss("USDT").doubt);
  CHECK(loss("USDT").gap.lacks == "what `Split` has done to LINEAR in p");

  held = {.rules = std::make_shared<rule_book>(), .pools = held.pools, .tables = held.tables};
  pool().sizes[{"LINEAR", "a"}] = dec("2");
  book_position({{"p", &pool().profits, pool().sizes}}, command::set_position{.scope = "key:a",
                                                                              .pool = "p",
                                                                              .instrument = "LINEAR",
                                                                              .size = dec("2"),
                                                                              .at_ms = now_ms,
                                                                              .is_cost_void = true});
  CHECK(loss("USDT").loss.is_zero());
}

} // namespace cafnode::risk
