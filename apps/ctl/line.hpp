#pragma once

#include "apps/ctl/commands.hpp"
#include "apps/ctl/config_commands.hpp"
#include "apps/ctl/find.hpp"
#include "apps/ctl/master_commands.hpp"
#include "apps/ctl/order_commands.hpp"
#include "apps/ctl/tls_commands.hpp"

#include <functional>
#include <string>

namespace CLI {

class App;

} // namespace CLI

namespace cafnode::ctl {

/// What the command line says, as it is read.
struct line {
  options chosen;
  std::string timeout = "5s", step_timeout = "1m", output = "table", watch;
  bool no_color = false, market = false;
  std::string path, name, amount, price, shell, fault, run, to, with;
  bool ask = false, renew = false, sure = false, fitness = false;
  bool needs_node = true;
  tree_part tree;
  event_filter filter;
  order_filter orders;
  instrument_filter instruments;
  new_order order;
  order_name which;
  fill_filter fills;
  bool as_csv = false;
  apply_options config;
  tls_wish tls;
  value_wish of_log;
  std::string other_version;
  std::string key;
  node_wish wish;
  std::function<exit_code(const line&)> command;
};

// Each gives what is wrong with a word; empty: nothing.
[[nodiscard]] std::string check_text(const std::string& text);
[[nodiscard]] std::string check_sequence(const std::string& text);
[[nodiscard]] std::string check_span(const std::string& text);

/// -w, for the commands that show something.
void add_watch(CLI::App& command, line& said);

/// A command below `under`, which `run` does.
CLI::App* add(CLI::App& under, const std::string& name, const std::string& what,
              std::function<exit_code(const line&)> run, line& said);

/// For a command that asks no node.
void add_offline(CLI::App& command, line& said);

CLI::App* add_group(CLI::App& app, const std::string& name, const std::string& what);

/// The commands about faults that were asked for.
void add_chaos(CLI::App& app, line& said);

/// The commands about orders.
void add_orders(CLI::App& app, line& said);
void add_fills(CLI::App& app, line& said);
void add_history(CLI::App& app, line& said);
void add_positions(CLI::App& app, line& said);

/// The commands about strategies, risk and market data.
void add_strategies(CLI::App& app, line& said);

/// `program serve`, `ls` and `logs`.
void add_programs(CLI::App& app, line& said);

/// `backup save`, `inspect` and `restore`.
void add_backup(CLI::App& app, line& said);

/// The commands about proxies.
void add_egress(CLI::App& app, line& said);

/// `cluster init` and `doctor`.
void add_setup(CLI::App& app, line& said);

/// `exchange check`.
void add_exchange(CLI::App& app, line& said);

/// The commands about the cluster.
void add_nodes(CLI::App& app, line& said);
void add_pools(CLI::App& app, line& said);
void add_topology(CLI::App& app, line& said);
void add_master(CLI::App& app, line& said);
void add_failovers(CLI::App& app, line& said);
void add_log(CLI::App& app, line& said);

/// `alarm ack`.
void add_alarms(CLI::App& app, line& said);

void add_ui(CLI::App& app, line& said);

/// The commands about what can be traded.
void add_instruments(CLI::App& app, line& said);

/// The commands about the configuration.
void add_config(CLI::App& app, line& said);

/// The commands about the certificates of a cluster's nodes.
void add_tls(CLI::App& app, line& said);

} // namespace cafnode::ctl
