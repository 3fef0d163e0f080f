#include "runtime/faults/fault_wish.hpp"

#include "runtime/base/spelling.hpp"

#include <fmt/format.h>

#include <charconv>

namespace cafnode::faults {

namespace {

constexpr std::int64_t span_max = 86'400'000; // a day

} // namespace

std::string_view to_string(fault_state state) noexcept {
  switch (state) {
  case fault_state::requested:
    return "requested";
  case fault_state::active:
    return "active";
  case fault_state::healed:
    return "healed";
  case fault_state::stuck:
    return "stuck";
  }
  return "?";
}

outcome<std::chrono::milliseconds> span_param(const fault_wish& wish, const std::string& name,
                                              std::chrono::milliseconds otherwise) {
  const auto given = wish.params.find(name);
  if (given == wish.params.end())
    return otherwise;
  const auto& text = given->second;
  const bool is_negative = text.starts_with('-');
  const auto span = base::parse_duration(std::string_view{text}.substr(is_negative ? 1 : 0));
  if (!span || span.value().count() > span_max)
    return base::failure{
        refusal{refusal_code::bad_value,
                fmt::format("'{}' of {} is a time of at most a day, such as 250ms, 5s, 2m or 1h, not '{}'", name,
                            wish.type, text)}};
  return is_negative ? -span.value() : span.value();
}

outcome<std::size_t> count_param(const fault_wish& wish, const std::string& name, std::size_t otherwise,
                                 std::size_t most) {
  const auto given = wish.params.find(name);
  if (given == wish.params.end())
    return otherwise;
  const auto& text = given->second;
  const auto plain = base::normalize_number(text);
  const std::string_view digits = plain ? plain.value() : text;
  const auto* const end = digits.data() + digits.size();
  std::size_t value = 0;
  const auto [rest, problem] = std::from_chars(digits.data(), end, value);
  if (problem != std::errc{} || rest != end || value == 0 || value > most)
    return base::failure{
        refusal{refusal_code::bad_value,
                fmt::format("'{}' of {} is a whole number from 1 to {}, not '{}'", name, wish.type, most, text)}};
  return value;
}

} // namespace cafnode::faults
