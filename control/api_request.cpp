#include "control/api_request.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::control::api {

namespace {

constexpr std::size_t body_depth_max = 4;
constexpr std::int64_t numeric_id_max = (std::int64_t{1} << 53) - 1; // above it a sender may round two IDs to one

exact_json::value object_in(std::string_view body, std::string& why_not) {
  auto parsed = exact_json::parse_json(base::skip_byte_order_mark(body), body_depth_max);
  if (parsed && parsed.value().is_object())
    return std::move(parsed).value();
  why_not =
      parsed ? "the body is not a JSON object" : "the body" + parsed.fault().substr(std::string_view{"it"}.size());
  return {};
}

bool is_whole(const exact_json::value& number) {
  return number.is(json_kind::number) && (number.text == "-0" || std::to_string(number.integer()) == number.text);
}

} // namespace

request_body::request_body(std::string_view body) : object_{object_in(body, unreadable_)}, reader_{object_} {}

std::optional<api_fault> request_body::finish() {
  if (!unreadable_.empty())
    return bad_request(unreadable_);
  if (const auto& fault = reader_.fault())
    return bad_request(fault->param + " " + fault->reason, hint_);
  if (reader_.may_have_unread())
    return bad_request("the body has a field that is not known here",
                       fmt::format("known fields: {}", fmt::join(known_names_, ", ")));
  return std::nullopt;
}

bool field::is_given() {
  if (std::ranges::count(body_.known_names_, name_) == 0)
    body_.known_names_.push_back(name_);
  return is_present();
}

void field::forbid(std::string_view why) {
  if (is_present())
    reader().fail(name_, std::string{why});
}

bool field::expect(json_kind type, std::string_view what, std::string hint) {
  const bool is_there = is_given();
  reader().take(name_);
  if (content().is(type))
    return true;
  if (!reader().fault())
    body_.hint_ = std::move(hint);
  reader().fail(name_, is_there ? fmt::format("is not {}", what) : "is missing");
  return false;
}

bool field::is_word(std::string_view spelling) {
  return base::equal_ignoring_case(content().string(), spelling) && expect(json_kind::string, "a string");
}

std::string text_field::text(text_kind kind) {
  const auto number = content().integer();
  const bool is_numeric_id =
      kind == text_kind::order_id && is_whole(content()) && number >= 0 && number <= numeric_id_max;
  if (!expect(is_numeric_id ? json_kind::number : json_kind::string, "a string with something in it"))
    return {};
  return is_numeric_id ? std::to_string(number) : reader().text(name_, kind).value_or("");
}

std::string text_field::any_text() {
  return expect(json_kind::string, "a string") ? content().text : std::string{};
}

std::vector<std::string> list_field::texts(text_kind kind, std::size_t most) {
  std::vector<std::string> all;
  const auto wanted = fmt::format("a list of at most {} strings", most);
  if (!is_given() || !expect(json_kind::array, wanted))
    return all;
  if (content().items.size() > most)
    reader().fail(name_, "is not " + wanted);
  for (const auto& entry : content().items) {
    const auto& text = entry.string();
    if (const auto wrong = text.empty() ? "is not a string with something in it" : why_not(kind, text))
      reader().fail(name_, "has an entry that " + *wrong);
    all.push_back(normalized(kind, text));
  }
  return all;
}

std::map<std::string, std::string> map_field::words() {
  std::map<std::string, std::string> all;
  if (!is_given() || !expect(json_kind::object, "an object"))
    return all;
  for (const auto& member : content().items) {
    if (!member.is_string() && !is_whole(member))
      reader().fail(name_, fmt::format("has a '{}' that is no text and no whole number", shown(member.name)));
    all[member.name] = member.is_string() ? member.text : std::to_string(member.integer());
  }
  return all;
}

bool decimal_field::expect_quotes() {
  return expect(json_kind::string, "a string",
                fmt::format(R"(write it in quotes: "{}":"0.5"; many programs round the numbers of JSON)", name_));
}

base::numeric decimal_field::amount() {
  return (expect_quotes() ? reader().amount(name_) : std::nullopt).value_or(base::numeric{});
}

base::numeric decimal_field::price() {
  return (expect_quotes() ? reader().number(name_) : std::nullopt).value_or(base::numeric{});
}

std::uint64_t integer_field::count(std::uint64_t otherwise, std::uint64_t most) {
  if (!is_given() || !expect(json_kind::number, fmt::format("a whole number up to {}", most)))
    return otherwise;
  const auto number = reader().whole(name_, 0, static_cast<std::int64_t>(std::min<std::uint64_t>(most, INT64_MAX)));
  return number ? static_cast<std::uint64_t>(*number) : otherwise;
}

bool boolean_field::flag() {
  return is_given() && expect(json_kind::boolean, "true or false") && content().is_true();
}

} // namespace cafnode::control::api
