#pragma once

#include "actors/venues/wire/json_reader.hpp"

#include <array>
#include <utility>

namespace cafnode::venues::json {

/// Finds the value of each known key of the object before which the reader stands. Gives the mark behind the object;
/// nullptr where anything is unusual: white space behind a key, a key that comes twice, broken JSON.
template<std::size_t N>
reader::mark locate_values(const reader& in, const key_set<N>& keys, std::array<reader::mark, N>& values) noexcept {
  if (in.peek() != '{')
    return nullptr;
  const char* const text = in.bytes();
  const reader::mark end = in.here() + in.marks_left().size();
  for (reader::mark at = in.here() + 1;;) {
    if (end - at < 4 || text[at[0]] != '"' || text[at[1]] != ':' || text[at[1] - 1] != '"')
      return nullptr;
    const auto index = keys.find({text + at[0] + 1, at[1] - at[0] - 2});
    if (index != N && std::exchange(values[index], at + 2) != nullptr)
      return nullptr;
    const char first = text[at[2]];
    at += 3;
    if (first != '"') {
      if (!reader::begins_value(first))
        return nullptr;
      for (int depth = first == '{' || first == '[' ? 1 : 0; depth > 0 && at != end; ++at) {
        const char c = text[*at];
        depth += c == '{' || c == '[' ? 1 : c == '}' || c == ']' ? -1 : 0;
      }
      if (at == end)
        return nullptr;
    }
    if (const char next = text[*at++]; next != ',')
      return next == '}' ? at : nullptr;
  }
}

/// A quicker `reader::walk` for a record with many keys and no fault: it finds the values first, and then reads them in
/// the order of `keys`. False: the reader stands where it stood, and the record is to be read anew by a full walk.
template<std::size_t N, class Read>
[[gnu::flatten]] bool walk_plain(reader& in, const key_set<N>& keys, Read read) {
  std::array<reader::mark, N> values{};
  const auto before = in.here();
  const auto behind = locate_values(in, keys, values);
  const auto read_one = [&](std::size_t index) {
    if (values[index] == nullptr)
      return (keys.required() >> index & 1U) == 0;
    in.go_to(values[index]);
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
