#pragma once

#include "apps/ctl/views.hpp"

#include <string>

namespace cafnode::ctl {

// Keys, limits, halts and market data as text for a person. Pure.

[[nodiscard]] std::string new_key_text(received<api::new_key> made);
[[nodiscard]] std::string keys_text(received<api::strategies> strategies, const look& how);
[[nodiscard]] std::string key_text(received<api::strategy_key> key, const look& how);
[[nodiscard]] std::string limits_text(received<api::strategies> strategies, const look& how);
/// One line for each halt and restriction.
[[nodiscard]] std::string halt_lines(received<api::list<api::halt>> halts,
                                     received<api::list<api::restriction>> restrictions, const look& how);

[[nodiscard]] std::string ticker_text(received<api::market_ticker> ticker, const look& how);
[[nodiscard]] std::string book_text(received<api::market_book> book, const look& how);
[[nodiscard]] std::string gateway_text(received<api::gateway_status> gateway, const look& how);

} // namespace cafnode::ctl
