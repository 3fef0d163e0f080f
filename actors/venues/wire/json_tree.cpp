#include "actors/venues/wire/json_tree.hpp"

#include "actors/venues/wire/exact_number.hpp"
#include "actors/venues/wire/json_reader.hpp"

#include <algorithm>

namespace cafnode::venues::json {

namespace {

const tree& null_tree() noexcept {
  static const tree none;
  return none;
}

std::optional<base::numeric> rounded_of(std::string_view text) noexcept {
  const auto number = base::numeric::parse_rounded(text);
  return number ? std::optional{number.value()} : std::nullopt;
}

bool read_nested(reader& in, tree& to, int depth_left) {
  if (in.is_null() || depth_left == 0)
    return in.skip();
  to.is_string = in.peek() == '"';
  if (to.is_string)
    return in.text("value", to.text);
  to.is_list = in.peek() == '[';
  if (to.is_list)
    return in.each("list", [&] { return read_nested(in, to.items.emplace_back(), depth_left - 1); });
  if (in.peek() != '{') {
    to.text = in.token();
    return in.skip();
  }
  in.expect('{', "object");
  for (std::string_view key;;) {
    if (const auto found = in.next_key(to.items.empty(), "object", key); found != reader::step::key)
      return found == reader::step::end;
    if (!read_nested(in, to.items.emplace_back(tree{std::string{key}}), depth_left - 1))
      return false;
  }
}

} // namespace

const tree& tree::operator[](std::string_view member) const noexcept {
  const auto found = std::ranges::find(items, member, &tree::name);
  return found != items.end() ? *found : null_tree();
}

const tree& tree::at(std::size_t index) const noexcept {
  return is_list && index < items.size() ? items[index] : null_tree();
}

std::optional<base::numeric> tree::exact() const noexcept {
  constexpr std::size_t clean_bytes_max = 16; // of a number that cannot have the noise of binary arithmetic
  const auto number = base::numeric::parse(text);
  const bool is_meant = number && (text.size() <= clean_bytes_max || number.value().ends_within(base::decimal::places));
  if (base::numeric cleaned; !is_meant && parse_noisy(text, cleaned))
    return cleaned;
  return number ? std::optional{number.value()} : std::nullopt;
}

std::optional<base::numeric> tree::rounded() const noexcept {
  return rounded_of(text);
}

std::int64_t tree::whole() const noexcept {
  return std::max<std::int64_t>(parse_whole(text).value_or(0), 0);
}

bool read_tree(reader& in, tree& to) {
  return read_nested(in, to, 8);
}

tree tree_of(std::string_view text) {
  const auto padded = std::string{text} + std::string(64, ' ');
  reader in;
  tree made;
  if (!in.start({padded.data(), text.size()}) || !read_tree(in, made) || !in.at_end())
    return {};
  return made;
}

std::optional<base::numeric> figure_at(const reader& in) noexcept {
  const auto token = in.token();
  return rounded_of(token.size() >= 2 && token.front() == '"' ? token.substr(1, token.size() - 2) : token);
}

} // namespace cafnode::venues::json
