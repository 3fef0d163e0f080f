#include "apps/ctl/line.hpp"
#include "apps/ctl/pool_commands.hpp"
#include "apps/ctl/show.hpp"

#include <CLI/CLI.hpp>

namespace cafnode::ctl {

namespace {

constexpr const char* by_force = "Even if that cancels orders that end with their session";

exit_code drain_node(const line& with) {
  return change_node(with.chosen, with.name, with.sure ? "drain?force" : "drain");
}

void add_drains(CLI::App& nodes, line& said) {
  CLI::App* drain =
      add(nodes, "drain", "Move a node's pool connections and the master's role to other nodes", drain_node, said);
  drain->add_option("NAME", said.name, "The node")->required()->check(check_text);
  CLI::App* roll = add(
      nodes, "roll", "Restart all nodes in turn, without losing a pool's orders",
      [](const line& with) {
        return roll_nodes(with.chosen, with.with, with.sure, parse_span(with.step_timeout).value());
      },
      said);
  roll->add_option("--with", said.with, "The command that restarts a node: 'ssh {node} systemctl restart caf-node'")
      ->required()
      ->check([](const std::string& text) {
        return text.find("{node}") == std::string::npos ? "does not name {node}" : "";
      });
  roll->add_option("--step-timeout", said.step_timeout, "How long a drain, the command or a node's return may take")
      ->check(check_span)
      ->capture_default_str();
  for (auto* each : {drain, roll})
    each->add_flag("--force", said.sure, by_force);
}

} // namespace

void add_pools(CLI::App& app, line& said) {
  CLI::App* pools = add_group(app, "pool", "Connections that belong to the cluster");
  add_watch(
      *add(
          *pools, "ls", "All pools, and their health", [](const line& with) { return list_pools(with.chosen); }, said),
      said);
  for (CLI::App* each : {add(
                             *pools, "show", "Where its connections are, and how long a loss would take",
                             [](const line& with) { return show_pool(with.chosen, with.name); }, said),
                         add(
                             *pools, "explain", "Why there: the fitness and the share of each node",
                             [](const line& with) { return explain_pool(with.chosen, with.name); }, said)}) {
    each->add_option("NAME", said.name, "The pool; by default each")->check(check_text);
    add_watch(*each, said);
  }
  CLI::App* rotate = add(
      *pools, "rotate", "Use the key that its files hold now, on all nodes; no order is lost",
      [](const line& with) { return rotate_keys(with.chosen, with.name, with.sure); }, said);
  rotate->add_option("NAME", said.name, "The pool; by default each")->check(check_text);
  rotate->add_flag("--force", said.sure, by_force);
  CLI::App* move = add(
      *app.get_subcommand("conn"), "move", "Move a pool's connection to another node; its orders keep their places",
      [](const line& with) { return move_connection(with.chosen, with.name, with.to, with.sure); }, said);
  move->add_option("NAME", said.name, "The connection")->required()->check(check_text);
  move->add_option("NODE", said.to, "By default the fittest")->check(check_text);
  move->add_flag("--force", said.sure, by_force);
}

void add_nodes(CLI::App& app, line& said) {
  CLI::App* nodes = add_group(app, "node", "The nodes of the cluster");
  CLI::App* list = add(
      *nodes, "ls", "List all nodes and their states", [](const line& with) { return list_nodes(with.chosen); }, said);
  add_watch(*list, said);
  CLI::App* show = add(
      *nodes, "show", "Show a node's state, and how the other nodes see it",
      [](const line& with) { return (with.fitness ? show_fitness : show_node)(with.chosen, with.name); }, said);
  show->add_option("NAME", said.name, "The node")->required()->check(check_text);
  show->add_flag("--fitness", said.fitness, "Instead: how fit it is for each pool, factor by factor");
  add_watch(*show, said);
  const auto add_change = [&](const char* name, const char* what) {
    CLI::App* change = add(
        *nodes, name, what, [name](const line& with) { return change_node(with.chosen, with.name, name); }, said);
    change->add_option("NAME", said.name, "The node")->required()->check(check_text);
  };
  add_drains(*nodes, said);
  add_change("undrain", "End a drain");
  add_change("kill", "End a node as a crash would; it must run with --allow-chaos");
  add_change("promote", "Give a learner a vote");
  add_change("demote", "Make a voter a learner");
  add_change("forget", "Remove a node that is down or has left from the cluster, for good");

  CLI::App* links = add_group(app, "link", "The links between nodes");
  CLI::App* all = add(
      *links, "ls", "How each node sees each other one", [](const line& with) { return list_links(with.chosen); },
      said);
  add_watch(*all, said);
  CLI::App* matrix = add(
      *links, "matrix", "The same as a square: round trips, or what is wrong",
      [](const line& with) { return show_link_matrix(with.chosen); }, said);
  add_watch(*matrix, said);
}

} // namespace cafnode::ctl
