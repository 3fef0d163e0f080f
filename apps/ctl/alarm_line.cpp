#include "apps/ctl/alarm_commands.hpp"
#include "apps/ctl/line.hpp"

#include <CLI/CLI.hpp>

namespace cafnode::ctl {

void add_alarms(CLI::App& app, line& said) {
  CLI::App* alarms = add_group(app, "alarm", "Alarms: events that need an operator");
  CLI::App* acknowledge = add(
      *alarms, "ack", "Acknowledge the alarms of all nodes, so that `status` and the dashboard stop showing them",
      [](const line& with) { return acknowledge_alarms(with.chosen, with.config.why); }, said);
  acknowledge->add_option("--why", said.config.why, "A note, which is kept in the event alarm_acknowledged")
      ->check(check_text);
}

} // namespace cafnode::ctl
