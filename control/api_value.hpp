#pragma once

#include "runtime/base/numeric.hpp"
#include "runtime/base/time.hpp"

#include <concepts>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

/// What the responses in control/generated are made of. A member becomes JSON as soon as it is set, so it refers to
/// nothing, a list holds no rows, and one function writes all objects.
namespace cafnode::control::api {

// The types of control/api_tables/model.py. The overloads of `append` say what each accepts.
struct text;
struct integer;
struct number;
struct boolean;
struct decimal;
struct time;
struct any;
template<class Type>
struct or_null;
template<class Type>
struct or_absent;
template<class... Types>
struct either;

template<class Type>
struct as {};

/// JSON that another layer or another node has written. It passes for any type, unchecked.
struct verbatim {
  std::string_view json;
};

/// A `number` with three places.
struct thousandths {
  std::int64_t count;
};

void append(std::string& out, as<text>, std::string_view source);
void append(std::string& out, as<number>, thousandths source);
void append(std::string& out, as<decimal>, const base::numeric& source);
void append(std::string& out, as<time>, base::wall_time source);
void append_integer(std::string& out, std::int64_t source);
void append_integer(std::string& out, std::uint64_t source);

template<class Source>
concept whole_number = std::integral<Source> && !std::same_as<Source, bool>;

template<whole_number Source>
void append(std::string& out, as<integer>, Source source) {
  append_integer(out, std::conditional_t<std::is_signed_v<Source>, std::int64_t, std::uint64_t>{source});
}

void append(std::string& out, as<boolean>, std::same_as<bool> auto source) {
  out += source ? "true" : "false";
}

template<class Source, class Type>
concept converts_to = requires(std::string& out, const Source& source) {
  append(out, as<Type>{}, source);
};

template<class Source, class Type>
concept fits = std::same_as<Source, verbatim> || converts_to<Source, Type>;

template<class Type, fits<Type> Source>
void append_as(std::string& out, const Source& source) {
  if constexpr (std::same_as<Source, verbatim>)
    out += source.json;
  else
    append(out, as<Type>{}, source);
}

template<class Type>
void append(std::string& out, as<or_null<Type>>, std::nullopt_t) {
  out += "null";
}

template<class Type>
void append(std::string&, as<or_absent<Type>>, std::nullopt_t) {}

template<class Type, fits<Type> Source>
void append(std::string& out, as<or_null<Type>>, const Source& source) {
  append_as<Type>(out, source);
}

template<class Type, fits<Type> Source>
void append(std::string& out, as<or_absent<Type>>, const Source& source) {
  append_as<Type>(out, source);
}

template<class Type, fits<Type> Source>
void append(std::string& out, as<or_null<Type>> type, const std::optional<Source>& source) {
  source ? append_as<Type>(out, *source) : append(out, type, std::nullopt);
}

/// Where a member may be both absent and null, the outer optional decides on its absence.
template<class Type, fits<Type> Source>
void append(std::string& out, as<or_absent<Type>>, const std::optional<Source>& source) {
  if (source)
    append_as<Type>(out, *source);
}

template<class Source, class First, class Second>
concept fits_either = fits<Source, First> || fits<Source, Second>;

template<class First, class Second, fits_either<First, Second> Source>
void append(std::string& out, as<either<First, Second>>, const Source& source) {
  append_as<std::conditional_t<fits<Source, First>, First, Second>>(out, source);
}

/// The JSON of one value; empty: the value is absent.
class encoded {
public:
  [[nodiscard]] std::string_view json() const noexcept { return json_; }

  void reserve(std::size_t bytes) { json_.reserve(bytes); }

protected:
  // Out of line, since a response has dozens of members.
  encoded() noexcept;
  encoded(const encoded& other);
  encoded(encoded&& other) noexcept;
  encoded& operator=(const encoded& other);
  encoded& operator=(encoded&& other) noexcept;
  ~encoded();

  std::string& buffer() noexcept { return json_; }

  /// Takes the closing bracket off an array or an object, for one more entry.
  std::string& reopen();

private:
  std::string json_;
};

template<class Item>
class list : public encoded {
public:
  list() { buffer() = "[]"; }

  void add(const fits<Item> auto& item) {
    append_as<Item>(reopen(), item);
    buffer() += ']';
  }
};

/// An object whose names are data.
template<class Item>
class map : public encoded {
public:
  map() { buffer() = "{}"; }

  void add(std::string_view name, const fits<Item> auto& item) {
    append(reopen(), as<text>{}, name);
    append_as<Item>(buffer() += ':', item);
    buffer() += '}';
  }
};

template<class Item>
void append(std::string& out, as<list<Item>>, const list<Item>& source) {
  out += source.json();
}

template<class Item>
void append(std::string& out, as<map<Item>>, const map<Item>& source) {
  out += source.json();
}

template<class Range, class Item>
concept range_of = fits<typename Range::value_type, Item> && requires(const Range& range) {
  range.begin();
};

template<class Item, range_of<Item> Range>
void append(std::string& out, as<list<Item>>, const Range& source) {
  list<Item> items;
  for (const auto& each : source)
    items.add(each);
  out += items.json();
}

/// A member of a response. It has no default, so a response that leaves it out does not compile. The table decides
/// whether `std::nullopt` is null or absent.
template<class Type>
class member : public encoded {
public:
  template<fits<Type> Source>
  member(const Source& source) {
    append_as<Type>(buffer(), source);
  }

  /// Takes a long list over without a copy.
  template<class Item>
  member(list<Item>&& items) requires(std::same_as<Type, list<Item>>) : encoded{std::move(items)} {}
};

/// Writes an object. A key has its quotes and its colon; an empty key stands for the members of a base.
void append_object(std::string& out, std::span<const std::string_view> keys, std::span<const encoded* const> members);

template<class Object>
[[nodiscard]] std::string to_json(const Object& object) {
  std::string out;
  append(out, as<Object>{}, object);
  return out;
}

/// A list of `describe(row, context...)` for each row.
template<class Range, class Describe, class... Context>
[[nodiscard]] auto list_of(const Range& rows, const Describe& describe, const Context&... context) {
  list<decltype(describe(*rows.begin(), context...))> items;
  for (const auto& each : rows)
    items.add(describe(each, context...));
  return items;
}

/// `describe(*source, context...)`, unless the pointer or optional is empty.
template<class Source, class Describe, class... Context>
[[nodiscard]] auto if_any(const Source& source, const Describe& describe, const Context&... context) {
  return source ? std::optional{describe(*source, context...)} : std::nullopt;
}

/// The value is computed in either case.
template<class Value>
[[nodiscard]] std::optional<Value> only_if(bool condition, Value value) {
  return condition ? std::optional<Value>{std::move(value)} : std::nullopt;
}

template<class Value>
[[nodiscard]] std::optional<Value> unless_zero(Value value) {
  return only_if(value != Value{}, value);
}

[[nodiscard]] inline std::optional<std::string_view> unless_empty(std::string_view value) {
  return only_if(!value.empty(), value);
}

} // namespace cafnode::control::api
