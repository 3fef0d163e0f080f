#pragma once

#include "runtime/base/numeric.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::venues::json {

class reader;

/// A JSON value that was read whole, for messages that are too rare to need a walk of their own. What is not there
/// reads as null.
struct tree {
  std::string name{}; // under which its object has it
  std::string text{}; // of a string, a number or a boolean
  std::vector<tree> items{};
  bool is_list = false;
  bool is_string = false;

  [[nodiscard]] const tree& operator[](std::string_view member) const noexcept;
  [[nodiscard]] const tree& at(std::size_t index) const noexcept;

  // Numbers may stand in quotes.
  [[nodiscard]] std::optional<base::numeric> exact() const noexcept;
  [[nodiscard]] std::optional<base::numeric> rounded() const noexcept;
  /// 0: it is none, or negative.
  [[nodiscard]] std::int64_t whole() const noexcept;
};

/// Reads the value before which the reader stands. What is nested more than eight deep is left out.
bool read_tree(reader& in, tree& to);

/// Null if `text` is no JSON.
[[nodiscard]] tree tree_of(std::string_view text);

/// The number before which the reader stands, for a figure that must not cost its record. The reader stays.
[[nodiscard]] std::optional<base::numeric> figure_at(const reader& in) noexcept;

} // namespace cafnode::venues::json
