#include "gateway/native/native_json.hpp"
#include "tests/fuzz/request_checks.hpp"

#include <doctest/doctest.h>

using namespace cafnode;

namespace {

constexpr std::string_view plain_order =
    R"({"jsonrpc":"2.0","id":17,"method":"order.place","params":{"instrument":"BTC-PERPETUAL","amount":10,)"
    R"("price":-0.50,"post_only":true,"first":false,"label":null}})";

} // namespace

TEST_CASE("orders are read in place, as clients write them") {
  CHECK(fuzz::check_plain_reader(plain_order));
  CHECK(fuzz::check_plain_reader(R"({"params": {"id": "bid-1"}, "method": "order.cancel", "id": "a b"})"));
  CHECK(fuzz::check_plain_reader(R"({"method":"order.edit","params":{"price":1,"price":2}})"));
}

TEST_CASE("the request ID -0 is given back as it was sent, by either reader") {
  constexpr std::string_view frame = R"({"id":-0,"method":"a"})";
  fuzz::check_plain_reader(frame);
  const auto request = gateway::read_request(gateway::parse_json(frame, gateway::request_depth_max).value());
  CHECK(request.fault.empty());
  CHECK(gateway::response_text(request.id, std::string{"1"}) == R"({"jsonrpc":"2.0","id":-0,"result":1})");
}

TEST_CASE("unusual requests are left to the general parser") {
  for (const auto* frame : {R"({"id":1,"id":2,"method":"a"})", R"({"method":"a","method":"b"})", R"({"method":"a\n"})",
                            R"({"method":"a","params":{},"params":{"a":1}})", R"({"method":"a","params":{"a":[1]}})",
                            R"({"method":"a","params":{"a":1e3}})", R"({"id":true,"method":"a"})", R"({"id":1})", ""})
    CHECK_FALSE_MESSAGE(fuzz::check_plain_reader(frame), frame);
  std::string many = R"({"method":"a","params":{"a":1)";
  for (std::size_t each = 1; each < gateway::plain_request_reader::params_max; ++each)
    many += R"(,"a":1)";
  CHECK(fuzz::check_plain_reader(many + "}}"));
  CHECK_FALSE(fuzz::check_plain_reader(many + R"(,"a":1}})"));
}

TEST_CASE("both readers agree on an order with any one byte changed, added or missing") {
  std::size_t read_in_place = 0;
  for (std::size_t at = 0; at < plain_order.size(); ++at) {
    CHECK_FALSE(fuzz::check_plain_reader(plain_order.substr(0, at)));
    fuzz::check_plain_reader(std::string{plain_order}.erase(at, 1));
    for (int byte = 0; byte < 256; ++byte)
      for (const std::size_t replaced : {0U, 1U})
        if (fuzz::check_plain_reader(std::string{plain_order}.replace(at, replaced, 1, static_cast<char>(byte))))
          ++read_in_place;
  }
  CHECK(read_in_place > 10'000);
}

TEST_CASE("an order's texts stay texts, also beyond the writer's buffer") {
  orders::order_view order;
  order.label = "a\"b\\c\n\xc3\xa9";
  order.text.assign(2'000, 'x');
  gateway::json_writer out;
  gateway::write_order(out, order, "quotes");
  const auto read = gateway::parse_json(std::move(out).take());
  REQUIRE(read);
  CHECK(read.value()["label"].text == order.label);
  CHECK(read.value()["text"].text == order.text);
  CHECK(read.value()["reason"].is(gateway::json::kind::null));
}
