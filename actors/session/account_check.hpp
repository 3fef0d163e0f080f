#pragma once

#include "actors/session/account_request.hpp"
#include "actors/session/own_accounts.hpp"
#include "actors/session/session_context.hpp"
#include "runtime/process/process_base.hpp"

namespace cafnode::session {

/// Puts a node's own connection into the account that its key is of. The exchange is asked once for each key.
class account_check {
public:
  /// What it needs of its client.
  struct client_calls {
    std::function<bool(const account_request&)> ask; // false: nothing was sent
    std::function<void()> go_on;                     // it holds no orders any more
    std::function<void(const std::string& why)> refuse;
  };

  account_check(process::process_base& client, session_context& context, client_calls calls)
      : client_{client}, context_{context}, calls_{std::move(calls)} {}

  /// Call it when the machine takes queries, and again when the connection is live.
  void look();

  /// The connection must not go live, since its orders might count in another account than they trade in.
  [[nodiscard]] bool holds_orders() const noexcept { return holds_orders_; }

  /// Its orders or positions are in one account, and its key is not known to be of that. No exit must leave either.
  [[nodiscard]] bool holds_exits();

private:
  void note_login();
  [[nodiscard]] std::string account_at_stake() const;
  [[nodiscard]] bool ask();
  void refuse(const std::string& found);
  void join(const std::string& account);

  process::process_base& client_;
  session_context& context_;
  client_calls calls_;
  account_login login_;
  std::string stake_; // the account in which a connection of this name had orders or positions at the login
  bool holds_orders_ = false;
  process::timer timer_;
};

} // namespace cafnode::session
