#pragma once

#include "clients/cpp/error.hpp"
#include "clients/cpp/record_fields.hpp"

#include <boost/json/value.hpp>

#include <stdexcept>

/// Records from JSON. Fields that a later version adds are left out. What cannot be read throws `unreadable`.
namespace cafnode::strategy {

namespace json = boost::json;

struct unreadable : std::runtime_error {
  using runtime_error::runtime_error;
};

void read(const json::value& from, std::string& into);
void read(const json::value& from, bool& into);
void read(const json::value& from, std::int64_t& into);
void read(const json::value& from, std::uint64_t& into);
void read(const json::value& from, number& into);
void read(const json::value& from, level& into);
void read(const json::value& from, order_side& into);
void read(const json::value& from, order_status& into);
void read(const json::value& from, market_channel& into);

/// Null where there is no such field.
[[nodiscard]] const json::value& field_in(const json::value& object, std::string_view name) noexcept;

template<class Value>
void read(const json::value& from, std::vector<Value>& into) {
  if (!from.is_array())
    throw unreadable{"is no list"};
  into.reserve(from.get_array().size());
  for (const auto& each : from.get_array())
    read(each, into.emplace_back());
}

template<class Value>
void read(const json::value& from, std::optional<Value>& into) {
  if (!from.is_null())
    read(from, into.emplace());
}

template<class Value>
[[nodiscard]] Value read_field(const json::value& object, std::string_view name) {
  Value made{};
  try {
    read(field_in(object, name), made);
  } catch (const unreadable& why) {
    throw unreadable{std::string{name} + " " + why.what()};
  }
  return made;
}

template<class Record>
void read(const json::value& from, Record& into) {
  if (!from.is_object())
    throw unreadable{"is no object"};
  each_field(into,
             [&from]<class Value>(std::string_view name, Value& member) { member = read_field<Value>(from, name); });
}

template<class Record>
[[nodiscard]] Record read_as(const json::value& from) {
  Record made{};
  read(from, made);
  return made;
}

/// What `reader` makes of a result. A request whose result cannot be read has been carried out.
template<class Reader>
[[nodiscard]] auto read_result(const outcome<json::value>& result, Reader reader)
    -> outcome<decltype(reader(result.value()))> {
  if (!result)
    return base::failure{result.fault()};
  try {
    return reader(result.value());
  } catch (const unreadable& why) {
    return base::failure{
        error{error_kind::unknown, "other", std::string{"the node's response cannot be read: "} + why.what(), "maybe"}};
  }
}

} // namespace cafnode::strategy
