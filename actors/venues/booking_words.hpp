#pragma once

#include <array>
#include <cstdint>
#include <string_view>

/// Each kind of booking that names an instrument, in its exchange's word. Any other word makes a profit unknown.
namespace cafnode::venues {

enum class booking_kind : std::uint8_t {
  funding,   // a payment between longs and shorts
  fee,       // what a position costs beside the commission of its trades
  elsewhere, // the trades, the account's stream or the list of funding payments have it
  no_profit, // a rebate or a transfer, which is no profit of a position
};

struct booking_word {
  std::string_view word;
  booking_kind kind;
};

/// Of `incomeType`. A share's dividend is booked like funding.
inline constexpr auto binance_bookings = std::to_array<booking_word>({
    {"FUNDING_FEE", booking_kind::funding},
    {"SPECIAL_FUNDING_FEE", booking_kind::funding},
    {"INSURANCE_CLEAR", booking_kind::fee},
    {"POSITION_LIMIT_INCREASE_FEE", booking_kind::fee},
    {"REALIZED_PNL", booking_kind::elsewhere},
    {"COMMISSION", booking_kind::elsewhere},
    {"DELIVERED_SETTELMENT", booking_kind::elsewhere},
    {"COMMISSION_REBATE", booking_kind::no_profit},
    {"API_REBATE", booking_kind::no_profit},
    {"FEE_RETURN", booking_kind::no_profit},
    {"REFERRAL_KICKBACK", booking_kind::no_profit},
    {"WELCOME_BONUS", booking_kind::no_profit},
    {"CONTEST_REWARD", booking_kind::no_profit},
    {"BFUSD_REWARD", booking_kind::no_profit},
    {"TRANSFER", booking_kind::no_profit},
    {"INTERNAL_TRANSFER", booking_kind::no_profit},
    {"CROSS_COLLATERAL_TRANSFER", booking_kind::no_profit},
    {"STRATEGY_UMFUTURES_TRANSFER", booking_kind::no_profit},
    {"AUTO_EXCHANGE", booking_kind::no_profit},
    {"COIN_SWAP_DEPOSIT", booking_kind::no_profit},
    {"COIN_SWAP_WITHDRAW", booking_kind::no_profit},
    {"OPTIONS_PREMIUM_FEE", booking_kind::no_profit},
    {"OPTIONS_SETTLE_PROFIT", booking_kind::no_profit},
});

/// Of the transaction log's `type`. The executions have the splits, and make the position unknown.
inline constexpr auto bybit_bookings = std::to_array<booking_word>({
    {"TRADE", booking_kind::elsewhere},
    {"SETTLEMENT", booking_kind::elsewhere},
    {"DELIVERY", booking_kind::elsewhere},
    {"LIQUIDATION", booking_kind::elsewhere},
    {"ADL", booking_kind::elsewhere},
    {"FORWARD_SPLIT_SETTLE", booking_kind::elsewhere},
    {"FORWARD_SPLIT_OPEN", booking_kind::elsewhere},
    {"REVERSE_SPLIT_SETTLE", booking_kind::elsewhere},
    {"REVERSE_SPLIT_OPEN", booking_kind::elsewhere},
    {"FEE_REFUND", booking_kind::no_profit},
    {"BONUS", booking_kind::no_profit},
    {"BONUS_RECOLLECT", booking_kind::no_profit},
});

/// Of a bill's `type`.
inline constexpr auto okx_bookings = std::to_array<booking_word>({
    {"2", booking_kind::elsewhere},  // trade
    {"3", booking_kind::elsewhere},  // delivery
    {"5", booking_kind::elsewhere},  // liquidation
    {"6", booking_kind::no_profit},  // margin transfer
    {"8", booking_kind::elsewhere},  // funding
    {"9", booking_kind::elsewhere},  // auto-deleveraging
    {"10", booking_kind::fee},       // clawback
    {"13", booking_kind::elsewhere}, // delta hedge
    {"14", booking_kind::elsewhere}, // block trade
    {"24", booking_kind::elsewhere}, // spread trade
    {"34", booking_kind::no_profit}, // daily settlement, which turns open profit into cash
});

/// Of the transaction log's `type`. The channel user.liquidation has the transfers and their commissions.
inline constexpr auto deribit_bookings = std::to_array<booking_word>({
    {"trade", booking_kind::elsewhere},
    {"settlement", booking_kind::elsewhere},
    {"delivery", booking_kind::elsewhere},
    {"expiry", booking_kind::elsewhere},
    {"options_settlement_summary", booking_kind::elsewhere},
    {"LSP transfer", booking_kind::elsewhere},
    {"ADL transfer", booking_kind::elsewhere},
    {"LSP commission", booking_kind::elsewhere},
    {"ADL commission", booking_kind::elsewhere},
});

} // namespace cafnode::venues
