#include "apps/ctl/line.hpp"
#include "apps/ctl/strategy_commands.hpp"
#include "runtime/base/spelling.hpp"

#include <CLI/CLI.hpp>

#include <memory>

namespace cafnode::ctl {

namespace {

std::string check_span_or_off(const std::string& text) {
  return parse_span_or_off(text) ? "" : "not a time such as 500ms, 5s or 2m, and not `off`";
}

/// A bare number is seconds elsewhere, and here is often meant as milliseconds.
std::string check_lease(const std::string& text) {
  if (text.find_first_not_of("0123456789.") == std::string::npos)
    return "write its unit, as in 5s or 500ms; `off` lets the key's orders outlive its strategy";
  return parse_span(text) || base::equal_ignoring_case(text, "off") ? ""
                                                                    : "not a time such as 500ms or 5s, and not `off`";
}

std::string check_rate(const std::string& text) {
  return base::equal_ignoring_case(text, "off") || check_sequence(text).empty() ? ""
                                                                                : "not a whole number, and not `off`";
}

void add_limit_options(CLI::App& command, limit_options& limits) {
  command
      .add_option("--instrument", limits.instrument,
                  "The limits' instrument; by default each instrument without limits of its own")
      ->check(check_text);
  command
      .add_option("--max-amount", limits.amount,
                  "The largest order, as in 100USD or 0.5BTC; `off` removes this or any other limit")
      ->check(check_text);
  command
      .add_option("--max-value", limits.value, "The largest value of an order, in its quote currency, as in 1000USD")
      ->check(check_text);
  command.add_option("--collar", limits.collar, "How far an order's price may be from the mark price, in percent")
      ->check(check_text);
  command
      .add_option("--max-position", limits.position,
                  "The largest long or short position in an account, counting open orders, as in 100USD or 0.5BTC")
      ->check(check_text);
  command.add_option("--max-rate", limits.rate, "The most orders and edits per second, over all instruments")
      ->check(check_rate);
  auto* loss =
      command
          .add_option("--max-loss", limits.loss,
                      "The largest loss in a UTC day, over all instruments; beyond it only reduce-only orders pass")
          ->check(check_text);
  command.add_option("--loss-currency", limits.loss_currency, "The currency of --max-loss, such as USDT")
      ->check(check_text)
      ->needs(loss);
  command
      .add_option("--flatten-on-loss", limits.flatten_on_loss,
                  "Beyond --max-loss, flatten within this percentage of the mark price")
      ->check(check_text)
      ->needs(loss);
  command
      .add_option("--option-slippage", limits.option_slippage,
                  "How far from the mark price its flattens may trade options, in percent; 10 if off")
      ->check(check_text);
}

void add_scope_options(CLI::App& command, rule_scope& scope, bool allows_all) {
  auto* whose = command.add_option_group("whose orders", "Exactly one of");
  whose->add_option("--key", scope.key, "The orders of this strategy key")->check(check_text);
  whose->add_option("--pool", scope.pool, "All orders of this pool, or of this connection outside a pool")
      ->check(check_text);
  if (allows_all)
    whose->add_flag("--all", scope.is_all, "All orders on all nodes");
  whose->require_option(1);
}

void add_holder_options(CLI::App& create, key_options& wanted) {
  auto* exclusive = create.add_flag("--exclusive", wanted.is_exclusive,
                                    "One process holds the key at a time, and other copies wait to take it over");
  auto* flatten =
      create
          .add_option(
              "--flatten-on-lease-end", wanted.flatten_on_lease_end,
              "When the key's last strategy leaves, dies or hangs, flatten within this percentage of the mark price")
          ->check(check_text);
  create
      .add_option("--successor-within", wanted.successor_within,
                  "Before that flatten, wait so long for another copy to take an exclusive key; by default 10s")
      ->check(check_span)
      ->needs(exclusive)
      ->needs(flatten);
}

void add_key_creation(CLI::App& keys, line& said) {
  const auto wanted = std::make_shared<key_options>();
  auto* create = add(
      keys, "create", "Make a key, and show its secret once",
      [wanted](const line& with) { return create_key(with.chosen, *wanted); }, said);
  create->add_option("KEY", wanted->name, "The key's name: letters, digits and '-'")->required()->check(check_text);
  create
      ->add_option("--pool", wanted->pools,
                   "The pools, or a single node's connections, in which it may trade; by default all that there "
                   "are now. Orders go to the first unless they name another")
      ->delimiter(',')
      ->allow_extra_args(false);
  create->add_flag("--read-only", wanted->is_read_only, "The key may not trade, and sees all orders of its pools");
  create
      ->add_option("--lease", wanted->lease,
                   "The longest that a strategy may be silent before its orders are cancelled: 30s by default, "
                   "or `off`. The client libraries ask for 5s")
      ->check(check_lease);
  create
      ->add_option("--restore-within", wanted->restore_within,
                   "Place a lost order again only within this time; by default 30s")
      ->check(check_span_or_off);
  create->add_flag("--label-is-id", wanted->label_is_id,
                   "In the Deribit-compatible API, treat a repeated label as a retry of the same order");
  create
      ->add_option("--secret-file", wanted->secret_file,
                   "Write the secret to this new private file, and do not show it")
      ->check(check_text);
  create->add_flag("--may-set-leverage", wanted->may_set_leverage,
                   "The key may set the leverage of its pools' accounts");
  create->add_option("--max-leverage", wanted->max_leverage, "As --may-set-leverage, but only up to this value")
      ->check(check_text);
  add_holder_options(*create, *wanted);
  add_limit_options(*create, wanted->limits);
}

void add_keys(CLI::App& app, line& said) {
  auto* keys = add_group(app, "key", "The keys with which strategies log in at any node");
  add_key_creation(*keys, said);
  add_watch(*add(
                *keys, "ls", "List all keys, and the nodes at which their strategies are logged in",
                [](const line& with) { return list_keys(with.chosen); }, said),
            said);
  add(
      *keys, "show", "Show a key's pools, its limits with their units, and how much of them it uses",
      [](const line& with) { return show_key(with.chosen, with.key); }, said)
      ->add_option("KEY", said.key, "The key's name")
      ->required()
      ->check(check_text);
  auto* revoke = add(
      *keys, "revoke", "Revoke a key: close its sockets, and cancel its orders",
      [](const line& with) { return revoke_key(with.chosen, with.key); }, said);
  revoke->add_option("KEY", said.key, "The key's name")->required()->check(check_text);
  auto* clear = add(
      *keys, "clear-saved", "Delete the value that a key's strategy has saved",
      [](const line& with) { return clear_saved_value(with.chosen, with.key); }, said);
  clear->add_option("KEY", said.key, "The key's name")->required()->check(check_text);
}

void add_limits(CLI::App& app, line& said) {
  const auto wanted = std::make_shared<std::pair<rule_scope, limit_options>>();
  auto* limits = add_group(app, "limit", "Risk limits of keys and pools");
  add_watch(*add(
                *limits, "ls", "List all limits, and how much of each is used",
                [](const line& with) { return list_limits(with.chosen); }, said),
            said);
  auto* set = add(
      *limits, "set", "Change the given limits, and keep the others; `off` removes a limit",
      [wanted](const line& with) { return change_limits(with.chosen, wanted->first, wanted->second, false); }, said);
  add_scope_options(*set, wanted->first, false);
  add_limit_options(*set, wanted->second);
  auto* clear = add(
      *limits, "clear", "Remove all limits of a key or a pool",
      [wanted](const line& with) { return change_limits(with.chosen, wanted->first, wanted->second, true); }, said);
  add_scope_options(*clear, wanted->first, false);
  clear->add_option("--instrument", wanted->second.instrument, "Only the limits of this instrument")->check(check_text);
}

void add_halts(CLI::App& app, line& said) {
  const auto wanted = std::make_shared<halt_options>();
  auto* halt = add(
      app, "halt", "Cancel resting orders except protective stops, and refuse new orders and edits until `resume`",
      [wanted](const line& with) { return halt_trading(with.chosen, *wanted); }, said);
  add_scope_options(*halt, wanted->scope, true);
  halt->add_flag("--reduce-only", wanted->is_reduce_only, "Still allow reduce-only orders");
  halt->add_flag("--keep-orders", wanted->keeps_orders, "Do not cancel resting orders");
  halt->add_option("--reason", wanted->reason, "The reason, which is shown with each refused order")->check(check_text);
  auto* resume = add(
      app, "resume", "Lift a halt", [wanted](const line& with) { return resume_trading(with.chosen, wanted->scope); },
      said);
  add_scope_options(*resume, wanted->scope, true);
}

void add_flatten(CLI::App& app, line& said) {
  const auto wanted = std::make_shared<flatten_options>();
  auto* flatten = add(
      app, "flatten", "Halt, cancel orders, close positions, and report what is left open",
      [wanted](const line& with) { return flatten_positions(with.chosen, *wanted); }, said);
  add_scope_options(*flatten, wanted->scope, true);
  flatten->add_option("--slippage", wanted->slippage, "How far from the mark price it may trade, in percent")
      ->check(check_text)
      ->capture_default_str();
  flatten
      ->add_option("--option-slippage", wanted->option_slippage,
                   "The same for options; by default the scope's limit, else 10 or --slippage")
      ->check(check_text);
  flatten->add_flag("--account", wanted->closes_account,
                    "Also close the accounts' positions that these nodes did not open");
  flatten->add_option("--reason", wanted->reason, "The reason, which is shown with each refused order")
      ->check(check_text);
}

void add_accounts(CLI::App& app, line& said) {
  const auto wanted = std::make_shared<account_options>();
  auto* accounts = add_group(app, "account", "Profit and loss, margin and leverage");
  auto* show = add(
      *accounts, "show", "Show positions, their stops, profit and margin, by key, pool and account",
      [wanted](const line& with) { return show_accounts(with.chosen, *wanted); }, said);
  show->add_option("--key", wanted->key, "Only this strategy key")->check(check_text);
  show->add_option("--pool", wanted->pool, "Only this pool")->check(check_text);
  show->add_option("--currency", wanted->currency, "The currency of the sums; by default the positions' quote currency")
      ->check(check_text);
  add_watch(*show, said);
  auto* leverage = add(
      *accounts, "leverage", "Set the leverage of an instrument",
      [wanted](const line& with) { return set_leverage(with.chosen, *wanted); }, said);
  leverage->add_option("INSTRUMENT", wanted->instrument, "For example BTCUSDT")->required()->check(check_text);
  leverage->add_option("LEVERAGE", wanted->leverage, "For example 5")->required()->check(check_text);
  leverage->add_option("--pool", wanted->pool, "A pool of the account, or a single node's connection")
      ->required()
      ->check(check_text);
}

void add_market(CLI::App& app, line& said) {
  const auto wanted = std::make_shared<market_options>();
  auto* market = add_group(app, "market", "Market data, as strategies get it from this node");
  auto* ticker = add(
      *market, "ticker", "Show the best bid and ask, and the last, mark and index prices",
      [wanted](const line& with) { return show_ticker(with.chosen, *wanted); }, said);
  auto* book = add(
      *market, "book", "Show the best levels of the order book",
      [wanted](const line& with) { return show_book(with.chosen, *wanted); }, said);
  book->add_option("--depth", wanted->depth, "Levels on each side")->check(CLI::Range(1, 1'000))->capture_default_str();
  for (auto* each : {ticker, book}) {
    each->add_option("INSTRUMENT", wanted->instrument, "For example BTC-PERPETUAL")->required()->check(check_text);
    each->add_option("--exchange", wanted->exchange, "The exchange; needed if the node has several")->check(check_text);
    add_watch(*each, said);
  }
  add_watch(*add(
                app, "gateway", "Show the addresses for strategies, and the state of market data",
                [](const line& with) { return show_gateway(with.chosen); }, said),
            said);
}

} // namespace

void add_strategies(CLI::App& app, line& said) {
  add_keys(app, said);
  add_limits(app, said);
  add_halts(app, said);
  add_flatten(app, said);
  add_accounts(app, said);
  add_market(app, said);
}

} // namespace cafnode::ctl
