#include "apps/ctl/line.hpp"
#include "apps/ctl/pool_commands.hpp"
#include "apps/ctl/show.hpp"

#include <CLI/CLI.hpp>

#include <memory>

namespace cafnode::ctl {

namespace {

constexpr const char* by_force = "Go on even if that cancels orders with `after_loss: cancel`";

exit_code drain_node(const line& with) {
  return change_node(with.chosen, with.name, with.sure ? "drain?force" : "drain");
}

void add_drains(CLI::App& nodes, line& said) {
  CLI::App* drain =
      add(nodes, "drain", "Move a node's pool connections and the master's role to other nodes", drain_node, said);
  drain->add_option("NAME", said.name, "The node")->required()->check(check_text);
  const auto request = std::make_shared<roll_request>();
  CLI::App* roll = add(
      nodes, "roll", "Restart all nodes in turn; for an upgrade to a later level, all together with a pause",
      [request](const line& with) {
        request->command = with.with;
        request->by_force = with.sure;
        request->step_max = parse_span(with.step_timeout).value();
        return roll_nodes(with.chosen, *request);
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
  CLI::Option* backup =
      roll->add_option("--backup", request->backup_file,
                       "The backup to save first; an upgrade saves before-upgrade-TIME.backup by default")
          ->type_name("FILE")
          ->check(check_text);
  roll->add_flag("--no-backup", request->omits_backup, "Upgrade without a backup")->excludes(backup);
  roll->add_flag("--yes", request->is_confirmed, "Upgrade without a question at the terminal");
  for (auto* each : {drain, roll})
    each->add_flag("--force", said.sure, by_force);
}

} // namespace

void add_pools(CLI::App& app, line& said) {
  CLI::App* pools = add_group(app, "pool", "Pools: exchange connections that the cluster places on its nodes");
  add_watch(*add(
                *pools, "ls", "List all pools and their health",
                [](const line& with) { return list_pools(with.chosen); }, said),
            said);
  for (CLI::App* each :
       {add(
            *pools, "show", "Show a pool's connections, order latency and predicted recovery times",
            [](const line& with) { return show_pool(with.chosen, with.name); }, said),
        add(
            *pools, "explain", "Show why connections are on their nodes: each node's fitness and share",
            [](const line& with) { return explain_pool(with.chosen, with.name); }, said)}) {
    each->add_option("NAME", said.name, "The pool; by default all pools")->check(check_text);
    add_watch(*each, said);
  }
  CLI::App* rotate = add(
      *pools, "rotate", "Switch all nodes to the exchange key that is now in the pool's key files; no order is lost",
      [](const line& with) { return rotate_keys(with.chosen, with.name, with.sure); }, said);
  rotate->add_option("NAME", said.name, "The pool; by default all pools")->check(check_text);
  rotate->add_flag("--force", said.sure, by_force);
  CLI::App* move = add(
      *app.get_subcommand("conn"), "move", "Move a pool's connection to another node; its orders keep their places",
      [](const line& with) { return move_connection(with.chosen, with.name, with.to, with.sure); }, said);
  move->add_option("NAME", said.name, "The connection")->required()->check(check_text);
  move->add_option("NODE", said.to, "The new node; by default the one with the best fitness")->check(check_text);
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
  show->add_flag("--fitness", said.fitness, "Show instead the node's fitness for each pool, by factor");
  add_watch(*show, said);
  const auto add_change = [&](const char* name, const char* what) {
    CLI::App* change = add(
        *nodes, name, what, [name](const line& with) { return change_node(with.chosen, with.name, name); }, said);
    change->add_option("NAME", said.name, "The node")->required()->check(check_text);
  };
  add_drains(*nodes, said);
  add_change("undrain", "Let a drained node take connections and the master's role again");
  add_change("kill", "End a node as a crash would; it must run with --allow-chaos");
  add_change("promote", "Make a node a voter, which counts towards the log's majority");
  add_change("demote", "Make a voter a learner, which copies the log and has no vote");
  add_change("forget", "Remove a node from the cluster for good; it must be down, or have left");

  CLI::App* links = add_group(app, "link", "The links between nodes");
  CLI::App* all = add(
      *links, "ls", "List the state and round trip of each link",
      [](const line& with) { return list_links(with.chosen); }, said);
  add_watch(*all, said);
  CLI::App* matrix = add(
      *links, "matrix", "Show the links as a matrix of round trips",
      [](const line& with) { return show_link_matrix(with.chosen); }, said);
  add_watch(*matrix, said);
}

} // namespace cafnode::ctl
