#include "runtime/base/envelope.hpp"

#include <doctest/doctest.h>

#include <map>

namespace cafnode::base::envelope_test {

enum class colour : std::uint8_t { red, green2, blue };

/// A struct as one version has it, and as the next does.
struct order_of_today {
  std::string id;
  numeric price{};
};

struct order_of_tomorrow {
  std::string id;
  numeric price{};
  std::map<std::string, colour> tags{};
  std::int64_t expires_ms = -1;
};

template<class Archive>
void fields(Archive& all, order_of_today& of) {
  all(of.id, of.price);
}

template<class Archive>
void fields(Archive& all, order_of_tomorrow& of) {
  all(of.id, of.price, of.tags, of.expires_ms);
}

template<class Value>
std::string bytes_of(const Value& value) {
  std::string bytes;
  envelope_writer{bytes}.put(value);
  return bytes;
}

template<class Value>
std::optional<Value> read_as(std::string_view bytes) {
  Value value{};
  envelope_reader from{bytes};
  from.take(value);
  return from.at_end() ? std::optional{value} : std::nullopt;
}

SCENARIO("a struct is its version, its size and its fields") {
  CHECK(bytes_of(order_of_today{"ab", numeric::scaled(1, 8)}) == "\x02\x04\x02\x61\x62\x02");
}

SCENARIO("a field that a record lacks has its default") {
  const auto read = read_as<order_of_tomorrow>(bytes_of(order_of_today{"a", numeric::whole(1)})).value();
  CHECK(read.price == numeric::whole(1));
  CHECK(read.expires_ms == -1);
}

SCENARIO("a struct whose version and size disagree is refused, and so is one that is cut short") {
  const auto bytes = bytes_of(order_of_today{"ab"});
  for (const char version : {'\x01', '\x03'})
    CHECK_FALSE(read_as<order_of_today>(version + bytes.substr(1)));
  for (std::size_t size = 0; size < bytes.size(); ++size)
    CHECK_FALSE(read_as<order_of_today>(bytes.substr(0, size)));
}

SCENARIO("a value that an enum does not have is refused") {
  CHECK(read_as<colour>("\x02") == colour::blue);
  CHECK_FALSE(read_as<colour>("\x03"));
}

SCENARIO("a kind that the variant does not have is refused") {
  const auto bytes = bytes_of(std::variant<order_of_today, order_of_tomorrow>{order_of_tomorrow{"a"}});
  CHECK_FALSE(read_as<std::variant<order_of_today>>(bytes));
}

} // namespace cafnode::base::envelope_test
