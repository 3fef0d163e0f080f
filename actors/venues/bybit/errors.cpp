#include "actors/venues/bybit/errors.hpp"

#include "runtime/base/points.hpp"

#include <algorithm>
#include <initializer_list>
#include <limits>
#include <string>

namespace cafnode::bybit {

namespace {

struct code_meaning {
  venues::disposition disposition = venues::disposition::unknown;
  venues::refusal_reason reason = venues::refusal_reason::none;
  bool breaks_a_rule = false;
};

code_meaning meaning_of(int code) {
  using how = venues::disposition;
  using why = venues::refusal_reason;
  const auto among = [code](std::initializer_list<int> codes) {
    return std::find(codes.begin(), codes.end(), code) != codes.end();
  };
  if (among({110072, 170141}))
    return {CAFNODE_MUTANT(bybit_duplicate_is_refusal) ? how::reject : how::duplicate};
  if (among({110001, 110008, 110010, 170139, 170142, 170143, 170213, 170190}))
    return {how::gone};
  if (among({code_over_rate, 10018, 10403, 20003, 170005, 170222}))
    return {how::retry, why::over_budget};
  if (among({code_outside_window, -1}))
    return {how::retry, why::expired};
  if (among({code_restarting, 429, 10429, 40004, 110079, 170191, 170212}))
    return {how::retry};
  if (among({10003, 10004, 10005, 10007, 10008, 10009, 10010, 10024, 10027, 10028, 33004, -2015}))
    return {how::fatal, why::not_permitted};
  if (among({10017, 10404, 20006}))
    return {how::our_bug, why::bad_request};
  if (among({code_bad_parameter, 170130})) // also a price off its tick, an amount off its step, an unknown symbol
    return {how::reject, why::exchange_refused, true};
  if (among({110003, 110120, 110121, 30208, 30209, 170132, 170133, 170192, 170193, 170194, 170371, 170372}))
    return {how::reprice, why::price_out_of_range};
  if (among({170218}))
    return {how::reprice, why::would_cross};
  if (among({170134}))
    return {how::reprice, why::off_tick, true};
  if (among({110094, 170124, 170136, 170137, 170140, 170148, 170197, 170198, 170341, 170381, 170382}))
    return {how::reject, why::bad_amount, true};
  if (among({110004, 110006, 110007, 110012, 110021, 110044, 110045, 110051, 110052, 110053,
             110090, 170033, 170131, 30256,  110011, 110039, 110046, 110086, 110131, 3400139}))
    return {how::reject, why::no_funds};
  if (among({110017})) // a reduce-only order without a position to reduce
    return {how::reject, why::not_reducing};
  if (among({110020, 170810}))
    return {how::reject, why::too_many_orders};
  if (among({110064, 170313}))
    return {how::reject, why::filled};
  if (among({10029, 170121}))
    return {how::reject, why::unknown_instrument, true};
  if (among({110063, 110066}))
    return {how::pause, why::instrument_closed, true};
  if (among({110074, 170151, 170157}))
    return {how::reject, why::instrument_closed, true};
  if (among({30228,  34040,  110019, 110022, 110023, 110040, 110042, 110123, 110125,
             110132, 170115, 170116, 170117, 110095, 110098, 110101, 110103, 110118,
             110124, 110137, 170159, 170209, 170217, 170219, 170241, 170312, 170346}))
    return {how::reject, why::exchange_refused};
  // Among the rest are 10000 and 10016, a timeout and an error of the server: it may have happened.
  return {CAFNODE_MUTANT(bybit_unknown_is_refusal) ? how::reject : how::unknown};
}

std::string_view advice_for(int code) {
  switch (code) {
  case 10003:
    return "; check client_id, and that the key is of this site (testnet or not)";
  case 10004:
    return "; check client_secret: it must be that of an HMAC key";
  case 10005:
    return "; the key needs the permissions for orders and positions";
  case 10010:
    return "; add this outgoing address to the key's allow-list";
  default:
    return {};
  }
}

} // namespace

venues::request_failed failure_of(std::string_view what, std::int64_t code, std::string_view message) {
  const auto number = static_cast<int>(
      std::clamp<std::int64_t>(code, std::numeric_limits<int>::min(), std::numeric_limits<int>::max()));
  const auto meaning = number == 10003 && tells_too_many_sessions(message) ? code_meaning{venues::disposition::retry}
                                                                           : meaning_of(number);
  auto text = std::string{what} + ": " + std::to_string(code) + " ";
  // The message of a wrong signature quotes what was signed, the key included.
  text.append(message.substr(0, std::min<std::size_t>(message.find("origin_string"), 160)));
  if (number == code_bad_parameter && message.find("position idx not match") != std::string_view::npos)
    text.append("; the symbol").append(hedge_mode_advice);
  else if (meaning.disposition == venues::disposition::fatal)
    text.append(advice_for(number));
  return {0, number, meaning.disposition, std::move(text), meaning.breaks_a_rule, meaning.reason};
}

bool tells_too_many_sessions(std::string_view message) noexcept {
  return message.find("sessions") != std::string_view::npos;
}

} // namespace cafnode::bybit
