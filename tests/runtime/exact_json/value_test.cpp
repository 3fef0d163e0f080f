#include "runtime/exact_json/value.hpp"

#include <doctest/doctest.h>

namespace cafnode::exact_json {

TEST_CASE("a JSON text is written again with the digits of its numbers") {
  const std::string text =
      R"({"price":0.100000000000000001,"big":18446744073709551617,"rows":[1e-7,null,true,"a\"b",{}]})";
  CHECK(parse_or_null(text).written() == text);
}

TEST_CASE("what is absent or of another type reads as null, empty, 0 or false") {
  const auto read = parse_or_null(R"({"count":-7,"quoted":"7","part":7.5,"huge":9223372036854775808,"none":null})");
  CHECK(read["count"].integer() == -7);
  for (const auto* name : {"quoted", "part", "huge", "none", "absent"})
    CHECK(read[name].integer() == 0);
  CHECK(read["count"].string().empty());
  CHECK(read.list().empty());
  CHECK(read.at(0).is_null());
  CHECK_FALSE(read["absent"].is_false());
  CHECK(read.find("none") != nullptr);
  CHECK(read.find("absent") == nullptr);
}

TEST_CASE("half a surrogate pair in a response costs only its character") {
  const auto read = parse_or_null(R"(["x\ud83d","\ude00\ud83d\ude00","\\ud83d"])");
  CHECK(read.at(0).string() == "x\uFFFD");
  CHECK(read.at(1).string() == "\uFFFD\U0001F600");
  CHECK(read.at(2).string() == "\\ud83d");
}

TEST_CASE("members are replaced in their place, appended and taken") {
  auto object = parse_or_null(R"({"a":1,"b":2})");
  object.set("a", value::of_string("x"));
  object.set("c", object.take("b"));
  CHECK(object.take("b").is_null());
  CHECK(object.written() == R"({"a":"x","c":2})");
}

TEST_CASE("a text that is no JSON, or is nested too deeply, is refused with the reason") {
  CHECK(parse_json("[[1]]", 2));
  CHECK(parse_json("[[[1]]]", 2).fault() == "it is nested deeper than 2 levels");
  CHECK(parse_json("{").fault() == "it is not JSON: incomplete JSON");
  CHECK_FALSE(parse_json("{} {}"));
}

} // namespace cafnode::exact_json
