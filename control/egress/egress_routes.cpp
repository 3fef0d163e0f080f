#include "actors/egress/board.hpp"
#include "conf/scalar.hpp"
#include "control/api_call.hpp"
#include "control/egress/egress_json.hpp"
#include "control/egress/egress_summary.hpp"
#include "control/generated/egress.hpp"
#include "control/generated/queries.hpp"
#include "control/generated/requests.hpp"
#include "control/request_reader.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::control {

namespace {

constexpr std::uint64_t proxy_rows_max = 1'000'000;

/// The name of a proxy or group as the node spells it.
base::result<std::string, api_fault> find_egress_target(const egress::egress_view& view, std::string_view wanted) {
  if (!has_egress(view))
    return base::failure{api_fault{404, "not_found", "this node has no proxies", "see `egress` in its configuration"}};
  std::vector<std::string_view> names;
  for (const auto& route : view.routes)
    names.insert(names.end(), {route.id, route.group});
  for (const auto& group : view.groups)
    names.emplace_back(group.name);
  if (wanted.empty() || std::ranges::find(names, wanted) != names.end())
    return std::string{wanted};
  for (const auto name : names)
    if (base::equal_ignoring_case(name, wanted))
      return std::string{name};
  const auto typed = shown(wanted);
  const auto near = conf::nearest(typed, names);
  return base::failure{
      api_fault{404, "not_found", fmt::format("there is no proxy or group '{}' on this node", typed),
                near.empty() ? "`cafctl egress ls` shows all" : fmt::format("did you mean {}?", near)}};
}

/// Keeps one proxy with its group; if no proxy has that id, one group with its proxies.
void narrow_to(egress::egress_view& view, const std::string& target) {
  const auto proxy = std::ranges::find(view.routes, target, &egress::route_view::id);
  const bool is_proxy = proxy != view.routes.end();
  const std::string group = is_proxy ? proxy->group : target;
  std::erase_if(view.routes, [&](const auto& each) { return (is_proxy ? each.id : each.group) != target; });
  std::erase_if(view.groups, [&](const auto& each) { return each.name != group; });
  std::erase_if(view.bans, [&](const auto& each) {
    return std::ranges::count(view.routes, each.proxy, &egress::route_view::id) == 0;
  });
}

std::string_view egress_body(const api_call& call) {
  return call.request.body.empty() ? "{}" : std::string_view{call.request.body};
}

std::string checks_json(const api::egress_result& result, std::size_t count) {
  return api::to_json(api::egress_check{.base = result, .proxies = count});
}

std::string moves_json(const api::egress_result& result, std::size_t count) {
  return api::to_json(api::egress_moves{.base = result, .connections = count});
}

struct egress_command {
  std::string (*response)(const api::egress_result&, std::size_t count);
  std::function<egress::board::outcome(egress::board&, const std::string&)> run;
};

void run_egress_command(const api_call& call, api::request_body& fields, const std::string& wanted,
                        const egress_command& command) {
  if (const auto fault = fields.finish())
    return call.fail(*fault);
  const auto found = find_egress_target(view_of(call.views.egress.get()), wanted);
  if (!call.views.egress)
    return call.fail(found.fault());
  const std::string& target = found ? found.value() : wanted; // the board also knows drains of removed proxies
  const auto outcome = command.run(*call.views.egress, target);
  if (!outcome && outcome.fault().is_unknown)
    return call.fail(found ? api_fault{404, "not_found", outcome.fault().text, {}} : found.fault());
  if (!outcome)
    return call.fail({409, "refused", outcome.fault().text, {}});
  call.answer(command.response({.target = target, .at = call.views.clock->now().wall}, outcome.value()));
}

} // namespace

void get_egress(api_call& call) {
  const auto limit = read_count(call.request, api::get_egress::limit, proxy_rows_max, 1, proxy_rows_max);
  if (!limit)
    return call.fail(limit.fault());
  auto view = view_of(call.views.egress.get());
  if (!call.name.empty()) {
    const auto target = find_egress_target(view, call.name);
    if (!target)
      return call.fail(target.fault());
    narrow_to(view, target.value());
  }
  call.answer(egress_json(view, limit.value()));
}

void post_egress_check(api_call& call) {
  api::egress_target_request fields{egress_body(call)};
  run_egress_command(call, fields, fields.target.text_or_empty(text_kind::path), {checks_json, &egress::board::check});
}

void post_egress_rotate(api_call& call) {
  api::egress_target_request fields{egress_body(call)};
  run_egress_command(call, fields, fields.target.text_or_empty(text_kind::path), {moves_json, &egress::board::rotate});
}

void post_egress_lift(api_call& call) {
  api::egress_lift_request fields{egress_body(call)};
  const auto target = fields.target.text_or_empty(text_kind::path);
  if (const auto fault = fields.finish())
    return call.fail(*fault);
  const auto lifted = call.views.egress ? call.views.egress->lift(target) : std::size_t{0};
  if (lifted == 0)
    return call.fail({404, "not_found",
                      target.empty()
                          ? "this node has no ban to lift"
                          : fmt::format("this node has no ban to lift at an exchange or proxy '{}'", shown(target)),
                      "`cafctl egress ls` shows its bans, and --node NODE asks another node"});
  const api::egress_result result{.target = target, .at = call.views.clock->now().wall};
  call.answer(api::to_json(api::egress_lift{.base = result, .lifted = lifted}));
}

void post_egress_drain(api_call& call) {
  api::egress_drain_request fields{egress_body(call)};
  const auto wanted = fields.target.text(text_kind::path);
  const bool is_undo = fields.undo.flag();
  const bool by_force = fields.force.flag();
  const auto drain = [is_undo, by_force](egress::board& board, const std::string& id) {
    return board.drain(id, !is_undo, by_force);
  };
  run_egress_command(call, fields, wanted, {moves_json, drain});
}

} // namespace cafnode::control
