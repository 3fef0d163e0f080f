#include "chaos/script/map_reader.hpp"

#include "conf/scalar.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::chaos {

using conf::document_node;
using conf::fault_code;
using conf::node_kind;

namespace {

constexpr std::chrono::milliseconds longest = std::chrono::hours{24};
constexpr std::string_view example_span = "write a number and its unit: 250ms, 1.5s, 1m30s";

} // namespace

std::string perhaps_meant(std::string_view word, const std::vector<std::string_view>& known) {
  if (const auto meant = conf::nearest(word, known); !meant.empty())
    return fmt::format("did you mean '{}'?", meant);
  return known.size() > 16 ? std::string{} : fmt::format("there is: {}", fmt::join(known, ", "));
}

map_reader::map_reader(const document_node& map, std::string path, conf::fault_sink& sink,
                       std::vector<std::string_view> known)
    : map_{map}, path_{std::move(path)}, sink_{sink} {
  if (map.kind != node_kind::map && map.kind != node_kind::broken)
    sink.add(fault_code::wrong_type, map.at, path_, "a map of keys belongs here",
             fmt::format("it may have: {}", fmt::join(known, ", ")));
  for (const auto& member : map.members)
    if (std::ranges::find(known, member.key) == known.end()) {
      has_unknown_ = true;
      sink.add(fault_code::unknown_key, member.at, path_of(member.key),
               fmt::format("unknown key '{}'", conf::printable(member.key, 40)), perhaps_meant(member.key, known));
    } else if (member.value.kind == node_kind::null) {
      has_unknown_ = true;
      sink.add(fault_code::missing_key, member.at, path_of(member.key), fmt::format("'{}' has no value", member.key),
               "write one, or take the key out");
    }
}

const document_node* map_reader::find(std::string_view key) const {
  const auto found = std::ranges::find(map_.members, key, &conf::document_member::key);
  return found == map_.members.end() || found->value.kind == node_kind::null ? nullptr : &found->value;
}

std::string map_reader::path_of(std::string_view key) const {
  return path_.empty() || key.empty() ? path_ + std::string{key} : fmt::format("{}.{}", path_, key);
}

void map_reader::blame(std::string_view key, fault_code code, std::string message, std::string hint) const {
  const auto* value = find(key);
  if (value == nullptr || value->kind != node_kind::broken)
    sink_.add(code, value != nullptr ? value->at : map_.at, path_of(key), std::move(message), std::move(hint));
}

std::optional<std::string> map_reader::text(std::string_view key) const {
  const auto* value = find(key);
  if (value == nullptr || value->kind == node_kind::broken)
    return std::nullopt;
  if (value->kind == node_kind::scalar)
    return value->text;
  blame(key, fault_code::wrong_type, fmt::format("{} is one value, and no list or map", key));
  return std::nullopt;
}

void map_reader::read(std::string_view key, std::string& into) const {
  if (auto given = text(key))
    into = std::move(*given);
}

void map_reader::read_target(std::string_view key, std::string& into) const {
  auto given = text(key);
  if (given && given->find_first_not_of(" \t") == std::string::npos)
    blame(key, fault_code::bad_value, fmt::format("{} is empty", key), "name what is meant, or write 'all'");
  else if (given)
    into = std::move(*given);
}

void map_reader::read_name(std::string_view key, std::string& into) const {
  const auto given = text(key);
  if (given && !conf::is_name(conf::normalize_name(*given)))
    blame(key, fault_code::bad_value, fmt::format("{} has 1 to 32 lower-case letters, digits and '-'", key));
  else if (given)
    into = conf::normalize_name(*given);
}

void map_reader::read(std::string_view key, std::uint64_t& into, std::uint64_t least, std::uint64_t most) const {
  const auto given = text(key);
  if (!given)
    return;
  const auto number = conf::read_unsigned(*given);
  if (!number)
    blame(key, fault_code::wrong_type, fmt::format("{} {}", key, number.fault()));
  else if (number.value() < least || number.value() > most)
    blame(key, fault_code::out_of_range, fmt::format("{} is from {} to {}", key, least, most));
  else
    into = number.value();
}

