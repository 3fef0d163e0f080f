#pragma once

#include "runtime/base/numeric.hpp"
#include "runtime/base/record_codec.hpp"

#include <chrono>
#include <memory>
#include <utility>
#include <variant>

/// Records that can grow. Numbers and texts are written as by record_codec.hpp, and each struct stands in an envelope:
/// its version, which is the number of its fields, then their size in bytes, then the fields. A struct lists them in
/// one call:
///
///     template<class Archive> void fields(Archive& all, fill& of) { all(of.trade_id, of.amount); }
///
/// A field is added by appending it to that list. Where a record lacks it, it keeps its default. Fields, enumerators
/// and the alternatives of a variant are never moved or removed.
namespace cafnode::base {

namespace stored {

template<class Value, template<class...> class Template>
inline constexpr bool is_a = false;
template<template<class...> class Template, class... Arguments>
inline constexpr bool is_a<Template<Arguments...>, Template> = true;

template<class Value>
concept scalar = std::is_integral_v<Value> || std::is_same_v<Value, std::string> || std::is_same_v<Value, numeric>;

template<class Value>
concept map = requires {
  typename Value::mapped_type;
};

template<class Value>
concept sequence = requires(Value values) {
  values.emplace_back();
};

/// The compiler spells an enumerator by its name, and any other value as a number.
template<auto Value>
constexpr bool is_enumerator() noexcept {
  const std::string_view spelled = __PRETTY_FUNCTION__;
  const char before_digits = spelled[spelled.find_last_not_of("0123456789]")];
  return before_digits != ')' && before_digits != ' ';
}

/// Of an enum that counts from 0 without gaps. Taken from the enum itself, so that no second list can fall behind it.
template<class Enum, std::uint64_t From = 0>
constexpr std::uint64_t enumerators_of() noexcept {
  if constexpr (is_enumerator<static_cast<Enum>(From)>())
    return enumerators_of<Enum, From + 1>();
  else
    return From;
}

/// Refuses a value that the enum does not have: tables are indexed by them.
template<class Enum>
void take_enum(record_reader& from, Enum& value) {
  constexpr auto count = enumerators_of<Enum>();
  static_assert(count > 0);
  std::uint64_t number = 0;
  from(number);
  if (number < count)
    value = static_cast<Enum>(number);
  else
    from.refuse();
}

} // namespace stored

/// Appends to a text.
class envelope_writer {
public:
  static constexpr bool is_reading = false;

  explicit envelope_writer(std::string& to) noexcept : to_{&to} {}

  /// For `fields`: writes one struct.
  template<class... Values>
  void operator()(Values&... values) {
    put(sizeof...(values));
    const auto size_at = to_->size();
    to_->push_back(0); // most sizes take one byte
    (put(values), ...);
    set_size(size_at);
  }

  template<class Value>
  void put(const Value& value) {
    if constexpr (stored::scalar<Value> || std::is_enum_v<Value>) {
      record_writer{*to_}(value);
    } else if constexpr (stored::is_a<Value, std::chrono::duration>) {
      put(value.count());
    } else if constexpr (stored::is_a<Value, std::optional>) {
      put(value.has_value());
      if (value)
        put(*value);
    } else if constexpr (stored::is_a<Value, std::shared_ptr>) { // never null
      put(*value);
    } else if constexpr (stored::is_a<Value, std::pair>) {
      put(value.first);
      put(value.second);
    } else if constexpr (stored::is_a<Value, std::variant>) {
      put(value.index());
      std::visit([this](const auto& one) { this->put(one); }, value);
    } else if constexpr (stored::map<Value> || stored::sequence<Value>) {
      put(value.size());
      for (const auto& each : value)
        put(each);
    } else {
      fields(*this, const_cast<Value&>(value)); // reads it: one function serves both ways
    }
  }

private:
  void set_size(std::size_t at) {
    if (const auto bytes = to_->size() - at - 1; bytes < 0x80) {
      (*to_)[at] = static_cast<char>(bytes);
      return;
    }
    std::string size;
    record_writer{size}(to_->size() - at - 1);
    to_->replace(at, 1, size);
  }

  std::string* to_;
};

/// Reads what an envelope_writer wrote. Ask `at_end` before using what was read.
class envelope_reader {
public:
  static constexpr bool is_reading = true;

  explicit envelope_reader(std::string_view from) noexcept : from_{from} {}

  /// For `fields`: reads one struct. Fields beyond these are passed over, so a caller may read only the first.
  template<class... Values>
  void operator()(Values&... values) {
    take_struct(values...);
  }

  template<class Value>
  void take(Value& value) {
    if constexpr (stored::scalar<Value>) {
      from_(value);
    } else if constexpr (std::is_enum_v<Value>) {
      stored::take_enum(from_, value);
    } else if constexpr (stored::is_a<Value, std::chrono::duration>) {
      value = Value{taken<typename Value::rep>()};
    } else if constexpr (stored::is_a<Value, std::optional>) {
      value.reset();
      if (taken<bool>())
        take(value.emplace());
    } else if constexpr (stored::is_a<Value, std::shared_ptr>) {
      using element = std::remove_const_t<typename Value::element_type>;
      value = std::make_shared<element>(taken<element>());
    } else if constexpr (stored::is_a<Value, std::pair>) {
      take(value.first);
      take(value.second);
    } else if constexpr (stored::is_a<Value, std::variant>) {
      take_variant(value, std::make_index_sequence<std::variant_size_v<Value>>{});
    } else if constexpr (stored::map<Value> || stored::sequence<Value>) {
      take_elements(value);
    } else {
      fields(*this, value);
    }
  }

  /// What was read makes no sense.
  void refuse() noexcept { from_.refuse(); }

  /// Whether all was read, and could be.
  [[nodiscard]] bool at_end() const noexcept { return from_.at_end(); }

private:
  template<class Value>
  Value taken() {
    Value value{};
    take(value);
    return value;
  }

  template<class... Values>
  void take_struct(Values&... values) {
    auto left = taken<std::uint64_t>();
    const auto size = taken<std::uint64_t>();
    const auto rest = from_.rest();
    if (!from_.is_good() || size > rest.size())
      return refuse();
    from_ = record_reader{rest.substr(0, size)};
    ((left > 0 ? (--left, take(values)) : void()), ...);
    const auto later = from_.rest(); // each field has a byte at least
    if (!from_.is_good() || later.size() < left || (left == 0 && !later.empty()))
      return refuse();
    from_ = record_reader{rest.substr(size)};
  }

  template<class Values>
  void take_elements(Values& values) {
    values.clear();
    for (auto left = taken<std::uint64_t>(); left > 0 && from_.is_good(); --left)
      if constexpr (stored::map<Values>)
        take(values[taken<typename Values::key_type>()]);
      else
        take(values.emplace_back());
  }

  template<class... Kinds, std::size_t... Indexes>
  void take_variant(std::variant<Kinds...>& value, std::index_sequence<Indexes...> /*all*/) {
    const auto kind = taken<std::uint64_t>();
    if (!((kind == Indexes && (take(value.template emplace<Indexes>()), true)) || ...))
      refuse();
  }

  record_reader from_;
};

} // namespace cafnode::base
