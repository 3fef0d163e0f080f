#include "actors/venues/binance/decode_answer.hpp"

#include <array>

namespace cafnode::binance {

namespace {

using namespace venues::rest::fields;

constexpr key_set<7> answer_keys{"frame", 0, {"id", "status", "result", "error", "rateLimits", "code", "msg"}};
constexpr key_set<3> error_keys{"error", 0, {"code", "msg", "data"}};
constexpr key_set<1> error_data_keys{"data", 0, {"retryAfter"}};
constexpr key_set<4> limit_keys{"rateLimits", 0, {"rateLimitType", "interval", "limit", "count"}};
constexpr key_set<1> time_keys{"result", 0, {"serverTime"}};

/// A number that may be missing or malformed, and must not cost the answer then.
std::int64_t whole_or_zero(const reader& in) {
  std::int64_t value = 0;
  return venues::parse_plain_whole(in.peek() == '"' ? quoted(in) : in.token(), value) ? value : 0;
}

bool read_limit(reader& in, answer_frame& to) {
  std::array<std::string_view, 2> words{};
  limit_use use;
  const bool is_read = in.peek() != '{' || in.walk(limit_keys, [&](std::size_t key, std::string_view) {
    if (key < words.size())
      words[key] = quoted(in);
    else
      (key == 2 ? use.limit : use.count) = whole_or_zero(in);
    return true;
  });
  if (words[0] == "REQUEST_WEIGHT")
    to.weight = use;
  else if (words[0] == "ORDERS" && (words[1] == "SECOND" || words[1] == "MINUTE"))
    (words[1] == "SECOND" ? to.orders_per_10s : to.orders_per_minute) = use;
  return is_read;
}

bool read_answer_field(reader& in, std::size_t key, std::string_view name, answer_frame& to) {
  to.has_error = to.has_error || ((key == 3 || key == 5) && !in.is_null());
  switch (key) {
  case 0:
    to.id = static_cast<venues::request_id>(whole_or_zero(in));
    return true;
  case 1:
    return in.whole(name, to.error.status);
  case 2:
    to.result = in.here();
    return true;
  case 3:
    return in.is_null() || read_error(in, to.error);
  case 4:
    return in.peek() != '[' || in.each(name, [&] { return read_limit(in, to); });
  case 5:
    return read_whole(in, name, to.error.code);
  default:
    return read_word(in, name, to.error.message);
  }
}

} // namespace

bool read_answer(reader& in, answer_frame& to) {
  const bool is_read = in.walk(
      answer_keys, [&](std::size_t key, std::string_view name) { return read_answer_field(in, key, name, to); });
  to.has_error = to.has_error || (to.error.status != 0 && to.error.status != 200);
  return is_read && is_whole(in);
}

bool read_error(reader& in, error_report& to) {
  return in.walk(error_keys, [&](std::size_t key, std::string_view name) {
    if (key < 2)
      return key == 0 ? in.whole(name, to.code) : read_word(in, name, to.message);
    return in.peek() != '{' || in.walk(error_data_keys, [&](std::size_t, std::string_view) {
      to.retry_at_ms = whole_or_zero(in);
      return true;
    });
  });
}

std::int64_t read_server_time(reader& in) {
  std::int64_t time_ms = 0;
  in.walk(time_keys, [&](std::size_t, std::string_view) {
    time_ms = whole_or_zero(in);
    return true;
  });
  in.forget_fault();
  return time_ms;
}

bool is_whole(reader& in) {
  return in.at_end() || in.fail(fault_kind::not_json, "goes on behind its end", "frame");
}

venues::protocol_fault fault_of(reader& in) {
  return in.take_fault().value_or(venues::protocol_fault{fault_kind::wrong_shape, "cannot be read"});
}

} // namespace cafnode::binance
