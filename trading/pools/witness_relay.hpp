#pragma once

#include "actors/pool/tenancy.hpp"
#include "trading/pools/order_parcels.hpp"
#include "trading/pools/peer_directory.hpp"

namespace cafnode::pool {

/// Hands what this node has heard of a connection's orders to its owner, while that owner has taken over from a lost
/// home or does not hear the exchange, and after a node without a master has closed a position. It does so again until
/// the log has it. The owner of a silent connection is also told whether the exchange answers here.
class witness_relay {
public:
  static constexpr std::chrono::milliseconds repeated_after{500};
  /// News is found by a walk through all that was heard, which must leave the thread to the restoration.
  static constexpr std::chrono::microseconds pause_per_order{50};
  static constexpr std::chrono::milliseconds probe_gap{300};
  static constexpr std::size_t news_max = 512; // in one parcel

  witness_relay(keeper_context& context, tenancy& sessions, peer_directory& keepers)
      : at_{context}, sessions_{sessions}, keepers_{keepers} {}

  void tick();
  void receive(testimony told);

private:
  struct handed {
    std::uint64_t epoch = 0;
    std::uint64_t version = 0; // of the witness book
    base::time_point at{};
    base::time_point pinged_at{}; // of the last pong that it has told of
    base::time_point probed_at{};
  };

  /// Null: this node has no live connection of that pool.
  [[nodiscard]] const berth* listener_of(const std::string& pool) const;
  [[nodiscard]] session::witnessed news_for(const std::string& connection, const connection_row& row,
                                            const session::witness_book& witness) const;

  keeper_context& at_;
  tenancy& sessions_;
  peer_directory& keepers_;
  by_name<handed> handed_; // by connection
};

} // namespace cafnode::pool
