#include "apps/ctl/line.hpp"

#include <CLI/CLI.hpp>

namespace cafnode::ctl {

void add_instruments(CLI::App& app, line& said) {
  CLI::App* instruments =
      add_group(app, "instrument", "The exchanges' instruments, with their ticks and minimum amounts");
  CLI::App* list = add(
      *instruments, "ls", "List all instruments, or those whose names contain the given parts",
      [](const line& with) { return list_instruments(with.chosen, with.instruments); }, said);
  list->add_option("PATTERN", said.instruments.name, "A part of the name; * stands for any text, as in BTC*-C")
      ->check(check_text);
  CLI::App* show = add(
      *instruments, "show", "Show one instrument",
      [](const line& with) { return show_instrument(with.chosen, with.instruments); }, said);
  show->add_option("INSTRUMENT", said.instruments.name, "For example BTC-PERPETUAL")->required()->check(check_text);
  for (CLI::App* each : {list, show})
    each->add_option("--exchange", said.instruments.exchange, "Only this exchange; by default all")->check(check_text);
}

} // namespace cafnode::ctl
