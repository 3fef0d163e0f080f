#include "chaos/excuses/excuses.hpp"
#include "chaos/excuses/shares.hpp"
#include "chaos/judge/tables.hpp"
#include "chaos/replay/replay_command.hpp"
#include "chaos/report_command.hpp"
#include "chaos/script_line.hpp"
#include "chaos/shim_command.hpp"
#include "chaos/simulation_commands.hpp"
#include "runtime/base/standard_output.hpp"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <cstdio>
#include <exception>
#include <functional>

namespace {

using namespace cafnode::chaos;

/// What the command line asks for; gives the program's exit code.
using command = std::function<int()>;

void add_report(CLI::App& app, report_options& options, command& chosen) {
  auto* report = app.add_subcommand("report", "Print the report of an earlier run, or write it as HTML or JUnit");
  report->add_option("journal", options.journal, "The file that `run --journal` wrote")->required();
  report->add_option("--junit", options.files.junit, "Write a JUnit XML report to this file");
  report->add_option("--html", options.files.html, "Write a self-contained HTML report to this file");
  report->add_flag("--text", options.as_text, "Print the report; the default without --junit and --html");
  report->add_flag("--no-color", options.no_color, "Print without colors");
  report->callback([&options, &chosen] { chosen = [&options] { return run_report(options); }; });
}

void add_replay(CLI::App& app, replay_options& options, command& chosen) {
  auto* replay = app.add_subcommand("replay", "Check that the node can read a recording of an exchange's messages");
  replay
      ->add_option("file", options.file,
                   "A recording, from `cafctl exchange check --record` or a connection's key `record`")
      ->required();
  replay->add_option("--venue", options.venue, "Refuse a recording of any other venue");
  replay->add_flag("--json", options.as_json, "Print JSON");
  replay->callback([&options, &chosen] { chosen = [&options] { return run_replay(options); }; });
}

void add_shim(CLI::App& app, shim_options& options, command& chosen) {
  auto* shim = app.add_subcommand(
      "shim", "Add latency between nodes on this machine, and inject the network faults that you type");
  shim->add_option("nodes", options.nodes,
                   "Each node and where it listens, as NAME=ADDRESS:PORT, such as tokyo-1=127.0.0.11:7700")
      ->required()
      ->expected(2, 15);
  shim->add_option("--front", options.front, "The port on which the shim listens, at each node's address")
      ->capture_default_str()
      ->check(CLI::Range(1, 65'535));
  shim->add_option("--distances", options.distances,
                   "The latency between nodes; `continents` goes by the region that each node's name begins with")
      ->capture_default_str()
      ->check(CLI::IsMember({"none", "metro", "continents"}));
  shim->add_option("--seed", options.seed, "The random seed for loss and jitter")->capture_default_str();
  shim->callback([&options, &chosen] { chosen = [&options] { return run_shim(options); }; });
}

int print_tables() {
  std::printf("%s\n%s\n%s\n%s", rules_table().c_str(), dangers_table().c_str(), excuses_table().c_str(),
              shares_table().c_str());
  return 0;
}

/// The parser by itself would read 010 as octal.
void read_numbers_as_decimal(CLI::App& app) {
  for (auto* command : app.get_subcommands({}))
    for (auto* option : command->get_options())
      if (const auto type = option->get_type_name(); type.starts_with("UINT") || type.starts_with("INT"))
        option->transform([](std::string text) {
          if (!text.empty() && text.find_first_not_of("0123456789") == std::string::npos)
            text.erase(0, std::min(text.find_first_not_of('0'), text.size() - 1));
          return text;
        });
}

/// What waits to be written may find no place, and then the command has said nothing.
int end(int how) {
  if (std::fflush(stdout) == 0 && std::ferror(stdout) == 0)
    return how;
  std::fputs("caf-chaos: standard output could not be written\n", stderr);
  return how == 0 ? 1 : how;
}

} // namespace

// caf-chaos: whole lives of a node under faults.
int main(int argc, char** argv) {
  cafnode::base::hold_standard_files();
  CLI::App app{"caf-chaos: run scripts that kill actors, connections and nodes, and check the recovery and every order",
               "caf-chaos"};
  app.set_version_flag("--version", "caf-chaos " CAFNODE_VERSION);
  app.require_subcommand(1);
  command chosen;
  const auto run_script_command = add_script_commands(app);
  report_options reports;
  add_report(app, reports, chosen);
  replay_options replayed;
  add_replay(app, replayed, chosen);
  shim_options between;
  add_shim(app, between, chosen);
  add_simulation_commands(app, chosen);
  app.add_subcommand("tables", "Print the checker's rules and exceptions, as Markdown")->callback([&chosen] {
    chosen = print_tables;
  });
  // Last, or each command would inherit it.
  app.footer("Examples:\n"
             "  caf-chaos run smoke                     Try five faults on a new node with a simulated exchange\n"
             "  caf-chaos run smoke --world simulation  Do the same in virtual time\n"
             "  caf-chaos run my.yaml --addr            Run your own script on the cluster on this machine");
  try {
    read_numbers_as_decimal(app);
    app.parse(argc, argv);
    if (const int ended = run_script_command(); ended >= 0)
      return ended;
    return end(chosen());
  } catch (const CLI::ParseError& problem) {
    if (problem.get_exit_code() == 0 || !app.get_subcommands().empty() || app.remaining().empty())
      return app.exit(problem) == 0 ? 0 : 2;
    std::fprintf(stderr, "caf-chaos: there is no command '%s': `caf-chaos --help` names all\n",
                 app.remaining().front().c_str());
    return 2;
  } catch (const std::exception& problem) {
    if (std::ferror(stdout) != 0)
      return end(1); // fmt throws when there is no place any more
    std::fprintf(stderr, "caf-chaos: %s\n", problem.what());
    return 70;
  }
}
