#include "sim/dialects/okx/access_control.hpp"

#include "sim/host/signature.hpp"

#include <fmt/format.h>

namespace cafnode::sim::okx {

namespace {

constexpr std::int64_t timestamp_age_max_ms = 30'000;

api_status too_many() {
  return {50011, "Rate limit reached. Please refer to API documentation and throttle requests accordingly."};
}

/// `2020-12-08T09:08:57.715Z`, with or without the milliseconds, as Unix time.
std::optional<std::int64_t> read_iso_ms(std::string_view text) {
  const std::string_view shape = text.size() == 20 ? "0000-00-00T00:00:00Z" : "0000-00-00T00:00:00.000Z";
  const auto fits = [](char given, char wanted) {
    return wanted == '0' ? given >= '0' && given <= '9' : given == wanted;
  };
  if (!std::equal(text.begin(), text.end(), shape.begin(), shape.end(), fits))
    return std::nullopt;
  const auto part = [text](std::size_t at, std::size_t length) {
    return static_cast<int>(read_integer(text.substr(at, length)).value_or(0));
  };
  const std::chrono::year_month_day date = std::chrono::year{part(0, 4)} / part(5, 2) / part(8, 2);
  if (!date.ok())
    return std::nullopt;
  const std::int64_t days = std::chrono::sys_days{date}.time_since_epoch().count();
  return (((days * 24 + part(11, 2)) * 60 + part(14, 2)) * 60 + part(17, 2)) * 1'000 + part(20, 3);
}

/// A fault's `code`. One in Deribit's range, which a script for any venue may carry, means the usual one.
api_status status_by(const fault_spec& fault, const api_status& usual) {
  const std::int64_t code = fault.number("code", usual.code);
  return {code >= 20'000 && code < 100'000 ? static_cast<int>(code) : usual.code, fault.text("message", usual.message)};
}

} // namespace

base::result<const account_entry*, api_status> access_control::identify(const client& from, const http_call& call) {
  for (const auto& [code, name] : {std::pair{50103, "OK-ACCESS-KEY"},
                                   {50104, "OK-ACCESS-PASSPHRASE"},
                                   {50106, "OK-ACCESS-SIGN"},
                                   {50107, "OK-ACCESS-TIMESTAMP"}})
    if (call.header(lower_case(name)).empty())
      return base::failure{api_status{code, fmt::format("Request header {} can not be empty.", name)}};
  if ((call.header("x-simulated-trading") == "1") != options_.demo)
    return base::failure{api_status{50101, "APIKey does not match current environment."}};
  const std::string_view timestamp = call.header("ok-access-timestamp");
  return verify(from,
                {call.header("ok-access-key"), call.header("ok-access-passphrase"), call.header("ok-access-sign"),
                 fmt::format("{}{}{}{}", timestamp, call.method, call.target, call.body), read_iso_ms(timestamp)});
}

api_status access_control::log_in(client& from, params& given) {
  const auto* stamp = given.find("timestamp");
  const std::string timestamp =
      stamp != nullptr && stamp->is_int64() ? std::to_string(stamp->get_int64()) : std::string{given.text("timestamp")};
  const auto seconds = read_integer(std::string_view{timestamp}.substr(0, timestamp.find('.')));
  const auto key =
      verify(from, {given.text("apiKey"), given.text("passphrase"), given.text("sign"),
                    timestamp + "GET/users/self/verify", seconds ? std::optional{*seconds * 1'000} : std::nullopt});
  api_status outcome = key ? api_status{} : key.fault();
  if (key && !from.account().empty() && from.account() != key.value()->name)
    outcome = {60031, "The WebSocket endpoint does not allow multiple or repeated logins."};
  boost::json::object fields{{"client_id", given.logged("apiKey")}, {"ok", !outcome.failed()}};
  if (outcome.failed()) {
    fields["code"] = outcome.code;
  } else {
    from.ws->account = key.value()->name;
    from.ws->client_id = key.value()->client_id;
  }
  note(host_, "authenticated", from, fields);
  return outcome;
}

/// Sockets have codes of their own.
base::result<const account_entry*, api_status> access_control::verify(const client& from, const credentials& shown) {
  const auto either = [&from](api_status rest, api_status socket) {
    return from.ws ? std::move(socket) : std::move(rest);
  };
  if (!shown.timestamp_ms)
    return base::failure{either({50112, "Invalid OK-ACCESS-TIMESTAMP"}, {60004, "Invalid timestamp"})};
  if (std::abs(*shown.timestamp_ms - now_ms(host_)) > timestamp_age_max_ms)
    return base::failure{either({50102, "Timestamp request expired"}, {60006, "Timestamp request expired"})};
  const account_entry* entry = host_.keys.find(shown.key);
  if (entry == nullptr)
    return base::failure{either({50111, "Invalid OK-ACCESS-KEY"}, {60005, "Invalid apiKey"})};
  if (const auto fault = host_.faults.strike(fault_type::refuse_auth, from.line->id(), entry->name))
    return base::failure{status_by(*fault, either({50111, "Invalid OK-ACCESS-KEY"}, {60009, "Login failed."}))};
  if (entry->passphrase ? shown.passphrase != entry->passphrase->reveal() : shown.passphrase != options_.passphrase)
    return base::failure{
        either({50105, "Request header OK-ACCESS-PASSPHRASE incorrect."}, {60024, "Wrong passphrase"})};
  if (hmac_sha256_base64(entry->client_secret.reveal(), shown.signed_text) != shown.signature)
    return base::failure{either({50113, "Invalid Sign"}, {60007, "Invalid sign"})};
  if (!host_.keys.allows(shown.key, from.address))
    return base::failure{
        api_status{50110, "Your IP " + from.address + " is not included in your API key's IP whitelist."}};
  return entry;
}

api_status access_control::refusal_by_fault(const request_tag& request) {
  if (host_.faults.strike(fault_type::rate_limit, request.connection, request.account)) {
    note_too_many(host_, request);
    return too_many();
  }
  if (const auto* fault = host_.faults.look(fault_type::maintenance, request.connection, request.account);
      fault != nullptr && fault->text("how", "") != "restart")
    return {50001, "Service temporarily unavailable. Please try again later."};
  if (request.is_order && host_.faults.look(fault_type::settlement, request.connection, request.account) != nullptr)
    return {51029, "Contract is being settled."};
  if (const auto fault = strike_request(host_, fault_type::reject_next, request))
    return status_by(*fault, {50013, "Systems are busy. Please try again later."});
  return {};
}

bool access_control::take(rolling_limits& limits, const std::string& key, std::int64_t limit,
                          const request_tag& request) {
  if (!options_.credits || limits.take(key, limit, host_.now().steady).granted)
    return true;
  const client* from = host_.find(request.connection);
  if (request.account.empty() && from != nullptr)
    note(host_, "too_many_requests", *from, {{"method", request.method}, {"address", from->address}});
  else
    note_too_many(host_, request);
  return false;
}

api_status access_control::admit_query(const request_tag& request, const std::string& scope, std::int64_t share) {
  const std::int64_t limit = (share * options_.queries_max + 59) / 60;
  return take(two_seconds_, request.method + " " + scope, limit, request) ? api_status{} : too_many();
}

api_status access_control::admit_order(const request_tag& request, const instrument_row& on, bool is_batch) {
  const std::string key = fmt::format("{} {} {} {}", request.method, is_batch, on.id, request.account);
  if (!take(two_seconds_, key, options_.orders_per_instrument * (is_batch ? 5 : 1), request))
    return too_many();
  if (request.method != "cancel-order" &&
      !take(two_seconds_, "all " + request.account, options_.orders_per_account, request))
    return {50061, "You've reached the maximum order rate limit for this account."};
  return {};
}

api_status access_control::admit_timer(const request_tag& request, const std::string& tag) {
  return take(one_second_, fmt::format("timer {} {}", tag, request.account), 1, request) ? api_status{} : too_many();
}

api_status access_control::admit_socket_request(const client& from, const std::string& op) {
  const request_tag request{from.line->id(), std::string{from.account()}, op};
  return take(one_hour_, std::to_string(request.connection), options_.socket_requests_max, request)
             ? api_status{}
             : api_status{60014, "Requests too frequent"};
}

bool access_control::admit_dial(const client& from) {
  return take(one_second_, from.address, options_.address_dials_max, {from.line->id(), "", "upgrade"});
}

void access_control::prune() {
  for (rolling_limits* each : {&one_second_, &two_seconds_, &one_hour_})
    each->prune(host_.now().steady);
}

} // namespace cafnode::sim::okx
