#include "conf/scalar.hpp"

#include <doctest/doctest.h>

using namespace cafnode::conf;
using std::chrono::milliseconds;

SCENARIO("a whole number is decimal digits and nothing that other readers take for something else") {
  CHECK(read_integer("0").value() == 0);
  CHECK(read_integer("-5").value() == -5);
  CHECK(read_integer("9223372036854775807").value() == INT64_MAX);
  CHECK(read_unsigned("18446744073709551615").value() == UINT64_MAX);
  for (const auto* text : {"1_000", "+1000", "1000.", "1000.0", " 1000 "})
    CHECK_MESSAGE(read_integer(text).value() == 1000, text);
  CHECK(read_integer("1,000").fault().find("decimal point or a thousands separator") != std::string::npos);
  for (const auto* text : {"", "-", "010", "-010", "00", "1e3", "1.000", "1.5", "0x10", "_1", "1_", "1__0", "1 000",
                           "+-1", "one", "9223372036854775808", "99999999999999999999999"})
    CHECK_MESSAGE(!read_integer(text), text);
  CHECK(read_unsigned("-1").fault() == "is negative");
  CHECK(read_integer("010").fault().find("octal") != std::string::npos);
}

SCENARIO("a switch is true or false, not one of YAML's other words") {
  CHECK(read_boolean("true").value());
  CHECK_FALSE(read_boolean("false").value());
  CHECK(read_boolean("True").value());
  CHECK_FALSE(read_boolean("FALSE").value());
  for (const auto* text : {"yes", "no", "on", "off", "1", "0", ""})
    CHECK_MESSAGE(!read_boolean(text), text);
}

SCENARIO("a duration is numbers with their units, and exact") {
  CHECK(read_duration("250ms").value() == milliseconds{250});
  CHECK(read_duration("5s").value() == milliseconds{5000});
  CHECK(read_duration("2m").value() == milliseconds{120'000});
  CHECK(read_duration("1h").value() == milliseconds{3'600'000});
  CHECK(read_duration("0s").value() == milliseconds{0});
  for (const auto* text : {"1m30s", "1.5m", "90 s", "90_000MS", "1 min 30 sec", "0h01m30.s", "90 seconds"})
    CHECK_MESSAGE(read_duration(text).value() == milliseconds{90'000}, text);
  CHECK(read_duration(".001s").value() == milliseconds{1});
  CHECK(read_duration("0").value() == milliseconds{0});
  CHECK(read_duration("10").fault().find("without a unit") != std::string::npos);
  CHECK(read_duration("1,5s").fault().find("has a comma") != std::string::npos);
  CHECK(read_duration("1.0005s").fault() == "is not a whole number of milliseconds");
  for (const auto* text :
       {"", "s", "-5s", "1m30", "30s1m", "1s1s", "1 0s", "1.2.3s", "1.2.s", "1e3s", "5us", "9223372036854775807s"})
    CHECK_MESSAGE(!read_duration(text), text);
}

SCENARIO("a size is a number of bytes, KiB, MiB or GiB") {
  CHECK(read_size("100B").value() == 100);
  CHECK(read_size("64KiB").value() == 65'536);
  CHECK(read_size("4MiB").value() == 4'194'304);
  CHECK(read_size("2GiB").value() == 2'147'483'648);
  CHECK(read_size("1.5 mib").value() == 1'572'864);
  CHECK(read_size("4Mi").value() == 4'194'304);
  CHECK(read_size("4MB").fault().find("1000 or in 1024") != std::string::npos);
  for (const auto* text : {"", "64", "64K", "64kb", "64KB", "1.5B", "-1B", "9223372036854775807GiB"})
    CHECK_MESSAGE(!read_size(text), text);
}

SCENARIO("what is written reads back the same, in the shortest notation") {
  CHECK(write_duration(milliseconds{90'000}) == "90s");
  CHECK(write_duration(milliseconds{120'000}) == "2m");
  CHECK(write_duration(milliseconds{0}) == "0s");
  CHECK(write_size(1536) == "1536B");
  CHECK(write_size(65'536) == "64KiB");
  for (const std::int64_t count : {1, 999, 1000, 59'999, 3'600'000, 86'400'000})
    CHECK(read_duration(write_duration(milliseconds{count})).value().count() == count);
}

SCENARIO("a name is 1 to 32 of a-z, 0-9 and -") {
  CHECK(is_name("a"));
  CHECK(is_name("tokyo-1"));
  CHECK_FALSE(is_name("--check-config"));
  CHECK(is_name(std::string(32, 'x')));
  for (const auto& text : {std::string{}, std::string(33, 'x'), std::string{"Tokyo"}, std::string{"a_b"},
                           std::string{"a.b"}, std::string{"\xc3\xa9"}})
    CHECK_MESSAGE(!is_name(text), text);
}

SCENARIO("a suggestion is the nearest word, and none when nothing is near") {
  const std::vector<std::string_view> words{"heartbeat", "heartbeat_interval", "url", "name"};
  CHECK(nearest("heartbet", words) == "heartbeat");
  CHECK(nearest("haertbeat", words) == "heartbeat");
  CHECK(nearest("heartbeat_intervall", words) == "heartbeat_interval");
  CHECK(nearest("nmae", words) == "name");
  CHECK(nearest("zebra", words).empty());
  CHECK(nearest("xy", words).empty());
  CHECK(nearest(std::string(100'000, 'h'), words).empty());
}
