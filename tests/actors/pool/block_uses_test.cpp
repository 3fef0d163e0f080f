#include "actors/orders/label.hpp"
#include "actors/pool/block_uses.hpp"
#include "actors/venues/registry.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include <set>

namespace cafnode::pool {

namespace {

using namespace std::chrono_literals;

std::string option_of(std::size_t strike) {
  return fmt::format("BTC-25JUN27-{}-C", strike);
}

struct uses_fixture {
  uses_fixture() { add_key("maker"); }

  void add_key(const std::string& name) {
    REQUIRE(rules.apply(risk::command::create_key{{.name = name, .secret = base::secret{"0123456789abcdef"}}}, "a")
                .refusal.empty());
    limit(name, {});
  }

  void limit(const std::string& key, const std::string& instrument) {
    const risk::command::set_limits wanted{risk::key_scope(key), instrument, {.position = base::numeric::whole(100)}};
    REQUIRE(rules.apply(wanted, "a").refusal.empty());
  }

  bool use(const std::string& instrument, const std::string& key = "maker") {
    return uses.add(key, instrument, rules, now);
  }

  void use_options(std::size_t count) {
    for (std::size_t strike = 0; strike < count; ++strike)
      use(option_of(strike));
  }

  [[nodiscard]] auto count_of(risk::reserve_kind kind) const {
    return static_cast<std::size_t>(std::ranges::count(uses.limits(rules, "q"), kind, &risk::reserve::kind));
  }

  risk::rule_book rules;
  block_uses uses{venues::find_venue("deribit")->orders.wide_lists};
  base::time_point now{24h};
};

} // namespace

TEST_CASE_FIXTURE(uses_fixture, "a block names its instruments while they are few") {
  use_options(block_uses::instruments_max);
  CHECK(uses.block().instruments.size() == block_uses::instruments_max);
  CHECK_FALSE(uses.block().covers("maker", option_of(999)));
  CHECK(count_of(risk::reserve_kind::buy) == block_uses::instruments_max);
  CHECK(count_of(risk::reserve_kind::standing) == 0);
}

TEST_CASE_FIXTURE(uses_fixture, "beyond that it covers their family, also instruments that are listed later") {
  use("ETH-PERPETUAL");
  use_options(10'000);
  const auto block = uses.block();
  CHECK(block.families == std::vector<std::string>{"BTC-"});
  CHECK(block.instruments == std::vector<std::string>{"ETH-PERPETUAL", option_of(9'999)});
  CHECK(block.covers("maker", "BTC-26JUN27-1-P"));
  CHECK_FALSE(block.covers("maker", "BTC_USDC-PERPETUAL"));
  CHECK_FALSE(block.covers("taker", option_of(1)));
  CHECK_FALSE(use("BTC-26JUN27-1-P"));
  CHECK(count_of(risk::reserve_kind::standing) == 2); // of the key and of the pool
  CHECK(count_of(risk::reserve_kind::buy) == 0);
}

TEST_CASE_FIXTURE(uses_fixture, "an instrument with a limit of its own keeps a reserve of its own") {
  limit("maker", "BTC-PERPETUAL");
  use_options(1'000);
  CHECK(use("BTC-PERPETUAL"));
  const auto limits = uses.limits(rules, "q");
  CHECK(risk::find_reserve(limits, {"key:maker", "BTC-PERPETUAL", risk::reserve_kind::sell}));
}

TEST_CASE_FIXTURE(uses_fixture, "each of many keys gets a code that no other key of the block has") {
  constexpr std::size_t keys = 400;
  for (std::size_t number = 0; number < keys; ++number)
    add_key(fmt::format("maker-{}", number));
  for (std::size_t number = 0; number < keys; ++number)
    CHECK(use(option_of(0), fmt::format("maker-{}", number)));
  const auto block = uses.block();
  std::set<std::uint32_t> codes;
  for (const auto& key : block.keys)
    codes.insert(block.code_of(key));
  CHECK(codes.size() == keys);
  CHECK_FALSE(block.spare_codes.empty());
  CHECK(count_of(risk::reserve_kind::standing) == keys + 1);
}

TEST_CASE_FIXTURE(uses_fixture, "what is not used for an hour leaves the block") {
  use_options(100);
  uses.forget_idle(rules, now + 59min);
  CHECK_FALSE(uses.empty());
  uses.forget_idle(rules, now + 61min);
  CHECK(uses.empty());
  CHECK(uses.block().keys.empty());
}

} // namespace cafnode::pool
