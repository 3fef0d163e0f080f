#include "chaos/search/life_line.hpp"

#include <boost/json.hpp>

namespace cafnode::chaos {

namespace json = boost::json;

namespace {

std::string text_of(const json::object& from, std::string_view name) {
  return std::string{from.at(name).as_string()};
}

template<class Number>
Number number_of(const json::object& from, std::string_view name) {
  return from.at(name).to_number<Number>();
}

json::object to_json(const violation& from) {
  return {{"rule", from.rule}, {"label", from.label}, {"at_us", from.at_us}, {"why", from.why}, {"story", from.story}};
}

violation violation_of(const json::object& from) {
  return {text_of(from, "rule"), text_of(from, "label"), number_of<std::int64_t>(from, "at_us"), text_of(from, "why"),
          text_of(from, "story")};
}

json::object to_json(const danger_counts& from) {
  return {{"lives", from.lives},
          {"times", json::value_from(from.times)},
          {"in_doubt_most", from.in_doubt_most},
          {"live_most", from.live_most},
          {"doubt_longest_us", from.doubt_longest_us},
          {"away_longest_us", from.away_longest_us},
          {"checked", json::value_from(from.checked)},
          {"impossible", json::value_from(from.impossible)}};
}

danger_counts dangers_of(const json::object& from) {
  return {number_of<std::size_t>(from, "lives"),
          json::value_to<std::vector<std::size_t>>(from.at("times")),
          number_of<std::size_t>(from, "in_doubt_most"),
          number_of<std::size_t>(from, "live_most"),
          number_of<std::int64_t>(from, "doubt_longest_us"),
          number_of<std::int64_t>(from, "away_longest_us"),
          json::value_to<std::map<std::string, std::size_t>>(from.at("checked")),
          json::value_to<std::set<std::string>>(from.at("impossible"))};
}

json::array to_json(const life_trail& from) {
  json::array out;
  for (const auto& mark : from.marks())
    out.emplace_back(json::array{mark.at_us, mark.hash});
  return out;
}

life_trail trail_of(const json::array& from) {
  std::vector<life_trail::mark> marks;
  for (const auto& one : from)
    marks.push_back({one.at(0).to_number<std::int64_t>(), one.at(1).to_number<std::uint64_t>()});
  return life_trail{std::move(marks)};
}

} // namespace

std::string to_text(const life_line& from) {
  const auto& out = from.out;
  json::array violations;
  for (const auto& one : out.violations)
    violations.emplace_back(to_json(one));
  json::object hits;
  for (const auto& [type, count] : out.hits)
    hits[type] = count;
  return json::serialize(json::object{{"fingerprint", out.fingerprint},
                                      {"violations", std::move(violations)},
                                      {"dangers", to_json(out.dangers)},
                                      {"hits", std::move(hits)},
                                      {"orders", out.orders},
                                      {"fills", out.fills},
                                      {"mutant_reached", out.mutant_reached},
                                      {"trail", to_json(from.trail)},
                                      {"silent", json::value_from(from.silent)}});
}

std::optional<life_line> read_life_line(std::string_view text) {
  json::error_code wrong;
  const auto value = json::parse(text, wrong);
  if (wrong || !value.is_object())
    return std::nullopt;
  const auto& from = value.get_object();
  life_line read;
  read.out.fingerprint = number_of<std::uint64_t>(from, "fingerprint");
  for (const auto& one : from.at("violations").as_array())
    read.out.violations.push_back(violation_of(one.as_object()));
  read.out.dangers = dangers_of(from.at("dangers").as_object());
  for (const auto& [type, count] : from.at("hits").as_object())
    read.out.hits.emplace(type, count.to_number<std::size_t>());
  read.out.orders = number_of<std::size_t>(from, "orders");
  read.out.fills = number_of<std::size_t>(from, "fills");
  read.out.mutant_reached = number_of<std::size_t>(from, "mutant_reached");
  read.trail = trail_of(from.at("trail").as_array());
  read.silent = json::value_to<std::vector<std::string>>(from.at("silent"));
  return read;
}

} // namespace cafnode::chaos
