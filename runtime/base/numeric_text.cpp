#include "runtime/base/numeric_text.hpp"

#include <charconv>
#include <cstdint>

namespace cafnode::base {

namespace {

constexpr auto units_of_one = static_cast<std::uint64_t>(numeric::one);

/// With zeros in front.
char* write_digits(char* at, std::uint64_t value, int count) noexcept {
  for (auto* digit = at + count; digit != at; value /= 10)
    *--digit = static_cast<char>('0' + value % 10);
  return at + count;
}

char* write_whole(char* at, std::uint64_t value) noexcept {
  constexpr int digits_max = 20;
  return std::to_chars(at, at + digits_max, value).ptr;
}

/// 10^18 is 2^18 * 5^18, so the whole part of a usual price needs no division of 128 bits.
int128 whole_part_of(int128 units) noexcept {
  const auto shifted = units >> numeric::places;
  if (shifted >> 64 == 0)
    return static_cast<std::uint64_t>(shifted) / (units_of_one >> numeric::places);
  return units / numeric::one;
}

} // namespace

char* write_numeric(char* at, numeric value) noexcept {
  const auto units = value.magnitude().units();
  const auto whole = whole_part_of(units);
  auto fraction = static_cast<std::uint64_t>(units - whole * numeric::one);
  if (value.units() < 0)
    *at++ = '-';
  if (whole < numeric::one) {
    at = write_whole(at, static_cast<std::uint64_t>(whole));
  } else {
    at = write_whole(at, static_cast<std::uint64_t>(whole / numeric::one));
    at = write_digits(at, static_cast<std::uint64_t>(whole % numeric::one), numeric::places);
  }
  if (fraction == 0)
    return at;
  int places = numeric::places;
  for (; fraction % 10'000 == 0; places -= 4)
    fraction /= 10'000;
  for (; fraction % 10 == 0; --places)
    fraction /= 10;
  *at++ = '.';
  return write_digits(at, fraction, places);
}

} // namespace cafnode::base
