#include "apps/ctl/address_list.hpp"

#include "apps/ctl/client.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::ctl {

namespace {

constexpr std::string_view blanks = " \t";
constexpr std::string_view separators = ",;\r\n";

/// Without comments, and with a space for the no-break spaces and byte order marks that pasted text brings.
std::string plain_list(std::string_view given) {
  std::string text{given};
  for (const std::string_view unseen : {"\xC2\xA0", "\xEF\xBB\xBF"})
    for (auto at = text.find(unseen); at != std::string::npos; at = text.find(unseen, at))
      text.replace(at, unseen.size(), " ");
  for (auto at = text.find('#'); at != std::string::npos; at = text.find('#', at + 1))
    if (at == 0 || blanks.find(text[at - 1]) != std::string_view::npos ||
        separators.find(text[at - 1]) != std::string_view::npos)
      text.erase(at, text.find_first_of("\r\n", at) - at);
  return text;
}

std::string_view without_edges(std::string_view text, std::string_view edges) {
  text.remove_prefix(std::min(text.find_first_not_of(edges), text.size()));
  return text.substr(0, text.find_last_not_of(edges) + 1);
}

/// "[::1]" is an address, and "[a:1, b:1]" is a list.
std::string_view without_brackets(std::string_view text) {
  text = without_edges(text, " \t\r\n");
  if (!text.starts_with('[') || !text.ends_with(']'))
    return text;
  const bool begins_with_ipv6 = text.size() > 2 && text[text.find_first_not_of("0123456789abcdefABCDEF:.", 1)] == ']' &&
                                std::ranges::count(text.substr(0, text.find(']')), ':') >= 2;
  return begins_with_ipv6 ? text : text.substr(1, text.size() - 2);
}

bool begins_path(std::string_view word) {
  return word.starts_with('/') || word.starts_with("./") || word.starts_with("unix:");
}

/// Where the first address of `text` ends: at a blank, but a path goes on unless another address plainly begins.
std::size_t end_of_address(std::string_view text) {
  auto end = text.find_first_of(blanks);
  while (end != std::string_view::npos && begins_path(text) && !text.substr(0, end).ends_with(".sock")) {
    const auto rest = without_edges(text.substr(end), " \t\"'");
    if (begins_path(rest) || rest.substr(0, rest.find_first_of(blanks)).find(':') != std::string_view::npos)
      break;
    end = text.find_first_of(blanks, end + 1);
  }
  return std::min(end, text.size());
}

std::vector<std::string_view> words_of_list(std::string_view text) {
  constexpr std::string_view edges = " \t\"'";
  std::vector<std::string_view> words;
  while (!text.empty()) {
    const auto end = std::min(text.find_first_of(separators), text.size());
    for (auto part = without_edges(text.substr(0, end), edges); !part.empty();) {
      const auto size = end_of_address(part);
      words.push_back(without_edges(part.substr(0, size), edges));
      part = without_edges(part.substr(size), edges);
    }
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  std::erase(words, "-"); // of a YAML list
  return words;
}

} // namespace

base::result<std::vector<std::string>, std::string> split_addresses(std::string_view text) {
  constexpr std::size_t shown_max = 80;
  const auto plain = plain_list(text);
  const auto words = words_of_list(without_brackets(plain));
  std::vector<std::string> all;
  for (const auto word : words) {
    if (words.size() > 1 && word.find_first_not_of("0123456789") == std::string_view::npos)
      return base::failure{fmt::format("'{}' is not an address: write each port behind its host, as HOST:PORT",
                                       word.substr(0, shown_max))};
    if (!parse_address(word))
      return base::failure{fmt::format("{}not an address: a path from /, a name or HOST:PORT",
                                       words.size() > 1 ? fmt::format("'{}' is ", word.substr(0, shown_max)) : "")};
    if (std::ranges::count(all, word) == 0)
      all.emplace_back(word);
    if (all.size() > addresses_max)
      return base::failure{fmt::format("more than {} addresses", addresses_max)};
  }
  if (all.empty())
    return base::failure{std::string{"not an address: a path from /, a name or HOST:PORT"}};
  return all;
}

} // namespace cafnode::ctl
