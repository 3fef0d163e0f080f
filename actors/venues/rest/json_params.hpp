#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace cafnode::venues::rest {

/// Appends `,"key":"value"` to a JSON object that has a member already.
void add_text(std::string& to, std::string_view key, std::string_view value);

/// A flat JSON object as the query of a URL; nothing if it is none.
[[nodiscard]] std::optional<std::string> query_of(std::string_view json_object);

} // namespace cafnode::venues::rest
