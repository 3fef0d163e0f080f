#pragma once

#include "runtime/base/numeric.hpp"
#include "runtime/observe/field.hpp"

#include <concepts>
#include <optional>
#include <string_view>
#include <type_traits>
#include <utility>

/// What the structs in runtime/observe/generated/event_fields.hpp are made of. Each converts to an event's `fields`.
namespace cafnode::event_fields {

struct text {
  template<class Source>
  static constexpr bool takes = std::convertible_to<Source, std::string_view>;
};

struct integer {
  template<class Source>
  static constexpr bool takes = std::integral<Source> && !std::same_as<Source, bool>;
};

struct boolean {
  template<class Source>
  static constexpr bool takes = std::same_as<Source, bool>;
};

struct decimal {
  template<class Source>
  static constexpr bool takes = std::same_as<Source, base::numeric>;
};

template<class Source, class Type>
concept fits = Type::template takes<Source>;

/// It has no default, so an event that leaves it out does not compile.
template<class Type>
class member {
public:
  template<fits<Type> Source>
  member(Source source) : value_{value_of(std::move(source))} {}

  void move_to(observe::field_list& fields, const char* name) { fields.push_back({name, std::move(value_)}); }

private:
  template<class Source>
  static observe::field_value value_of(Source source) {
    if constexpr (fits<Source, decimal>)
      return source.to_string();
    else if constexpr (fits<Source, text>)
      return std::string{std::move(source)};
    else if constexpr (fits<Source, integer>)
      return std::conditional_t<std::is_signed_v<Source>, std::int64_t, std::uint64_t>{source};
    else
      return source;
  }

  observe::field_value value_;
};

template<class Type>
using optional_member = std::optional<member<Type>>;

} // namespace cafnode::event_fields
