#include "actors/venues/okx/errors.hpp"

#include "runtime/base/points.hpp"

#include <algorithm>
#include <initializer_list>
#include <string>

namespace cafnode::okx {

namespace {

using code_meaning = venues::error_meaning;

code_meaning meaning_of(int code) {
  const auto meaning = known_errors().meaning_of(code);
  if (meaning.disposition == venues::disposition::unknown && CAFNODE_MUTANT(okx_unknown_is_refusal))
    return {venues::disposition::reject};
  return meaning;
}

std::string_view advice_for(int code) {
  switch (code) {
  case 50101:
    return "; a demo key needs okx.demo: true and the demo host, and a real key neither";
  case 50104:
  case 50105:
  case 60024:
    return "; check auth.passphrase";
  case 50110:
    return "; add this outgoing address to the key's allow-list";
  case 50111:
  case 50119:
  case 60005:
  case 60032:
    return "; check client_id, and that the host is that of the account's region (Turkey: url.rest: tr.okx.com)";
  case 50113:
  case 60007:
    return "; check client_secret";
  case 50120:
    return "; the key needs the permission to trade";
  case 50121:
    return "; OKX does not serve the region of this outgoing address";
  case 51010:
    return "; the account's mode at OKX must allow okx.market and okx.trade_mode";
  case 54092:
    return "; accept it once in OKX's web page or app";
  case 51071:
    return "; a sub-account has 20 cancel timers at most, and each connection takes one";
  case 60009:
    return "; check client_id, client_secret and auth.passphrase";
  default:
    return {};
  }
}

} // namespace

venues::request_failed failure_of(std::string_view what, int code, std::string_view message) {
  const auto meaning = meaning_of(code);
  auto text = std::string{what} + ": " + std::to_string(code) + " ";
  // Some messages quote the request, which may be a login, or name the key.
  text.append(message.substr(0, std::min<std::size_t>({message.find('{'), message.find("API key's"), 160})));
  if (code == 51000 && message.find("posSide") != std::string_view::npos)
    text.append("; ").append(hedge_mode_advice);
  if (code == 51000 && message.find("tdMode") != std::string_view::npos)
    text.append("; okx.trade_mode must fit the account's mode at OKX");
  text.append(advice_for(code));
  return {0, code, meaning.disposition, std::move(text), meaning.breaks_a_rule, meaning.reason, meaning.is_unlisted};
}

} // namespace cafnode::okx
