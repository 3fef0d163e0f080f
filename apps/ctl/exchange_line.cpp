#include "apps/ctl/check/command.hpp"
#include "apps/ctl/line.hpp"

#include <CLI/CLI.hpp>

namespace cafnode::ctl {

void add_exchange(CLI::App& app, line& said) {
  const auto request = std::make_shared<exchange_check_request>();
  CLI::App* group = add_group(app, "exchange", "Test an exchange directly; no node is needed");
  CLI::App* check = add(
      *group, "check", "Test the node's assumptions at a testnet, with orders far from the market",
      [request](const line& with) { return check_exchange(with.chosen, *request); }, said);
  check->add_option("FILE", request->file, "A node's or a cluster's configuration")->required()->check(check_text);
  check->add_option("EXCHANGE", request->exchange, "The exchange's name; needed if the file has several")
      ->check(check_text);
  check
      ->add_option("--connection", request->connection,
                   "Use this connection's key and proxies; by default the first with a login")
      ->check(check_text);
  check->add_option("--instrument", request->instrument, "The instrument of the orders; by default one in BTC")
      ->check(check_text);
  check
      ->add_option("--record", request->record,
                   "Append the frames to this file, without secrets; see `caf-chaos replay`")
      ->type_name("FILE");
  check->add_flag("--trade", request->trades,
                  "Also open and close the least position, and compare its figures with the exchange's; testnets only");
  check->add_flag("--live", request->is_live, "Allow an exchange that is not a testnet; its orders are real");
  check->add_flag_callback(
      "--json", [&said] { said.output = "json"; }, "The same as -o json");
  add_offline(*check, said);
}

} // namespace cafnode::ctl
