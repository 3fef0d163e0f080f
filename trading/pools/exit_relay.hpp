#pragma once

#include "actors/pool/tenancy.hpp"
#include "trading/pools/order_parcels.hpp"
#include "trading/pools/peer_directory.hpp"

namespace cafnode::pool {

/// Has another node send an exit once more that a silent connection has swallowed. The order keeps its label and its
/// deadline, so its owner finds out what became of it as of any other. exit_rules.hpp says which exits those are.
class exit_relay {
public:
  /// A lost packet is sent again within this time, and a witness has heard of its order.
  static constexpr std::chrono::milliseconds unanswered_for{500};
  /// An exit that was not swallowed has reached the exchange by then.
  static constexpr std::int64_t way_ms = 150;
  static constexpr std::size_t received_max = 1'000;

  exit_relay(keeper_context& context, tenancy& sessions, peer_directory& keepers)
      : at_{context}, sessions_{sessions}, keepers_{keepers} {}

  void tick();
  void note_witness(const testimony& told);
  void receive(const unanswered_exit& exit);

private:
  /// It waits until this node has read its record.
  struct received_exit {
    unanswered_exit exit;
    base::time_point until;
    std::shared_ptr<bool> is_sent = std::make_shared<bool>(false);
  };

  void repeat(const received_exit& received);
  /// Another node that has heard the account's stream until after that time; empty: the exchange may be slow for all.
  [[nodiscard]] std::string witness_after(const std::string& connection, const pool_spec& pool,
                                          std::int64_t at_ms) const;
  void hand_over(const std::string& connection, const berth& silent);
  /// Null: it is no exit that may be sent twice, or the exchange has told of it.
  [[nodiscard]] const orders::intent* find_unanswered(const pool_spec& pool, const orders::ledger& book,
                                                      const std::string& label) const;

  keeper_context& at_;
  tenancy& sessions_;
  peer_directory& keepers_;
  std::vector<received_exit> received_;
  by_name<by_name<std::int64_t>> current_ms_; // by silent connection and node: see testimony
};

} // namespace cafnode::pool
