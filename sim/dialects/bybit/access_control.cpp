#include "sim/dialects/bybit/access_control.hpp"

#include "sim/dialects/bybit/backend.hpp"
#include "sim/host/signature.hpp"

#include <fmt/format.h>

namespace cafnode::sim::bybit {

namespace {

std::optional<std::int64_t> window_of(const http_call& call) {
  const std::string_view given = call.header("x-bapi-recv-window");
  return given.empty() ? default_window_ms : read_integer(given);
}

std::int64_t limit_for(const request_tag& request, bool is_spot, const settings& options) {
  if (request.is_order)
    return options.orders_per_second * (is_spot && request.method != "order.amend" ? 2 : 1);
  if (request.method == "/v5/order/disconnected-cancel-all")
    return 5;
  return request.method == "/v5/user/query-api" ? 10 : options.queries_per_second;
}

} // namespace

access_control::access_control(host_services& host) : host_{host}, options_{settings_of(host)} {}

base::result<const account_entry*, status> access_control::identify(const client& from, const http_call& call) {
  const std::string_view key = call.header("x-bapi-api-key");
  const std::string_view timestamp = call.header("x-bapi-timestamp");
  if (!deadline_of(call))
    return base::failure{
        status{10001, "params error: X-BAPI-TIMESTAMP or X-BAPI-RECV-WINDOW is missing or no integer"}};
  return verify(from, key,
                fmt::format("{}{}{}{}", timestamp, key, call.header("x-bapi-recv-window"),
                            call.method == "GET" ? call.query : call.body),
                call.header("x-bapi-sign"));
}

status access_control::log_in(client& from, const params& request) {
  const auto* given = request.find("args");
  const auto* args = given == nullptr ? nullptr : given->if_array();
  if (args == nullptr || args->size() != 3 || !(*args)[0].is_string() || !read_integer((*args)[1]) ||
      !(*args)[2].is_string())
    return {10001, "Params Error"};
  const std::string_view key = (*args)[0].get_string();
  status outcome = check_login(from, key, *read_integer((*args)[1]), (*args)[2].get_string());
  boost::json::object fields{{"client_id", key.substr(0, 64)}, {"ok", !outcome.failed()}};
  if (outcome.failed())
    fields["code"] = outcome.code;
  note(host_, "authenticated", from, fields);
  return outcome;
}

status access_control::check_login(client& from, std::string_view key, std::int64_t expires_ms,
                                   std::string_view signature) {
  const auto found = verify(from, key, fmt::format("GET/realtime{}", expires_ms), signature);
  if (!found)
    return found.fault();
  if (expires_ms <= now_ms(host_))
    return {10001, "Params Error: request expired"};
  const account_entry& entry = *found.value();
  const auto is_its = [&entry](const auto& each) {
    return each.second.account() == entry.name && each.second.line->is_open();
  };
  if (std::count_if(host_.clients.begin(), host_.clients.end(), is_its) >= options_.private_sockets_max)
    return {10003, "Too many sessions under the same UID"};
  from.ws->account = entry.name;
  from.ws->client_id = entry.client_id;
  return {};
}

base::result<const account_entry*, status> access_control::verify(const client& from, std::string_view key,
                                                                  const std::string& text, std::string_view signature) {
  const account_entry* entry = host_.keys.find(key);
  if (entry == nullptr)
    return base::failure{status{10003, "API key is invalid."}};
  if (const auto fault = host_.faults.strike(fault_type::refuse_auth, from.line->id(), entry->name))
    return base::failure{
        status{static_cast<int>(fault->number("code", 10003)), fault->text("message", "API key is invalid.")}};
  if (hmac_sha256_hex(entry->client_secret.reveal(), text) != signature)
    return base::failure{status{10004, "Error sign, please check your signature generation algorithm."}};
  if (!host_.keys.allows(key, from.address))
    return base::failure{status{10010, "Unmatched IP, please check your API key's bound IP addresses."}};
  return entry;
}

status access_control::check_window(std::int64_t timestamp_ms, std::int64_t window_ms) const {
  const std::int64_t now = now_ms(host_);
  if (now - window_ms <= timestamp_ms && timestamp_ms < now + 1'000)
    return {};
  return {10002, fmt::format("invalid request, please check your server timestamp or recv_window param. "
                             "req_timestamp[{}],server_timestamp[{}],recv_window[{}]",
                             timestamp_ms, now, window_ms)};
}

admission access_control::admit(const client& from, const request_tag& request, bool is_spot) {
  const std::int64_t most = limit_for(request, is_spot, options_);
  const std::string key = fmt::format("{} {} {}", request.account, request.method, request.is_order && is_spot);
  const allowance limit = host_.faults.strike(fault_type::rate_limit, request.connection, request.account)
                              ? allowance{false, most, 0, std::chrono::seconds{1}}
                              : endpoints_.take(key, options_.credits ? most : 0, host_.now().steady);
  if (limit.granted)
    return {refusal_by_fault(from, request), limit};
  note_too_many(host_, request);
  return {{10006, "Too many visits. Exceeded the API Rate Limit."}, limit};
}

status access_control::refusal_by_fault(const client& from, const request_tag& request) {
  if (const auto* fault = host_.faults.look(fault_type::maintenance, request.connection, request.account)) {
    const bool is_restart = fault->text("how", "") == "restart"; // spares REST, and sockets that are dialled anew
    if (!request.over_http && (!is_restart || from.opened <= maintenance_since_))
      return {10019, "ws trade service is restarting"};
    if (!is_restart)
      return {10016, "Service is restarting"};
  }
  if (request.is_order && host_.faults.look(fault_type::settlement, request.connection, request.account) != nullptr)
    return {110063, "Settlement in progress"};
  if (const auto fault = strike_request(host_, fault_type::reject_next, request))
    return {static_cast<int>(fault->number("code", 10429)),
            fault->text("message", "System level frequency protection")};
  return {};
}

bool access_control::admit_address(const client& from, bool is_upgrade) {
  const std::int64_t most = is_upgrade ? options_.address_dials_max : options_.address_requests_max;
  if (!options_.credits || (is_upgrade ? dials_ : requests_).take(from.address, most, host_.now().steady).granted)
    return true;
  ban_address(host_, from.address, std::chrono::milliseconds{options_.ban_ms});
  return false;
}

void access_control::prune() {
  for (rolling_limits* each : {&endpoints_, &requests_, &dials_})
    each->prune(host_.now().steady);
}

std::optional<std::int64_t> deadline_of(const http_call& call) {
  const auto timestamp = read_integer(call.header("x-bapi-timestamp"));
  const auto window = window_of(call);
  return timestamp && window ? std::optional{*timestamp + *window} : std::nullopt;
}

http_headers limit_headers(const allowance& limit, std::int64_t at_ms) {
  if (limit.limit == 0)
    return {};
  const std::int64_t resets_ms = at_ms + std::chrono::ceil<std::chrono::milliseconds>(limit.wait).count();
  return {{"X-Bapi-Limit", std::to_string(limit.limit)},
          {"X-Bapi-Limit-Status", std::to_string(limit.left)},
          {"X-Bapi-Limit-Reset-Timestamp", std::to_string(resets_ms)}};
}

} // namespace cafnode::sim::bybit
