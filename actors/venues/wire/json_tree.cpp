#include "actors/venues/wire/json_tree.hpp"

#include "actors/venues/wire/exact_number.hpp"
#include "actors/venues/wire/json_reader.hpp"

#include <algorithm>

namespace cafnode::venues {

namespace {

std::optional<base::numeric> rounded_of(std::string_view text) noexcept {
  const auto number = base::numeric::parse_rounded(text);
  return number ? std::optional{number.value()} : std::nullopt;
}

} // namespace

bool json::read_tree(reader& in, tree& to) {
  std::string_view text;
  if (!in.raw(text))
    return false;
  to = exact_json::parse_or_null(text);
  return !to.is_null() || text == "null" || in.fail(fault_kind::wrong_shape, "is not JSON", "record", text);
}

std::optional<base::numeric> json::figure_at(const reader& in) noexcept {
  const auto token = in.token();
  return rounded_of(token.size() >= 2 && token.front() == '"' ? token.substr(1, token.size() - 2) : token);
}

std::optional<base::numeric> exact_in(const json::tree& number) noexcept {
  constexpr std::size_t clean_bytes_max = 16; // of a number that cannot have the noise of binary arithmetic
  const auto& text = number.text;
  const auto parsed = base::numeric::parse(text);
  const bool is_meant = parsed && (text.size() <= clean_bytes_max || parsed.value().ends_within(base::decimal::places));
  if (base::numeric cleaned; !is_meant && parse_noisy(text, cleaned))
    return cleaned;
  return parsed ? std::optional{parsed.value()} : std::nullopt;
}

std::optional<base::numeric> rounded_in(const json::tree& number) noexcept {
  return rounded_of(number.text);
}

std::int64_t whole_in(const json::tree& number) noexcept {
  return std::max<std::int64_t>(parse_whole(number.text).value_or(0), 0);
}

} // namespace cafnode::venues
