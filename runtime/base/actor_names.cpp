#include "runtime/base/actor_names.hpp"

#include <algorithm>
#include <cstddef>
#include <numeric>
#include <span>
#include <utility>

namespace cafnode::base {

namespace {

constexpr std::size_t compared_max = 16'384; // paths that are looked at for a suggestion

using levels = std::vector<std::string_view>;

levels split_levels(std::string_view path) {
  levels parts;
  for (auto slash = path.find('/'); slash != std::string_view::npos; slash = path.find('/')) {
    parts.push_back(path.substr(0, slash));
    path.remove_prefix(slash + 1);
  }
  parts.push_back(path);
  return parts;
}

/// One level, where each "*" stands for any letters. Goes back to the last star only, so it takes no more than
/// the product of both lengths.
bool matches_level(std::string_view pattern, std::string_view name) {
  std::size_t at = 0;
  std::size_t star = std::string_view::npos;
  std::size_t tried = 0;
  for (std::size_t letter = 0; letter < name.size();) {
    if (at < pattern.size() && pattern[at] == '*') {
      star = at++;
      tried = letter;
    } else if (at < pattern.size() && pattern[at] == name[letter]) {
      ++at;
      ++letter;
    } else if (star != std::string_view::npos) {
      at = star + 1;
      letter = ++tried;
    } else {
      return false;
    }
  }
  return std::all_of(pattern.begin() + static_cast<std::ptrdiff_t>(at), pattern.end(),
                     [](char left) { return left == '*'; });
}

std::size_t edit_distance(std::string_view left, std::string_view right) {
  std::vector<std::size_t> row(right.size() + 1);
  std::iota(row.begin(), row.end(), std::size_t{0});
  for (std::size_t i = 1; i <= left.size(); ++i) {
    std::size_t diagonal = row[0];
    row[0] = i;
    for (std::size_t j = 1; j <= right.size(); ++j) {
      const std::size_t above = row[j];
      row[j] = std::min({row[j] + 1, row[j - 1] + 1, diagonal + (left[i - 1] == right[j - 1] ? 0U : 1U)});
      diagonal = above;
    }
  }
  return row.back();
}

std::string_view last_levels(std::string_view path, std::size_t count) {
  const auto all = split_levels(path);
  return count >= all.size() ? path
                             : path.substr(static_cast<std::size_t>(all[all.size() - count].data() - path.data()));
}

std::string nearest_name(std::string_view name, const std::vector<std::string>& paths) {
  const auto depth = split_levels(name).size();
  auto least = name.size() / 2 + 1;
  std::string_view found;
  for (const auto& path : std::span{paths}.first(std::min(paths.size(), compared_max))) {
    const auto tail = last_levels(path, depth);
    if (name.size() > tail.size() + least)
      continue;
    if (const auto distance = edit_distance(name, tail); distance < least) {
      least = distance;
      found = tail;
    }
  }
  return std::string{found};
}

} // namespace

bool matches_path(std::string_view pattern, std::string_view path) {
  const auto wanted = split_levels(pattern);
  const auto there = split_levels(path);
  // Whether the rest of the pattern means the rest of the path, from the last level of the pattern to the first.
  std::vector<char> means(there.size() + 1, 0);
  means.back() = 1;
  for (auto level = wanted.rbegin(); level != wanted.rend(); ++level) {
    std::vector<char> now(there.size() + 1, 0);
    const bool any = *level == "**";
    const bool is_last = level == wanted.rbegin();
    if (any && !is_last)
      now.back() = means.back();
    for (std::size_t at = there.size(); at-- > 0;)
      now[at] = any ? is_last || means[at] || now[at + 1] : means[at + 1] && matches_level(*level, there[at]);
    means = std::move(now);
  }
  return means.front() != 0;
}

bool names_actor(std::string_view name, std::string_view path) {
  if (name.find('*') != std::string_view::npos)
    return matches_path(std::string{"**/"}.append(name), path);
  return path.ends_with(name) && (path.size() == name.size() || path[path.size() - name.size() - 1] == '/');
}

resolved_name resolve_actor_name(std::string_view name, const std::vector<std::string>& paths) {
  resolved_name found;
  for (const auto& path : paths)
    if (names_actor(name, path))
      found.matches.push_back(path);
  const auto is_partial = [name](const std::string& path) { return !matches_path(name, path); };
  if (!std::ranges::all_of(found.matches, is_partial))
    std::erase_if(found.matches, is_partial);
  if (found.matches.empty())
    found.nearest = nearest_name(name, paths);
  return found;
}

} // namespace cafnode::base
