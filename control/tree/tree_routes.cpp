#include "control/api_call.hpp"
#include "control/generated/queries.hpp"
#include "control/generated/tree.hpp"
#include "control/request_reader.hpp"
#include "control/tree/restart_answer.hpp"
#include "control/tree/tree_history.hpp"
#include "control/tree/tree_json.hpp"
#include "runtime/base/actor_names.hpp"
#include "runtime/faults/fault_desk.hpp"
#include "supervisors/words.hpp"

#include <fmt/format.h>

namespace cafnode::control {

namespace {

constexpr std::uint64_t history_default = 50;
constexpr std::uint64_t history_max = 1'000;

/// A path as an operator may write it: "/tokyo/deribit/" is "tokyo/deribit".
std::string_view trimmed(std::string_view path) {
  while (path.starts_with('/'))
    path.remove_prefix(1);
  while (path.ends_with('/'))
    path.remove_suffix(1);
  return path;
}

api_fault no_such_path(std::string_view path) {
  return {404, "not_found", fmt::format("nothing runs at the path '{}'", shown(path)),
          "cafctl sup tree shows the paths"};
}

/// The row of the one actor that `name` means.
reading<tree_row> find_actor(const node_views& views, std::string_view name) {
  const auto now = views.clock->now().steady;
  if (auto row = views.tree->find(name, now))
    return *std::move(row);
  const auto [matches, nearest] = base::resolve_actor_name(name, views.tree->paths());
  if (matches.size() > 1)
    return base::failure{api_fault{409, "refused",
                                   fmt::format("'{}' means {} actors on this node", shown(name), matches.size()),
                                   fmt::format("name one of them, such as {} or {}", matches[0], matches[1])}};
  if (auto row = matches.empty() ? std::nullopt : views.tree->find(matches.front(), now))
    return *std::move(row);
  auto fault = no_such_path(name);
  if (!nearest.empty())
    fault.hint = fmt::format("did you mean '{}'?", nearest);
  return base::failure{std::move(fault)};
}

/// It is in the tree, and has no process to kill.
api_fault nothing_runs(const tree_row& row) {
  return {409, "unavailable", fmt::format("'{}' has no process now: it is {}", row.path, to_string(row.state)),
          "cafctl sup tree shows how long it waits"};
}

std::string page_json(const tree_page& page, const tree_counts& counted, base::moment now) {
  return api::to_json(api::tree_page{.rows = api::list_of(page.rows, describe_tree_row, now),
                                     .next = api::unless_empty(page.next),
                                     .dropped = counted.dropped});
}

std::string show_json(const node_views& views, const tree_row& row, std::size_t events_max, base::moment now) {
  const auto above = row.supervisor.empty() ? std::nullopt : views.tree->find(row.supervisor, now.steady);
  api::list<api::node_event> events;
  for (const auto& each : history_of(*views.events, row, events_max))
    events.add(api::verbatim{observe::to_json(*each)});
  return api::to_json(api::tree_detail{.row = describe_tree_row(row, now),
                                       .supervisor = api::if_any(above, describe_tree_row, now),
                                       .records = api::list_of(records_about(*views.tree, row), describe_record),
                                       .events = std::move(events)});
}

/// Marks what is under a fault.
void mark_fault(const node_views& views, tree_row& row) {
  if (views.chaos)
    row.fault = views.chaos->fault_at(row.path);
}

std::optional<api_fault> why_not_restarted(const tree_row& row, std::optional<supervision::replacement> how) {
  if (row.supervisor.empty())
    return api_fault{409, "refused", fmt::format("'{}' has no supervisor: it is the root of its tree", row.path),
                     "restart what is below it, or the node"};
  if (row.type == supervision::child_type::supervisor && how == supervision::replacement::make_before_break)
    return api_fault{409, "refused",
                     fmt::format("'{}' is a supervisor: a second one would start the same children again", row.path),
                     "restart it without make_before_break"};
  return std::nullopt;
}

net::http_response restarted(const std::string& path, const restart_done& done, const tree_view& tree,
                             base::moment begun, base::moment now) {
  const auto row = tree.find(path, now.steady);
  const api::tree_restart_result result{.path = path,
                                        .outcome = supervision::to_string(done.code),
                                        .incarnation = row ? std::optional{row->incarnation} : std::nullopt,
                                        .took_ms = (now.steady - begun.steady) / std::chrono::milliseconds{1},
                                        .at = begun.wall};
  return {200, "application/json", api::to_json(result)};
}

} // namespace

void get_tree(api_call& call) {
  const auto limit = read_count(call.request, api::get_tree::limit, page_rows_default, 1, page_rows_max);
  if (!limit)
    return call.fail(limit.fault());
  const auto from = read_text(call.request, api::get_tree::path, text_kind::path);
  const auto after = read_text(call.request, api::get_tree::after, text_kind::path);
  if (!from || !after)
    return call.fail(from ? after.fault() : from.fault());
  std::string path{trimmed(from.value())};
  if (!path.empty()) {
    const auto top = find_actor(call.views, path);
    if (!top)
      return call.fail(top.fault());
    path = top.value().path;
  }
  const auto now = call.views.clock->now();
  auto page = call.views.tree->page(path, trimmed(after.value()), limit.value(), now.steady);
  if (!page)
    return call.fail(no_such_path(path));
  for (auto& row : page->rows)
    mark_fault(call.views, row);
  call.answer(page_json(*page, call.views.tree->counts(), now));
}

void get_tree_show(api_call& call) {
  const auto count = read_count(call.request, api::get_tree_show::events, history_default, 0, history_max);
  if (!count)
    return call.fail(count.fault());
  const auto asked = read_text(call.request, api::get_tree_show::path, text_kind::path);
  if (!asked)
    return call.fail(asked.fault());
  auto row = find_actor(call.views, trimmed(asked.value()));
  if (!row)
    return call.fail(row.fault());
  mark_fault(call.views, row.value());
  call.answer(show_json(call.views, row.value(), count.value(), call.views.clock->now()));
}

void post_tree_restart(api_call& call) {
  const auto asked = read_restart(call.request.body);
  if (!asked)
    return call.fail(asked.fault());
  const auto deadline = read_deadline(call.request);
  if (!deadline)
    return call.fail(deadline.fault());
  if (!call.actions.restart)
    return call.fail({501, "not_implemented", "this node cannot restart actors", {}});
  const auto begun = call.views.clock->now();
  const auto found = find_actor(call.views, trimmed(asked.value().path));
  if (!found)
    return call.fail(found.fault());
  const auto& row = found.value();
  if (const auto fault = why_not_restarted(row, asked.value().how))
    return call.fail(*fault);
  call.views.events->publish({0, begun, std::string{restart_asked}, row.path, "an operator has asked for it", {}, {}});
  call.actions.restart({row.supervisor, row.child, asked.value().how}, deadline.value(),
                       [reply = call.reply, path = row.path, tree = call.views.tree, clock = call.views.clock,
                        begun](base::result<restart_done, action_failure> end) {
                         reply->send(end ? restarted(path, end.value(), *tree, begun, clock->now())
                                         : to_response(to_fault(end.fault())));
                       });
}

void post_tree_kill(api_call& call) {
  const auto asked = read_kill(call.request.body);
  if (!asked)
    return call.fail(asked.fault());
  if (!call.actions.kill)
    return call.fail({501, "not_implemented", "this node cannot kill actors", {}});
  const std::string name{trimmed(asked.value().path)};
  const auto row = find_actor(call.views, name);
  const auto& path = row ? row.value().path : name; // a process outside the tree is found by its label
  if (path != name && row.value().supervisor.empty())
    return call.fail({409, "refused", fmt::format("'{}' means the root '{}'", shown(name), path),
                      "a root is killed only by its exact name"});
  const base::wall_time at = call.views.clock->now().wall;
  if (!call.actions.kill(path, asked.value().how))
    return call.fail(row ? nothing_runs(row.value()) : row.fault());
  call.answer(api::to_json(api::tree_kill_result{.path = path, .at = at}), 202);
}

} // namespace cafnode::control
