#include "apps/ctl/history_commands.hpp"
#include "apps/ctl/line.hpp"

#include <CLI/CLI.hpp>

#include <memory>

namespace cafnode::ctl {

void add_history(CLI::App& app, line& said) {
  CLI::App* group = add_group(app, "history", "Fills, finished orders and each day's profit, from the node's disk");
  const auto request = std::make_shared<history_request>();
  const auto add_list = [&](const std::string& kind, const char* what) {
    CLI::App* list = add(
        *group, kind, what, [request, kind](const line& with) { return list_history(with.chosen, kind, *request); },
        said);
    list->add_option("--from", request->from,
                     "From this day or time on, in UTC: 2027-01-04, 2027-01-04T09:30, yesterday")
        ->check(check_text);
    list->add_option("--to", request->to, "Up to this time, or to the end of this day")->check(check_text);
    list->add_option("--key", request->key, "Only this strategy key")->check(check_text);
    list->add_option("--pool", request->pool, "Only this pool")->check(check_text);
    list->add_option("--instrument", request->instrument, "Only this instrument")->check(check_text);
    list->add_flag("--csv", request->as_csv, "Comma-separated values, for a spreadsheet");
  };
  add_list("fills", "The fills; by default today's");
  add_list("orders", "The finished orders; by default today's");
  add_list("days", "Each day's profit of each key, of each pool and of all");
}

} // namespace cafnode::ctl
