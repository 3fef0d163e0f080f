#include "chaos/judge/labels.hpp"

#include <array>
#include <cstdint>

namespace cafnode::chaos {

namespace {

constexpr std::size_t birth_digits = 9;
constexpr std::size_t check_digits = 4;
constexpr std::size_t digits_max = 13;

bool is_base32(std::string_view text) noexcept {
  return !text.empty() && text.size() <= digits_max &&
         text.find_first_not_of("0123456789abcdefghjkmnpqrstvwxyz") == std::string_view::npos;
}

constexpr std::string_view base32_digits = "0123456789abcdefghjkmnpqrstvwxyz";
constexpr std::size_t packed_size = 32;
constexpr std::size_t packed_code = 9;
constexpr std::size_t packed_intent = 24; // code, birth and number

bool is_packed(std::string_view label) noexcept {
  return label.size() == packed_size && label.front() == 'c' &&
         label.find_first_not_of(base32_digits) == std::string_view::npos;
}

constexpr std::size_t closing_prefix = 7;
constexpr std::size_t direct_code = 7;
constexpr std::size_t direct_intent = 16; // code, birth and number

/// Where each part begins, the dot before it included: birth, intent, epoch, attempt, check. All npos: it is no label
/// of a node.
std::array<std::size_t, 5> parts_of(std::string_view label) noexcept {
  std::array<std::size_t, 5> none{};
  none.fill(std::string_view::npos);
  auto begins = none;
  auto left = label;
  for (auto part = begins.size(); part-- > 0;) {
    const auto dot = left.rfind('.');
    if (dot == std::string_view::npos || dot == 0 || !is_base32(left.substr(dot + 1)))
      return none;
    begins[part] = dot;
    left = left.substr(0, dot);
  }
  const bool fits = begins[1] - begins[0] == birth_digits + 1 && label.size() - begins[4] == check_digits + 1;
  return fits ? begins : none;
}

} // namespace

std::string label_code_of(std::string_view connection) {
  std::uint64_t hash = 0xcbf29ce484222325ULL; // FNV-1a
  for (const char each : connection)
    hash = (hash ^ static_cast<unsigned char>(each)) * 0x100000001b3ULL;
  hash ^= hash >> 40U;
  std::string code(packed_code, 'c');
  for (auto place = packed_code - 1; place > 0; --place, hash /= base32_digits.size())
    code[place] = base32_digits[hash % base32_digits.size()];
  return code;
}

std::string direct_code_of(std::string_view connection) {
  return "d" + label_code_of(connection).substr(packed_code - direct_code + 1);
}

bool is_direct_label(std::string_view label) noexcept {
  return label.starts_with('d') && label.substr(0, label.find('.')).size() == packed_size &&
         label.find_first_not_of(base32_digits) >= packed_size;
}

bool was_sent_ahead(std::string_view label) noexcept {
  return is_direct_label(label) && label.substr(direct_intent, 2) == "01";
}

bool is_label_of(std::string_view label, std::string_view connection) {
  if (is_closing_label(label))
    return connection_of_label(label) == direct_code_of(connection).substr(1);
  if (is_direct_label(label))
    return label.starts_with(direct_code_of(connection));
  return is_packed(label) ? label.starts_with(label_code_of(connection)) : connection_of_label(label) == connection;
}

bool is_node_label(std::string_view label) noexcept {
  return is_packed(label) || is_direct_label(label) || is_closing_label(label) ||
         parts_of(label)[0] != std::string_view::npos;
}

std::string_view connection_of_label(std::string_view label) noexcept {
  if (is_closing_label(label))
    return label.substr(closing_prefix, direct_code - 1);
  return label.substr(0, is_direct_label(label) ? direct_code : is_packed(label) ? packed_code : parts_of(label)[0]);
}

std::string_view intent_of_label(std::string_view label) noexcept {
  return label.substr(0, is_direct_label(label) ? direct_intent
                         : is_packed(label)     ? packed_intent
                                                : parts_of(label)[2]);
}

} // namespace cafnode::chaos
