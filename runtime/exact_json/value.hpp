#pragma once

#include "runtime/base/result.hpp"

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// The general JSON reader. Boost.JSON parses; the tree is ours, because Boost's turns numbers into floating point.
namespace cafnode::exact_json {

/// A JSON value whose numbers keep their digits. Another program may have written it, so what is absent or of another
/// type reads as null, empty, 0 or false.
struct value {
  enum class kind : std::uint8_t { null, boolean, number, string, array, object };

  kind type = kind::null;
  std::string text{}; // of a string; the digits of a number; "true" or "false"
  std::string name{}; // under which its object has it
  std::vector<value> items{};

  [[nodiscard]] static value of_string(std::string_view text) { return {kind::string, std::string{text}}; }

  [[nodiscard]] static value of_integer(std::int64_t number) { return {kind::number, std::to_string(number)}; }

  [[nodiscard]] bool is(kind wanted) const noexcept { return type == wanted; }

  [[nodiscard]] bool is_null() const noexcept { return is(kind::null); }

  [[nodiscard]] bool is_object() const noexcept { return is(kind::object); }

  [[nodiscard]] bool is_array() const noexcept { return is(kind::array); }

  [[nodiscard]] bool is_string() const noexcept { return is(kind::string); }

  [[nodiscard]] bool is_true() const noexcept { return is(kind::boolean) && text == "true"; }

  [[nodiscard]] bool is_false() const noexcept { return is(kind::boolean) && text == "false"; }

  [[nodiscard]] const std::string& string() const noexcept;
  [[nodiscard]] std::int64_t integer() const noexcept;

  [[nodiscard]] std::span<const value> list() const noexcept { return is_array() ? items : std::span<const value>{}; }

  /// The first member of that name. Unlike `operator[]`, it tells an absent member from a null.
  [[nodiscard]] const value* find(std::string_view member) const noexcept;
  [[nodiscard]] const value& operator[](std::string_view member) const noexcept;
  [[nodiscard]] const value& at(std::size_t index) const noexcept;

  /// Replaces or appends a member. What was no object becomes one.
  void set(std::string_view member, value content);
  /// Removes a member, and returns it.
  value take(std::string_view member);

  [[nodiscard]] std::string written() const;
};

inline constexpr std::size_t usual_depth_max = 32;

/// The fault says what is wrong with the text, and begins with "it".
[[nodiscard]] base::result<value, std::string> parse_json(std::string_view text,
                                                          std::size_t depth_max = usual_depth_max);

[[nodiscard]] value parse_or_null(std::string_view text);

} // namespace cafnode::exact_json
