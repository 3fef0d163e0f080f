#include "apps/ctl/history_commands.hpp"
#include "apps/ctl/line.hpp"

#include <CLI/CLI.hpp>

#include <memory>

namespace cafnode::ctl {

void add_history(CLI::App& app, line& said) {
  CLI::App* group = add_group(app, "history", "Fills, finished orders, changes of positions and each day's profit");
  const auto request = std::make_shared<history_request>();
  const auto add_list = [&](const std::string& kind, const char* what) {
    CLI::App* list = add(
        *group, kind, what, [request, kind](const line& with) { return list_history(with.chosen, kind, *request); },
        said);
    list->add_option(
            "--from", request->from,
            "From this day or time on, in UTC unless it has an offset: yesterday, 2027-01-04, 2027-01-04T09:30+09:00")
        ->check(check_text);
    list->add_option("--to", request->to, "Up to this time, or to the end of this day")->check(check_text);
    list->add_option("--key", request->key, "Only this strategy key")->check(check_text);
    list->add_option("--pool", request->pool, "Only this pool")->check(check_text);
    list->add_option("--instrument", request->instrument, "Only this instrument")->check(check_text);
    list->add_flag("--csv", request->as_csv, "Print CSV, for a spreadsheet");
  };
  add_list("fills", "List fills; by default today's");
  add_list("orders", "List finished orders; by default today's");
  add_list("changes", "List every change of a position; by default today's");
  add_list("days", "List each day's profit by key, by pool and in total");
}

} // namespace cafnode::ctl
