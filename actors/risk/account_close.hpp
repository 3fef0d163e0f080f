#pragma once

#include "actors/risk/closing_rules.hpp"

namespace cafnode::risk {

/// Closes what accounts hold by the exchange's word alone: it reads the position, sends a reduce-only order, and reads
/// again. That needs no majority, no sweep and no end of a doubt. Pure.
class account_close {
public:
  /// With a log, the pools' own orders go first for so long, since their fills count for the right key.
  static constexpr std::chrono::seconds logged_orders_first_for{2};
  static constexpr std::chrono::milliseconds pause_min{200}; // it doubles while nothing trades
  static constexpr std::chrono::seconds pause_max{2};

  struct step {
    std::vector<closing_order> orders{};
    std::set<std::string> readings{}; // the accounts whose positions the exchange is to be asked for now
  };

  /// `scope` is a pool, or all. Without `closes_outside`, a position that our fills do not explain is left alone.
  account_close(std::string scope, base::numeric slippage, bool closes_outside, base::time_point now)
      : scope_{std::move(scope)}, slippage_{slippage}, closes_outside_{closes_outside}, began_{now} {}

  /// `accounts` are those on which this node can trade.
  [[nodiscard]] step next(const holdings& held, const std::set<std::string>& accounts, const mark_source& marks,
                          base::time_point now);

private:
  struct position {
    base::numeric mark{}; // the first
    base::numeric size{};
    int fruitless = 0;    // tries in a row
    bool is_done = false; // what is opened later is not this flatten's
  };

  struct account {
    base::time_point reads_from{}; // an earlier reading may lack the latest orders
    base::time_point reading_due{};
    base::duration pause = pause_min;
    std::map<std::string, position> positions{}; // by instrument
  };

  [[nodiscard]] bool may_close(const holdings& held, const pool_holdings& pool, const venues::instrument_rules& listed,
                               base::numeric size, const std::set<std::string>& accounts, base::time_point now) const;

  std::string scope_;
  base::numeric slippage_;
  bool closes_outside_;
  base::time_point began_;
  std::map<std::string, account> accounts_;
};

} // namespace cafnode::risk
