#pragma once

#include "actors/risk/account_board.hpp"
#include "actors/risk/funding_shares.hpp"
#include "actors/risk/risk_board.hpp"
#include "actors/risk/valuation.hpp"
#include "actors/risk/wallet_check.hpp"
#include "trading/holdings_reader.hpp"

namespace cafnode::trading {

/// Values what the pools hold, and keeps their books. The work is the caller's, not the trading thread's. Any thread.
class account_service {
public:
  /// Funding is read so often while somebody looks or there is a loss limit, and otherwise.
  static constexpr std::chrono::minutes funding_every{1};
  static constexpr std::chrono::minutes idle_funding_every{10};

  explicit account_service(account_inputs inputs) : inputs_{std::move(inputs)} {}

  /// See holdings_reader.
  [[nodiscard]] std::shared_ptr<const risk::holdings> read(risk::which_orders which) { return reader_.read(which); }

  [[nodiscard]] risk::heard_marks marks(bool* is_loading = nullptr) const { return reader_.marks(is_loading); }

  [[nodiscard]] risk::account_view view(const risk::account_query& query);
  /// Of each scope that has a loss limit.
  [[nodiscard]] risk::scope_losses limited_losses(const risk::holdings& held, const risk::heard_marks& marks);

  /// In a cluster: what this node's own connections hold of the scope. The log knows nothing of it.
  [[nodiscard]] std::vector<risk::position_left> outside_pools(const std::string& scope) const;

  /// A risk::fill_source.
  [[nodiscard]] base::numeric traded_after(const std::string& pool, const risk::holder_name& holder,
                                           std::int64_t after_ms) const;

  /// Books the contracts, prices, rates and funding that the pools lack, once a second at most. They are dated, so it
  /// books nothing while no time is confirmed.
  void keep_books(const risk::holdings& held, const risk::heard_marks& prices);

  /// Names each sum or index of this node's orders and rules that differs from what it is made of.
  [[nodiscard]] std::vector<std::string> verify() const;

  /// Has the account's positions read at once, and compared soon.
  void hurry(const std::string& account) const;

private:
  [[nodiscard]] std::int64_t valuation_ms(const risk::holdings& held) const;
  [[nodiscard]] std::shared_ptr<const risk::rate_table> rates_of(const risk::holdings& held);
  [[nodiscard]] std::vector<risk::pool_fill> latest_fills(std::size_t count) const;
  void bind_pools(const risk::rule_book& rules) const;
  void report_unknown_words(const risk::holdings& held, const std::string& account,
                            const std::vector<venues::funding_payment>& payments) const;
  void book_operator_closes(const risk::holdings& held, base::moment now) const;
  void book_market(const risk::holdings& held, const risk::heard_marks& marks, base::moment now);
  void book_funding(const risk::holdings& held, base::moment now) const;
  std::vector<risk::wallet_comparison> compare_wallet(const risk::holdings& held, const risk::heard_marks& marks,
                                                      const std::string& account, const risk::account_report& report);
  void read_wallets(const risk::holdings& held, const risk::heard_marks& marks, base::moment now);

  account_inputs inputs_;
  holdings_reader reader_{inputs_};
  std::mutex mutex_;                                  // of all below
  std::map<std::string, risk::wallet_check> wallets_; // by account
  base::time_point wallets_due_{};
  base::time_point books_due_{};
  risk::instrument_tables rated_; // what `rates_` was made from
  std::shared_ptr<const risk::rate_table> rates_;
};

} // namespace cafnode::trading
