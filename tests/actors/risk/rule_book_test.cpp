#include "tests/actors/risk/risk_samples.hpp"

namespace cafnode::risk {

namespace {

using nodes = std::vector<std::string>;

command::set_limits amount_limit(std::string scope, std::string instrument, std::string_view amount) {
  return {std::move(scope), std::move(instrument), {dec(amount)}};
}

} // namespace

TEST_CASE("a key's name is taken until it is revoked, and its limits and halt stay") {
  auto rules = book_with_lease();
  accept(rules, amount_limit("key:maker", "", "5"));
  accept(rules, command::halt{"key:maker"});
  CHECK(is_refused(rules, command::create_key{{"maker"}}));
  CHECK(accept(rules, command::revoke_key{"maker"}).news.at(0).kind == happened::key_revoked);
  CHECK(rules.find_key("maker") == nullptr);
  CHECK(rules.keys().at("maker").secret.empty());
  CHECK(rules.leases().empty());
  CHECK(is_refused(rules, command::hold_lease{"maker", "s", 1'000}));
  CHECK(accept(rules, command::revoke_key{"maker"}).news.empty());
  accept(rules, command::create_key{{"maker"}});
  CHECK(rules.limits().at("key:maker").of("BTC").amount == dec("5"));
  CHECK(rules.halts().contains("key:maker"));
}

TEST_CASE("no rule is made for a key that does not exist") {
  rule_book rules;
  CHECK(is_refused(rules, amount_limit("key:nobody", "", "5")));
  CHECK(is_refused(rules, command::halt{"key:nobody"}));
  CHECK(is_refused(rules, command::resume{"key:nobody"}));
  CHECK(is_refused(rules, command::revoke_key{"nobody"}));
}

TEST_CASE("an instrument's limits override those for any, field by field, and zero lifts one") {
  rule_book rules;
  accept(rules, command::set_limits{"pool:q", "", {dec("5"), dec("6"), dec("7")}, 9});
  accept(rules, command::set_limits{"pool:q", "BTC", {dec("1"), dec("0")}});
  const auto limits = rules.limits().at("pool:q");
  CHECK(limits.of("BTC").amount == dec("1"));
  CHECK_FALSE(limits.of("BTC").value);
  CHECK(limits.of("BTC").collar == dec("7"));
  CHECK(limits.of("ETH").value == dec("6"));
  CHECK(limits.rate == 9);
  accept(rules, command::set_limits{.scope = "pool:q", .instrument = "BTC", .clears = true});
  CHECK(rules.limits().at("pool:q").of("BTC").amount == dec("5"));
  accept(rules, command::set_limits{.scope = "pool:q", .clears = true});
  CHECK(rules.limits().empty());
}

TEST_CASE("keys are bounded, and the oldest revoked one makes room") {
  rule_book rules;
  for (std::size_t each = 0; each < rule_book::keys_max; ++each)
    accept(rules, command::create_key{{.name = std::to_string(each), .created_ms = static_cast<std::int64_t>(each)}});
  CHECK(is_refused(rules, command::create_key{{"more"}}));
  accept(rules, command::halt{"key:7"});
  accept(rules, command::revoke_key{"10"});
  accept(rules, command::revoke_key{"7"});
  accept(rules, command::create_key{{"more"}});
  CHECK(rules.keys().size() == rule_book::keys_max);
  CHECK(rules.keys().contains("10"));
  CHECK(rules.halts().empty());
}

TEST_CASE("scopes with limits or halts are bounded, but all trading can always be halted") {
  rule_book rules;
  for (std::size_t each = 0; each < rule_book::scopes_max; ++each) {
    accept(rules, amount_limit(pool_scope(std::to_string(each)), "", "1"));
    accept(rules, command::halt{pool_scope(std::to_string(each))});
  }
  CHECK(is_refused(rules, amount_limit("pool:more", "", "1")));
  CHECK(is_refused(rules, command::halt{"pool:more"}));
  accept(rules, amount_limit("pool:1", "", "2"));
  accept(rules, command::halt{"all"});
  CHECK(is_refused(rules, command::create_key{{"maker"}, amount_limit("", "", "1")}));
  CHECK(rules.find_key("maker") == nullptr); // never without its limits
}

TEST_CASE("the rows of all limits are bounded") {
  rule_book rules;
  for (std::size_t each = 0; each < rule_book::limit_rows_max; ++each)
    accept(rules, amount_limit(pool_scope(std::to_string(each % 64)), std::to_string(each), "1"));
  CHECK(is_refused(rules, amount_limit("pool:0", "more", "1")));
  accept(rules, amount_limit("pool:0", "0", "2"));
}

TEST_CASE("a session keeps its lease at another node, and the lease ends with its last holder") {
  auto rules = book_with_lease();
  accept(rules, command::hold_lease{"maker", "s", 1'000}, "b");
  CHECK(rules.leases().at(1).holders == nodes{"a", "b"});
  CHECK(accept(rules, command::release_lease{1}, "c").news.empty());
  CHECK(accept(rules, command::release_lease{1}, "a").news.empty());
  CHECK(accept(rules, command::release_lease{1}, "b").news.at(0).kind == happened::lease_ended);
  CHECK(is_refused(rules, command::hold_lease{"maker", "s", 1'000, false}));
  accept(rules, command::hold_lease{"maker", "s", 1'000});
  CHECK(rules.find_lease("maker", "s")->number == 2);
}

TEST_CASE("the sessions of a key are bounded") {
  auto rules = book_with_lease();
  for (std::size_t each = 1; each < rule_book::leases_max; ++each)
    accept(rules, command::hold_lease{"maker", std::to_string(each), 1'000});
  CHECK(is_refused(rules, command::hold_lease{"maker", "more", 1'000}));
  accept(rules, command::hold_lease{"maker", "s", 1'000}, "b");
}

TEST_CASE("a short lease ends with its node, unless another holds it or the node has only restarted") {
  auto rules = book_with_lease(node_loss_grace.count());
  CHECK(rule_book{rules}.lose_node("a", "master").news.size() == 1);
  CHECK(rule_book{rules}.lose_node("a", "a").news.empty());
  CHECK(rule_book{rules}.lose_node("b", "master").news.empty());
  accept(rules, command::hold_lease{"maker", "s", 1'000}, "b");
  CHECK(rules.lose_node("a", "master").news.empty());
  CHECK(rules.leases().at(1).holders == nodes{"b"});
}

TEST_CASE("a long lease goes to the master once, until its strategy is back") {
  auto rules = book_with_lease(10'000);
  const auto before = rules.version();
  CHECK(rules.lose_node("a", "master").news.empty());
  CHECK(rules.version() > before);
  CHECK(rules.leases().at(1).holders == nodes{"master"});
  CHECK(rule_book{rules}.lose_node("master", "c").news.size() == 1);
  accept(rules, command::hold_lease{"maker", "s", 10'000}, "b");
  CHECK(rules.leases().at(1).holders == nodes{"b"});
  CHECK(rules.lose_node("b", "master").news.empty());
}

TEST_CASE("after a restart no lease is left, and no number is used again") {
  auto rules = book_with_lease();
  auto stored = rules;
  accept(rules, command::hold_lease{"maker", "never stored", 1'000});
  stored.restart();
  CHECK(stored.leases().empty());
  accept(stored, command::hold_lease{"maker", "s", 1'000});
  CHECK(stored.last_lease() > rules.last_lease());
}

TEST_CASE("the copy of the halts holds no key") {
  auto rules = book_with_lease();
  CHECK(rules.only_halts().version() == 0);
  accept(rules, command::halt{"all"});
  CHECK(rules.only_halts().halts().contains("all"));
  CHECK(rules.only_halts().keys().empty());
  CHECK(accept(rules, command::resume{"all"}).news.at(0).kind == happened::resumed);
  CHECK(accept(rules, command::resume{"all"}).news.empty());
}

} // namespace cafnode::risk
