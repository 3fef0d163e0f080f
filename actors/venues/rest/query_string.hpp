#pragma once

#include <string>
#include <string_view>

namespace cafnode::venues::rest {

/// Appends `key=value` to the query of a URL. All but letters, digits, `-._~` and the signs in `kept` is escaped.
inline void add_parameter(std::string& query, std::string_view key, std::string_view value,
                          std::string_view kept = {}) {
  const auto append = [&query, kept](std::string_view text) {
    constexpr std::string_view digits = "0123456789ABCDEF";
    for (const char c : text) {
      const auto byte = static_cast<unsigned char>(c);
      const bool is_plain = (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '-' ||
                            c == '.' || c == '_' || c == '~';
      if (is_plain || kept.find(c) != std::string_view::npos)
        query += c;
      else
        query.append({'%', digits[byte >> 4U], digits[byte & 15U]});
    }
  };
  if (!query.empty())
    query += '&';
  append(key);
  query += '=';
  append(value);
}

} // namespace cafnode::venues::rest
