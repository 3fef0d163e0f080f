#pragma once

#include "actors/risk/account_board.hpp"
#include "actors/risk/funding_shares.hpp"
#include "actors/risk/risk_board.hpp"
#include "actors/risk/valuation.hpp"
#include "actors/risk/wallet_check.hpp"
#include "trading/strategy_service.hpp"

namespace cafnode::session {
class depot;
} // namespace cafnode::session

namespace cafnode::trading {

struct account_inputs {
  std::string node;
  const base::clock_source* clock = nullptr;
  std::shared_ptr<risk::risk_board> risk;
  std::shared_ptr<const session::board> board;
  std::weak_ptr<const session::depot> sessions;
  std::shared_ptr<strategy_service> strategies;
  std::shared_ptr<const pool::pool_board> pools;        // null: the node is in no cluster
  std::shared_ptr<const orders::order_records> records; // of its own connections; may be null
};

/// Reads what the pools hold, from the cluster's log or from a single node's ledgers, and values it. The trading
/// thread only copies the holdings: the work is the caller's. Any thread.
class account_service {
public:
  /// Funding is read so often while somebody looks or there is a loss limit, and otherwise.
  static constexpr std::chrono::minutes funding_every{1};
  static constexpr std::chrono::minutes idle_funding_every{10};

  explicit account_service(account_inputs inputs)
      : inputs_{std::move(inputs)}, started_ms_{base::to_unix_ms(inputs_.clock->now().wall)} {}

  [[nodiscard]] risk::holdings read(risk::which_orders which);
  [[nodiscard]] risk::account_view view(const risk::account_query& query);
  [[nodiscard]] risk::day_loss loss_of(const risk::holdings& held, const risk::heard_marks& marks,
                                       const std::string& scope, const std::string& currency);

  /// The prices of this moment, for one thread. It keeps wanted what it is asked for, and sets `is_loading`, which may
  /// be null, if a price is on its way.
  [[nodiscard]] risk::heard_marks marks(bool* is_loading = nullptr) const;

  /// In a cluster: what this node's own connections hold of the scope. The log knows nothing of it.
  [[nodiscard]] std::vector<risk::position_left> outside_pools(const std::string& scope) const;

  /// A risk::fill_source.
  [[nodiscard]] base::numeric traded_after(const std::string& pool, const risk::holder_name& holder,
                                           std::int64_t after_ms) const;

  /// Books the contracts, prices, rates and funding that the pools lack, once a second at most.
  void keep_books();

  /// Names each sum or index of this node's orders and rules that differs from what it is made of.
  [[nodiscard]] std::vector<std::string> verify() const;

private:
  void read_pools(risk::holdings& to, risk::which_orders which) const;
  void read_own(risk::holdings& to, risk::which_orders which) const;
  void add_contracts(risk::holdings& to);
  [[nodiscard]] std::shared_ptr<const orders::order_records> records() const;
  [[nodiscard]] std::shared_ptr<const risk::rate_table> rates_of(const risk::holdings& held);
  [[nodiscard]] std::vector<risk::pool_fill> latest_fills(std::size_t count) const;
  [[nodiscard]] std::map<risk::account_instrument, base::numeric> compared_positions() const;
  void book_operator_closes(const risk::holdings& held, base::moment now) const;
  void book_market(const risk::holdings& held, const risk::heard_marks& marks, base::moment now);
  void book_funding(const risk::holdings& held, base::moment now) const;
  std::vector<risk::wallet_comparison> compare_wallet(const risk::holdings& held, const risk::heard_marks& marks,
                                                      const std::string& account, const risk::account_report& report);
  void read_wallets(const risk::holdings& held, const risk::heard_marks& marks, base::moment now);

  account_inputs inputs_;
  std::int64_t started_ms_;
  std::mutex mutex_;                                  // of all below
  std::map<std::string, risk::wallet_check> wallets_; // by account
  base::time_point wallets_due_{};
  base::time_point books_due_{};
  risk::instrument_tables rated_; // what `rates_` was made from
  std::shared_ptr<const risk::rate_table> rates_;
  /// By pool, of its positions. An exchange stops listing an instrument on the day on which it expires.
  std::map<std::string, risk::rule_book::by_name<venues::instrument_rules>> contracts_;
};

} // namespace cafnode::trading
