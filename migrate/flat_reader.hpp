#pragma once

#include "runtime/base/envelope.hpp"

#include <limits>

/// Formats 1 to 6 of the order journal and of the cluster's log: values one behind the other, without versions or
/// sizes. They are read for data from before format 7, and written for nodes that do not read format 7.
///
/// The bytes that this folder reads and writes never change. A new field or kind of command has no place here.
namespace cafnode::old_formats {

using base::numeric;

/// The nearest number that a base::decimal holds.
[[nodiscard]] inline numeric nearest_decimal(numeric value) noexcept {
  return numeric{value.to_decimal()};
}

/// Whether a base::decimal holds it, but for its last places.
[[nodiscard]] inline bool is_in_decimal_range(numeric value) noexcept {
  return value.magnitude() <= numeric::scaled(std::numeric_limits<std::int64_t>::max(), base::decimal::places);
}

/// Appends to a text. Every number is written as the nearest decimal, since older nodes read no other.
class writer {
public:
  static constexpr bool is_reading = false;

  explicit writer(std::string& to) noexcept : to_{&to} {}

  template<class... Values>
  void operator()(const Values&... values) {
    (put(values), ...);
  }

  /// Whether optional fields follow at the end of the record. Without them it keeps its older format.
  [[nodiscard]] static bool has_tail(bool is_needed) noexcept { return is_needed; }

  /// A variant of which these formats have the first `Count` alternatives.
  template<std::size_t Count, class Variant>
  void one_of(const Variant& value) {
    put(value.index());
    if (!put_kind(value, std::make_index_sequence<Count>{}))
      refuse();
  }

  void refuse() noexcept { is_good_ = false; }

  /// False: these formats have no such kind of command, or a number was out of their range.
  [[nodiscard]] bool is_good() const noexcept { return is_good_; }

private:
  template<class Variant, std::size_t... Kinds>
  bool put_kind(const Variant& value, std::index_sequence<Kinds...> /*all*/) {
    return ((value.index() == Kinds && (put(std::get<Kinds>(value)), true)) || ...);
  }

  template<class Value>
  void put(const Value& value) {
    namespace stored = base::stored;
    if constexpr (std::is_same_v<Value, numeric>) {
      is_good_ = is_good_ && is_in_decimal_range(value);
      base::record_writer{*to_}(value.to_decimal());
    } else if constexpr (stored::scalar<Value> || std::is_enum_v<Value>) {
      base::record_writer{*to_}(value);
    } else if constexpr (stored::is_a<Value, std::chrono::duration>) {
      put(value.count());
    } else if constexpr (stored::is_a<Value, std::optional>) {
      put(value.has_value());
      if (value)
        put(*value);
    } else if constexpr (stored::is_a<Value, std::pair>) {
      (*this)(value.first, value.second);
    } else if constexpr (stored::map<Value> || stored::sequence<Value>) {
      put(value.size());
      for (const auto& each : value)
        put(each);
    } else {
      old_fields(*this, const_cast<Value&>(value)); // reads it: one function serves both ways
    }
  }

  std::string* to_;
  bool is_good_ = true;
};

/// Reads what a writer wrote. Ask `is_good` or `at_end` before using it.
class reader {
public:
  static constexpr bool is_reading = true;

  explicit reader(std::string_view from) noexcept : from_{from} {}

  template<class... Values>
  void operator()(Values&... values) {
    (take(values), ...);
  }

  [[nodiscard]] bool has_tail(bool /*is_needed*/ = false) const noexcept { return !from_.rest().empty(); }

  template<std::size_t Count, class Variant>
  void one_of(Variant& value) {
    if (!take_kind(taken<std::size_t>(), value, std::make_index_sequence<Count>{}))
      refuse();
  }

  template<class Value>
  [[nodiscard]] Value taken() {
    Value value{};
    take(value);
    return value;
  }

  void refuse() noexcept { from_.refuse(); }

  [[nodiscard]] bool is_good() const noexcept { return from_.is_good(); }

  [[nodiscard]] bool at_end() const noexcept { return from_.at_end(); }

private:
  template<class Variant, std::size_t... Kinds>
  bool take_kind(std::size_t kind, Variant& value, std::index_sequence<Kinds...> /*all*/) {
    return ((kind == Kinds && (take(value.template emplace<Kinds>()), true)) || ...);
  }

  template<class Value>
  void take(Value& value) {
    namespace stored = base::stored;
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
    } else if constexpr (stored::is_a<Value, std::pair>) {
      (*this)(value.first, value.second);
    } else if constexpr (stored::map<Value> || stored::sequence<Value>) {
      value.clear();
      for (auto left = taken<std::uint64_t>(); left > 0 && is_good(); --left)
        if constexpr (stored::map<Value>)
          take(value[taken<typename Value::key_type>()]);
        else
          take(value.emplace_back());
    } else {
      old_fields(*this, value);
    }
  }

  base::record_reader from_;
};

/// None: these formats cannot hold it.
template<class Value>
[[nodiscard]] std::optional<std::string> bytes_of(const Value& value) {
  std::string bytes;
  writer to{bytes};
  to(value);
  return to.is_good() ? std::optional{std::move(bytes)} : std::nullopt;
}

template<class Value>
[[nodiscard]] bool read_whole(std::string_view bytes, Value& value) {
  reader from{bytes};
  from(value);
  return from.at_end();
}

} // namespace cafnode::old_formats
