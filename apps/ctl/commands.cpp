#include "apps/ctl/commands.hpp"

#include "apps/ctl/account_views.hpp"
#include "apps/ctl/actor_lookup.hpp"
#include "apps/ctl/all_nodes.hpp"
#include "apps/ctl/master_views.hpp"
#include "apps/ctl/node_views.hpp"
#include "apps/ctl/output.hpp"
#include "apps/ctl/pool_views.hpp"
#include "apps/ctl/show.hpp"
#include "apps/ctl/tree.hpp"
#include "control/generated/received.hpp"
#include "runtime/base/json_text.hpp"
#include "runtime/base/standard_output.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdio>
#include <unistd.h>

namespace cafnode::ctl {

namespace {

/// A command that changes something and says what came of it.
exit_code change(const options& chosen, const std::string& method, const std::string& target, const std::string& body,
                 const std::string& confirmation) {
  const answer done = client{chosen.where, chosen.timeout}.change(method, target, body);
  if (!done)
    return fail(chosen, done.fault());
  put(chosen.as_json ? json_line(done.value()) : confirmation);
  return exit_code::ok;
}

std::string member(std::string_view name, std::string_view text) {
  return fmt::format("{}:{}", base::json_string(name), base::json_string(text));
}

/// A word as a shell reads it back.
std::string shell_word(const std::string& text) {
  constexpr std::string_view plain = "/._-:@+=";
  const bool is_plain = !text.empty() && std::all_of(text.begin(), text.end(), [&](char letter) {
    return (letter >= 'a' && letter <= 'z') || (letter >= 'A' && letter <= 'Z') || (letter >= '0' && letter <= '9') ||
           plain.find(letter) != std::string_view::npos;
  });
  std::string quoted;
  for (const char letter : text)
    quoted += letter == '\'' ? std::string{"'\\''"} : std::string{letter};
  return is_plain ? text : "'" + quoted + "'";
}

/// The command that shows the page behind the row at `next`.
std::string next_command(const tree_part& part, const std::string& next) {
  std::string out = "cafctl sup tree";
  if (!part.path.empty())
    out += " " + shell_word(printable(part.path));
  if (part.limit != tree_part{}.limit)
    out += fmt::format(" --limit {}", part.limit);
  return out + " --after " + shell_word(next);
}

bool is_root(std::string_view path) {
  const auto first = path.find_first_not_of('/');
  return first != std::string_view::npos && path.find('/', first) >= path.find_last_not_of('/');
}

/// Why the root is not ended: nobody could be asked, or somebody said no.
std::optional<ctl_fault> ask_about_root(const std::string& path) {
  if (::isatty(STDIN_FILENO) != 1)
    return ctl_fault{exit_code::usage, "not_confirmed",
                     fmt::format("'{}' is the root of the tree: all that runs would end with it", path),
                     "add --yes if that is meant"};
  base::write_error(
      fmt::format("'{}' is the root of the tree: all that runs ends with it, the node too. Type its name to go on: ",
                  printable(path)));
  std::string said;
  for (int letter = std::getchar(); letter != EOF && letter != '\n'; letter = std::getchar())
    said += static_cast<char>(letter);
  if (said == path)
    return std::nullopt;
  return ctl_fault{exit_code::failed, "not_confirmed", "nothing was done", {}};
}

answer get_actor(const client& node, const std::string& name) {
  return node.get("/api/v1/tree/show?path=" + percent_encoded(name));
}

/// A name of one level, such as `quotes-2`, may also mean an actor further down.
std::optional<ctl_fault> confirm_if_root(const options& chosen, const std::string& name) {
  if (!is_root(name))
    return std::nullopt;
  const response<api::tree_detail> found = get_actor(client{chosen.where, chosen.timeout}, name);
  if (found)
    return is_root(text_of(found.body().row().path())) ? ask_about_root(name) : std::nullopt;
  const auto& fault = found.fault();
  if (fault.code == exit_code::not_found || fault.code == exit_code::conflict)
    return std::nullopt; // the kill looks at the other nodes, or says what is wrong with the name
  // It may be the root. Scripts know this exit code and word for a kill that was not confirmed.
  return ctl_fault{exit_code::usage, "not_confirmed",
                   fmt::format("cannot tell whether '{}' is the root of the tree: {}", printable(name), fault.message),
                   "add --yes to kill it in either case"};
}

/// Adds the node to the first line, if another one has answered.
std::string with_node(std::string text, const actor_answer& found) {
  return found.node.empty() ? text : text.insert(text.find('\n'), " on " + found.node);
}

exit_code show_actor(const options& chosen, const std::string& name, const actor_request& get,
                     const std::function<std::string(const value&, const look&)>& text) {
  std::string node;
  return show_document(
      chosen,
      [&](const client&) {
        auto found = ask_about_actor(chosen, name, get);
        node = found.node;
        return std::move(found.reply);
      },
      [&](const value& reply, const look& how) {
        return (node.empty() ? "" : "on " + node + ":\n") + text(reply, how);
      });
}

exit_code change_actor(const options& chosen, const std::string& name, const std::string& route, std::string_view how,
                       const std::function<std::string(const value&)>& text) {
  const auto done = ask_about_actor(chosen, name, [&](const client& node, const std::string& path) {
    return node.change("POST", route, fmt::format("{{{},{}}}", member("path", path), member("how", how)));
  });
  if (!done.reply)
    return fail(chosen, done.reply.fault());
  put(chosen.as_json ? json_line(done.reply.value()) : with_node(text(done.reply.value()), done));
  return exit_code::ok;
}

std::string config_drift_lines(received<api::cluster_config_status> status, const look& how) {
  std::string out;
  for (const auto node : status.nodes())
    if (node.state() == "differs")
      out += fmt::format("{0} {1} differs from the cluster's configuration: cafctl --node {1} config status\n",
                         tinted("warning:", tint::warn, how), node.node());
  return out.empty() ? out : "\n" + out;
}

} // namespace

exit_code show_status(const options& chosen) {
  const client node{chosen.where, chosen.timeout};
  const bool is_line = chosen.watch && !chosen.is_terminal;
  return show(chosen, [&](const look& how) -> seen {
    const response<api::node_status> status = node.get("/api/v1/status");
    if (!status)
      return base::failure{status.fault()};
    const exit_code code = status.body().state() == "ok" ? exit_code::ok : exit_code::failed;
    if (chosen.as_json || is_line)
      return sight{chosen.as_json ? json_line(status.value()) : status_line(status.value()), code};
    const response<api::connection_page> connections = node.get("/api/v1/connections?limit=40");
    auto text = status_text(status.value(), connections.body(), how);
    if (const response<api::node_list> nodes = node.get("/api/v1/nodes"); nodes.body().clustered().get()) {
      if (const answer pools = node.get("/api/v1/pools"))
        text += pool_connections_text(pools.value(), how);
      text += "\n" + nodes_text(nodes.value(), how);
      if (const answer master = node.get("/api/v1/master"))
        text += "\n" + master_text(master.value(), how);
      // Without a master this question waits, and the status must not.
      if (const answer config = client{chosen.where, std::chrono::milliseconds{700}}.get("/api/v1/cluster/config"))
        text += config_drift_lines(config.value(), how);
    }
    if (const answer strategies = node.get("/api/v1/strategies?uncertain=true"))
      if (const auto lines = uncertain_lines(strategies.value(), how); !lines.empty())
        text += "\n" + lines;
    return sight{std::move(text), code};
  });
}

exit_code show_tree(const options& asked, const tree_part& wanted) {
  auto part = wanted;
  const auto chosen = at_node_of(at_named_node(asked, part.path), part.path);
  const auto get = [&part](const client& node, const std::string& name) {
    return node.get(fmt::format("/api/v1/tree?limit={}{}{}", part.limit,
                                name.empty() ? "" : "&path=" + percent_encoded(name),
                                part.after.empty() ? "" : "&after=" + percent_encoded(part.after)));
  };
  return show_actor(chosen, part.path, get, [&wanted](received<api::tree_page> tree, const look& how) {
    const std::string next = text_of(tree.next());
    return tree_text(tree, how) + (next == "-" ? "" : "there is more: " + next_command(wanted, next) + "\n");
  });
}

exit_code show_path(const options& asked, const std::string& wanted) {
  auto path = wanted;
  const auto chosen = at_node_of(at_named_node(asked, path), path);
  return show_actor(chosen, path, get_actor, tree_detail_text);
}

exit_code restart_path(const options& chosen, const std::string& path, std::string_view how) {
  auto name = path;
  const auto there = at_named_node(chosen, name);
  return change_actor(there, name, "/api/v1/tree/restart", how, restart_text);
}

exit_code kill_path(const options& chosen, const std::string& path, bool ask, bool sure) {
  auto name = path;
  const auto there = at_named_node(chosen, name);
  if (!sure)
    if (const auto why_not = confirm_if_root(there, name))
      return fail(chosen, *why_not);
  return change_actor(
      there, name, "/api/v1/tree/kill", ask ? "stop" : "kill", [&](received<api::tree_kill_result> done) {
        const auto whole = text_of(done.path());
        return fmt::format("{} {}\n", ask ? "asked to stop:" : "killed:", whole == "-" ? printable(name) : whole);
      });
}

exit_code list_connections(const options& chosen) {
  return show_document(
      chosen, [&chosen](const client&) { return connections_everywhere(chosen); }, connections_text);
}

exit_code show_connection(const options& chosen, const std::string& name) {
  const std::string target = "/api/v1/connections/" + percent_encoded(name);
  return show_document(
      chosen,
      [&](const client& node) {
        auto said = node.get(target);
        if (said || said.fault().word != "elsewhere")
          return said;
        const auto get = [&target](const client& owner, const std::string&) { return owner.get(target); };
        return ask_about_actor(chosen, "sessions/" + name, get).reply;
      },
      connection_text);
}

exit_code close_connection(const options& chosen, const std::string& name) {
  return change(chosen, "POST", "/api/v1/connections/" + percent_encoded(name) + "/close", {},
                fmt::format("closed: {}\n", printable(name)));
}

exit_code change_node(const options& chosen, const std::string& name, const std::string& what) {
  const auto action = what.substr(0, what.find('?'));
  auto text = fmt::format("{}: {}\n", action, printable(name));
  if (action == "drain")
    text += fmt::format("{0} keeps running. It now hands its pool connections to other nodes, and the master's role if "
                        "it has it.\n`cafctl pool show` follows the moves. `cafctl node undrain {0}` ends the drain.\n",
                        printable(name));
  else if (action == "undrain")
    text += fmt::format("{} can take pool connections and the master's role again.\n", printable(name));
  return change(chosen, "POST", "/api/v1/nodes/" + percent_encoded(name) + "/" + what, {}, text);
}

exit_code tail_events(const options& chosen, const event_filter& filter) {
  if (auto nodes = filter.since.empty() ? nodes_of_cluster(chosen) : std::vector<known_node>{}; !nodes.empty())
    return tail_everywhere(chosen, filter, std::move(nodes));
  std::string target = fmt::format("/api/v1/events?limit={}", filter.count);
  if (!filter.since.empty())
    target += "&since=" + percent_encoded(filter.since);
  if (!filter.kind.empty())
    target += "&kind=" + percent_encoded(filter.kind);
  if (filter.follow)
    target += "&follow=1";
  const auto show_line = [&chosen](std::string_view line) {
    const value event = exact_json::parse_or_null(line);
    if (event.is_null())
      return;
    if (const std::int64_t lost = received<api::events_lost>{event}.lost().get(); lost > 0 && !chosen.as_json)
      base::write_error(fmt::format("cafctl: {} events came too fast and are not shown\n", lost));
    else
      put(chosen.as_json ? base::harmless_json(line) + "\n" : event_line(event, chosen.how));
  };
  const client node{chosen.where, chosen.timeout};
  if (filter.follow)
    return fail(chosen, node.follow(target, show_line));
  const response<api::event_page> events = node.get(target);
  if (!events)
    return fail(chosen, events.fault());
  for (const auto event : events.body().events())
    put(chosen.as_json ? json_line(event.json()) : event_line(event, chosen.how));
  return exit_code::ok;
}

} // namespace cafnode::ctl
