#pragma once

#include <algorithm>
#include <string_view>

namespace cafnode::venues {

/// Whether an instrument is named like a combination of several: it has its kind in the second part and an expiry in
/// the third, as BTC-FS-27DEC24_PERP has. For a node that has no list of instruments yet.
[[nodiscard]] constexpr bool is_combination_name(std::string_view name) noexcept {
  const auto first = name.find('-');
  const auto second = first == std::string_view::npos ? first : name.find('-', first + 1);
  if (second == std::string_view::npos)
    return false;
  const auto rest = name.substr(second + 1);
  const auto begins_month = [](char day, char month) {
    return day >= '0' && day <= '9' && month >= 'A' && month <= 'Z';
  };
  return rest.starts_with("PERP") || std::ranges::adjacent_find(rest, begins_month) != rest.end();
}

} // namespace cafnode::venues
