#include "control/generated/cluster.hpp"
#include "control/generated/dashboard.hpp"
#include "control/generated/orders.hpp"
#include "control/generated/queries.hpp"
#include "control/generated/requests.hpp"
#include "runtime/observe/generated/event_fields.hpp"

#include <doctest/doctest.h>

#include <limits>

namespace {

namespace api = cafnode::control::api;

template<class Struct, class... Sources>
constexpr bool is_made_of = requires(Sources... sources) {
  Struct{sources...};
};

} // namespace

TEST_CASE("a response with a forgotten or mistyped member does not compile") {
  using cafnode::base::numeric;
  CHECK(is_made_of<api::first_terms, numeric, numeric, std::nullopt_t>);
  CHECK_FALSE(is_made_of<api::first_terms, numeric, numeric>);
  CHECK_FALSE(is_made_of<api::first_terms, numeric, std::optional<numeric>, numeric>);
  CHECK_FALSE(is_made_of<api::first_terms, numeric, std::string, numeric>);
  CHECK_FALSE(is_made_of<api::first_terms, numeric, double, numeric>);
  CHECK_FALSE(is_made_of<api::node_command_result, int>);
  CHECK_FALSE(is_made_of<api::exchange_latency, std::string, bool>);
  CHECK(is_made_of<api::position_list, api::list<api::position>>);
  CHECK_FALSE(is_made_of<api::position_list, api::list<api::fill>>);
}

TEST_CASE("the table decides whether a missing value is null or absent") {
  api::voter_placement row{.name = "a\"b",
                           .in_use = false,
                           .commit_us = std::nullopt,
                           .survives_region = std::nullopt,
                           .takeover_us = std::optional<int>{},
                           .voters = std::nullopt,
                           .why_not = api::unless_empty("")};
  CHECK(to_json(row) == R"({"name":"a\"b","in_use":false})");
  row.takeover_us = std::make_optional(std::optional<int>{});
  row.voters = std::vector<std::string>{"", "c"};
  CHECK(to_json(row) == R"({"name":"a\"b","in_use":false,"takeover_us":null,"voters":["","c"]})");
}

TEST_CASE("a response's numbers keep their sign and their digits") {
  const api::place place{
      .name = std::nullopt, .latitude = api::thousandths{-5}, .longitude = api::thousandths{139'690}};
  CHECK(to_json(place) == R"({"name":null,"latitude":-0.005,"longitude":139.690})");
  api::list<api::integer> numbers;
  CHECK(std::string{numbers.json()} == "[]");
  numbers.add(-1);
  numbers.add(std::numeric_limits<std::uint64_t>::max());
  CHECK(std::string{numbers.json()} == "[-1,18446744073709551615]");
}

TEST_CASE("a request's word needs a meaning for each word of the table") {
  using meanings = api::tree_kill_request::how_field::meanings<int>;
  CHECK(is_made_of<meanings, int, int>);
  CHECK_FALSE(is_made_of<meanings, int>);
  api::tree_kill_request body{R"({"how":"STOP"})"};
  CHECK(body.how.word<int>({.kill = 1, .stop = 2}, 0) == 2);
  CHECK_FALSE(body.finish().has_value());
}

TEST_CASE("an event with a forgotten or mistyped field does not compile") {
  using cafnode::base::numeric;
  using cafnode::event_fields::order_again;
  CHECK(is_made_of<order_again, std::string, std::string_view, int, numeric>);
  CHECK_FALSE(is_made_of<order_again, std::string, std::string, int>);
  CHECK_FALSE(is_made_of<order_again, std::string, std::string, int, double>);
  CHECK_FALSE(is_made_of<order_again, std::string, std::string, bool, numeric>);
  CHECK_FALSE(is_made_of<order_again, std::optional<std::string>, std::string, int, numeric>);
}

TEST_CASE("an event has its fields in the order of the table, without those that are absent") {
  using cafnode::observe::field_list;
  using cafnode::observe::kv;
  const field_list fields = cafnode::event_fields::link_closed{
      .close_cause = "reset", .code = 1006U, .status = std::optional<int>{}, .retry_after_ms = -1};
  CHECK(fields == field_list{kv("close_cause", "reset"), kv("code", 1006U), kv("retry_after_ms", -1)});
}

TEST_CASE("a parameter is read only as the type that its route gives it") {
  CHECK(std::convertible_to<decltype(api::get_fills::after), api::parameter<api::integer>>);
  CHECK_FALSE(std::convertible_to<decltype(api::get_orders::after), api::parameter<api::integer>>);
}
