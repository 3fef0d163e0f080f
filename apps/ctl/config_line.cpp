#include "apps/ctl/config_offline.hpp"
#include "apps/ctl/line.hpp"

#include <CLI/CLI.hpp>

namespace cafnode::ctl {

namespace {

void add_config_order(CLI::App& command, line& said) {
  command
      .add_option("--index", said.config.index,
                  "Apply only if the running version has this number; `config plan` prints it")
      ->check(check_sequence);
  command.add_option("-m,--why", said.config.why, "A reason, which `config history` shows")->check(check_text);
  command
      .add_option("--healthy-within", said.config.healthy_within,
                  "Undo the change unless interrupted connections are live within this time; 0: do not wait")
      ->check([](const std::string& text) { return is_zero_span(text) ? "" : check_span(text); })
      ->default_str("30s");
  command.add_flag("--force", said.config.force,
                   "Go on even if that interrupts connections with orders, or deletes rows of the history");
}

CLI::App* add_rollback(CLI::App& config, line& said) {
  CLI::App* rollback = add(
      config, "rollback", "Go back to an earlier version",
      [](const line& with) { return roll_config_back(with.chosen, with.config); }, said);
  rollback
      ->add_option("VERSION", said.config.version, "The version's number; with --cluster, 0 is each node's own file")
      ->required()
      ->check(check_sequence);
  add_config_order(*rollback, said);
  rollback->add_flag("-y,--yes", said.config.is_sure, "Do not ask before one node of a cluster is rolled back alone");
  return rollback;
}

CLI::App* add_set(CLI::App& config, line& said) {
  CLI::App* set = add(
      config, "set", "Plan and apply a change of single keys",
      [](const line& with) { return set_config(with.chosen, with.config); }, said);
  set->add_option("SETTING", said.config.settings,
                  "KEY=VALUE, such as restart.intensity=8 or supervisors.egress.period=2m; KEY= removes the key")
      ->required()
      ->check([](const std::string& text) { return text.find('\n') == std::string::npos ? "" : "has a line break"; });
  set->add_flag("--plan,--dry-run", said.config.only_plans, "Only show what would change");
  add_config_order(*set, said);
  return set;
}

void add_file_commands(CLI::App& config, line& said) {
  CLI::App* validate = add(
      config, "validate", "Check a file, without a node; exits with 78 if it has errors",
      [](const line& with) { return validate_config(with.config.file, with.chosen.as_json); }, said);
  validate->add_option("FILE", said.config.file, "A configuration, or a file of proxies")
      ->required()
      ->check(check_text);
  add_offline(*validate, said);
  CLI::App* schema = add(
      config, "schema", "Print the JSON Schema of the configuration, for editors",
      [](const line& with) { return print_config_schema(with.config.cluster); }, said);
  schema->add_flag("--cluster", said.config.cluster, "The schema of a cluster's configuration");
  add_offline(*schema, said);
}

} // namespace

void add_config(CLI::App& app, line& said) {
  CLI::App* config = add_group(app, "config", "The configuration: plan, apply and roll back changes");
  add_file_commands(*config, said);
  CLI::App* status = add(
      *config, "status", "Show the running version, and how the node's file differs from it",
      [](const line& with) {
        return with.config.cluster ? show_cluster_config(with.chosen) : show_config(with.chosen);
      },
      said);
  add_watch(*status, said);
  CLI::App* plan = add(
      *config, "plan", "Show what a file would change, without changing anything",
      [](const line& with) {
        return plan_config(with.chosen, with.config.file, with.config.cluster, with.config.force);
      },
      said);
  plan->add_option("FILE", said.config.file, "YAML; - is standard input")->required()->check(check_text);
  CLI::App* apply = add(
      *config, "apply", "Apply a file to the running node; if any part fails, all is undone",
      [](const line& with) { return apply_config(with.chosen, with.config); }, said);
  apply->add_option("FILE", said.config.file, "YAML; - is standard input")->required()->check(check_text);
  apply->add_option("--hash", said.config.hash, "Only if the file has this hash, which `config plan` prints")
      ->check(check_text);
  apply->add_option("--node", said.config.node, "Only if the node has this name")->check(check_text);
  add_config_order(*apply, said);
  CLI::App* set = add_set(*config, said);
  CLI::App* rollback = add_rollback(*config, said);
  CLI::App* history = add(
      *config, "history", "List the stored versions",
      [](const line& with) { return show_config_history(with.chosen, with.config.cluster); }, said);
  CLI::App* show = add(
      *config, "show", "Print the text of a version",
      [](const line& with) { return print_config_version(with.chosen, with.config.version, with.config.cluster); },
      said);
  show->add_option("VERSION", said.config.version, "The version's number; by default the running version")
      ->check(check_sequence);
  CLI::App* diff = add(
      *config, "diff", "Show the differences between two versions",
      [](const line& with) {
        return diff_config(with.chosen, with.config.version, with.other_version, with.config.cluster);
      },
      said);
  diff->add_option("FROM", said.config.version, "The version's number")->required()->check(check_sequence);
  diff->add_option("TO", said.other_version, "The version's number; by default the running version")
      ->check(check_sequence);

  for (CLI::App* each : {status, plan, apply, set, rollback, history, show, diff})
    each->add_flag("--cluster", said.config.cluster, "Use the whole cluster's configuration, instead of one node's");
  plan->add_flag("--force", said.config.force, "Plan as for an apply with --force")->needs("--cluster");
  apply->get_option("--node")->excludes("--cluster");
}

} // namespace cafnode::ctl
