#pragma once

#include "trading/pools/exit_relay.hpp"
#include "trading/pools/fill_forwarder.hpp"
#include "trading/pools/witness_relay.hpp"

namespace cafnode::pool {

/// What the nodes tell each other beside the log, without an answer.
class news_relays {
public:
  news_relays(keeper_context& context, tenancy& sessions, peer_directory& keepers)
      : fills_{context, keepers}, witnesses_{context, sessions, keepers}, exits_{context, sessions, keepers} {}

  void tick() {
    fills_.tick();
    witnesses_.tick();
    exits_.tick();
  }

  /// False: it is something else.
  bool receive(const cluster::parcel& what) {
    if (auto fill = early_fill_in(what)) {
      fills_.receive(std::move(*fill));
    } else if (const auto told = testimony_in(what)) {
      witnesses_.receive(*told);
      exits_.note_witness(*told);
    } else if (const auto exit = unanswered_exit_in(what)) {
      exits_.receive(*exit);
    } else {
      return false;
    }
    return true;
  }

private:
  fill_forwarder fills_;
  witness_relay witnesses_;
  exit_relay exits_;
};

} // namespace cafnode::pool
