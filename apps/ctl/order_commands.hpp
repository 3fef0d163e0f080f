#pragma once

#include "apps/ctl/commands.hpp"

#include <cstdint>
#include <string>

namespace cafnode::ctl {

struct new_order {
  std::string connection, side, amount, instrument, price, tif;
  bool post_only = false;
  bool reduce_only = false;
  std::string id, after_loss;                                        // may be empty
  std::string trigger_price{}, trigger{}, trigger_by{}, pair_with{}; // likewise
  bool is_protective = false;
  std::string key{}; // whose position it closes; empty: no key's
};

/// An order by its user's id, a label, or the exchange's id.
struct order_name {
  std::string name;
  std::string connection; // empty: whichever has it
};

/// Which orders; an empty word filters nothing.
struct order_filter {
  std::string connection, state, instrument, side, key;
  bool all = false; // those that are over, too
};

/// Which orders `cancel --all` means; an empty word filters nothing.
struct cancel_filter {
  std::string pool, connection, instrument, side;
  std::string key{};
  bool with_protective = false;
};

struct fill_filter {
  std::uint32_t count = 20; // of the latest
  std::string after;        // behind this number, instead
  bool follow = false;
  bool own = false;
};

// Each does one command: data to standard output, faults to standard error.
[[nodiscard]] exit_code list_orders(const options& chosen, const order_filter& filter);
[[nodiscard]] exit_code show_order(const options& chosen, const order_name& which);
[[nodiscard]] exit_code place_order(const options& chosen, const new_order& order);
/// What is empty of the terms stays as it is.
[[nodiscard]] exit_code edit_order(const options& chosen, const order_name& which, const std::string& amount,
                                   const std::string& price, const std::string& trigger_price);
[[nodiscard]] exit_code cancel_order(const options& chosen, const order_name& which);
/// Waits for as long as fewer orders are left within the timeout.
[[nodiscard]] exit_code cancel_all_orders(const options& chosen, const cancel_filter& filter);
[[nodiscard]] exit_code reconcile_orders(const options& chosen, const std::string& connection);
/// All that the node remembers, a line each: comma-separated values, or JSON with every attempt and fill.
[[nodiscard]] exit_code export_orders(const options& chosen, const order_filter& filter, bool as_csv);
[[nodiscard]] exit_code tail_fills(const options& chosen, const fill_filter& filter);

} // namespace cafnode::ctl
