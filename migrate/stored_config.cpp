#include "migrate/stored_config.hpp"

#include "conf/document_edit.hpp"
#include "conf/scalar.hpp"

#include <algorithm>
#include <array>
#include <ranges>
#include <vector>

namespace cafnode::migrate {

namespace {

constexpr std::array<std::string_view, 1> removed_durabilities{"local"};
constexpr std::string_view successor = "quorum";

/// Adds the values in the order of the text. `path` has the keys above `node`, which may be nested or written with
/// dots.
// NOLINTNEXTLINE(misc-no-recursion): the parser bounds the depth
void find_local_pools(conf::document_node& node, const std::string& path, std::vector<conf::document_node*>& found) {
  if (path.ends_with(".pool.durability") && conf::find_word(node.text, removed_durabilities))
    found.push_back(&node);
  for (auto& item : node.items)
    find_local_pools(item, path, found);
  for (auto& member : node.members)
    find_local_pools(member.value, path + "." + member.key, found);
}

} // namespace

std::string converted_config(std::string text) {
  const auto text_size = text.size();
  const conf::source source{{}, text};
  conf::fault_sink faults{source};
  auto root = conf::parse_document(source, faults);
  if (!root || faults.has_any_error())
    return text;
  std::vector<conf::document_node*> values;
  find_local_pools(*root, {}, values);
  // Each word is replaced where it stands, so that the comments stay. An escape or a block scalar hides that place.
  bool is_in_place = true;
  for (auto at = values.rbegin(); at != values.rend(); ++at) {
    auto& value = **at;
    const auto written = source.from(value.at);
    const std::size_t quote = value.quoted ? 1 : 0;
    is_in_place = is_in_place && written.size() > quote && written.substr(quote).starts_with(value.text);
    if (is_in_place)
      text.replace(text_size - written.size() + quote, value.text.size(), successor);
    value.text = successor;
  }
  return is_in_place ? text : conf::write_document(*root);
}

std::string earlier_print_of(std::string_view printed) {
  constexpr std::array<std::string_view, 4> unprinted{"      shared_account: false", "      markers: true",
                                                      "      self_trade: usual", "      by_rest: false"};
  return printed | std::views::split('\n') | std::views::filter([&unprinted](const auto& line) {
           return !std::ranges::contains(unprinted, std::string_view{line});
         }) |
         std::views::join_with('\n') | std::ranges::to<std::string>();
}

} // namespace cafnode::migrate
