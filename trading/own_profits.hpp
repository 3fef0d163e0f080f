#pragma once

#include "actors/orders/fill_feed.hpp"
#include "actors/risk/holdings.hpp"

#include <mutex>

namespace cafnode::orders {
class kept_ledger;
class order_records;
} // namespace cafnode::orders

namespace cafnode::trading {

/// The profit books of a node without a cluster, one for each ledger. They follow the journal's numbered fills, off the
/// path of a fill. Each is a note in the same journal, so a restart books the fills behind its note again. Any thread.
class own_profits {
public:
  /// A book is stored when its note is so many fills of the node behind. The journal keeps far more.
  static constexpr std::uint64_t store_every = 1'000;

  explicit own_profits(std::shared_ptr<orders::order_records> records) : records_{std::move(records)} {}

  /// Gives `to` the sizes, the profits and the orders of one moment.
  void read(const orders::kept_ledger& ledger, const risk::rule_book& rules, risk::which_orders which,
            risk::pool_holdings& to);
  void book(const orders::kept_ledger& ledger, const risk::rule_book& rules,
            const std::vector<risk::command::any>& bookings);
  /// The command has changed a position of the rules. The fills so far were made under those `before` it.
  void follow(const risk::rule_book& before, const risk::rule_book& after, const risk::command::any& what,
              const risk::rule_result& result);

private:
  struct kept_book {
    risk::profit_book profits{};
    std::vector<orders::told_fill> waiting{}; // at most what the journal had at the start, or has got since a reading
    std::uint64_t stored_fill = 0;
  };

  kept_book& book_of(const std::string& ledger);
  void take_fills();
  kept_book& catch_up(const orders::kept_ledger& ledger, const risk::rule_book& rules, risk::which_orders which,
                      risk::pool_holdings& to);
  void store(const std::string& ledger, kept_book& kept);

  std::shared_ptr<orders::order_records> records_;
  std::mutex mutex_; // before any ledger's lock
  std::map<std::string, kept_book> books_;
  std::uint64_t last_fill_ = 0;
  risk::rule_book followed_; // a reader may still come with older rules
};

} // namespace cafnode::trading
