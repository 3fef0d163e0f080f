#include "runtime/base/numeric.hpp"

#include "runtime/base/numeric_text.hpp"

#include <algorithm>
#include <bit>
#include <limits>
#include <optional>

namespace cafnode::base {

namespace {

__extension__ using uint128 = unsigned __int128;

constexpr int128 read_limit = int128{numeric::one} * numeric::one; // 10^18, in units
constexpr int128 int64_max = std::numeric_limits<std::int64_t>::max();
constexpr int128 decimal_unit = numeric::scaled(1, decimal::places).units();

constexpr bool is_digit(char c) noexcept {
  return c >= '0' && c <= '9';
}

/// A number taken apart: (-1)^negative * digits * 10^exponent, the digits still as text.
struct number_parts {
  bool negative = false;
  std::string_view whole;
  std::string_view fraction;
  int exponent = 0;
};

std::string_view take_digits(std::string_view& text) noexcept {
  std::size_t count = 0;
  while (count < text.size() && is_digit(text[count]))
    ++count;
  const auto digits = text.substr(0, count);
  text.remove_prefix(count);
  return digits;
}

/// Reads what follows an `e`; exponents beyond +-1000 are clamped there, which is out of range or zero either way.
bool take_exponent(std::string_view& text, int& exponent) noexcept {
  bool negative = false;
  if (!text.empty() && (text.front() == '+' || text.front() == '-')) {
    negative = text.front() == '-';
    text.remove_prefix(1);
  }
  const auto digits = take_digits(text);
  if (digits.empty())
    return false;
  int value = 0;
  for (const char c : digits)
    value = value < 1000 ? value * 10 + (c - '0') : 1000;
  if (value > 1000)
    value = 1000;
  exponent = negative ? -value : value;
  return true;
}

/// JSON's grammar for numbers: no leading plus, no leading zero, digits on both sides of the point.
bool split(std::string_view text, number_parts& parts) noexcept {
  if (!text.empty() && text.front() == '-') {
    parts.negative = true;
    text.remove_prefix(1);
  }
  parts.whole = take_digits(text);
  if (parts.whole.empty() || (parts.whole.size() > 1 && parts.whole.front() == '0'))
    return false;
  if (!text.empty() && text.front() == '.') {
    text.remove_prefix(1);
    parts.fraction = take_digits(text);
    if (parts.fraction.empty())
      return false;
  }
  if (!text.empty() && (text.front() == 'e' || text.front() == 'E')) {
    text.remove_prefix(1);
    if (!take_exponent(text, parts.exponent))
      return false;
  }
  return text.empty();
}

/// Walks the digits from the left; the digit at index i weighs 10^(whole - 1 - i + exponent).
result<numeric, decimal_fault> assemble(const number_parts& parts, int places, bool rounds) noexcept {
  int128 units = 0;
  bool has_rest = false;
  bool rounds_up = false;
  int weight = static_cast<int>(parts.whole.size()) - 1 + parts.exponent;
  for (const auto digits : {parts.whole, parts.fraction})
    for (const char c : digits) {
      const int digit = c - '0';
      if (weight >= -places)
        units = units * 10 + digit;
      has_rest = has_rest || (weight < -places && digit != 0);
      rounds_up = rounds_up || (weight == -places - 1 && digit >= 5);
      if (units >= read_limit)
        return failure{decimal_fault::out_of_range};
      --weight;
    }
  units += rounds && rounds_up ? 1 : 0;
  for (weight = std::max(weight, -places - 1); weight >= -numeric::places && units != 0 && units < read_limit; --weight)
    units *= 10;
  if (units >= read_limit)
    return failure{decimal_fault::out_of_range};
  if (has_rest && !rounds)
    return failure{decimal_fault::too_precise};
  return numeric::from_units(parts.negative ? -units : units);
}

/// Nearly every number has few digits, and none beyond `places`: those need 64 bits and one multiplication.
std::optional<numeric> assemble_short(const number_parts& parts, int places) noexcept {
  const int behind_point = static_cast<int>(parts.fraction.size()) - parts.exponent;
  const int zeros = std::max(-behind_point, 0);
  if (behind_point > places || static_cast<int>(parts.whole.size() + parts.fraction.size()) + zeros > numeric::places)
    return std::nullopt;
  std::int64_t digits = 0;
  for (const char c : parts.whole)
    digits = digits * 10 + (c - '0');
  for (const char c : parts.fraction)
    digits = digits * 10 + (c - '0');
  for (int each = 0; each < zeros; ++each)
    digits *= 10;
  return numeric::scaled(parts.negative ? -digits : digits, behind_point + zeros);
}

result<numeric, decimal_fault> read_number(std::string_view text, int places, bool rounds) noexcept {
  number_parts parts;
  if (text.size() > 400 || !split(text, parts))
    return failure{decimal_fault::malformed};
  if (const auto value = assemble_short(parts, places))
    return *value;
  return assemble(parts, places, rounds);
}

uint128 size_of(numeric value) noexcept {
  return static_cast<uint128>(value.magnitude().units());
}

constexpr uint128 low_half(uint128 value) noexcept {
  return static_cast<std::uint64_t>(value);
}

struct uint256 {
  uint128 high = 0;
  uint128 low = 0;
};

/// Of factors below 2^127.
uint256 full_product(uint128 left, uint128 right) noexcept {
  const uint128 low = low_half(left) * low_half(right);
  const uint128 middle = (left >> 64U) * low_half(right) + low_half(left) * (right >> 64U) + (low >> 64U);
  return {(left >> 64U) * (right >> 64U) + (middle >> 64U), middle << 64U | low_half(low)};
}

struct division {
  uint128 quotient = 0;
  uint128 rest = 0;
};

/// One step of long division in base 2^64 (Knuth, algorithm D). `divisor` has its top bit set, and is above `rest`.
division next_digit(uint128 rest, uint128 digit, uint128 divisor) noexcept {
  const uint128 top = divisor >> 64U;
  uint128 guess = rest / top;
  for (uint128 left = rest % top; guess >> 64U != 0 || guess * low_half(divisor) > (left << 64U | digit);) {
    --guess;
    left += top;
    if (left >> 64U != 0)
      break;
  }
  return {guess, (rest << 64U | digit) - guess * divisor};
}

/// None: the quotient has more than 128 bits. `divisor` is above zero and below 2^127.
std::optional<division> long_division(uint256 value, uint128 divisor) noexcept {
  if (value.high == 0)
    return division{value.low / divisor, value.low % divisor};
  if (value.high >= divisor)
    return std::nullopt;
  const auto top = static_cast<std::uint64_t>(divisor >> 64U);
  const int shift = top != 0 ? std::countl_zero(top) : 64 + std::countl_zero(static_cast<std::uint64_t>(divisor));
  const uint128 low = value.low << shift;
  const auto first = next_digit(value.high << shift | value.low >> (128 - shift), low >> 64U, divisor << shift);
  const auto second = next_digit(first.rest, low_half(low), divisor << shift);
  return division{first.quotient << 64U | second.quotient, second.rest >> shift};
}

bool goes_up(uint128 rest, uint128 divisor, rounding how) noexcept {
  return how == rounding::nearest ? rest >= divisor - rest : how == rounding::away_from_zero && rest != 0;
}

numeric with_sign(uint128 size, bool is_negative) noexcept {
  const auto units = static_cast<int128>(std::min(size, size_of(numeric::most())));
  return numeric::from_units(is_negative ? -units : units);
}

} // namespace

result<numeric, decimal_fault> numeric::parse(std::string_view text) noexcept {
  return read_number(text, places, false);
}

result<numeric, decimal_fault> numeric::parse_rounded(std::string_view text, int behind_point) noexcept {
  return read_number(text, behind_point, true);
}

std::int64_t numeric::whole_part() const noexcept {
  return static_cast<std::int64_t>(std::clamp(units() / one, -int64_max, int64_max));
}

std::string numeric::to_string() const {
  std::string text;
  append_to(text);
  return text;
}

void numeric::append_to(std::string& text) const {
  std::array<char, numeric_chars_max> written{};
  text.append(written.data(), write_numeric(written.data(), *this));
}

numeric numeric::rounded_to(numeric step, rounding how) const noexcept {
  if (step.units_ <= 0)
    return *this;
  const uint128 rest = size_of(*this) % size_of(step);
  return with_sign(size_of(*this) - rest + (goes_up(rest, size_of(step), how) ? size_of(step) : 0), units_ < 0);
}

bool numeric::fits_decimal() const noexcept {
  return magnitude().units() <= int64_max * decimal_unit && ends_within(decimal::places);
}

decimal numeric::to_decimal() const noexcept {
  const auto nearest = static_cast<int128>((size_of(*this) + decimal_unit / 2) / decimal_unit);
  const auto size = static_cast<std::int64_t>(std::min(nearest, int64_max));
  return decimal::from_raw(units_ < 0 ? -size : size);
}

numeric multiply_divide(numeric value, numeric factor, numeric divisor, rounding how) noexcept {
  if (divisor.is_zero())
    return {};
  const bool is_negative = ((value.units() < 0) != (factor.units() < 0)) != (divisor.units() < 0);
  const auto found = long_division(full_product(size_of(value), size_of(factor)), size_of(divisor));
  if (!found || found->quotient >= size_of(numeric::most()))
    return is_negative ? -numeric::most() : numeric::most();
  return with_sign(found->quotient + (goes_up(found->rest, size_of(divisor), how) ? 1 : 0), is_negative);
}

std::string_view why_not_numeric(decimal_fault fault) noexcept {
  return fault == decimal_fault::too_precise    ? "has more than 18 decimal places"
         : fault == decimal_fault::out_of_range ? "is out of range: at most 18 digits before the point"
                                                : "is not a number";
}

} // namespace cafnode::base
