#pragma once

#include "runtime/base/record_codec.hpp"

#include <variant>

namespace cafnode::consensus {

template<class Value>
[[nodiscard]] std::string bytes_of(const Value& what) {
  std::string bytes;
  base::record_writer{bytes}(what);
  return bytes;
}

/// None: these are not the bytes of one. What a later version has appended is passed over.
template<class Value>
[[nodiscard]] std::optional<Value> read_as(std::string_view bytes) {
  std::optional<Value> what{std::in_place};
  base::record_reader from{bytes};
  from(*what);
  if (!from.is_good())
    what.reset();
  return what;
}

// A variant is the number of its alternative and that one: alternatives are appended, never moved.

template<class... Kinds>
void fields(base::record_writer& all, std::variant<Kinds...>& of) {
  all(of.index());
  std::visit(all, of);
}

template<class... Kinds>
void fields(base::record_reader& all, std::variant<Kinds...>& of) {
  std::size_t wanted = 0, each = 0;
  all(wanted);
  if (!((each++ == wanted && (all(of.template emplace<Kinds>()), true)) || ...))
    all.refuse();
}

} // namespace cafnode::consensus
