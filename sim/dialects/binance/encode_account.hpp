#pragma once

#include "sim/dialects/binance/rows.hpp"
#include "sim/dialects/common/holdings.hpp"
#include "sim/engine/ledger.hpp"

namespace cafnode::sim::binance {

/// The answer to a place, an edit or a cancel.
[[nodiscard]] std::string encode_answer(const order_row& row, bool with_averages);

/// An order as queries show it.
[[nodiscard]] std::string encode_order(const order_row& row);
[[nodiscard]] std::string encode_trade(const trade_row& row);
[[nodiscard]] std::string encode_commission(const trade_row& row);
[[nodiscard]] std::string encode_position(const position_row& row, numeric mark, const margin_figures& figures,
                                          bool with_leverage);
[[nodiscard]] std::string encode_funding_fee(const symbol_row& on, const funding_payment& paid);
[[nodiscard]] std::string encode_algo(const algo_row& row);
[[nodiscard]] std::string encode_balance(const coin_row& row, const std::string& account);

/// An asset of /fapi/v3/account.
[[nodiscard]] std::string encode_asset(const coin_row& row);

/// ORDER_TRADE_UPDATE. `execution` is its `x`; without a trade, only `made.order` is set.
[[nodiscard]] std::string encode_order_update(const trade_row& made, std::string_view execution);
[[nodiscard]] std::string encode_trade_lite(const trade_row& made);
[[nodiscard]] std::string encode_algo_update(const algo_row& row);

/// ACCOUNT_UPDATE for the quote coin of `held`. One that tells of `funding` shows no position.
[[nodiscard]] std::string encode_account_update(const position_row& held, numeric mark, numeric balance,
                                                std::optional<numeric> funding, std::int64_t at_ms);

} // namespace cafnode::sim::binance
