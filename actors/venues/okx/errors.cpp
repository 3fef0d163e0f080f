#include "actors/venues/okx/errors.hpp"

#include "runtime/base/points.hpp"

#include <algorithm>
#include <initializer_list>
#include <string>

namespace cafnode::okx {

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
  if (among({51016, 51011, 50071}))
    return {how::duplicate};
  if (among({51400, 51401, 51402, 51503, 51509, 51510, 51063, code_no_order}))
    return {how::gone};
  if (among({code_over_rate, code_over_account_rate, 50040, 60014}))
    return {how::retry, why::over_budget};
  if (among({50036, 50037, code_stale_signature, 50112, 60004, 60006}))
    return {how::retry, why::expired};
  if (among({50001, 50013, 50017, 50018, 50019, 50020, 50021, 50022, 50023, 51030, 51410, 51513, 63999}))
    return {how::retry};
  if (code == code_not_logged_in)
    return {how::reauthenticate};
  if (among({50007, 50008, 50012, 50027, 50029, 50030, 50035, 50051, 50100, 50101, 50103, 50104, 50105, 50110,
             50111, 50113, 50114, 50119, 50120, 50121, 51009, 51024, 60005, 60007, 60009, 60024, 60032}))
    return {how::fatal, why::not_permitted};
  if (among({50000, 50002, 50005, 50006, 50014, 50015, 50016, 50024, 51003, 51500, 60008, 60012, 60013, 60018, 60019,
             60027, 60028, 60033}))
    return {how::our_bug, why::bad_request};
  if (among({51000, 51150})) // also a price off its tick
    return {how::reject, why::exchange_refused, true};
  if (among({51006, 51031, 51116, 51122, 51135, 51136, 51137, 51138}))
    return {how::reprice, why::price_out_of_range};
  if (code == 51511)
    return {how::reprice, why::would_cross};
  if (among({50122, 51005, 51007, 51020, 51101, 51120, 51121, 51185, 51201, 51202, 51203}))
    return {how::reject, why::bad_amount, true};
  if (among({51004, 51008, 51104, 51105, 51106, 51107, 51127, 51129, 51131, 51186, 51187, 51502}))
    return {how::reject, why::no_funds};
  if (among({51023, 51112, 51148, 51169, 51170, 51171, 51206}))
    return {how::reject, why::not_reducing};
  if (among({51025, 51102, 51103, 51117, 51174}))
    return {how::reject, why::too_many_orders};
  if (among({code_no_instrument, 51015}))
    return {how::reject, why::unknown_instrument, true};
  if (among({51022, 51029}))
    return {how::pause, why::instrument_closed, true};
  if (among({51021, 51027, 51028, 51087}))
    return {how::reject, why::instrument_closed, true};
  if (among({50009, 50028, 50032, 50033, 50038, 50052, 50072, 51010, 51032, 51037, 51071, 51109,
             51110, 51124, 51133, 51139, 51155, 51196, 51197, 51205, 51404, 51506, 51507, 51508}))
    return {how::reject, why::exchange_refused};
  // Among the rest are the timeouts 50004, 51054 and 51149, and 50026, an error of the server: it may have happened.
  return {CAFNODE_MUTANT(okx_unknown_is_refusal) ? how::reject : how::unknown};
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
    return "; check client_id, and that the host is that of the account's region";
  case 50113:
  case 60007:
    return "; check client_secret";
  case 50120:
    return "; the key needs the permission to trade";
  case 50121:
    return "; OKX does not serve the region of this outgoing address";
  case 51010:
    return "; the account's mode at OKX must allow okx.market and okx.trade_mode";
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
  text.append(advice_for(code));
  return {0, code, meaning.disposition, std::move(text), meaning.breaks_a_rule, meaning.reason};
}

} // namespace cafnode::okx
