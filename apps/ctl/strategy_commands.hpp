#pragma once

#include "apps/ctl/commands.hpp"

#include <string>
#include <vector>

namespace cafnode::ctl {

/// Whose orders are meant; exactly one is set.
struct rule_scope {
  std::string key;
  std::string pool;
  bool is_all = false;
};

/// As they were typed; empty: not given.
struct limit_options {
  std::string instrument;
  std::string amount;
  std::string value;
  std::string collar;
  std::string position;
  std::string rate;
  std::string loss{};
  std::string loss_currency{};
  std::string flatten_on_loss{};
  std::string option_slippage{};
};

struct key_options {
  std::string name;
  std::vector<std::string> pools;
  bool is_read_only = false;
  bool label_is_id = false;
  std::string lease;
  std::string restore_within;
  std::string secret_file;
  limit_options limits;
  bool may_set_leverage = false;
  std::string max_leverage;
  std::string flatten_on_lease_end{};
  bool is_exclusive = false;
  std::string successor_within{};
};

struct halt_options {
  rule_scope scope;
  bool is_reduce_only = false;
  bool keeps_orders = false;
  std::string reason;
};

/// As they were typed; empty: not given.
struct position_options {
  std::string key;
  std::string pool;
  std::string instrument;
  std::string size;
  std::string was;
  std::string price;
  std::string reason;
  std::string by;
};

struct flatten_options {
  rule_scope scope;
  std::string slippage = "1";
  std::string option_slippage{};
  std::string reason;
  bool closes_account = false;
};

/// As they were typed; empty: not given.
struct account_options {
  std::string key;
  std::string pool;
  std::string currency;
  std::string instrument;
  std::string leverage;
};

struct market_options {
  std::string instrument;
  std::string exchange;
  std::uint32_t depth = 10;
};

/// "off", "0", or a time as parse_span reads it; none: it is neither.
[[nodiscard]] std::optional<std::chrono::milliseconds> parse_span_or_off(const std::string& text);

[[nodiscard]] exit_code create_key(const options& chosen, const key_options& wanted);
[[nodiscard]] exit_code list_keys(const options& chosen);
[[nodiscard]] exit_code show_key(const options& chosen, const std::string& name);
[[nodiscard]] exit_code revoke_key(const options& chosen, const std::string& name);
[[nodiscard]] exit_code clear_saved_value(const options& chosen, const std::string& name);
[[nodiscard]] exit_code change_limits(const options& chosen, const rule_scope& scope, const limit_options& limits,
                                      bool clears);
[[nodiscard]] exit_code list_limits(const options& chosen);
[[nodiscard]] exit_code halt_trading(const options& chosen, const halt_options& wanted);
[[nodiscard]] exit_code resume_trading(const options& chosen, const rule_scope& scope);
[[nodiscard]] exit_code set_position(const options& chosen, const position_options& wanted);
/// Fails unless all is closed.
[[nodiscard]] exit_code flatten_positions(const options& chosen, const flatten_options& wanted);
[[nodiscard]] exit_code show_accounts(const options& chosen, const account_options& wanted);
[[nodiscard]] exit_code set_leverage(const options& chosen, const account_options& wanted);
[[nodiscard]] exit_code show_ticker(const options& chosen, const market_options& wanted);
[[nodiscard]] exit_code show_book(const options& chosen, const market_options& wanted);
[[nodiscard]] exit_code show_gateway(const options& chosen);

} // namespace cafnode::ctl
