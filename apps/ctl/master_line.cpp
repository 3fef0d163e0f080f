#include "apps/ctl/failover_command.hpp"
#include "apps/ctl/line.hpp"

#include <CLI/CLI.hpp>

namespace cafnode::ctl {

void add_master(CLI::App& app, line& said) {
  CLI::App* master =
      add_group(app, "master", "The master: the node that leads the cluster's log and places connections");
  add_watch(*add(
                *master, "show", "Show the master, or why there is none, and how long a commit and a takeover take",
                [](const line& with) { return show_master(with.chosen); }, said),
            said);
  add(
      *master, "explain", "Show why this node is master: its takeover, and each node's vote, log and fitness",
      [](const line& with) { return explain_master(with.chosen); }, said);
  add(
      *master, "transfer", "Hand the master's role to another node",
      [](const line& with) { return transfer_master(with.chosen, with.name); }, said)
      ->add_option("NODE", said.name, "The new master, a voter; by default the node with the role HEDGE")
      ->check(check_text);
}

void add_failovers(CLI::App& app, line& said) {
  CLI::App* failover =
      add_group(app, "failover", "Failovers: what the cluster did when it lost a node or a connection");
  add_watch(*add(
                *failover, "ls", "List the latest failovers, with their causes, steps and times",
                [](const line& with) { return list_failovers(with.chosen); }, said),
            said);
}

void add_log(CLI::App& app, line& said) {
  CLI::App* log = add_group(app, "log", "The replicated log of the cluster");
  auto& wanted = said.of_log;
  add_watch(*add(
                *log, "status", "Show how far each node's copy of the log goes",
                [](const line& with) { return show_log(with.chosen); }, said),
            said);
  CLI::App* get = add(
      *log, "get", "Read a value from the master", [](const line& with) { return get_value(with.chosen, with.of_log); },
      said);
  CLI::App* set = add(
      *log, "put", "Set a value, and wait until a majority of voters has stored it",
      [](const line& with) { return change_value(with.chosen, with.of_log, false); }, said);
  CLI::App* remove = add(
      *log, "rm", "Remove a value", [](const line& with) { return change_value(with.chosen, with.of_log, true); },
      said);
  for (auto* each : {get, set, remove})
    each->add_option("KEY", wanted.key, "The value's name, which begins with user/")->required()->check(check_text);
  set->add_option("VALUE", wanted.text, "Text of at most 32 kB")->required();
  for (auto* each : {set, remove}) {
    each->add_option("--epoch", wanted.epoch, "Only if the master's epoch is this")->check(check_sequence);
    each->add_option("--if-revision", wanted.if_revision,
                     "Only if the value has this revision; 0: only if there is no value")
        ->check(check_sequence);
  }
  CLI::App* watch = add(
      *log, "watch", "List the changes of values, by revision",
      [](const line& with) { return watch_values(with.chosen, with.of_log); }, said);
  watch->add_option("PREFIX", wanted.key, "Only the names that begin with this")->check(check_text);
  watch->add_option("--after", wanted.after, "Resume after this revision")->check(check_sequence);
  watch->add_flag("-f,--follow", wanted.follow, "Keep printing new changes");
  add(
      *log, "recover", "Go on with this node's copy of the log, after most voters or etcd's data are lost for good",
      [](const line& with) { return recover_log(with.chosen, with.sure); }, said)
      ->add_flag("--accept-loss", said.sure, "Recover; without this flag, only say what may be lost");
}

} // namespace cafnode::ctl
