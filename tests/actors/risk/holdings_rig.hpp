#pragma once

#include "actors/orders/instrument_table.hpp"
#include "actors/risk/forced_shares.hpp"
#include "actors/risk/valuation.hpp"
#include "tests/actors/risk/risk_samples.hpp"

namespace cafnode::risk {

/// The pool "p" at an exchange that lists bitcoin in four ways. Its time is noon.
struct holdings_rig {
  holdings_rig() {
    std::vector<venues::instrument_rules> all;
    for (const std::string name : {"LINEAR", "INVERSE", "SWAP", "SPOT"}) {
      auto& one = all.emplace_back();
      one.name = name;
      one.kind = name == "SPOT" ? "spot" : "future";
      one.tick = dec("0.5");
      one.amount_min = one.amount_step = dec("1");
      one.is_inverse = name == "INVERSE";
      one.unit_size = dec(name == "SWAP" ? "0.01" : "0");
      one.base_currency = "BTC";
      one.quote_currency = one.is_inverse ? "USD" : "USDT";
      one.settlement_currency = one.is_inverse ? "BTC" : "";
      pool().listed[name] = one;
    }
    held.tables["x"] = std::make_shared<orders::instrument_table>(all, true, base::time_point{});
  }

  pool_holdings& pool() { return held.pools.front(); }

  /// A negative amount sells.
  void trade(const std::string& instrument, std::string_view amount, std::string_view price,
             const std::string& key = "a", std::string_view fee = "0", const std::string& currency = "USDT") {
    const auto side = dec(amount) > base::numeric{} ? venues::side::buy : venues::side::sell;
    const orders::fill fill{{},       {},       1,      dec(price), dec(amount).magnitude(),
                            dec(fee), currency, now_ms, false,      instrument == "SPOT" && currency == "BTC"};
    for (const auto& each : std::set<std::string>{"", key})
      book_fill(pool().profits, {instrument, each}, pool().sizes[{instrument, each}] += fill.position_change(side),
                side, fill);
  }

  /// The exchange trades so much of LINEAR, for a fee of 4.
  void liquidate(std::string_view change, std::string_view price, std::int64_t ago_ms = 0) {
    command::position_moved what{"x/main", "LINEAR", position_cause::liquidation, std::string{price}, dec(change)};
    what.at_ms = now_ms - ago_ms;
    what.price = dec(price);
    what.fee = dec("4");
    for (const auto& [holder, size] : pool().sizes)
      what.holders.push_back({holder.second.empty() ? "pool:p" : key_scope(holder.second), "p"});
    auto rules = *held.rules;
    accept(rules, what);
    held.rules = std::make_shared<rule_book>(rules);
    book_position({{"p", &pool().profits, pool().sizes}}, what);
  }

  void set(const std::string& key, std::string_view size) {
    pool().sizes[{"LINEAR", key}] = dec(size);
    book_position({{"p", &pool().profits, pool().sizes}},
                  command::set_position{.scope = key.empty() ? "pool:p" : key_scope(key),
                                        .pool = "p",
                                        .instrument = "LINEAR",
                                        .size = dec(size),
                                        .at_ms = now_ms});
  }

  [[nodiscard]] mark_source marks() const {
    return [this](const std::string&, const std::string& instrument) {
      return prices.contains(instrument) ? figure{dec(prices.at(instrument))} : std::nullopt;
    };
  }

  [[nodiscard]] heard_marks heard() const {
    return {marks(), [this](const std::string&, const std::string& instrument) {
              return old_prices.contains(instrument) ? std::optional{old_prices.at(instrument)} : std::nullopt;
            }};
  }

  /// As the account service gives them.
  [[nodiscard]] holdings as_read() const {
    auto copy = held;
    risk::apply_forced_shares(copy);
    return copy;
  }

  /// Of the key "a".
  [[nodiscard]] day_loss loss(const std::string& currency) const {
    return losses_of(as_read(), {{"key:a", currency}}, rate_table{held.tables}, heard(), now_ms).at("key:a");
  }

  [[nodiscard]] account_view view(const account_query& query = {}) const {
    return value_holdings(as_read(), query, rate_table{held.tables}, heard(), now_ms);
  }

  [[nodiscard]] position_view position() const { return view().pools.at(0).positions.at(0); }

  holdings held{std::make_shared<rule_book>(), {{"p", "x", "x/main"}}};
  std::map<std::string, std::string> prices;
  std::map<std::string, dated_price> old_prices;
  std::int64_t now_ms = 20'000 * day_ms + day_ms / 2;
};

} // namespace cafnode::risk
