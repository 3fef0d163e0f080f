#include "sim/dialects/binance/access.hpp"

#include "sim/dialects/binance/errors.hpp"
#include "sim/dialects/binance/signature.hpp"

namespace cafnode::sim::binance {

namespace {

api_status check_credentials(host_services& host, const client& from, const credentials& shown, security needed) {
  if (shown.key.empty())
    return from.ws ? bad_parameter("apiKey") : error_of(-2014);
  const account_entry* entry = host.keys.find(shown.key);
  if (entry == nullptr || !host.keys.allows(shown.key, from.address))
    return error_of(-2015);
  if (from.account().empty())
    if (const auto fault = host.faults.strike(fault_type::refuse_auth, from.line->id(), entry->name))
      return error_of(*fault, -2015);
  if (needed == security::key || shown.is_logged_on)
    return {};
  if (shown.signature.empty())
    return bad_parameter("signature");
  return is_signed(entry->client_secret.reveal(), shown.text, shown.signature) ? api_status{} : error_of(-1022);
}

} // namespace

base::result<std::string, api_status> identify(host_services& host, client& from, const credentials& shown,
                                               security needed) {
  if (needed == security::none) {
    if (!from.ws)
      count_request(host, from);
    return std::string{};
  }
  api_status outcome = check_credentials(host, from, shown, needed);
  const bool is_login = from.ws && from.account().empty();
  if (is_login || outcome.failed())
    count_request(host, from);
  if (outcome.failed()) {
    if (is_login)
      note(host, "authenticated", from, {{"ok", false}, {"code", outcome.code}});
    return base::failure{std::move(outcome)};
  }
  std::string name = host.keys.find(shown.key)->name;
  if (is_login) {
    from.ws->account = name;
    from.ws->client_id = shown.key;
    note(host, "authenticated", from, {{"client_id", shown.key}, {"ok", true}});
  }
  return name;
}

request_window request_window::read(request_params& given) {
  const auto sent = given.integer("timestamp");
  if (!sent)
    given.refuse_param("timestamp");
  const std::int64_t span_ms = given.integer("recvWindow").value_or(5'000);
  if (span_ms < 0 || span_ms > 60'000)
    given.refuse(-1131, error_of(-1131).message);
  return {sent.value_or(0), sent.value_or(0) + span_ms};
}

api_status request_window::check(std::int64_t at_ms) const {
  if (sent_ms >= at_ms + 1'000)
    return {-1021, "Timestamp for this request was 1000ms ahead of the server's time."};
  return at_ms > deadline_ms ? error_of(-1021) : api_status{};
}

api_status error_of(const fault_spec& fault, int usual) {
  const std::int64_t code = fault.number("code", usual);
  api_status why = error_of(code < 0 && code > -1'000'000 ? static_cast<int>(code) : usual);
  why.message = fault.text("message", why.message);
  return why;
}

} // namespace cafnode::sim::binance
