#include "sim/dialects/bybit/params.hpp"

#include <fmt/format.h>

namespace cafnode::sim::bybit {

params::params(boost::json::object given)
    : request_params{std::move(given), [](std::string_view name, std::string_view why) {
                       return status{10001, fmt::format("params error: {} {}", name, why)};
                     }} {}

std::optional<params> params::from_json(std::string_view text) {
  auto read = json_object(text);
  return read ? std::optional{params{std::move(*read)}} : std::nullopt;
}

category params::group() {
  const auto named = category_named(text("category"));
  if (!named)
    refuse("Illegal category");
  return named.value_or(category::linear);
}

void params::refuse(std::string_view why) {
  refuse(10001, fmt::format("params error: {}", why));
}

} // namespace cafnode::sim::bybit
