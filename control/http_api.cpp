#include "control/http_api.hpp"

#include "control/api_call.hpp"
#include "control/backup/backup_routes.hpp"
#include "control/chaos/run_routes.hpp"
#include "control/cluster/relay.hpp"
#include "control/dashboard/dashboard_routes.hpp"
#include "control/egress/egress_routes.hpp"
#include "control/request_text.hpp"
#include "runtime/base/invariant.hpp"
#include "runtime/base/spelling.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <optional>

namespace cafnode::control {

namespace {

struct route {
  std::string_view method;
  std::string_view head; // of the path, up to {name} or all of it
  std::string_view tail; // behind {name}
  bool has_name;
  scope needed;
  std::string_view parameters; // of the query, between spaces
  void (*answer)(api_call&);
  bool reads_body = false;
};

constexpr bool with_body = true;

constexpr std::string_view change = " timeout_ms ";
constexpr std::string_view of_value = " key epoch if_revision timeout_ms ";
constexpr std::string_view flags = " follow verbose force attempts all own ";

constexpr std::array routes{
    route{"GET", "/api/v1/status", "", false, scope::read, " ", get_status},
    route{"GET", "/api/v1/tree", "", false, scope::read, " path limit after ", get_tree},
    route{"GET", "/api/v1/tree/show", "", false, scope::read, " path events ", get_tree_show},
    route{"POST", "/api/v1/tree/restart", "", false, scope::operate, change, post_tree_restart, with_body},
    route{"POST", "/api/v1/tree/kill", "", false, scope::operate, change, post_tree_kill, with_body},
    route{"GET", "/api/v1/connections", "", false, scope::read, " limit after ", get_connections},
    route{"GET", "/api/v1/connections/", "", true, scope::read, " ", get_connection},
    route{"POST", "/api/v1/connections/", "/close", true, scope::operate, change, post_connection_close},
    route{"POST", "/api/v1/connections/", "/reconcile", true, scope::operate, change, post_connection_reconcile},
    route{"POST", "/api/v1/connections/", "/move", true, scope::operate, " to force timeout_ms ", post_connection_move},
    route{"GET", "/api/v1/pools", "", false, scope::read, " ", get_pools},
    route{"GET", "/api/v1/pools/", "", true, scope::read, " ", get_pool},
    route{"POST", "/api/v1/pools/", "/rotate", true, scope::operate, " force timeout_ms ", post_pool_rotate},
    route{"GET", "/api/v1/topology", "", false, scope::read, " ", get_topology},
    route{"GET", "/api/v1/egress", "", false, scope::read, " limit ", get_egress},
    route{"GET", "/api/v1/egress/", "", true, scope::read, " limit ", get_egress},
    route{"POST", "/api/v1/egress/check", "", false, scope::operate, change, post_egress_check, with_body},
    route{"POST", "/api/v1/egress/rotate", "", false, scope::operate, change, post_egress_rotate, with_body},
    route{"POST", "/api/v1/egress/drain", "", false, scope::operate, change, post_egress_drain, with_body},
    route{"POST", "/api/v1/egress/lift", "", false, scope::operate, change, post_egress_lift, with_body},
    route{"GET", "/api/v1/events", "", false, scope::read, " limit since kind follow ", get_events},
    route{"GET", "/api/v1/events/kinds", "", false, scope::read, " ", get_event_kinds},
    route{"POST", "/api/v1/alarms/acknowledge", "", false, scope::operate, " who why timeout_ms ",
          post_alarms_acknowledge},
    route{"GET", "/api/v1/orders", "", false, scope::read,
          " connection state instrument side key attempts all own latest limit after ", get_orders},
    route{"GET", "/api/v1/orders/", "", true, scope::read, " connection ", get_order},
    route{"GET", "/api/v1/fills", "", false, scope::read, " limit after own ", get_fills},
    route{"GET", "/api/v1/positions", "", false, scope::read, " ", get_positions},
    route{"POST", "/api/v1/orders", "", false, scope::trade, change, post_orders, with_body},
    route{"PATCH", "/api/v1/orders", "", false, scope::trade, change, patch_orders, with_body},
    route{"DELETE", "/api/v1/orders", "", false, scope::stop, " connection id all pool instrument side key timeout_ms ",
          delete_orders},
    route{"GET", "/api/v1/cancels", "", false, scope::read, " pool connection instrument side key timeout_ms ",
          get_cancels},
    route{"GET", "/api/v1/instruments", "", false, scope::read, " exchange name limit after ", get_instruments},
    route{"GET", "/api/v1/instruments/", "", true, scope::read, " exchange ", get_instrument},
    route{"GET", "/api/v1/config", "", false, scope::read, " ", get_config},
    route{"GET", "/api/v1/config/history", "", false, scope::read, " ", get_config_history},
    route{"GET", "/api/v1/config/version", "", false, scope::read, " version ", get_config_version},
    route{"GET", "/api/v1/config/diff", "", false, scope::read, " from to ", get_config_diff},
    route{"POST", "/api/v1/config/plan", "", false, scope::operate, " file who timeout_ms ", post_config_plan,
          with_body},
    route{"POST", "/api/v1/config/apply", "", false, scope::operate,
          " file who why index hash node force healthy_within_ms timeout_ms ", post_config_apply, with_body},
    route{"POST", "/api/v1/config/rollback", "", false, scope::operate,
          " version who why index force healthy_within_ms timeout_ms ", post_config_rollback},
    route{"GET", "/api/v1/cluster/config", "", false, scope::read, " ", ask_cluster_config},
    route{"GET", "/api/v1/cluster/config/history", "", false, scope::read, " ", ask_cluster_config},
    route{"GET", "/api/v1/cluster/config/version", "", false, scope::read, " version ", ask_cluster_config},
    route{"GET", "/api/v1/cluster/config/diff", "", false, scope::read, " from to ", ask_cluster_config},
    route{"POST", "/api/v1/cluster/config/plan", "", false, scope::operate, " file who force timeout_ms ",
          ask_cluster_config, with_body},
    route{"POST", "/api/v1/cluster/config/apply", "", false, scope::operate,
          " file who why index hash force healthy_within_ms wait_ms timeout_ms ", ask_cluster_config, with_body},
    route{"POST", "/api/v1/cluster/config/rollback", "", false, scope::operate,
          " version who why index force healthy_within_ms wait_ms timeout_ms ", ask_cluster_config},
    route{"GET", "/api/v1/chaos", "", false, scope::read, " ", get_chaos},
    route{"POST", "/api/v1/chaos/faults", "", false, scope::operate, change, post_chaos_fault, with_body},
    route{"DELETE", "/api/v1/chaos/faults", "", false, scope::operate, " run id timeout_ms ", delete_chaos_faults},
    route{"POST", "/api/v1/chaos/hold", "", false, scope::operate, change, post_chaos_hold, with_body},
    route{"POST", "/api/v1/chaos/renew", "", false, scope::operate, change, post_chaos_renew, with_body},
    route{"GET", "/api/v1/chaos/runs", "", false, scope::read, " limit ", get_chaos_runs},
    route{"POST", "/api/v1/chaos/runs", "", false, scope::operate, change, post_chaos_run, with_body},
    route{"GET", "/api/v1/nodes", "", false, scope::read, " ", get_nodes},
    route{"POST", "/api/v1/nodes/", "/drain", true, scope::operate, " force timeout_ms ", post_node_drain},
    route{"POST", "/api/v1/nodes/", "/undrain", true, scope::operate, change, post_node_undrain},
    route{"POST", "/api/v1/nodes/", "/forget", true, scope::operate, change, post_node_forget},
    route{"POST", "/api/v1/nodes/", "/kill", true, scope::operate, change, post_node_kill},
    route{"POST", "/api/v1/nodes/", "/promote", true, scope::operate, change, post_node_promote},
    route{"POST", "/api/v1/nodes/", "/demote", true, scope::operate, change, post_node_demote},
    route{"GET", "/api/v1/master", "", false, scope::read, " ", get_master},
    route{"POST", "/api/v1/master/transfer", "", false, scope::operate, " to timeout_ms ", post_master_transfer},
    route{"GET", "/api/v1/log/value", "", false, scope::read, " key ", get_log_value},
    route{"POST", "/api/v1/log/value", "", false, scope::operate, of_value, post_log_value, with_body},
    route{"DELETE", "/api/v1/log/value", "", false, scope::operate, of_value, delete_log_value},
    route{"GET", "/api/v1/log/changes", "", false, scope::read, " prefix after wait_ms ", get_log_changes},
    route{"POST", "/api/v1/log/recover", "", false, scope::operate, change, post_log_recover, with_body},
    route{"POST", "/api/v1/backup", "", false, scope::operate, change, post_backup},
    route{"POST", "/api/v1/backup/read", "", false, scope::operate, " id offset ", post_backup},
    route{"GET", "/api/v1/strategies", "", false, scope::read, " ", get_strategies},
    route{"POST", "/api/v1/keys", "", false, scope::trade, change, post_key, with_body},
    route{"DELETE", "/api/v1/keys/", "", true, scope::operate, change, delete_key},
    route{"POST", "/api/v1/limits", "", false, scope::operate, change, post_limits, with_body},
    route{"POST", "/api/v1/halt", "", false, scope::stop, change, post_halt, with_body},
    route{"POST", "/api/v1/resume", "", false, scope::operate, change, post_resume, with_body},
    route{"POST", "/api/v1/positions", "", false, scope::operate, change, post_position, with_body},
    route{"GET", "/api/v1/gateway", "", false, scope::read, " ", get_from_gateway},
    route{"GET", "/api/v1/gateway/relay", "", false, scope::operate, " ", get_from_gateway},
    route{"GET", "/api/v1/market/ticker", "", false, scope::read, " exchange instrument ", get_from_gateway},
    route{"GET", "/api/v1/market/book", "", false, scope::read, " exchange instrument depth ", get_from_gateway},
    route{"GET", "/api/v1/dashboard", "", false, scope::read, " ", get_dashboard},
    route{"GET", "/api/v1/dashboard/node", "", false, scope::read, " ", get_dashboard_node},
    route{"GET", "/api/v1/dashboard/history", "", false, scope::read, " ", get_dashboard_history},
    route{"GET", "/api/v1/stream", "", false, scope::read, " ", get_stream},
    route{"GET", "/api/v1/ui/session", "", false, scope::read, " ", get_ui_session},
    route{"POST", "/api/v1/ui/session", "", false, scope::none, change, post_ui_session, with_body},
    route{"POST", "/api/v1/ui/links", "", false, scope::read, change, post_ui_link, with_body},
    route{"GET", "/healthz/role", "", false, scope::none, " ", get_role},
    route{"GET", "/livez", "", false, scope::none, " ", get_livez},
    route{"GET", "/healthz", "", false, scope::none, " ", get_livez},
    route{"GET", "/readyz", "", false, scope::none, " verbose pool only ", get_readyz},
    route{"GET", "/metrics", "", false, scope::read, " ", get_metrics},
};

/// What stands for {name} (empty where there is none), if `path` is of this route.
std::optional<std::string_view> match(const route& candidate, std::string_view path) {
  if (!candidate.has_name)
    return path == candidate.head ? std::optional{std::string_view{}} : std::nullopt;
  if (!path.starts_with(candidate.head) || !path.ends_with(candidate.tail) ||
      path.size() <= candidate.head.size() + candidate.tail.size())
    return std::nullopt;
  const std::string_view name =
      path.substr(candidate.head.size(), path.size() - candidate.head.size() - candidate.tail.size());
  return name.find('/') == std::string_view::npos ? std::optional{name} : std::nullopt;
}

bool is_json(std::string_view content_type) {
  constexpr std::string_view json = "application/json";
  return content_type == json || (content_type.starts_with(json) && content_type[json.size()] == ';');
}

/// Whether a page of another site could have made a browser send this.
bool could_be_forged(const net::http_request& request) {
  return request.method != "GET" && request.method != "HEAD" && request.header("x-caf-node") != "1" &&
         !is_json(request.header("content-type"));
}

bool takes_parameter(const route& asked, const std::string& name) {
  return name.find(' ') == std::string::npos && asked.parameters.find(" " + name + " ") != std::string_view::npos;
}

bool is_flag(const std::string& name) {
  return flags.find(" " + name + " ") != std::string_view::npos;
}

/// A read changes nothing, so it goes ahead without unknown and empty parameters: clients add cache breakers, and send
/// `after=` for the first page.
void drop_idle_parameters(const route& asked, net::http_request& request) {
  std::erase_if(request.query, [&asked](const auto& given) {
    return !takes_parameter(asked, given.first) || (given.second.empty() && !is_flag(given.first));
  });
}

/// What is wrong with a parameter's value, whatever the route makes of it. An empty one may be a variable of a script
/// that was not set: it is no word for "all". Only a flag may stand alone.
std::optional<api_fault> value_fault(const std::string& name, const std::string& value) {
  if (!is_flag(name))
    return value.empty() ? std::optional{bad_request(fmt::format("the parameter {} is empty", name),
                                                     "give it a value, or leave it out")}
                         : std::nullopt;
  constexpr std::array<std::string_view, 5> known{"", "1", "true", "0", "false"};
  if (std::ranges::any_of(known, [&value](std::string_view word) { return base::equal_ignoring_case(value, word); }))
    return std::nullopt;
  return bad_request(fmt::format("{} is none of 1, true, 0, false", name));
}

/// What is wrong with the query, whatever the route makes of its values: a parameter that it does not know would be
/// ignored, and of one that comes twice it cannot be told which is meant.
std::optional<api_fault> query_fault(const route& asked, const net::http_request& request) {
  for (auto at = request.query.begin(); at != request.query.end(); ++at) {
    const auto& name = at->first;
    if (!takes_parameter(asked, name))
      return bad_request(fmt::format("there is no parameter '{}' here", shown(name)),
                         asked.parameters.size() > 1 ? fmt::format("what there is:{}", asked.parameters) : "");
    if (std::any_of(request.query.begin(), at, [&name](const auto& before) { return before.first == name; }))
      return bad_request(fmt::format("the parameter {} is there twice", name));
    if (auto fault = value_fault(name, at->second))
      return fault;
  }
  return std::nullopt;
}

std::optional<api_fault> why_refused(const route& asked, const access_rules& rules, const net::http_request& request) {
  if (auto fault = why_not_allowed(rules, request, asked.needed))
    return fault;
  if (could_be_forged(request))
    return api_fault{403, "forbidden", "this changes something, and the request could come from a web page",
                     "send the header X-Caf-Node: 1"};
  if (!asked.reads_body && asked.method != "GET" && request.body.find_first_not_of("{} \t\r\n") != std::string::npos)
    return bad_request("this takes no body, and would go ahead without what stands in it",
                       fmt::format("its parameters go into the query:{}", asked.parameters));
  return query_fault(asked, request);
}

api_fault no_route(const net::http_request& request, const std::string& methods) {
  if (methods.empty())
    return {404, "not_found", fmt::format("there is nothing at {}", shown(request.path)), "see /api/v1/status"};
  return {405,
          "method_not_allowed",
          fmt::format("{} does not work at {}", shown(request.method), shown(request.path)),
          "what does: " + methods,
          {{"Allow", methods}}};
}

/// Another node of the cluster answers instead of this one: `X-Caf-Relay: NODE`.
void relay(const access_rules& rules, const api_call& call, const std::string& node) {
  if (const auto refusal = why_not_allowed(rules, call.request, scope::read)) // also for what is open to all here
    return call.fail(*refusal);
  if (call.request.method != "GET" && !is_relayed_write(call.request))
    return call.fail(
        bad_request("another node can only be looked at from here, have an actor restarted, get a fault, or have its "
                    "proxies steered or its alarms acknowledged",
                    "ask that node itself"));
  if (call.request.origin == net::http_origin::tcp && call.request.authorization.empty())
    return call.fail({403, "forbidden", "over TCP it takes a token to look at another node", "use the unix socket"});
  forward_to_node(call, node);
}

void dispatch(const access_rules& rules, api_call call) {
  // The server leaves the body out of the answer to a HEAD.
  const std::string_view method = call.request.method == "HEAD" ? "GET" : std::string_view{call.request.method};
  std::string methods;
  for (const route& candidate : routes) {
    const auto name = match(candidate, call.request.path);
    if (!name)
      continue;
    if (candidate.method != method) {
      methods +=
          (methods.empty() ? "" : ", ") + std::string{candidate.method == "GET" ? "GET, HEAD" : candidate.method};
      continue;
    }
    if (method == "GET")
      drop_idle_parameters(candidate, call.request);
    if (const auto refusal = why_refused(candidate, rules, call.request))
      return call.fail(*refusal);
    if (const std::string node{call.request.header("x-caf-relay")}; !node.empty() && node != call.views.facts.name)
      return relay(rules, call, node);
    const bool keeps_case = candidate.head == "/api/v1/orders/" || candidate.head == "/api/v1/instruments/";
    call.name = keeps_case ? std::string{*name} : base::to_lower(*name); // of a connection, a pool or a node
    return candidate.answer(call);
  }
  if (!serve_page(call))
    call.fail(no_route(call.request, methods));
}

} // namespace

struct http_api::state {
  state(node_views what_is, control_actions what_can_be, access_rules who_may)
      : views{std::move(what_is)},
        actions{std::move(what_can_be)},
        rules{std::move(who_may)},
        hub{std::make_shared<subscription_hub>(views.post)},
        followers{views.events, hub},
        dashboard{std::make_shared<dashboard_service>(
            views, actions, [this](auto request, auto reply) { handle(std::move(request), std::move(reply)); }, hub)} {
    dashboard->start();
  }

