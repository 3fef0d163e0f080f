#include "apps/ctl/line.hpp"
#include "apps/ctl/program/program_commands.hpp"

#include <CLI/CLI.hpp>

#include <memory>

namespace cafnode::ctl {

void add_programs(CLI::App& app, line& said) {
  auto* programs = add_group(app, "program", "Strategies that the cluster keeps running");
  const auto wanted = std::make_shared<serve_options>();
  auto* serve = add(
      *programs, "serve", "Offer a program at this host's node, and run it as this user until you stop this command",
      [wanted](const line& with) { return serve_program(with.chosen, with.wish, *wanted); }, said);
  add_offline(*serve, said);
  serve->add_option("KEY", wanted->key, "The program's name, which is that of its exclusive key")
      ->required()
      ->check(check_text);
  serve->add_option("COMMAND", wanted->command, "What to run, after `--`")->required();
  serve->add_option("--secret-file", wanted->secret_file, "The file with the key's secret; by default $CAF_SECRET_FILE")
      ->check(check_text);
  serve
      ->add_option("--gateway", wanted->gateway,
                   "The gateway of this host's node; by default $CAF_GATEWAY, or what `cafctl gateway` shows")
      ->check(check_text);
  add_watch(*add(
                *programs, "ls", "List the programs, and what each host does with them",
                [](const line& with) { return list_programs(with.chosen); }, said),
            said);
  add(
      *programs, "logs", "Show how a program has last ended on each host, with its last lines of output",
      [](const line& with) { return show_program_exits(with.chosen, with.key); }, said)
      ->add_option("KEY", said.key, "The program's name")
      ->required()
      ->check(check_text);
}

} // namespace cafnode::ctl
