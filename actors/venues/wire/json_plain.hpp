#pragma once

#include "actors/venues/wire/json_reader.hpp"

#include <array>
#include <utility>

namespace cafnode::venues::json {

/// Whether an empty text counts as a key that is not there. That saves looking up its key.
enum class blanks : std::uint8_t { are_values, are_absent };

/// Where the values of an object's known keys stand.
template<std::size_t N>
struct value_marks {
  std::uint32_t seen = 0;            // a bit for each key
  std::array<reader::mark, N> marks; // only those that are seen are set: clearing all would cost more than a key
};

/// The mark behind the value at `at`; `end` where none begins there.
inline reader::mark behind_value(const char* text, reader::mark at, reader::mark end) noexcept {
  const char first = text[*at++];
  if (first != '{' && first != '[')
    return reader::begins_value(first) ? at : end;
  for (int depth = 1; depth > 0 && at != end; ++at) {
    const char c = text[*at];
    depth += c == '{' || c == '[' ? 1 : c == '}' || c == ']' ? -1 : 0;
  }
  return at;
}

/// Finds the value of each known key of the object before which the reader stands. Gives the mark behind the object;
/// nullptr where anything is unusual: white space around a key, a key that comes twice, broken JSON.
template<blanks Blanks, std::size_t N>
reader::mark locate_values(const reader& in, const key_set<N>& keys, value_marks<N>& values) noexcept {
  const char* const text = in.bytes();
  const auto is_at = [](const char* there, const char* two) { return std::memcmp(there, two, 2) == 0; };
  const reader::mark end = in.here() + in.marks_left().size();
  reader::mark at = in.here(); // of the bracket or the comma before a key
  if (end - at < 5 || !is_at(text + *at, "{\""))
    return nullptr;
  std::uint32_t seen = 0;
  for (const reader::mark last = end - 5; at <= last;) {
    const char* const key = text + *at + 2;
    const char* const quote = text + at[2] - 1;
    if (!is_at(quote, "\":"))
      return nullptr;
    const bool is_absent = Blanks == blanks::are_absent && is_at(quote + 2, R"("")");
    if (const auto index = is_absent ? N : keys.find({key, static_cast<std::size_t>(quote - key)}); index != N) {
      if ((seen >> index & 1U) != 0)
        return nullptr;
      seen |= 1U << index;
      values.marks[index] = at + 3;
    }
    at = quote[2] == '"' ? at + 4 : behind_value(text, at + 3, end);
    if (is_at(text + *at, ",\"")) // behind the last mark stands the size of the text, which has room behind it
      continue;
    values.seen = seen;
    return at != end && text[*at] == '}' ? at + 1 : nullptr;
  }
  return nullptr;
}

/// A quicker `reader::walk` for a record with many keys and no fault: it finds the values first, and then reads them in
/// the order of `keys`. False: the reader stands where it stood, and the record is to be read anew by a full walk.
template<blanks Blanks = blanks::are_values, std::size_t N, class Read>
[[gnu::flatten]] bool walk_plain(reader& in, const key_set<N>& keys, Read read) {
  value_marks<N> values;
  const auto before = in.here();
  const auto behind = locate_values<Blanks>(in, keys, values);
  const auto read_one = [&](std::size_t index) {
    if ((values.seen >> index & 1U) == 0)
      return (keys.required() >> index & 1U) == 0;
    in.go_to(values.marks[index]);
    return read(index, keys.name(index));
  };
  const auto read_all = [&]<std::size_t... Index>(std::index_sequence<Index...>) {
    return (read_one(Index) && ...);
  };
  const bool is_read = behind != nullptr && read_all(std::make_index_sequence<N>{});
  in.go_to(is_read ? behind : before);
  if (!is_read)
    in.forget_fault();
  return is_read;
}

} // namespace cafnode::venues::json
