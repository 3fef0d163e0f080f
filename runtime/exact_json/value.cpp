#include "runtime/exact_json/value.hpp"

#include "runtime/base/json_text.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

namespace cafnode::exact_json {

namespace {

const value& null_value() noexcept {
  static const value none;
  return none;
}

void append_written(std::string& out, const value& source) {
  if (source.is_string())
    return base::append_json_string(out, source.text);
  if (!source.is_array() && !source.is_object()) {
    out += source.is_null() ? "null" : std::string_view{source.text};
    return;
  }
  out += source.is_array() ? '[' : '{';
  for (const auto& item : source.items) {
    if (&item != source.items.data())
      out += ',';
    if (source.is_object()) {
      base::append_json_string(out, item.name);
      out += ':';
    }
    append_written(out, item);
  }
  out += source.is_array() ? ']' : '}';
}

} // namespace

const std::string& value::string() const noexcept {
  return is_string() ? text : null_value().text;
}

std::int64_t value::integer() const noexcept {
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  return is(kind::number) && error == std::errc{} && end == text.data() + text.size() ? number : 0;
}

const value* value::find(std::string_view member) const noexcept {
  const auto found = is_object() ? std::ranges::find(items, member, &value::name) : items.end();
  return found != items.end() ? &*found : nullptr;
}

const value& value::operator[](std::string_view member) const noexcept {
  const auto* found = find(member);
  return found != nullptr ? *found : null_value();
}

const value& value::at(std::size_t index) const noexcept {
  return index < list().size() ? items[index] : null_value();
}

void value::set(std::string_view member, value content) {
  if (!is_object())
    *this = {kind::object, {}, std::move(name)};
  content.name = member;
  if (const auto found = std::ranges::find(items, member, &value::name); found != items.end())
    *found = std::move(content);
  else
    items.push_back(std::move(content));
}

value value::take(std::string_view member) {
  const auto found = is_object() ? std::ranges::find(items, member, &value::name) : items.end();
  if (found == items.end())
    return {};
  auto taken = std::move(*found);
  items.erase(found);
  return taken;
}

std::string value::written() const {
  std::string out;
  append_written(out, *this);
  return out;
}

} // namespace cafnode::exact_json
