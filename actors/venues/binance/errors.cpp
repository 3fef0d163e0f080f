#include "actors/venues/binance/errors.hpp"

#include "actors/venues/wire/exact_number.hpp"
#include "runtime/base/points.hpp"

#include <algorithm>
#include <initializer_list>
#include <limits>
#include <string>

namespace cafnode::binance {

namespace {

using code_meaning = venues::error_meaning;

code_meaning unknown_outcome() {
  return {CAFNODE_MUTANT(binance_unknown_is_refusal) ? venues::disposition::reject : venues::disposition::unknown};
}

code_meaning meaning_of_code(std::int64_t code) {
  const auto meaning = known_errors().meaning_of(code);
  const bool is_open = meaning.disposition == venues::disposition::unknown && (code == 0 || !meaning.is_unlisted);
  return is_open ? unknown_outcome() : meaning;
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
  if (error.code == -4411)
    return "; sign the agreement for these contracts in Binance's web page or app";
  if (error.code == -5026)
    return "; an order takes 10,000 edits: cancel it, and place a new one";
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
          meaning.reason,
          meaning.is_unlisted};
}

} // namespace cafnode::binance