void map_reader::read(std::string_view key, bool& into) const {
  const auto given = text(key);
  if (!given)
    return;
  if (const auto flag = conf::read_boolean(*given))
    into = flag.value();
  else
    blame(key, fault_code::wrong_type, fmt::format("{} is true or false", key));
}

void map_reader::read(std::string_view key, std::chrono::milliseconds& into) const {
  const auto given = text(key);
  if (!given)
    return;
  const auto span = conf::read_duration(*given);
  if (!span)
    blame(key, fault_code::bad_value, fmt::format("{} is not a duration", key), std::string{example_span});
  else if (span.value().count() < 1 || span.value() > longest)
    blame(key, fault_code::out_of_range, fmt::format("{} is from 1ms to 24h", key));
  else
    into = span.value();
}

void map_reader::read(std::string_view key, span_range& into) const {
  const auto given = text(key);
  if (!given)
    return;
  constexpr std::string_view between = " to ";
  const auto split = given->find(between);
  const auto least = conf::read_duration(given->substr(0, split));
  const auto most = split == std::string::npos ? least : conf::read_duration(given->substr(split + between.size()));
  if (!least || !most)
    blame(key, fault_code::bad_value, fmt::format("{} is a time or two of them", key), "write 5s, or 2s to 8s");
  else if (least.value().count() < 1 || most.value() < least.value() || most.value() > longest)
    blame(key, fault_code::out_of_range, fmt::format("{} is from 1ms to 24h, the shorter time first", key));
  else
    into = {least.value(), most.value()};
}

std::optional<std::chrono::microseconds> map_reader::moment(std::string_view key) const {
  const auto given = text(key);
  if (!given)
    return std::nullopt;
  if (given->ends_with("us"))
    if (const auto count = conf::read_unsigned(std::string_view{*given}.substr(0, given->size() - 2));
        count && count.value() <= static_cast<std::uint64_t>(std::chrono::microseconds{longest}.count()))
      return std::chrono::microseconds{count.value()};
  const auto span = conf::read_duration(*given);
  if (span && span.value() <= longest)
    return span.value();
  blame(key, fault_code::bad_value, fmt::format("{} is not a duration of up to 24h", key), std::string{example_span});
  return std::nullopt;
}

void map_reader::read_word(std::string_view key, std::string& into, const std::vector<std::string_view>& words) const {
  const auto given = text(key);
  if (!given)
    return;
  if (std::ranges::find(words, *given) != words.end())
    into = *given;
  else if (const auto found = conf::find_word(*given, words))
    into = words[*found];
  else
    blame(key, fault_code::bad_value, fmt::format("'{}' cannot be '{}'", key, conf::printable(*given, 40)),
          perhaps_meant(*given, words));
}

void map_reader::each(std::string_view key, std::size_t most,
                      const std::function<void(const document_node&, std::string)>& take) const {
  const auto* list = find(key);
  if (list == nullptr || list->kind == node_kind::broken)
    return;
  if (list->kind != node_kind::list)
    return blame(key, fault_code::wrong_type, fmt::format("{} is a list", key), "begin each entry with '- '");
  if (list->items.empty())
    return blame(key, fault_code::missing_key, fmt::format("{} is an empty list", key),
                 "write an entry, or take the key out");
  if (list->items.size() > most)
    return blame(key, fault_code::too_large, fmt::format("{} {} are more than {}", list->items.size(), key, most),
                 "write several scripts");
  for (std::size_t i = 0; i < list->items.size(); ++i)
    if (list->items[i].kind != node_kind::broken)
      take(list->items[i], fmt::format("{}[{}]", path_of(key), i));
}

} // namespace cafnode::chaos
