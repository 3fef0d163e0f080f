#include "chaos/script_line.hpp"

#include "chaos/plan/venues/simulated_venue.hpp"
#include "chaos/run_command.hpp"
#include "chaos/script_command.hpp"
#include "chaos/seed_text.hpp"
#include "chaos/shipped_scripts.hpp"
#include "conf/scalar.hpp"
#include "runtime/base/standard_output.hpp"

#include <CLI/CLI.hpp>

#include <cstdlib>

namespace cafnode::chaos {

namespace {

const CLI::IsMember worlds{{"simulation", "processes"}};

/// A variable of the shell that is not set must not pass for an option that was not given.
std::string is_given(const std::string& text) {
  return text.empty() ? "it is empty" : std::string{};
}

struct all_options {
  validate_options validate;
  std::string type;
  run_options run;
  std::uint64_t seed = 0;
  std::string lasts;
  std::string addr;
};

/// CAF_ADDR alone never aims a script at a running cluster: a shell that has it set for cafctl would do so by accident.
CLI::Option* add_cluster_options(CLI::App& command, std::string& addr, cluster_line& into) {
  auto* option = command
                     .add_option("--addr", addr,
                                 "Use a running cluster. Give a node's socket, name, HOST:PORT or https://HOST:PORT. "
                                 "Without a value, CAF_ADDR or the node on this machine is used")
                     ->expected(0, 1)
                     ->type_name("ADDR");
  command.add_option("--token-file", into.token_file, "A file of mode 0600 with a token for the node's control API")
      ->envname("CAF_TOKEN_FILE");
  command.add_option("--ca-file", into.ca_file, "PEM file with the authorities to trust, for https://")
      ->envname("CAF_CA_FILE");
  return option;
}

void add_venue_override(CLI::App& command, std::optional<conf::venue>& venue) {
  command
      .add_option_function<std::string>(
          "--venue", [&venue](const std::string& name) { venue = venue_named(name); },
          "The exchange; overrides the script's")
      ->check(why_no_venue);
}

std::string address_or_default(const std::string& given) {
  const char* from_environment = std::getenv("CAF_ADDR");
  return given.empty() && from_environment != nullptr ? from_environment : given;
}

CLI::App* add_validate(CLI::App& app, all_options& given) {
  auto* validate = app.add_subcommand("validate", "Check scripts for mistakes, without running them");
  validate->add_option("FILE", given.validate.files, "The scripts, each a file or the name of a shipped script")
      ->required();
  auto* world = validate
                    ->add_option("--world", given.validate.world,
                                 "Check for real processes or for the simulation; by default either is enough")
                    ->check(worlds);
  add_venue_override(*validate, given.validate.venue);
  validate->add_flag("--json", given.validate.as_json, "Print the mistakes as a JSON array");
  add_cluster_options(*validate, given.addr, given.validate.cluster)->excludes(world);
  return validate;
}

CLI::App* add_run(CLI::App& app, all_options& given) {
  auto* run =
      app.add_subcommand("run", "Run a chaos script on new nodes or on a running cluster, and report the result");
  auto& cluster = given.run.cluster;
  run->add_option("SCRIPT", given.run.script, "A file, or the name of a shipped script, such as kill-every-actor")
      ->required();
  run->add_option("--world", given.run.world, "Run on real processes, or as a simulation in virtual time")
      ->capture_default_str()
      ->check(worlds);
  add_venue_override(*run, given.run.venue);
  run->add_option("--seed", given.seed, "The random seed; overrides the script's")->check(why_no_seed);
  run->add_option("--for", given.lasts, "How long the script's random steps go on, such as 60m")
      ->check([](const std::string& text) { return conf::read_duration(text) ? std::string{} : "write 90s or 60m"; });
  auto* addr = add_cluster_options(*run, given.addr, cluster);
  run->add_option("--trade-token-file", cluster.trade_token_file,
                  "A file with the token for the script's orders, if the token of --token-file may not trade");
  run->add_option("--pool", cluster.pool, "The pool that takes the script's orders; by default the first pool");
  run->add_flag("--no-workload", given.run.omits_workload, "Send no orders, as on a cluster without a simulator");
  auto* node =
      run->add_option("--node", given.run.node, "Like --addr, but a fault that names no node hits only this node")
          ->excludes(addr);
  auto* exchange = run->add_option("--exchange", given.run.exchange,
                                   "The control API of the cluster's exchange-sim, as HOST:PORT or https://HOST:PORT. "
                                   "Not needed for the demo or a local trial");
  node->needs(exchange);
  run->add_option("--exchange-token-file", cluster.exchange_token_file,
                  "The file that exchange-sim was given as --control-token-file")
      ->needs(exchange);
  run->add_option("--exchange-ca-file", cluster.exchange_ca_file,
                  "PEM file with the authorities to trust for --exchange")
      ->needs(exchange);
  run->add_option("--audit", given.run.audit,
                  "The audit log file of exchange-sim; by default the log is fetched from --exchange")
      ->needs(exchange);
  run->add_option("--programs", given.run.programs,
                  "The folder of caf-node and exchange-sim; by default the folder of caf-chaos");
  run->add_option("--journal", given.run.files.journal, "Write everything that happened to this file, as JSON");
  run->add_option("--junit", given.run.files.junit, "Write a JUnit XML report to this file");
  run->add_option("--html", given.run.files.html, "Write a self-contained HTML report to this file");
  run->add_flag("--no-color", given.run.no_color, "Print without colors");
  run->add_flag("--keep", given.run.keeps_files, "Keep the logs and state of the processes, even if the run passes");
  for (auto* each : run->get_options([](const CLI::Option* one) { return one->get_type_name() == "TEXT"; }))
    each->check(is_given);
  return run;
}

script_exit start_run(const CLI::App& command, all_options& given) {
  auto& run = given.run;
  if (command.count("--seed") > 0)
    run.seed = given.seed;
  if (!given.lasts.empty())
    run.lasts = conf::read_duration(given.lasts).value();
  const bool is_addr_set = !address_or_default({}).empty();
  if (command.count("--addr") > 0 || (is_addr_set && run.node.empty() && !run.exchange.empty()))
    run.cluster.addr = address_or_default(given.addr);
  if (!run.is_remote() && !(run.exchange.empty() && run.cluster.pool.empty() && run.cluster.trade_token_file.empty())) {
    base::write_error(
        "caf-chaos: --exchange, --pool and --trade-token-file are for a running cluster: add --addr or --node\n");
    return script_exit::usage;
  }
  if (is_addr_set && !run.is_remote() && run.world != "simulation")
    base::write_error("caf-chaos: this run starts nodes of its own; add --addr to use the cluster at CAF_ADDR\n");
  run.script = find_script(run.script);
  return run_script(run);
}

} // namespace

std::function<int()> add_script_commands(CLI::App& app) {
  const auto given = std::make_shared<all_options>();
  auto* run = add_run(app, *given);
  auto* validate = add_validate(app, *given);
  auto* faults = app.add_subcommand("faults", "List the faults that a script can inject");
  faults->add_option("TYPE", given->type, "Describe this fault and its parameters");
  auto* schema = app.add_subcommand("schema", "Print the JSON Schema of scripts, for editors");
  return [given, validate, faults, schema, run] {
    if (run->parsed())
      return static_cast<int>(start_run(*run, *given));
    if (validate->count("--addr") > 0)
      given->validate.cluster.addr = address_or_default(given->addr);
    if (validate->parsed())
      return static_cast<int>(validate_scripts(given->validate));
    if (faults->parsed())
      return static_cast<int>(list_faults(given->type));
    return schema->parsed() ? static_cast<int>(print_schema()) : -1;
  };
}

} // namespace cafnode::chaos