  void handle(net::http_request request, std::shared_ptr<net::http_reply> reply) {
    adopt_protocol_token(request);
    const auto with_session = logins.with_session(rules, request, views.clock->now().wall);
    const dashboard_context context{dashboard, logins, with_session ? *with_session : rules, with_session.has_value()};
    dispatch(context.rules, {views, actions, followers, std::move(request), std::move(reply), {}, &context});
  }

  const node_views views;
  const control_actions actions;
  access_rules rules;
  std::shared_ptr<subscription_hub> hub;
  event_followers followers;
  std::shared_ptr<dashboard_service> dashboard;
  page_logins logins;
};

http_api::http_api(node_views views, control_actions actions, access_rules rules)
    : state_{std::make_shared<state>(std::move(views), std::move(actions), std::move(rules))} {
  CAFNODE_INVARIANT(state_->views.stage && state_->views.clock && state_->views.board && state_->views.tree,
                    "the control API was made without something to read");
}

net::http_handler http_api::handler() const {
  return [api = *this](net::http_request request, std::shared_ptr<net::http_reply> reply) {
    api.handle(std::move(request), std::move(reply));
  };
}

void http_api::handle(net::http_request request, std::shared_ptr<net::http_reply> reply) const {
  state_->handle(std::move(request), std::move(reply));
}

void http_api::know(std::vector<access_token> tokens) {
  const auto is_same = [](const access_token& one, const access_token& other) {
    return one.good_for == other.good_for && one.text.reveal() == other.text.reveal();
  };
  if (!std::ranges::equal(tokens, state_->rules.tokens, is_same))
    state_->dashboard->close_streams();
  state_->rules.tokens = std::move(tokens);
}

bool is_health(std::string_view path) {
  return std::any_of(routes.begin(), routes.end(), [path](const route& each) {
    return each.needed == scope::none && each.method == "GET" && each.head == path;
  });
}

std::vector<route_facts> route_table() {
  std::vector<route_facts> table;
  for (const route& each : routes)
    table.push_back(
        {each.method, fmt::format("{}{}{}", each.head, each.has_name ? "{name}" : "", each.tail), each.needed});
  return table;
}

} // namespace cafnode::control
