#include "clients/cpp/decode.hpp"

#include <boost/json.hpp>

namespace cafnode::strategy {

namespace {

std::string_view text_in(const json::value& from) {
  if (!from.is_string())
    throw unreadable{"is no text"};
  return from.get_string();
}

template<class Whole>
Whole whole_in(const json::value& from) {
  json::error_code fault;
  const auto value = from.to_number<Whole>(fault);
  if (fault)
    throw unreadable{"is no whole number"};
  return value;
}

template<class Word>
Word word_in(const json::value& from, Word last) {
  for (int each = 0; each <= static_cast<int>(last); ++each)
    if (name_of(static_cast<Word>(each)) == text_in(from))
      return static_cast<Word>(each);
  throw unreadable{"has an unknown value"};
}

} // namespace

const json::value& field_in(const json::value& object, std::string_view name) noexcept {
  static const json::value absent;
  const auto* found = object.is_object() ? object.get_object().if_contains(name) : nullptr;
  return found != nullptr ? *found : absent;
}

void read(const json::value& from, std::string& into) {
  if (!from.is_null())
    into = text_in(from);
}

void read(const json::value& from, bool& into) {
  if (!from.is_bool())
    throw unreadable{"is neither true nor false"};
  into = from.get_bool();
}

void read(const json::value& from, std::int64_t& into) {
  into = whole_in<std::int64_t>(from);
}

void read(const json::value& from, std::uint64_t& into) {
  into = whole_in<std::uint64_t>(from);
}

void read(const json::value& from, number& into) {
  const auto parsed = number::parse(text_in(from));
  if (!parsed)
    throw unreadable{std::string{base::why_not_numeric(parsed.fault())}};
  into = parsed.value();
}

void read(const json::value& from, level& into) {
  if (!from.is_array() || from.get_array().size() < 2)
    throw unreadable{"has a level without a price and an amount"};
  read(from.get_array()[0], into.price);
  read(from.get_array()[1], into.amount);
}

void read(const json::value& from, order_side& into) {
  into = word_in(from, order_side::sell);
}

void read(const json::value& from, order_status& into) {
  into = word_in(from, order_status::rejected);
}

void read(const json::value& from, market_channel& into) {
  into = word_in(from, market_channel::candles);
}

} // namespace cafnode::strategy
