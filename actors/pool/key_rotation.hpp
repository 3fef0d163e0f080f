#pragma once

#include "actors/pool/key_checker.hpp"

#include <map>

namespace cafnode::pool {

/// `cafctl pool rotate`: the request goes through the log to every node. Each reads the pool's key again, checks it at
/// the exchange, renews its connections, and writes what came of it to the log. A key that fails touches no session.
class key_rotation {
public:
  static constexpr std::size_t requests_max = 8;

  key_rotation(const controller_context& context, key_checker& keys)
      : controller_{context}, at_{context.keeper.at}, sessions_{context.keeper.sessions}, keys_{keys} {}

  /// Whoever waits is answered.
  ~key_rotation();

  /// `done` is called once, perhaps at once.
  void ask(const rotate_request& wanted, on_answer done);
  /// The log has taken this batch.
  void on_applied(const batch& entry);
  void settle();

private:
  /// Asked of this node.
  struct request {
    rotate_request wanted;
    on_answer done;
    by_name<command::rotated> results{}; // by node
  };

  /// This node's part in one.
  struct part {
    command::rotated result;
    base::time_point until;
    bool is_checked = false;
  };

  [[nodiscard]] std::optional<order_outcome> why_not(const rotate_request& wanted) const;
  [[nodiscard]] std::optional<order_outcome> outcome_of(const request& one) const;
  void begin_part(const command::rotate& what);
  [[nodiscard]] bool has_ended(part& one) const;
  void on_checked(const pool_offer& offer, const order_outcome& verdict);

  const controller_context& controller_;
  const keeper_context& at_;
  const tenancy& sessions_;
  key_checker& keys_;
  std::map<std::uint64_t, request> requests_; // by ticket
  by_name<part> parts_;                       // by pool
};

} // namespace cafnode::pool
