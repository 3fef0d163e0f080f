#include "control/params.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

namespace cafnode::control {

namespace {

constexpr std::size_t params_max = 64;

/// A one-bit hash of a parameter's name. Two names may get the same bit.
std::uint64_t bit_of(std::string_view name) noexcept {
  return std::uint64_t{1} << (name.empty() ? 0 : (5 * name.size() + static_cast<unsigned char>(name.front())) % 64);
}

bool is_scalar(const exact_json::value& value) {
  return value.is(json_kind::string) || value.is(json_kind::number);
}

} // namespace

std::vector<param> params_in(const exact_json::value& object) {
  std::vector<param> members;
  members.reserve(object.items.size());
  for (const auto& each : object.items)
    members.push_back({each.type, each.name, each.text, each.items});
  return members;
}

params::params(const exact_json::value& object) : of_object_{params_in(object)}, members_{of_object_} {
  check_names();
}

params::params(std::span<const param> members) : members_{members} {
  check_names();
}

void params::check_names() {
  if (members_.size() > params_max) {
    name_bits_ = UINT64_MAX;
    return fail("params", fmt::format("has more than {} members", params_max));
  }
  for (auto at = members_.begin(); at != members_.end(); ++at) {
    if ((name_bits_ & bit_of(at->name)) != 0 && std::ranges::find(members_.begin(), at, at->name, &param::name) != at)
      fail(shown(at->name), "is there twice");
    name_bits_ |= bit_of(at->name);
  }
}

const param* params::take(std::string_view name) {
  if ((name_bits_ & bit_of(name)) == 0)
    return nullptr;
  const param* found = nullptr;
  for (const auto& each : members_.first(std::min(members_.size(), params_max)))
    if (each.name.size() == name.size() && (name.empty() || each.name[0] == name[0]) && each.name == name) {
      taken_ |= std::uint64_t{1} << (&each - members_.data());
      found = &each;
      if (!fault_) // so no name is there twice
        break;
    }
  return found == nullptr || found->is(json_kind::null) ? nullptr : found;
}

void params::fail(std::string_view name, std::string reason) {
  if (!fault_)
    fault_ = {std::string{name}, std::move(reason)};
}

void params::refuse(std::string_view name, std::string reason) {
  if (!fault_ || !fault_->is_unsupported)
    fault_ = {std::string{name}, std::move(reason), true};
}

void params::require(std::initializer_list<std::string_view> names) {
  for (const auto name : names)
    if (const auto found = std::ranges::find(members_, name, &param::name);
        found == members_.end() || found->is(json_kind::null))
      fail(name, "is missing");
}

std::optional<param_fault> params::finish() const {
  if (!may_have_unread() || (fault_ && fault_->is_unsupported))
    return fault_;
  for (std::size_t at = 0; members_.size() <= params_max && at < members_.size(); ++at)
    if ((taken_ >> at & 1U) == 0 && !members_[at].is(json_kind::null))
      return param_fault{shown(members_[at].name), "is not a parameter that this method carries out", true};
  return fault_;
}

std::optional<std::string> params::any_text(std::string_view name, std::size_t bytes_max) {
  const auto* given = take(name);
  if (given != nullptr && given->is_text_or_number() && given->text.size() <= bytes_max)
    return std::string{given->text};
  if (given != nullptr)
    fail(name, fmt::format("is not a string of at most {} bytes", bytes_max));
  return std::nullopt;
}

std::optional<std::string> params::text(std::string_view name, text_kind kind) {
  const auto* given = take(name);
  if (given == nullptr)
    return std::nullopt;
  const auto wrong = !given->is_text_or_number() || given->text.empty() ? "is not a string with something in it"
                                                                        : why_not(kind, given->text);
  if (!wrong)
    return normalized(kind, given->text);
  fail(name, *wrong);
  return std::nullopt;
}

std::optional<base::numeric> params::number(std::string_view name) {
  const auto* given = take(name);
  if (given == nullptr)
    return std::nullopt;
  if (const auto usual = base::numeric::parse(given->text))
    return usual.value();
  const auto plain = base::normalize_number(given->text);
  const auto parsed = base::numeric::parse(plain ? plain.value() : std::string{});
  if (parsed)
    return parsed.value();
  const auto why = plain ? base::why_not_numeric(parsed.fault()) : std::string_view{plain.fault()};
  const bool is_too_precise = parsed.fault() == base::decimal_fault::too_precise;
  fail(name, fmt::format("\"{}\" {}{}", shown(given->text), why, is_too_precise ? ": round it" : ""));
  return std::nullopt;
}

std::optional<base::numeric> params::amount(std::string_view name) {
  const auto read = number(name);
  if (!read || *read > base::numeric{})
    return read;
  fail(name, "is not above zero");
  return std::nullopt;
}

std::optional<std::int64_t> params::whole(std::string_view name, std::int64_t low, std::int64_t high) {
  const auto* given = take(name);
  if (given == nullptr)
    return std::nullopt;
  const std::string_view digits =
      given->text.ends_with(".0") ? given->text.substr(0, given->text.size() - 2) : given->text;
  std::int64_t value = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), value);
  if (error == std::errc{} && end == digits.data() + digits.size() && value >= low && value <= high)
    return value;
  fail(name, fmt::format("is not a whole number from {} to {}", low, high));
  return std::nullopt;
}

std::optional<bool> params::flag(std::string_view name) {
  return word<bool>(name, {{"true", true}, {"false", false}});
}

std::vector<std::string> params::texts(std::string_view name) {
  std::vector<std::string> all;
  const auto* given = take(name);
  if (given == nullptr)
    return all;
  if (!given->is(json_kind::array) || !std::ranges::all_of(given->items, is_scalar))
    fail(name, "is not a list of strings");
  else
    for (const auto& each : given->items)
      all.push_back(each.text);
  return all;
}

} // namespace cafnode::control
