#include "control/request_text.hpp"

#include "runtime/base/json_text.hpp"
#include "runtime/base/spelling.hpp"
#include "runtime/base/symbol_text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace cafnode::control {

namespace {

struct rule {
  std::size_t most;
  std::string_view marks; // beside letters and digits
  std::string_view says;
};

constexpr std::array rules{
    rule{64, "-", "letters, digits and '-'"},
    rule{64, "_-.", "letters, digits, '_', '-' and '.'"},
    rule{64, "._-:", "letters, digits, '.', '_', '-' and ':'"},
    rule{1024, {}, "bytes of UTF-8 without control characters"},
    rule{64, "_-", "letters, digits, '_' and '-'"},
};

constexpr std::size_t shown_max = 80;

bool is_alphanumeric(char letter) {
  return (letter >= 'a' && letter <= 'z') || (letter >= 'A' && letter <= 'Z') || (letter >= '0' && letter <= '9');
}

/// Bytes of the character that `text` begins with; 0: it is a control character, or not UTF-8.
std::size_t character_length(std::string_view text) {
  const auto length = base::utf8_length(text);
  const auto first = static_cast<unsigned char>(text.front());
  const bool is_control =
      first < 0x20 || first == 0x7f || (length == 2 && first == 0xc2 && static_cast<unsigned char>(text[1]) < 0xa0);
  return is_control ? 0 : length;
}

bool is_line_of_text(std::string_view text) {
  while (!text.empty() && character_length(text) != 0)
    text.remove_prefix(character_length(text));
  return text.empty();
}

} // namespace

std::optional<std::string> why_not(text_kind kind, std::string_view text) {
  // A strategy's order is ID@KEY.
  if (const auto sign = text.find('@'); kind == text_kind::order_id && sign != std::string_view::npos &&
                                        !why_not(text_kind::connection, text.substr(sign + 1)))
    text = text.substr(0, sign);
  const rule& holds = rules[static_cast<std::size_t>(kind)];
  const auto is_allowed = [&holds](char letter) {
    return is_alphanumeric(letter) || holds.marks.find(letter) != std::string_view::npos;
  };
  const bool fits =
      text.size() <= holds.most && (kind == text_kind::path         ? is_line_of_text(text)
                                    : kind == text_kind::instrument ? base::is_symbol_text(text, is_allowed)
                                                                    : std::ranges::all_of(text, is_allowed));
  return fits ? std::nullopt : std::optional{fmt::format("must be at most {} {}", holds.most, holds.says)};
}

std::string normalized(text_kind kind, std::string_view text) {
  if (kind == text_kind::connection)
    return base::to_lower(text);
  std::string out{text};
  const auto is_digit_at = [text](std::size_t at) { return at < text.size() && text[at] >= '0' && text[at] <= '9'; };
  for (std::size_t at = 0; kind == text_kind::instrument && at < out.size(); ++at) {
    const bool is_point = out[at] == 'd' && at > 0 && is_digit_at(at - 1) && is_digit_at(at + 1);
    if (out[at] >= 'a' && out[at] <= 'z' && !is_point)
      out[at] = static_cast<char>(out[at] - 'a' + 'A');
  }
  return out;
}

std::string shown(std::string_view text) {
  std::string out;
  while (!text.empty() && out.size() < shown_max) {
    const auto character = text.substr(0, character_length(text));
    const bool is_safe = character.size() == 1 || (!character.empty() && !base::steers_terminal(character));
    out += is_safe ? character : "?";
    text.remove_prefix(std::max<std::size_t>(character.size(), 1));
  }
  return text.empty() ? out : out + "...";
}

} // namespace cafnode::control
