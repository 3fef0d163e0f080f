#pragma once

#include "actors/risk/rule_command.hpp"
#include "actors/venues/order.hpp"
#include "runtime/base/time.hpp"

#include <map>
#include <optional>
#include <string>
#include <vector>

// The accounts as a desk sees them.
namespace cafnode::risk {

/// None: a mark price, a rate, the contract or the cost is not known.
using figure = std::optional<base::numeric>;

/// In one currency.
struct profit_figures {
  figure realised = base::numeric{};
  figure open = base::numeric{};
  figure fees = base::numeric{};    // paid
  figure funding = base::numeric{}; // received
  figure net = base::numeric{};     // realised + open - fees + funding
  figure day = base::numeric{};     // what `net` has gained since 00:00 UTC
};

struct position_view {
  std::string key{}; // empty: the whole pool
  std::string pool{};
  std::string exchange{};
  std::string account{}; // "deribit/main"
  std::string instrument{};
  base::numeric size{};   // short is negative
  std::string unit{};     // of `size`: a coin, or "contracts"; empty: the instrument list is not read
  std::string coin{};     // the base coin
  std::string currency{}; // of `profit`
  figure coins{};         // `size` in the base coin; none for options and combinations
  figure value{};         // of `coins`, in the view's currency
  figure entry_price{};
  figure mark_price{};            // none without a fresh one; `profit` is then by the last known price
  figure liquidation_price{};     // of the account's position
  base::numeric protected_size{}; // under protective stop-losses that rest at the exchange; at most the position
  bool is_certain = true;         // see position_entry
  bool is_cost_known = true;      // see profit_row
  bool is_exact = true;           // likewise
  profit_figures profit{};
  bool is_spot = false;
};

/// A key or a pool.
struct scope_view {
  std::string name{};
  std::vector<position_view> positions{}; // also closed ones
  profit_figures profit{};                // in the view's currency
  std::optional<loss_limit> limit{};
  figure loss{}; // of the day, in the limit's currency; a gain is negative
  bool is_limit_reached = false;
};

/// What an exchange has said of an account.
struct account_report {
  std::vector<venues::position_report> positions{};
  std::vector<venues::balance_report> balances{};
  std::optional<venues::balance_report> total{}; // see venues::balances_listed
  std::int64_t at_ms = 0;                        // 0: it was not read yet
  std::string trouble{};                         // why the latest reading has failed
};

/// What an exchange has said of an account's positions, for the guard.
struct account_reading {
  std::map<std::string, base::numeric, std::less<>> sizes{}; // by instrument; none is zero
  base::time_point asked_at{};
  std::map<std::string, base::numeric, std::less<>> in_other_modes{}; // likewise; no order of ours closes them

  [[nodiscard]] base::numeric size_of(std::string_view instrument) const {
    const auto* size = entry_of(sizes, instrument);
    return size != nullptr ? *size : base::numeric{};
  }
};

/// What one currency of an account has gained since a reading of this day, by the exchange and by the pools' profit.
struct wallet_comparison {
  std::string currency{};
  std::int64_t since_ms = 0;
  base::numeric equity_change{};
  base::numeric counted{};
  bool differs = false; // by more than rounding and the market's move between two requests
};

struct exchange_account {
  std::string name{}; // "deribit/main"
  std::vector<std::string> pools{};
  profit_figures profit{}; // of those pools, or of the key that was asked for, in the view's currency
  account_report report{};
  std::vector<std::pair<std::string, base::numeric>> outside{}; // by instrument: what it holds beyond its pools
  std::vector<wallet_comparison> wallet{};
};

struct coin_exposure {
  std::string coin{};
  figure size = base::numeric{};  // net, over all exchanges
  figure value = base::numeric{}; // in the view's currency
  bool is_certain = true;         // all of its positions are
};

struct account_query {
  std::string key{};                // only this key: `pools` of the view is empty, and all sums are the key's
  std::vector<std::string> pools{}; // empty: all
  std::string currency{};           // empty: the positions' quote currency; of several, the first of USD, USDT and USDC
  std::string instrument{};         // only its positions, and no loss or wallet; empty: all
};

struct account_view {
  std::string currency{};
  std::int64_t day_start_ms = 0;
  profit_figures profit{};
  std::vector<scope_view> keys{};
  std::vector<scope_view> pools{};
  std::vector<exchange_account> accounts{};
  std::vector<coin_exposure> exposure{};
  std::vector<std::string> missing{}; // why figures are none or old: "a mark price of BTCUSDT at bybit"
  bool is_loading = false;            // something was first asked for a moment ago: look again soon
};

} // namespace cafnode::risk
