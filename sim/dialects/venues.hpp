#pragma once

#include "runtime/base/result.hpp"
#include "sim/host/dialect.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace cafnode::sim {

/// The names of all venues, with commas between.
[[nodiscard]] std::string venue_names();

/// Takes a name in either case. The error lists the venues that there are.
[[nodiscard]] base::result<const venue*, std::string> find_venue(std::string_view name);

/// For a name that is known to exist.
[[nodiscard]] const venue& venue_named(std::string_view name);

/// Why the venue does not take these settings; no value: it does.
[[nodiscard]] std::optional<std::string> check_settings(const venue& which, const boost::json::object& given);

} // namespace cafnode::sim
