#include "control/http_api.hpp"

#include "control/api_call.hpp"
#include "control/cluster/relay.hpp"
#include "control/dashboard/dashboard_routes.hpp"
#include "control/open_reads.hpp"
#include "control/request_text.hpp"
#include "control/routes.hpp"
#include "runtime/base/invariant.hpp"
#include "runtime/base/spelling.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <optional>

namespace cafnode::control {

namespace {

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

bool is_flag(const route& asked, const std::string& name) {
  return asked.flags.find(" " + name + " ") != std::string_view::npos;
}

/// A read changes nothing, so it goes ahead without unknown and empty parameters: clients add cache breakers, and send
/// `after=` for the first page.
void drop_idle_parameters(const route& asked, net::http_request& request) {
  std::erase_if(request.query, [&asked](const auto& given) {
    return !takes_parameter(asked, given.first) || (given.second.empty() && !is_flag(asked, given.first));
  });
}

/// What is wrong with a parameter's value, whatever the route makes of it. An empty one may be a variable of a script
/// that was not set: it is no word for "all". Only a flag may stand alone.
std::optional<api_fault> value_fault(const route& asked, const std::string& name, const std::string& value) {
  if (!is_flag(asked, name))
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
    if (auto fault = value_fault(asked, name, at->second))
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
    return bad_request("this takes no body, and would ignore the one that was sent",
                       fmt::format("its parameters go into the query:{}", asked.parameters));
  return query_fault(asked, request);
}

api_fault no_route(const net::http_request& request, const std::string& methods) {
  if (methods.empty())
    return {404, "not_found", fmt::format("there is nothing at {}", shown(request.path)), "see /api/v1/openapi.json"};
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
    return call.fail(bad_request("this change cannot be passed on to another node",
                                 "ask that node itself, as with `cafctl --addr NAME`"));
  if (call.request.origin == net::http_origin::tcp && call.request.authorization.empty())
    return call.fail({403, "forbidden", "over TCP it takes a token to look at another node", "use the unix socket"});
  forward_to_node(call, node);
}

void dispatch(const access_rules& rules, api_call call) {
  // The server leaves the body out of the answer to a HEAD.
  const std::string_view method = call.request.method == "HEAD" ? "GET" : std::string_view{call.request.method};
  std::string methods;
  for (const route& candidate : all_routes()) {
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
    // A write keeps its answer, since a refusal would say that nothing has happened.
    if (request.method == "GET" && request.origin == net::http_origin::tcp && !request.authorization.empty()) {
      net::http_request credentials;
      credentials.path = request.path;
      credentials.authorization = request.authorization;
      reply = reads.watch(std::move(reply), [this, credentials] { return may_read(credentials); });
    }
    const auto with_session = logins.with_session(rules, request, views.clock->now().wall);
    const dashboard_context context{dashboard, logins, with_session ? *with_session : rules, with_session.has_value()};
    dispatch(context.rules, {views, actions, followers, std::move(request), std::move(reply), {}, &context});
  }

  [[nodiscard]] bool may_read(const net::http_request& request) const {
    const auto with_session = logins.with_session(rules, request, views.clock->now().wall);
    return !why_not_allowed(with_session ? *with_session : rules, request, scope::read);
  }

  const node_views views;
  const control_actions actions;
  access_rules rules;
  std::shared_ptr<subscription_hub> hub;
  event_followers followers;
  std::shared_ptr<dashboard_service> dashboard;
  page_logins logins;
  open_reads reads;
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
    state_->logins.forget_links();
  state_->rules.tokens = std::move(tokens);
  review_reads();
}

void http_api::review_reads() {
  state_->reads.review();
}

bool is_health(std::string_view path) {
  return std::ranges::any_of(all_routes(), [path](const route& each) {
    return each.needed == scope::none && each.method == "GET" && each.head == path;
  });
}

std::vector<route_facts> route_table() {
  std::vector<route_facts> table;
  for (const route& each : all_routes())
    table.push_back(
        {each.method, fmt::format("{}{}{}", each.head, each.has_name ? "{name}" : "", each.tail), each.needed});
  return table;
}

} // namespace cafnode::control
