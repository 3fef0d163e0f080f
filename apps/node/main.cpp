#include "apps/node/app.hpp"
#include "apps/node/cluster_settings.hpp"
#include "apps/node/demo_command.hpp"
#include "apps/node/level_file.hpp"
#include "apps/node/own_machine.hpp"
#include "apps/node/supervisor_check.hpp"
#include "conf/egress_check.hpp"
#include "conf/list_rows.hpp"
#include "conf/secret_values.hpp"
#include "conf/variables.hpp"
#include "runtime/base/standard_output.hpp"
#include "runtime/host/last_words.hpp"
#include "runtime/host/process_files.hpp"

#include <CLI/CLI.hpp>

#include <cstdio>
#include <cstdlib>
#include <sstream>
#include <system_error>

namespace cafnode::node {

namespace {

struct flag {
  const char* name;
  const char* path;
  const char* help;
};

constexpr flag flags[] = {
    {"--region", "node.region",
     "The node's region, such as tokyo. Given alone, it starts a local trial against a simulated exchange"},
    {"--name", "node.name", "The node's name; by default the host name"},
    {"--control-address", "control.address", "The address on which the control API listens over TCP"},
    {"--control-port", "control.port", "The TCP port of the control API; 0 picks a free port"},
    {"--control-socket", "control.socket", "The path of the control API's unix socket; `off` disables it"},
    {"--health-address", "control.health.address", "The address on which --health-port listens"},
    {"--health-port", "control.health.port", "A port that answers only /livez and /readyz; 0 disables it"},
    {"--seed", "cluster.seeds", "HOST:PORT of another node of the cluster; separate several with commas"},
    {"--cluster-identity", "cluster.identity",
     "The file with this node's certificate and key. With it, the node is part of a cluster"},
    {"--cluster-address", "cluster.address", "The IP address on which this node listens for other nodes"},
    {"--cluster-port", "cluster.port", "The port for other nodes, both TCP and UDP"},
    {"--cluster-advertise", "cluster.advertise",
     "HOST:PORT that other nodes dial, if it differs from the listen address"},
    {"--cluster-voters", "cluster.voters", "How many nodes vote for the master; 3 by default"},
    {"--cluster-preferred", "cluster.preferred", "With `true`, this node is made master whenever it is healthy"},
    {"--log-level", "log.level", "trace, debug, info, warn or error"},
    {"--log-format", "log.format", "auto, json or text"},
    {"--log-file", "log.file", "Append the log to this file instead of standard error"},
};

std::string check_text(const std::string& text) {
  return text.empty() ? "is empty: leave it out, or give it a value" : "";
}

bool is_set(const char* variable) {
  const char* value = std::getenv(variable);
  return value != nullptr && *value != '\0';
}

/// CLI11 takes the next word for the value of "--name=", and so would lose both.
void refuse_empty(int argc, char** argv) {
  for (int place = 1; place < argc; ++place)
    if (const std::string_view word = argv[place]; word.starts_with("--") && word.find('=') == word.size() - 1)
      throw CLI::ValidationError{std::string{word.substr(0, word.size() - 1)}, check_text({})};
}

int print_text(const std::string& text) {
  const auto why = base::write_output(text);
  if (why.empty())
    return static_cast<int>(exit_code::clean);
  std::fprintf(stderr, "caf-node: standard output could not be written: %s\n", why.c_str());
  return static_cast<int>(exit_code::temporary);
}

/// The built-in configuration has not started, and lacks its key.
void explain_built_in(const std::string& setting) {
  std::fputs("caf-node: without --config, a node dials exchange-sim at 127.0.0.1:9443. For its account, export "
             "CAF_DERIBIT_CLIENT_ID=sim-key CAF_DERIBIT_CLIENT_SECRET=sim-secret\n",
             stderr);
  std::fprintf(stderr, "caf-node: for a local trial that needs no key, run `caf-node --region tokyo`%s%s\n",
               setting.empty() ? "" : " without ", setting.c_str());
}

exit_code run_with_state(const conf::loaded& config, node_options options) {
  if (options.state_folder.empty()) {
    const auto folder = make_default_state_folder(config.config);
    if (!folder) {
      std::fprintf(stderr, "caf-node: %s: %s\n", folder.fault().message.c_str(), folder.fault().hint.c_str());
      return folder.fault().lasts ? exit_code::bad_config : exit_code::temporary;
    }
    options.state_folder = folder.value();
  }
  if (const auto later = check_level(options.state_folder)) {
    std::fprintf(stderr, "caf-node: %s: %s\n", later->message.c_str(), later->hint.c_str());
    return exit_code::bad_config;
  }
  return run_node(config, options);
}

/// `venue` is that of the local trial; empty: it was not named.
int start(const conf::loaded& config, const node_options& options, const std::string& venue) {
  const auto setting = ordinary_setting(options);
  if (setting.empty() && !options.overrides.empty()) {
    const auto wrong = why_not_reached(config.config);
    if (!wrong)
      return run_demo({"--trial", config.config.region, "--trial-venue", venue});
    std::fprintf(stderr, "caf-node: %s\n", wrong->c_str());
    return static_cast<int>(exit_code::bad_config);
  }
  if (!venue.empty()) {
    std::fprintf(stderr, "caf-node: --venue is for the local trial: run `caf-node --region tokyo --venue %s`%s%s\n",
                 venue.c_str(), setting.empty() ? "" : " without ", setting.c_str());
    return static_cast<int>(exit_code::usage);
  }
  const auto code = run_with_state(config, options);
  const bool has_key = is_set("CAF_DERIBIT_CLIENT_ID") && is_set("CAF_DERIBIT_CLIENT_SECRET");
  if (code == exit_code::bad_config && options.config_file.empty() && !has_key)
    explain_built_in(setting);
  return static_cast<int>(code);
}

int run(const node_options& options, const std::string& venue) {
  if (options.what == node_options::what::print_schema)
    return print_text(conf::schema_to_markdown());
  auto config = load(options);
  if (options.what != node_options::what::print_config)
    conf::check_egress_files(config, options.what == node_options::what::check_config);
  if (options.what == node_options::what::check_config && config.usable())
    check_supervisors(config, options.config_file);
  print_faults(config, options.json);
  if (!config.usable())
    return static_cast<int>(exit_code::bad_config);
  switch (options.what) {
  case node_options::what::check_config:
    if (const auto wrong = why_not_reached(config.config)) {
      std::fprintf(stderr, "caf-node: %s\n", wrong->c_str());
      return static_cast<int>(exit_code::bad_config);
    }
    for (const auto& lacks : {why_no_cluster(config.config, options.insecure_dev), why_no_spinning(config.config),
                              why_no_state_folder(config.config, options)})
      if (lacks) // its machine or its flags may have it
        std::fprintf(stderr, "caf-node: warning: it would not start here as it is: %s\n", lacks->c_str());
    return print_text(options.json ? "{\"ok\":true}\n"
                                   : (options.config_file.empty() ? "built-in" : options.config_file) + ": ok\n");
  case node_options::what::print_config:
    return print_text(conf::hide_secrets(conf::print_config(config, options.show_origin)));
  default:
    return start(config, options, venue);
  }
}

void add_path_options(CLI::App& app, node_options& options) {
  app.add_option("--config", options.config_file,
                 "The configuration file; without it, a built-in configuration is used")
      ->check(check_text)
      ->envname(conf::config_variable);
  app.add_option("--state", options.state_folder,
                 "The folder for orders, rules, the history and configuration versions; by default $CAF_NODE_STATE, "
                 "$STATE_DIRECTORY, or caf-node/NAME in $XDG_STATE_HOME or ~/.local/state")
      ->check(check_text)
      ->envname(is_set(conf::state_variable) ? conf::state_variable : "STATE_DIRECTORY");
  app.add_option("--counter", options.counter_folder,
                 "The folder for a counter that detects a state folder put back from an old copy. It must lie outside "
                 "the state folder; by default it is in memory, in the runtime folder")
      ->check(check_text);
}

void add_trial_options(CLI::App& app, std::string& venue) {
  const auto& venues = conf::words_of(conf::venue{});
  app.add_option("--venue", venue, "The simulated exchange of a new local trial; by default deribit")
      ->transform(CLI::IsMember(std::vector<std::string>(venues.begin(), venues.end()), CLI::ignore_case));
  // Only listed here: main() hands them their arguments unread.
  app.add_subcommand("demo", "Run a cluster against simulated exchanges on this machine")
      ->preparse_callback([](std::size_t) {
        throw CLI::ValidationError{"demo", "must come first: caf-node demo --help"};
      });
  app.add_subcommand("maker", "Run the example strategy, or your own after `--`, as a program of the local trial")
      ->preparse_callback([](std::size_t) {
        throw CLI::ValidationError{"maker", "must come first: caf-node maker --help"};
      });
}

int parse_and_run(int argc, char** argv) {
  node_options options;
  CLI::App app{"caf-node: keeps exchange connections and the orders on them alive", "caf-node"};
  app.set_version_flag("--version", std::string{"caf-node "} + CAFNODE_VERSION);
  add_path_options(app, options);
  bool check = false;
  bool print = false;
  bool schema = false;
  app.add_flag("--check-config", check, "Print every error in the configuration, and exit");
  app.add_flag("--print-config", print, "Print the effective configuration, and exit");
  app.add_flag("--show-origin", options.show_origin, "With --print-config, show where each value comes from");
  app.add_flag("--print-schema", schema, "Print every key of the configuration as Markdown, and exit");
  app.add_flag("--allow-chaos", options.allow_chaos,
               "Let operators inject faults, such as killed actors or a full disk. Never use it with real orders");
  app.add_flag(
      "--insecure-dev", options.insecure_dev,
      "Run a cluster without certificates, on loopback only. Every user of this machine can then control its nodes");
  auto* is_private = app.add_flag("--private", options.is_private,
                                  "Require a token even to read the control API over loopback. This is the default");
  app.add_flag_callback(
         "--no-private", [&options] { options.is_private = false; },
         "Let every user of this machine read the control API, with all orders and positions")
      ->excludes(is_private);
  app.add_flag("--json", options.json, "Print errors in the configuration as JSON");
  std::string values[std::size(flags)];
  for (std::size_t i = 0; i < std::size(flags); ++i)
    app.add_option(flags[i].name, values[i], flags[i].help)->check(check_text);
  app.get_option("--seed")->join(',');
  app.get_option("--region")->transform([](const std::string& typed) { return conf::hyphenated(typed); });
  std::string venue;
  add_trial_options(app, venue);
  try {
    refuse_empty(argc, argv);
    app.parse(argc, argv);
  } catch (const CLI::Success& asked) { // --help, --version
    std::ostringstream text;
    static_cast<void>(app.exit(asked, text));
    return print_text(text.str());
  } catch (const CLI::ParseError& problem) {
    // CLI11's own exit codes mean nothing to a shell or a service manager.
    static_cast<void>(app.exit(problem));
    return static_cast<int>(exit_code::usage);
  }
  for (std::size_t i = 0; i < std::size(flags); ++i)
    if (!values[i].empty())
      options.overrides.push_back({flags[i].path, values[i], conf::origin::flag, flags[i].name});
  if (const char* listed = std::getenv("STATE_DIRECTORY"); listed != nullptr && options.state_folder == listed)
    options.state_folder = options.state_folder.substr(0, options.state_folder.find(':')); // systemd lists all of them
  using what = enum node_options::what;
  options.what = check ? what::check_config : print ? what::print_config : schema ? what::print_schema : what::run;
  return run(options, venue);
}

} // namespace

} // namespace cafnode::node

