#include "apps/ctl/line.hpp"
#include "apps/ctl/strategy_commands.hpp"

#include <CLI/CLI.hpp>

#include <memory>

namespace cafnode::ctl {

void add_positions(CLI::App& app, line& said) {
  CLI::App* positions =
      add_group(app, "position", "Positions, as the nodes count them and as the exchange reports them");
  CLI::App* list = add(
      *positions, "ls", "List the positions of all accounts, and how long they have matched the exchange's",
      [](const line& with) { return list_positions(with.chosen); }, said);
  add_watch(*list, said);
  const auto wanted = std::make_shared<position_options>();
  CLI::App* set = add(
      *positions, "set", "Correct the position of a key or a pool, as after a liquidation",
      [wanted](const line& with) { return set_position(with.chosen, *wanted); }, said);
  set->add_option("INSTRUMENT", wanted->instrument, "For example BTC-PERPETUAL")->required()->check(check_text);
  set->add_option("SIZE", wanted->size, "The true position; short is negative")->required()->check(check_text);
  auto* whose = set->add_option_group("whose position", "One or both of");
  whose->add_option("--key", wanted->key, "The position of this strategy key")->check(check_text);
  whose
      ->add_option("--pool", wanted->pool, "With --key, the pool of that position; without it, the pool's own position")
      ->check(check_text);
  whose->require_option(1, 2);
  set->add_option("--reason", wanted->reason, "The reason, which the log keeps")->required()->check(check_text);
  set->add_option("--was", wanted->was, "Change nothing unless the nodes count this position now")->check(check_text);
  set->add_option("--price", wanted->price, "Book the difference at this price")->check(check_text);
  set->add_option("--by", wanted->by, "Who makes the correction; by default your user name")->check(check_text);
}

} // namespace cafnode::ctl
