#include "actors/venues/binance/errors.hpp"

#include "actors/venues/wire/exact_number.hpp"
#include "runtime/base/points.hpp"

#include <algorithm>
#include <initializer_list>
#include <limits>
#include <string>

namespace cafnode::binance {

namespace {

struct code_meaning {
  venues::disposition disposition = venues::disposition::unknown;
  venues::refusal_reason reason = venues::refusal_reason::none;
  bool breaks_a_rule = false;
};

code_meaning unknown_outcome() {
  return {CAFNODE_MUTANT(binance_unknown_is_refusal) ? venues::disposition::reject : venues::disposition::unknown};
}

code_meaning meaning_of_code(std::int64_t code) {
  using how = venues::disposition;
  using why = venues::refusal_reason;
  const auto among = [code](std::initializer_list<int> codes) {
    return std::find(codes.begin(), codes.end(), code) != codes.end();
  };
  if (among({-4116}))
    return {how::duplicate};
  if (among({-2011, code_no_such_order, code_unknown_listen_key}))
    return {how::gone};
  if (among({code_over_weight, code_too_many_orders, -5041}))
    return {how::retry, why::over_budget};
  if (among({code_outside_window, code_late_at_engine}))
    return {how::retry, why::expired};
  if (among({-1008, -1016}))
    return {how::retry};
  if (among({-1002, -1011, -1022, -1099, -2014, -2015, -2017, -4109}))
    return {how::fatal, why::not_permitted};
  if ((code <= -1100 && code >= -1106) || (code <= -1114 && code >= -1118) ||
      among({-1014, -1020, -1127, -1128, -1130, -1131, -1136, -4015, -4120, -5000}))
    return {how::our_bug, why::bad_request};
  if (among({-1013, -1111})) // a filter of the symbol, or too many places in the price or the amount
    return {how::reject, why::exchange_refused, true};
  if (among({-4001, -4002, -4013, -4016, -4024, -4131}))
    return {how::reprice, why::price_out_of_range};
  if (among({-5022}))
    return {how::reprice, why::would_cross};
  if (among({-4014}))
    return {how::reprice, why::off_tick, true};
  if (among({-4003, -4004, -4005, -4023, -4164, -5029}))
    return {how::reject, why::bad_amount, true};
  if (among({-2018, -2019, -2027, -2028, -4050, -4051}))
    return {how::reject, why::no_funds};
  if (among({-2022, -2024, -4118}))
    return {how::reject, why::not_reducing};
  if (among({-2025}))
    return {how::reject, why::too_many_orders};
  if (among({code_unknown_symbol}))
    return {how::reject, why::unknown_instrument, true};
  if (among({-4108, -5024}))
    return {how::pause, why::instrument_closed, true};
  if (among({-1122, -4140, -4141}))
    return {how::reject, why::instrument_closed, true};
  if (among({-1112, -2010, -2020, -2021, -2023, -2026, code_hedge_mode, -4087, -4088,          -4189,
             -4192, -4400, -4401, -4402, -4403, -5021, -5025,           -5026, code_no_change, -5047}))
    return {how::reject, why::exchange_refused};
  return unknown_outcome(); // among the rest are -1000, -1001, -1006 and -1007
}

code_meaning meaning_of(const error_report& error) {
  using how = venues::disposition;
  if (error.status == status_banned || error.status == status_warned)
    return {how::retry, venues::refusal_reason::over_budget};
  if (error.status == status_region || (error.status == 401 && error.code == 0))
    return {how::fatal, venues::refusal_reason::not_permitted};
  if (error.status == status_firewall && error.code == 0)
    return {how::retry};
  // Of the errors of a server, Binance vouches for these two only.
  if (error.status == 503 && (error.code == -1008 || error.message.starts_with("Service Unavailable")))
    return {how::retry};
  return error.status == 408 || error.status >= 500 ? unknown_outcome() : meaning_of_code(error.code);
}

std::string_view advice_for(const error_report& error) {
  if (error.status == status_banned)
    return "; Binance has banned this outgoing address";
  if (error.is_warning())
    return "; this outgoing address has spent its request weight, and going on would get it banned";
  if (error.status == status_region)
    return "; Binance does not serve the region of this outgoing address";
  if (error.status == status_firewall && error.code == 0)
    return "; Binance's firewall has blocked the request";
  if (error.status == 404)
    return "; is this Binance's REST host for USD-M futures?";
  if (error.code == -1022)
    return "; check client_secret";
  if (error.code == -2014 || error.code == -2015 || error.status == 401)
    return "; check client_id, that the key is of this site (testnet or not) and enabled for futures, and that this "
           "outgoing address is on its allow-list";
  return {};
}

/// "... IP(1.2.3.4) banned until 1700000000000. ..."
std::int64_t banned_until_ms(std::string_view message) {
  constexpr std::string_view lead = "banned until ";
  const auto at = message.find(lead);
  const auto rest = at == std::string_view::npos ? std::string_view{} : message.substr(at + lead.size());
  return venues::parse_whole(rest.substr(0, rest.find_first_not_of("0123456789"))).value_or(0);
}

} // namespace

std::chrono::milliseconds error_report::wait_from(std::int64_t exchange_ms) const {
  constexpr std::int64_t minute_ms = 60'000;
  constexpr std::int64_t ban_max_ms = minute_ms * 60 * 24 * 3;
  constexpr std::int64_t margin_ms = 250;
  if (const auto until_ms = std::max(retry_at_ms, banned_until_ms(message)); until_ms > exchange_ms)
    return std::chrono::milliseconds{std::min(until_ms - exchange_ms, ban_max_ms) + margin_ms};
  // Weight is counted by whole minutes.
  return std::chrono::milliseconds{status == status_banned ? 2 * minute_ms
                                                           : minute_ms - exchange_ms % minute_ms + margin_ms};
}

venues::request_failed failure_of(std::string_view what, const error_report& error) {
  const auto meaning = meaning_of(error);
  const bool tells_status = error.code == 0 || error.status > 401;
  std::string text{what};
  text.append(tells_status ? ": HTTP " + std::to_string(error.status) : "");
  text.append(error.code != 0 ? ": " + std::to_string(error.code) : "");
  text.append(error.message.empty() ? "" : " ").append(error.message.substr(0, 160));
  if (error.code == code_hedge_mode)
    text.append("; ").append(hedge_mode_advice);
  const auto code = std::clamp<std::int64_t>(error.code != 0 ? error.code : error.status,
                                             std::numeric_limits<int>::min(), std::numeric_limits<int>::max());
  return {0,
          static_cast<int>(code),
          meaning.disposition,
          text.append(advice_for(error)),
          meaning.breaks_a_rule,
          meaning.reason};
}

} // namespace cafnode::binance
