#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

namespace cafnode::venues {

struct deribit_settings {
  std::string scope = {}; // what a login asks to be allowed; empty: all that its key may
};

enum class bybit_category : std::uint8_t { linear = 0, inverse = 1, spot = 2 };

struct bybit_settings {
  bybit_category category = bybit_category::linear;
  std::vector<std::string> settle_coins = {"USDT", "USDC"}; // linear orders and positions are listed for each
};

enum class okx_market : std::uint8_t { swap = 0, futures = 1, spot = 2 };
enum class okx_trade_mode : std::uint8_t { cross = 0, isolated = 1, cash = 2 };

struct okx_settings {
  okx_market market = okx_market::swap;
  okx_trade_mode trade_mode = okx_trade_mode::cross; // `tdMode` of each order
  bool demo = false;                                 // REST requests say that they are for demo trading
  std::string quote_currency = {};                   // that orders on USD books spend; empty: USD
};

struct binance_settings {
  std::chrono::milliseconds renew_after = std::chrono::hours{23}; // a connection is replaced at this age, at the latest
  std::chrono::milliseconds listen_key_every = std::chrono::minutes{20}; // between renewals of the listen key
};

/// What the exchange does when an order would trade with another one of its account.
enum class self_trade_rule : std::uint8_t { usual, cancel_maker, cancel_taker, cancel_both, allow };

/// What configurations say of one venue alone, each in a section of its own. A machine looks at its own.
struct venue_settings {
  deribit_settings deribit = {};
  bybit_settings bybit = {};
  okx_settings okx = {};
  binance_settings binance = {};
  self_trade_rule self_trade = self_trade_rule::usual;
  bool orders_by_rest = false; // at Bybit and OKX
};

} // namespace cafnode::venues
