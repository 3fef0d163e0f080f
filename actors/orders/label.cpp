#include "actors/orders/label.hpp"

#include "actors/orders/intent.hpp"
#include "runtime/base/invariant.hpp"
#include "runtime/base/points.hpp"
#include "runtime/base/rng.hpp"

#include <algorithm>
#include <array>
#include <bit>

namespace cafnode::orders {

namespace {

constexpr std::string_view digits = "0123456789abcdefghjkmnpqrstvwxyz";
constexpr unsigned bits_of_digit = 5;

/// How long each part is at most, and always where nothing stands between them: birth, intent, epoch, attempt, check.
struct widths {
  std::array<std::size_t, 4> parts;
  std::size_t check;
};

constexpr widths spoken{{9, 8, 5, 4}, 4};
constexpr widths packed{{9, 6, 3, 2}, 3};
constexpr std::size_t code_digits = 8;

// Intents are numbered by the age of their ledger too, and outgrow their packed digits after two years. Their high bits
// then stand in those of the birth, which has no need of them before the year 2109.
constexpr unsigned packed_intent_bits = 30;
constexpr unsigned birth_bits = 42;

// Where an epoch is written, an attempt from the first of these on says that the epoch is the mark of a key. One from
// the second on is itself that mark, beside the mark of an id.
constexpr std::uint32_t key_in_epoch = 256;
constexpr std::uint32_t key_in_attempt = 512;

// The digits of a direct label's parts.
namespace direct {
constexpr std::size_t head = 7, birth = 2, intent = 7, attempt = 2, key = 2, id = 9, check = 3;
constexpr std::size_t name = head + birth + intent;
constexpr std::size_t size = name + attempt + key + id + check;
static_assert(size == label_shape::bytes_min);
} // namespace direct

// The digits of a closing label's parts. The serial is the time, with the salt behind it.
namespace closing {
constexpr std::string_view prefix = "cafflat";
constexpr std::size_t connection = 6, key = 3, serial = 12, check = 4;
constexpr std::size_t head = prefix.size() + connection;
constexpr unsigned salt_bits = serial * bits_of_digit - birth_bits;
constexpr std::int64_t birth_ms = -1; // no ledger has it, so the order is a stray in each
static_assert(head + key + serial + check == label_shape::bytes_min && is_closing_label(prefix));
} // namespace closing

constexpr std::uint64_t values_of(std::size_t width) noexcept {
  return std::uint64_t{1} << (bits_of_digit * width);
}

std::size_t width_of(std::uint64_t number, std::size_t digits_min) noexcept {
  return std::max(digits_min, (static_cast<std::size_t>(std::bit_width(number)) + bits_of_digit - 1) / bits_of_digit);
}

void write_digits(char* to, std::uint64_t number, std::size_t width) noexcept {
  for (; width != 0; number /= digits.size())
    to[--width] = digits[number % digits.size()];
}

std::string base32(std::uint64_t number, std::size_t digits_min) {
  std::string text(width_of(number, digits_min), '0');
  write_digits(text.data(), number, text.size());
  return text;
}

/// By byte; the number of digits where it is none.
constexpr auto digit_values = [] {
  std::array<std::uint8_t, 256> values{};
  values.fill(digits.size());
  for (std::size_t each = 0; each < digits.size(); ++each)
    values[static_cast<unsigned char>(digits[each])] = static_cast<std::uint8_t>(each);
  return values;
}();

std::optional<std::uint64_t> number_in(std::string_view text) {
  std::uint64_t number = 0;
  for (const char each : text) {
    const auto digit = digit_values[static_cast<unsigned char>(each)];
    if (digit == digits.size())
      return std::nullopt;
    number = number << bits_of_digit | digit;
  }
  return text.empty() ? std::nullopt : std::optional{number};
}

/// FNV-1a. The same in every run and on every machine: labels outlive both.
std::uint64_t hash_of(std::string_view text, std::uint64_t begin = 0xcbf29ce484222325ULL) noexcept {
  for (const char each : text)
    begin = (begin ^ static_cast<unsigned char>(each)) * 0x100000001b3ULL;
  return begin;
}

std::uint64_t code_number_of(std::uint64_t hash, std::size_t width) noexcept {
  return (hash ^ hash >> 40U) % values_of(width);
}

std::string code_of(std::uint64_t hash, std::size_t width) {
  return base32(code_number_of(hash, width), width);
}

/// Whether the last `width` digits are the code of all before them.
bool ends_with_check(std::string_view text, std::size_t width, std::uint64_t seed) {
  const auto checked = text.substr(0, text.size() - width);
  return number_in(text.substr(checked.size())) == code_number_of(hash_of(checked, seed), width);
}

/// FNV-1a alone leaves the last letters out of the high bits, and ids differ in their last letters.
std::uint64_t mixed_hash_of(std::string_view text) noexcept {
  return base::rng{hash_of(text)}.next();
}

std::uint64_t birth_code_of(std::int64_t birth_ms) noexcept {
  return base::rng{static_cast<std::uint64_t>(birth_ms)}.next() % values_of(direct::birth);
}

std::uint64_t closing_code_of(std::string_view key) noexcept {
  return key.empty() ? 0 : 1 + mixed_hash_of(key) % (values_of(closing::key) - 1);
}

/// The sign between the parts; empty where the exchange takes none. A dash is none: names of connections have dashes.
std::string_view sign_of(const venues::label_rules& rules) noexcept {
  for (const std::string_view sign : {".", "_"})
    if (rules.signs.find(sign) != std::string_view::npos)
      return sign;
  return {};
}

bool takes(const venues::label_rules& rules, std::string_view name) noexcept {
  return std::all_of(name.begin(), name.end(), [&](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
           rules.signs.find(c) != std::string_view::npos;
  });
}

std::size_t length_max(std::size_t name) {
  std::size_t length = name + spoken.parts.size() + 1 + spoken.check;
  for (const auto width : spoken.parts)
    length += width;
  return length;
}

} // namespace

std::int64_t closing_ms_of(const label_parts& parts) noexcept {
  return static_cast<std::int64_t>(parts.intent >> closing::salt_bits);
}

std::uint32_t usual_code_of(std::string_view key) noexcept {
  static_assert(key_codes == values_of(direct::key));
  return static_cast<std::uint32_t>(mixed_hash_of(key) % key_codes);
}

std::uint64_t direct_mark_of(std::string_view keyed_id) noexcept {
  return with_key_code(1 + mixed_hash_of(keyed_id) % (values_of(direct::id) - 1), usual_code_of(key_of_id(keyed_id)));
}

std::uint64_t with_key_code(std::uint64_t direct_mark, std::uint32_t code) noexcept {
  return code % key_codes * values_of(direct::id) + direct_mark % values_of(direct::id);
}

bool is_mark_of_key(std::uint64_t direct_mark, std::string_view key) noexcept {
  return direct_mark != 0 && direct_mark / values_of(direct::id) == usual_code_of(key);
}

label_shape::label_shape(std::string_view connection, std::string_view system, const venues::label_rules& rules)
    : system_{hash_of(system)},
      legacy_head_{std::string{connection} + '.'},
      direct_head_{"d" + code_of(hash_of(connection), direct::head - 1)} {
  CAFNODE_INVARIANT(rules.bytes_max >= bytes_min, "no label of ours is that short");
  const auto sign = sign_of(rules);
  const bool readable = !sign.empty() && takes(rules, connection) && length_max(connection.size()) <= rules.bytes_max;
  if (readable)
    sign_ = sign;
  if (sign == "." && rules.bytes_max > direct::size)
    appended_max_ = rules.bytes_max - direct::size - 1;
  head_ = readable ? std::string{connection}.append(sign) : "c" + code_of(hash_of(connection), code_digits);
  if (CAFNODE_MUTANT(labels_shared))
    head_ = std::string{"any"}.append(sign);
}

std::string label_shape::check_of(std::string_view text) const {
  return code_of(hash_of(text, system_), sign_.empty() ? packed.check : spoken.check);
}

/// The whole name of the connection goes into it, since the label has a short code of that.
std::string label_shape::with_direct_check(std::string text) const {
  return text.append(code_of(hash_of(text, hash_of(legacy_head_, system_)), direct::check));
}

std::optional<label_parts> label_shape::read_direct(std::string_view label) const {
  if (label.size() < direct::size || !label.starts_with(direct_head_) ||
      (label.size() > direct::size && label[direct::size] != '.') ||
      !ends_with_check(label.substr(0, direct::size), direct::check, hash_of(legacy_head_, system_)))
    return std::nullopt;
  const auto birth = number_in(label.substr(direct::head, direct::birth));
  const auto intent = number_in(label.substr(direct::head + direct::birth, direct::intent));
  const auto attempt = number_in(label.substr(direct::name, direct::attempt));
  const auto mark = number_in(label.substr(direct::name + direct::attempt, direct::key + direct::id));
  if (!birth || !intent || !attempt || !mark)
    return std::nullopt;
  return label_parts{*birth == birth_code_of(birth_ms_) ? birth_ms_ : static_cast<std::int64_t>(*birth), *intent,
                     *attempt == 1 ? 1U : 0U, static_cast<std::uint32_t>(*attempt), *mark};
}

std::string label_shape::write_closing(std::string_view key, std::int64_t at_ms, std::uint64_t salt) const {
  const auto time = static_cast<std::uint64_t>(std::clamp<std::int64_t>(at_ms, 1, birth_ms_max));
  const auto serial = time << closing::salt_bits | salt % (std::uint64_t{1} << closing::salt_bits);
  auto label = std::string{closing::prefix} + direct_head_.substr(1) + base32(closing_code_of(key), closing::key) +
               base32(serial, closing::serial);
  return label.append(code_of(hash_of(label, hash_of(legacy_head_, system_)), closing::check));
}

std::optional<label_parts> label_shape::read_closing(std::string_view label) const {
  if (label.size() != bytes_min || !is_closing_label(label) ||
      label.substr(closing::prefix.size(), closing::connection) != std::string_view{direct_head_}.substr(1) ||
      !ends_with_check(label, closing::check, hash_of(legacy_head_, system_)))
    return std::nullopt;
  return number_in(label.substr(closing::head + closing::key, closing::serial)).transform([](std::uint64_t serial) {
    return label_parts{closing::birth_ms, serial, 0, 1};
  });
}

std::uint32_t label_shape::mark_of(std::string_view id) const {
  const auto marks = (std::uint64_t{1} << (bits_of_digit * (sign_.empty() ? packed : spoken).parts[2])) - 1;
  return static_cast<std::uint32_t>(1 + hash_of(id, system_) % marks);
}

std::string label_shape::tag() const {
  constexpr std::size_t tag_digits = 12;
  return "c" + code_of(hash_of(head_, system_), tag_digits);
}

std::string label_shape::order_name(std::string_view label) const {
  if (read_closing(label))
    return std::string{label};
  if (read_direct(label))
    return std::string{label.substr(0, direct::name)};
  if (sign_.empty())
    return std::string{label.substr(0, head_.size() + packed.parts[0] + packed.parts[1])};
  return std::string{label.substr(0, label.find(sign_.front(), head_.size() + packed.parts[0] + sign_.size()))};
}

std::string label_shape::first_label(std::string_view order_name) const {
  if (read_closing(order_name))
    return std::string{order_name};
  if (order_name.size() == direct::name && order_name.starts_with(direct_head_))
    return with_direct_check(std::string{order_name} + base32(1, direct::attempt) +
                             base32(0, direct::key + direct::id));
  const auto part = [this](std::uint64_t number, std::size_t width) {
    return base32(number, sign_.empty() ? width : 1) + sign_;
  };
  const auto label = std::string{order_name} + sign_ + part(0, packed.parts[2]) + part(1, packed.parts[3]);
  return label + check_of(label);
}

bool label_shape::can_write(const label_parts& parts) const noexcept {
  if (parts.direct_mark != 0)
    return parts.intent < values_of(direct::intent) && parts.attempt < values_of(direct::attempt);
  const auto& widths = (sign_.empty() ? packed : spoken).parts;
  const auto fits = [](std::uint64_t number, std::size_t bits) { return number >> bits == 0; };
  const auto spare_bits = sign_.empty() ? widths[0] * bits_of_digit - birth_bits : 0;
  return fits(static_cast<std::uint64_t>(parts.birth_ms), widths[0] * bits_of_digit) &&
         fits(parts.intent, widths[1] * bits_of_digit + spare_bits) && fits(parts.epoch, widths[2] * bits_of_digit) &&
         fits(parts.attempt, widths[3] * bits_of_digit);
}

std::string label_shape::write(const label_parts& parts, std::string_view key) const {
  if (parts.direct_mark != 0)
    return with_direct_check(direct_head_ + base32(birth_code_of(parts.birth_ms), direct::birth) +
                             base32(parts.intent, direct::intent) + base32(parts.attempt, direct::attempt) +
                             base32(parts.direct_mark, direct::key + direct::id));
  std::uint64_t epoch = parts.epoch;
  std::uint64_t attempt = parts.attempt;
  if (!key.empty() && epoch != 0) {
    const auto attempts = std::uint64_t{1} << (bits_of_digit * (sign_.empty() ? packed : spoken).parts[3]);
    attempt = key_in_attempt + mark_of(key) % (attempts - key_in_attempt);
  } else if (!key.empty() && attempt < key_in_attempt - key_in_epoch) {
    epoch = mark_of(key);
    attempt += key_in_epoch;
  }
  const auto high = sign_.empty() ? parts.intent >> packed_intent_bits : 0;
  const std::array<std::uint64_t, 4> numbers{static_cast<std::uint64_t>(parts.birth_ms) | high << birth_bits,
                                             parts.intent - (high << packed_intent_bits), epoch, attempt};
  const auto& widest = sign_.empty() ? packed : spoken;
  std::string label(length_max(head_.size()), sign_.empty() ? '0' : sign_.front());
  auto size = head_.copy(label.data(), head_.size());
  for (std::size_t i = 0; i < numbers.size(); ++i) {
    const auto width = width_of(numbers[i], sign_.empty() || i == 0 ? packed.parts[i] : 1);
    CAFNODE_INVARIANT(width <= widest.parts[i], "a number too long for a label");
    write_digits(&label[size], numbers[i], width);
    size += width + sign_.size();
  }
  write_digits(&label[size], code_number_of(hash_of({label.data(), size}, system_), widest.check), widest.check);
  label.erase(size + widest.check);
  return label;
}

bool label_shape::can_append(std::string_view text) const noexcept {
  return text.size() <= appended_max_ && takes({.signs = "-_."}, text);
}

bool label_shape::is_of_key(std::string_view label, std::string_view key) const {
  if (read_closing(label))
    return number_in(label.substr(closing::head, closing::key)) == closing_code_of(key);
  const auto parts = read(label);
  if (parts && parts->direct_mark != 0)
    return is_mark_of_key(parts->direct_mark, key);
  return parts && can_write(*parts) && write(*parts, key) == label && write(*parts) != label;
}

std::optional<label_parts> label_shape::read(std::string_view label) const {
  if (const auto parts = read_direct(label))
    return parts;
  if (const auto parts = read_closing(label))
    return parts;
  const auto check = sign_.empty() ? packed.check : spoken.check;
  if (!label.starts_with(head_) || label.size() < head_.size() + check || !ends_with_check(label, check, system_))
    return std::nullopt;
  auto left = label.substr(head_.size(), label.size() - check - head_.size());
  std::array<std::uint64_t, 4> numbers{};
  for (std::size_t i = 0; i < numbers.size(); ++i) {
    const auto width = sign_.empty() ? packed.parts[i] : left.find(sign_.front());
    const auto number = width <= left.size() ? number_in(left.substr(0, width)) : std::nullopt;
    if (!number)
      return std::nullopt;
    numbers[i] = *number;
    left.remove_prefix(width + sign_.size());
  }
  if (!left.empty())
    return std::nullopt;
  if (numbers[2] != 0 && numbers[3] >= key_in_attempt) {
    numbers[3] = 1;
  } else if (numbers[2] != 0 && numbers[3] >= key_in_epoch) {
    numbers[2] = 0;
    numbers[3] -= key_in_epoch;
  }
  const auto high = sign_.empty() ? numbers[0] >> birth_bits : 0;
  return label_parts{static_cast<std::int64_t>(numbers[0] - (high << birth_bits)),
                     numbers[1] | high << packed_intent_bits, static_cast<std::uint32_t>(numbers[2]),
                     static_cast<std::uint32_t>(numbers[3])};
}

std::optional<label_parts> label_shape::read_legacy(std::string_view label) const {
  constexpr auto birth_digits = spoken.parts[0];
  if (!label.starts_with(legacy_head_))
    return std::nullopt;
  label.remove_prefix(legacy_head_.size());
  if (label.find('.') != birth_digits)
    return std::nullopt;
  const auto sequence_text = label.substr(birth_digits + 1);
  const auto birth = number_in(label.substr(0, birth_digits));
  const auto sequence = sequence_text.size() <= spoken.parts[1] ? number_in(sequence_text) : std::nullopt;
  if (!birth || !sequence || label.starts_with('0') || sequence_text.starts_with('0'))
    return std::nullopt;
  return label_parts{static_cast<std::int64_t>(*birth), *sequence, 0, 1};
}

} // namespace cafnode::orders
