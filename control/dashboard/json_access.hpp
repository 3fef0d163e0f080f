#pragma once

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/value.hpp>

#include <cstdint>
#include <string>
#include <string_view>

/// Members of a JSON object that another version of the program may have written: what is absent or of another type
/// reads as null, empty or 0.
namespace cafnode::control::json_access {

[[nodiscard]] inline const boost::json::value& member(const boost::json::value& of, std::string_view name) {
  static const boost::json::value none;
  const auto* found = of.is_object() ? of.get_object().if_contains(name) : nullptr;
  return found != nullptr ? *found : none;
}

[[nodiscard]] inline std::string text(const boost::json::value& of, std::string_view name) {
  const auto* found = member(of, name).if_string();
  return found != nullptr ? std::string{found->data(), found->size()} : std::string{};
}

[[nodiscard]] inline std::int64_t number(const boost::json::value& of, std::string_view name) {
  const auto* found = member(of, name).if_int64();
  return found != nullptr ? *found : 0;
}

[[nodiscard]] inline const boost::json::array& list(const boost::json::value& of, std::string_view name) {
  static const boost::json::array none;
  const auto* found = member(of, name).if_array();
  return found != nullptr ? *found : none;
}

} // namespace cafnode::control::json_access
