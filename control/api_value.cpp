#include "control/api_value.hpp"

#include "runtime/base/json_text.hpp"
#include "runtime/observe/timestamp.hpp"

#include <fmt/format.h>

#include <cstdlib>

namespace cafnode::control::api {

encoded::encoded() noexcept = default;
encoded::encoded(const encoded& other) = default;
encoded::encoded(encoded&& other) noexcept = default;
encoded& encoded::operator=(const encoded& other) = default;
encoded& encoded::operator=(encoded&& other) noexcept = default;
encoded::~encoded() = default;

std::string& encoded::reopen() {
  json_.pop_back();
  return json_.size() > 1 ? json_ += ',' : json_;
}

void append(std::string& out, as<text>, std::string_view source) {
  out.reserve(out.size() + source.size() + 2);
  base::append_json_string(out, source);
}

void append(std::string& out, as<number>, thousandths source) {
  const auto size = std::abs(source.count);
  out += fmt::format("{}{}.{:03}", source.count < 0 ? "-" : "", size / 1000, size % 1000);
}

void append(std::string& out, as<decimal>, const base::numeric& source) {
  out += '"';
  out += source.to_string();
  out += '"';
}

void append(std::string& out, as<time>, base::wall_time source) {
  append(out, as<text>{}, observe::to_rfc3339(source));
}

void append_integer(std::string& out, std::int64_t source) {
  const fmt::format_int digits{source};
  out.append(digits.data(), digits.size());
}

void append_integer(std::string& out, std::uint64_t source) {
  const fmt::format_int digits{source};
  out.append(digits.data(), digits.size());
}

void append_object(std::string& out, std::span<const std::string_view> keys, std::span<const encoded* const> members) {
  auto bytes = out.size() + 2;
  for (std::size_t at = 0; at < keys.size(); ++at)
    bytes += keys[at].size() + members[at]->json().size() + 1;
  out.reserve(bytes);
  out += '{';
  const auto start = out.size();
  for (std::size_t at = 0; at < keys.size(); ++at) {
    auto json = members[at]->json();
    if (keys[at].empty())
      json = json.substr(1, json.size() - 2);
    if (json.empty())
      continue;
    if (out.size() != start)
      out += ',';
    out.append(keys[at]).append(json);
  }
  out += '}';
}

} // namespace cafnode::control::api