int main(int argc, char** argv) {
  cafnode::host::prepare_files();
  cafnode::host::use_last_words();
  if (!cafnode::host::ensure_stacks()) {
    std::fprintf(stderr, "caf-node: the stack may have less than 128 KiB: raise its limit (ulimit -s, LimitSTACK=)\n");
    return static_cast<int>(cafnode::node::exit_code::internal);
  }
  try {
    if (argc > 1 && std::string_view{argv[1]} == "demo")
      return cafnode::node::run_demo(std::vector<std::string>(argv + 2, argv + argc));
    if (argc > 1 && std::string_view{argv[1]} == "maker") {
      std::vector<std::string> arguments{"--maker"};
      arguments.insert(arguments.end(), argv + 2, argv + argc);
      return cafnode::node::run_demo(arguments);
    }
    return cafnode::node::parse_and_run(argc, argv);
  } catch (const std::system_error& refused) {
    std::fprintf(stderr,
                 "caf-node: %s: the system refused a thread or a file: look at the limits of the process and of its "
                 "cgroup\n",
                 refused.what());
    return static_cast<int>(cafnode::node::exit_code::internal);
  } catch (const std::exception& problem) {
    std::fprintf(stderr, "caf-node: %s\n", problem.what());
    return static_cast<int>(cafnode::node::exit_code::internal);
  }
}
