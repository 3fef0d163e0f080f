#pragma once

#include "control/json_writer.hpp"
#include "runtime/base/result.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::gateway {

using control::json_writer;

/// A JSON value whose numbers keep their digits: prices never pass through floating point.
struct json {
  enum class kind : std::uint8_t { null, boolean, number, string, array, object };

  kind type = kind::null;
  std::string text{}; // of a string; the digits of a number; "true" or "false"
  std::string name{}; // under which its object has it
  std::vector<json> items{};

  [[nodiscard]] bool is(kind wanted) const noexcept { return type == wanted; }

  /// The first member of that name; a null if there is none.
  [[nodiscard]] const json& operator[](std::string_view member) const noexcept;

  void write(json_writer& out) const;
  [[nodiscard]] std::string written() const;
};

/// The fault says what is wrong with the text.
[[nodiscard]] base::result<json, std::string> parse_json(std::string_view text, std::size_t depth_max = 16);

} // namespace cafnode::gateway
