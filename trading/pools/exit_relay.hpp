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
  static constexpr std::size_t received_max = 1'000;

  exit_relay(keeper_context& context, tenancy& sessions, peer_directory& keepers)
      : at_{context}, sessions_{sessions}, keepers_{keepers} {}

  void tick();
  void receive(const unanswered_exit& exit);

private:
  /// It waits for the rate budget, or until this node has read its record.
  struct received_exit {
    unanswered_exit exit;
    base::time_point until;
    std::shared_ptr<bool> is_sent = std::make_shared<bool>(false);
  };

  void repeat(const received_exit& received);
  void hand_over(const std::string& connection, const berth& silent);
  /// Null: it is no exit that may be sent twice, or the exchange has told of it.
  [[nodiscard]] const orders::intent* find_unanswered(const pool_spec& pool, const orders::ledger& book,
                                                      const std::string& label) const;

  keeper_context& at_;
  tenancy& sessions_;
  peer_directory& keepers_;
  std::vector<received_exit> received_;
};

} // namespace cafnode::pool
