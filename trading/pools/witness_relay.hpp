#pragma once

#include "actors/pool/tenancy.hpp"
#include "trading/pools/order_parcels.hpp"
#include "trading/pools/peer_directory.hpp"

namespace cafnode::pool {

/// Hands what this node has heard of a connection's orders to its owner, while that owner has taken over from a lost
/// home or does not hear the exchange. It does so again until the log has it.
class witness_relay {
public:
  static constexpr std::chrono::milliseconds repeated_after{500};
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
  };

  [[nodiscard]] session::witnessed news_for(const std::string& connection, const connection_row& row,
                                            const session::witness_book& witness) const;

  keeper_context& at_;
  tenancy& sessions_;
  peer_directory& keepers_;
  by_name<handed> handed_; // by connection
};

} // namespace cafnode::pool
