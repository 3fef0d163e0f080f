#include "sim/dialects/bybit/params.hpp"

#include "sim/line/http_call.hpp"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <fmt/format.h>

#include <charconv>

namespace cafnode::sim::bybit {

namespace {

constexpr std::int64_t integer_max = 999'999'999'999'999;

std::optional<std::int64_t> bounded(std::int64_t value) {
  return value >= -integer_max && value <= integer_max ? std::optional{value} : std::nullopt;
}

} // namespace

params params::from_query(std::string_view query) {
  boost::json::object given;
  while (!query.empty()) {
    const std::string_view pair = query.substr(0, query.find('&'));
    query.remove_prefix(std::min(pair.size() + 1, query.size()));
    if (const std::size_t equals = pair.find('='); equals != std::string_view::npos)
      given[decode_percent(pair.substr(0, equals))] = decode_percent(pair.substr(equals + 1));
  }
  return params{std::move(given)};
}

std::optional<params> params::from_json(std::string_view text) {
  boost::json::error_code failed;
  boost::json::value read = boost::json::parse(text, failed);
  if (failed || !read.is_object())
    return std::nullopt;
  return params{std::move(read.get_object())};
}

std::string_view params::text(std::string_view name) {
  const auto* given = find(name);
  if (given == nullptr || given->is_null())
    return {};
  if (given->is_string())
    return given->get_string();
  refuse(fmt::format("{} must be a string", name));
  return {};
}

std::optional<decimal> params::number(std::string_view name) {
  const std::string_view given = text(name);
  if (given.empty())
    return std::nullopt;
  const auto read = decimal::parse(given);
  if (read && read.value() >= decimal{})
    return read.value();
  refuse(fmt::format("{} invalid", name));
  return std::nullopt;
}

std::optional<std::int64_t> params::integer(std::string_view name) {
  const auto* given = find(name);
  if (given == nullptr || given->is_null() || *given == "")
    return std::nullopt;
  const auto read = read_integer(*given);
  if (!read)
    refuse(fmt::format("{} must be an integer", name));
  return read;
}

bool params::flag(std::string_view name) {
  const auto* given = find(name);
  if (given == nullptr || given->is_null() || *given == false || *given == "false")
    return false;
  if (*given != true && *given != "true")
    refuse(fmt::format("{} must be true or false", name));
  return true;
}

category params::group() {
  const auto named = category_named(text("category"));
  if (!named)
    refuse("Illegal category");
  return named.value_or(category::linear);
}

void params::refuse(std::string_view why) {
  refuse(10001, fmt::format("params error: {}", why));
}

void params::refuse(int code, std::string message) {
  if (!mistake_.failed())
    mistake_ = {code, std::move(message)};
}

std::optional<std::int64_t> read_integer(std::string_view text) {
  std::int64_t value = 0;
  const auto [end, failed] = std::from_chars(text.data(), text.data() + text.size(), value);
  return failed == std::errc{} && end == text.data() + text.size() ? bounded(value) : std::nullopt;
}

std::optional<std::int64_t> read_integer(const boost::json::value& given) {
  if (given.is_string())
    return read_integer(std::string_view{given.get_string()});
  return given.is_int64() ? bounded(given.get_int64()) : std::nullopt;
}

std::string quote(std::string_view text) {
  return boost::json::serialize(boost::json::string_view{text});
}

} // namespace cafnode::sim::bybit
