#include "runtime/base/record_codec.hpp"

#include <algorithm>
#include <limits>

namespace cafnode::base {

namespace {

constexpr unsigned bits_of_byte = 7; // of a number; the eighth says that there is more
constexpr auto wide_mark = std::numeric_limits<std::int64_t>::min();

} // namespace

void record_writer::put_number(std::uint64_t value) {
  for (; value >= 1U << bits_of_byte; value >>= bits_of_byte)
    to_->push_back(static_cast<char>(value | 1U << bits_of_byte));
  to_->push_back(static_cast<char>(value));
}

void record_writer::put(const numeric& value) {
  if (value.is_zero()) // most are, and need no division
    return put(decimal{});
  if (value.fits_decimal())
    return put(value.to_decimal());
  (*this)(wide_mark, static_cast<std::int64_t>(value.units() >> 64U), static_cast<std::uint64_t>(value.units()));
}

void record_reader::take(numeric& value) {
  decimal narrow;
  take(narrow);
  value = numeric{narrow};
  if (narrow.raw() != wide_mark)
    return;
  std::int64_t high = 0;
  std::uint64_t low = 0;
  (*this)(high, low);
  value = std::max(numeric::from_units(int128{high} << 64U | low), -numeric::most());
}

std::uint64_t record_reader::take_number() {
  if (ok_ && !left_.empty() && static_cast<unsigned char>(left_.front()) < 1U << bits_of_byte) {
    const auto small = static_cast<unsigned char>(left_.front());
    left_.remove_prefix(1);
    return small;
  }
  std::uint64_t value = 0;
  for (unsigned shift = 0; ok_ && shift < 64; shift += bits_of_byte) {
    if (left_.empty())
      break;
    const auto byte = static_cast<unsigned char>(left_.front());
    left_.remove_prefix(1);
    value |= static_cast<std::uint64_t>(byte & ((1U << bits_of_byte) - 1)) << shift;
    if (byte < 1U << bits_of_byte)
      return value;
  }
  ok_ = false;
  return 0;
}

void record_reader::take(std::string& text) {
  const auto size = take_number();
  ok_ = ok_ && size <= left_.size();
  if (!ok_)
    return;
  text.assign(left_.substr(0, size));
  left_.remove_prefix(size);
}

} // namespace cafnode::base
