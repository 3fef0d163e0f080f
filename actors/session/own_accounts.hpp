#pragma once

#include "actors/session/account_names.hpp"
#include "runtime/base/time.hpp"

#include <functional>
#include <memory>

namespace cafnode::orders {
class order_records;
} // namespace cafnode::orders

namespace cafnode::session {

class rate_budget;

/// A connection's key, and the account that its configuration names.
struct account_login {
  std::shared_ptr<const conf::exchange_config> exchange;
  std::string written; // as "deribit/main"
  std::string key{};   // see key_at
};

/// The accounts of a node's own connections: which key is of which, and their rate budgets. Of the trading thread.
class own_accounts {
public:
  /// `records` may be null, and then nothing is stored. `clock` outlives this.
  own_accounts(std::shared_ptr<orders::order_records> records, const base::clock_source& clock);

  [[nodiscard]] const account_names& names() const noexcept { return names_; }

  /// The account on which that ledger trades; empty: no login has shown it yet.
  [[nodiscard]] std::string account_of_ledger(const std::string& ledger) const;
  void bind_ledger(const std::string& ledger, const std::string& account);

  /// A connection will log in with this key.
  void expect(const account_login& login);

  /// False if another key may be of the same account, or another account may have the name that is written. Otherwise
  /// the key trades under that name until the exchange has answered, and no other account gets it meanwhile.
  [[nodiscard]] bool take_on_trust(const account_login& login);

  /// One of a key's connections asks the exchange, and the pauses between the questions grow. `ask` says whether it
  /// has sent one.
  void ask_in_turn(const account_login& login, base::time_point now, const std::function<bool()>& ask);

  /// An empty `id`: the key may not read it.
  void learn(const account_login& login, const std::string& id);

  [[nodiscard]] bool is_unreadable(const account_login& login) const;

  /// The key may get the right to read it before the next login.
  void ask_again(const account_login& login);

  /// It goes on from what the account had left when the last process wrote it down.
  [[nodiscard]] std::shared_ptr<rate_budget> budget_of(const std::string& account,
                                                       const conf::exchange_config& exchange);

  /// Gives the budgets of that exchange its present limits.
  void use_limits_of(const conf::exchange_config& exchange);

private:
  struct open_question {
    account_site site;
    base::time_point due{};
    base::duration pause{};
    bool is_refused = false;
    std::string trusted_name{};
  };

  open_question& question_of(const account_login& login);

  std::shared_ptr<orders::order_records> records_;
  const base::clock_source* clock_;
  account_names names_;
  std::map<std::string, open_question> questions_;            // by key; bounded by the keys that have logged in
  std::map<std::string, std::weak_ptr<rate_budget>> budgets_; // by account
};

} // namespace cafnode::session
