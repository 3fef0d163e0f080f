#include "runtime/base/spelling.hpp"

#include "runtime/base/decimal.hpp"

#include <algorithm>
#include <array>
#include <limits>
#include <span>

namespace cafnode::base {

namespace {

constexpr std::string_view ascii_digits = "0123456789";

struct named_unit {
  std::string_view name;
  std::int64_t factor;
};

/// A kind of value with units, and how errors speak of it.
struct quantity {
  std::span<const named_unit> units;
  std::string_view smallest;
  std::string_view examples;
};

constexpr auto time_units = std::to_array<named_unit>({
    {"ms", 1},
    {"msec", 1},
    {"millisecond", 1},
    {"milliseconds", 1},
    {"s", 1000},
    {"sec", 1000},
    {"second", 1000},
    {"seconds", 1000},
    {"m", 60'000},
    {"min", 60'000},
    {"minute", 60'000},
    {"minutes", 60'000},
    {"h", 3'600'000},
    {"hour", 3'600'000},
    {"hours", 3'600'000},
});

constexpr auto byte_units = std::to_array<named_unit>({
    {"b", 1},
    {"kib", 1 << 10},
    {"ki", 1 << 10},
    {"mib", 1 << 20},
    {"mi", 1 << 20},
    {"gib", 1 << 30},
    {"gi", 1 << 30},
});

char lower_letter(char letter) noexcept {
  return letter >= 'A' && letter <= 'Z' ? static_cast<char>(letter - 'A' + 'a') : letter;
}

bool has_digit_at(std::string_view text, std::size_t at) noexcept {
  return at < text.size() && ascii_digits.find(text[at]) != std::string_view::npos;
}

/// Cuts the leading characters that are among `allowed` off `text`, and the blanks behind them.
std::string_view take_run(std::string_view& text, std::string_view allowed) noexcept {
  const auto run = text.substr(0, text.find_first_not_of(allowed));
  text = trim_blanks(text.substr(run.size()));
  return run;
}

failure<std::string> not_a(const quantity& kind) {
  return failure{"is not a number with its unit, such as " + std::string{kind.examples}};
}

/// `number` times `factor`, exactly.
result<std::int64_t, std::string> scaled(std::string_view number, std::int64_t factor, const quantity& kind) {
  const auto plain = normalize_number(number);
  if (!plain)
    return failure{plain.fault()};
  std::string_view digits = plain.value();
  while (digits.starts_with('0') && has_digit_at(digits, 1)) // 1m05s
    digits.remove_prefix(1);
  const auto count = decimal::parse(digits);
  if (!count && count.fault() == decimal_fault::malformed)
    return not_a(kind);
  if (!count && count.fault() == decimal_fault::out_of_range)
    return failure{std::string{"is too large"}};
  const auto fraction = count ? count.value().raw() % decimal::one * factor : 1;
  if (fraction % decimal::one != 0)
    return failure{"is not a whole number of " + std::string{kind.smallest}};
  std::int64_t total = 0;
  if (__builtin_mul_overflow(count.value().raw() / decimal::one, factor, &total) ||
      __builtin_add_overflow(total, fraction / decimal::one, &total))
    return failure{std::string{"is too large"}};
  return total;
}

result<std::int64_t, std::string> parse_quantity(std::string_view written, const quantity& kind) {
  const auto lower = to_lower(trim_blanks(written));
  if (lower == "0")
    return std::int64_t{0};
  std::string_view text = lower;
  std::int64_t total = 0;
  auto last_factor = std::numeric_limits<std::int64_t>::max();
  do {
    const auto number = take_run(text, "0123456789_.,");
    const auto name = take_run(text, "abcdefghijklmnopqrstuvwxyz");
    if (!number.empty() && name.empty() && text.empty())
      return failure{"has a number without a unit: write it as in " + std::string{kind.examples}};
    const auto unit = std::ranges::find(kind.units, name, &named_unit::name);
    if (unit == kind.units.end() || unit->factor >= last_factor)
      return not_a(kind);
    last_factor = unit->factor;
    auto part = scaled(number, unit->factor, kind);
    if (!part)
      return part;
    if (__builtin_add_overflow(total, part.value(), &total))
      return failure{std::string{"is too large"}};
  } while (!text.empty());
  return total;
}

} // namespace

std::string to_lower(std::string_view text) {
  std::string lower{text};
  std::ranges::transform(lower, lower.begin(), lower_letter);
  return lower;
}

bool equal_ignoring_case(std::string_view left, std::string_view right) noexcept {
  return std::ranges::equal(left, right, {}, lower_letter, lower_letter);
}

std::string_view trim_blanks(std::string_view text) noexcept {
  constexpr std::array<std::string_view, 5> blanks{" ", "\t", "\r", "\n", "\xc2\xa0"};
  for (auto before = std::string_view::npos; text.size() != before;) {
    before = text.size();
    for (const auto blank : blanks) {
      text.remove_prefix(text.starts_with(blank) ? blank.size() : 0);
      text.remove_suffix(text.ends_with(blank) ? blank.size() : 0);
    }
  }
  return text;
}

std::string_view skip_byte_order_mark(std::string_view text) noexcept {
  constexpr std::string_view mark = "\xef\xbb\xbf";
  return text.substr(text.starts_with(mark) ? mark.size() : 0);
}

result<std::string, std::string> normalize_number(std::string_view text) {
  text = trim_blanks(text);
  std::string plain;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char each = text[at];
    const bool follows_digit = at > 0 && has_digit_at(text, at - 1), precedes_digit = has_digit_at(text, at + 1);
    if (each == ',' && follows_digit && precedes_digit)
      return failure{std::string{"has a comma, which may be a decimal point or a thousands separator: write 1.5, "
                                 "1000 or 1_000"}};
    const bool is_group_mark = each == '_' && follows_digit && precedes_digit;
    const bool is_last_point = each == '.' && follows_digit && at + 1 == text.size() && text.find('.') == at;
    if (each == '.' && precedes_digit && (plain.empty() || plain == "-"))
      plain += '0';
    if (!is_group_mark && !is_last_point && !(each == '+' && at == 0 && precedes_digit))
      plain += each;
  }
  return plain;
}

result<std::chrono::milliseconds, std::string> parse_duration(std::string_view text) {
  const auto count = parse_quantity(text, {time_units, "milliseconds", "250ms, 1.5s or 1m30s"});
  if (!count)
    return failure{count.fault()};
  return std::chrono::milliseconds{count.value()};
}

result<std::uint64_t, std::string> parse_size(std::string_view text) {
  const auto lower = to_lower(trim_blanks(text));
  for (const std::string_view unit : {"k", "kb", "m", "mb", "g", "gb"})
    if (lower.ends_with(unit) && has_digit_at(lower, 0))
      return failure{std::string{"has a unit that may count in 1000 or in 1024: write KiB, MiB or GiB"}};
  const auto count = parse_quantity(text, {byte_units, "bytes", "64KiB or 4MiB"});
  if (!count)
    return failure{count.fault()};
  return static_cast<std::uint64_t>(count.value());
}

} // namespace cafnode::base
