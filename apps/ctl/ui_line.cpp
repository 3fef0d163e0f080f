#include "apps/ctl/line.hpp"
#include "apps/ctl/ui_command.hpp"

#include <CLI/CLI.hpp>

#include <memory>

namespace cafnode::ctl {

void add_ui(CLI::App& app, line& said) {
  const auto wanted = std::make_shared<ui_options>();
  CLI::App* ui = add(
      app, "ui", "Open the dashboard in a browser, logged in by a link that works once",
      [wanted](const line& with) { return open_dashboard(with.chosen, *wanted); }, said);
  ui->add_flag("--read-only", wanted->read_only, "Allow no changes from the dashboard");
  ui->add_flag("--print", wanted->print_only, "Only print the link");
  ui->add_option_function<std::string>(
        "--valid-for", [wanted](const std::string& span) { wanted->valid_for = *parse_span(span); },
        "How long the unused link is valid: 2m by default, at most 24h")
      ->check([](const std::string& span) {
        return parse_span(span) ? "" : "not a time of at most 24h, such as 90s or 8h";
      });
  ui->add_option_function<std::string>(
        "--lasts", [wanted](const std::string& span) { wanted->lasts = *parse_span(span); },
        "How long the login lasts: 12h by default, and at most")
      ->check([](const std::string& span) {
        const auto lasts = parse_span(span);
        return lasts && *lasts <= ui_options{}.lasts ? "" : "not a time of at most 12h, such as 90s or 8h";
      });
}

} // namespace cafnode::ctl
