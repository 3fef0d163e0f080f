#include "actors/venues/bybit/errors.hpp"

#include "runtime/base/points.hpp"

#include <algorithm>
#include <initializer_list>
#include <limits>
#include <string>

namespace cafnode::bybit {

namespace {

using code_meaning = venues::error_meaning;

code_meaning meaning_of(int code) {
  const auto meaning = known_errors().meaning_of(code);
  if (meaning.disposition == venues::disposition::duplicate && CAFNODE_MUTANT(bybit_duplicate_is_refusal))
    return {venues::disposition::reject};
  if (meaning.disposition == venues::disposition::unknown && CAFNODE_MUTANT(bybit_unknown_is_refusal))
    return {venues::disposition::reject};
  return meaning;
}

std::string_view advice_for(int code) {
  switch (code) {
  case 10003:
    return "; check client_id, and that the key is of this site (mainnet, testnet, demo trading, or a regional site)";
  case 10004:
    return "; check client_secret: it must be that of an HMAC key";
  case 10005:
    return "; the key needs the permissions for orders and positions";
  case 10010:
    return "; add this outgoing address to the key's allow-list";
  case 110088:
  case 110097:
    return "; upgrade the account at Bybit to a unified trading account";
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
  else if (meaning.reason == venues::refusal_reason::not_permitted)
    text.append(advice_for(number));
  return {0, number, meaning.disposition, std::move(text), meaning.breaks_a_rule, meaning.reason, meaning.is_unlisted};
}

bool tells_too_many_sessions(std::string_view message) noexcept {
  return message.find("sessions") != std::string_view::npos;
}

} // namespace cafnode::bybit
