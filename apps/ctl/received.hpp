#pragma once

#include "control/api_received.hpp"

#include <fmt/format.h>

#include <concepts>
#include <string>

// The objects that cafctl's headers name. A source gets their views from control/generated/received.hpp.
namespace cafnode::control::api {
struct account_overview;
struct accounts;
struct cluster_config_plan;
struct cluster_config_result;
struct cluster_config_status;
struct config_diff;
struct config_history;
struct config_plan;
struct config_result;
struct config_status;
struct connection;
struct connection_page;
struct egress_status;
struct flatten_result;
struct gateway_status;
struct halt;
struct history_gap;
struct instrument_detail;
struct instrument_page;
struct loss_limit;
struct market_book;
struct market_ticker;
struct master_status;
struct new_key;
struct node_event;
struct node_list;
struct node_status;
struct numbered_fill;
struct order;
struct order_detail;
struct order_outcome;
struct order_page;
struct pool;
struct pool_list;
struct position_list;
struct restriction;
struct strategies;
struct strategy_key;
struct tree_detail;
struct tree_page;
struct tree_restart_result;
} // namespace cafnode::control::api

namespace cafnode::ctl {

namespace api = control::api;
using api::received;
using exact_json::value;

/// A text made printable, a number's digits, "yes" or "no". It is "-" for a value that is missing, null or empty, and
/// "?" for an object or a list.
[[nodiscard]] std::string text_of(api::received_scalar field);

/// False for a value that shows as "-".
[[nodiscard]] bool is_given(api::received_scalar field);

[[nodiscard]] std::string comma_list(received<api::list<api::text>> texts, std::string_view comma = ", ");

} // namespace cafnode::ctl

/// Formats a field as its `text_of`, so that no text of a node is printed raw.
template<std::derived_from<cafnode::control::api::received_scalar> Field>
struct fmt::formatter<Field> : formatter<string_view> {
  auto format(Field field, format_context& context) const {
    return formatter<string_view>::format(cafnode::ctl::text_of(field), context);
  }
};
