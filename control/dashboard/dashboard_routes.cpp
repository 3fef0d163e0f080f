#include "control/dashboard/dashboard_routes.hpp"

#include "control/dashboard/stream_client.hpp"
#include "control/generated/dashboard.hpp"
#include "control/generated/queries.hpp"
#include "control/generated/requests.hpp"
#include "control/request_reader.hpp"
#include "control/telemetry/trading_metrics.hpp"
#include "runtime/net/ws_request.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

namespace cafnode::control {

namespace {

constexpr std::string_view stream_protocol_name = "caf-node.v1";
constexpr std::string_view token_protocol_prefix = "bearer.";
constexpr std::uint64_t link_ms_default = 120'000;
constexpr std::uint64_t link_ms_max = 86'400'000;
constexpr std::uint64_t session_ms_max = std::chrono::milliseconds{page_logins::session_lifetime}.count();

/// WebSockets know no same-origin policy, so the server has to refuse other sites' pages.
bool refuses_origin(const api_call& call) {
  if (net::is_same_origin(call.request))
    return false;
  call.fail({403, "wrong_origin", "this request comes from a page of another site", "open the page at this node"});
  return true;
}

std::vector<scope> scopes_of_caller(const api_call& call) {
  std::vector<scope> granted;
  for (const auto each : {scope::read, scope::operate, scope::trade})
    if (!why_not_allowed(call.dashboard->rules, call.request, each))
      granted.push_back(each);
  return granted;
}

api::list<api::text> scope_words(const std::vector<scope>& scopes) {
  api::list<api::text> words;
  for (const auto each : scopes)
    words.add(to_string(each));
  return words;
}

/// What is no hex becomes a token that nobody has.
std::string from_hex(std::string_view digits) {
  std::string bytes;
  for (; digits.size() >= 2; digits.remove_prefix(2)) {
    unsigned byte = 0;
    std::from_chars(digits.data(), digits.data() + 2, byte, 16);
    bytes += static_cast<char>(byte);
  }
  return bytes;
}

} // namespace

void adopt_protocol_token(net::http_request& request) {
  for (const auto offered : net::header_entries(request.header("sec-websocket-protocol")))
    if (offered.starts_with(token_protocol_prefix))
      request.authorization.emplace_back("Bearer " + from_hex(offered.substr(token_protocol_prefix.size())));
}

void get_dashboard(api_call& call) {
  if (!refuses_origin(call))
    call.dashboard->service->answer_snapshot(call.reply);
}

void get_dashboard_node(api_call& call) {
  call.answer(call.dashboard->service->meter().summary_json());
}

void get_dashboard_history(api_call& call) {
  if (has_flag(call.request, api::get_dashboard_history::sample_profit))
    sample_day_profit(call.views);
  call.answer(call.dashboard->service->meter().history_json());
}

void get_stream(api_call& call) {
  if (refuses_origin(call))
    return;
  if (auto refusal = net::why_no_websocket(call.request))
    return call.reply->send(std::move(*refusal));
  const auto& facts = call.views.facts;
  const api::stream_hello hello{.type = "hello",
                                .node = facts.name,
                                .version = facts.version,
                                .started = facts.started.wall,
                                .scopes = scope_words(scopes_of_caller(call))};
  net::ws_upgrade upgrade;
  upgrade.handler = make_stream_client(call.dashboard->service, api::to_json(hello));
  upgrade.key = call.request.header("sec-websocket-key");
  if (std::ranges::count(net::header_entries(call.request.header("sec-websocket-protocol")), stream_protocol_name) != 0)
    upgrade.protocol = stream_protocol_name;
  call.reply->upgrade(std::move(upgrade));
}

void get_ui_session(api_call& call) {
  call.answer(api::to_json(api::caller_scopes{
      .scopes = scope_words(scopes_of_caller(call)),
      .ends_ms = api::only_if(call.dashboard->has_session, page_logins::claimed_end_ms(call.request))}));
}

void post_ui_link(api_call& call) {
  if (refuses_origin(call))
    return;
  // Nobody may fill the table of links anonymously, and no session may prolong itself.
  if (call.dashboard->has_session ||
      (call.request.origin == net::http_origin::tcp && call.request.authorization.empty()))
    return call.fail({403, "forbidden", "it takes the unix socket or a configured token to make a login link",
                      "run `cafctl ui` as the node's user, or with --token-file"});
  api::login_link_request fields{call.request.body.empty() ? "{}" : std::string_view{call.request.body}};
  const bool is_read_only = fields.read_only.flag();
  const auto valid_ms = fields.valid_ms.count(link_ms_default, link_ms_max);
  const auto session_ms = fields.session_ms.count(session_ms_max, session_ms_max);
  if (const auto fault = fields.finish())
    return call.fail(*fault);
  const auto scopes = is_read_only ? std::vector{scope::read} : scopes_of_caller(call);
  const auto code =
      call.dashboard->logins.create_link(scopes, call.views.clock->now().steady + std::chrono::milliseconds{valid_ms},
                                         std::chrono::milliseconds{session_ms});
  call.answer(api::to_json(api::login_link{.url = call.dashboard->service->inputs().page_url + "#login=" + code,
                                           .code = code,
                                           .valid_ms = valid_ms,
                                           .scopes = scope_words(scopes)}));
}

void post_ui_session(api_call& call) {
  if (refuses_origin(call))
    return;
  api::login_request fields{call.request.body};
  const auto code = fields.code.any_text();
  if (const auto fault = fields.finish())
    return call.fail(*fault);
  const auto token = call.dashboard->logins.redeem(code, call.dashboard->rules, call.views.clock->now());
  if (!token)
    return call.fail(
        {410, "link_expired", "this login link has been used or has expired", "`cafctl ui` makes another"});
  call.answer(api::to_json(api::login_session{.token = *token}));
}

} // namespace cafnode::control
