#pragma once

#include "trading/pools/exit_relay.hpp"
#include "trading/pools/fill_forwarder.hpp"
#include "trading/pools/witness_relay.hpp"

namespace cafnode::pool {

/// What the nodes tell each other beside the log, without an answer.
struct news_relays {
  fill_forwarder fills;
  witness_relay witnesses;
  exit_relay exits;

  /// False: it is something else.
  bool receive(keeper_message& message) {
    if (auto* fill = std::get_if<orders::order_event>(&message); fill != nullptr && fill->fill) {
      fills.receive(std::move(*fill));
    } else if (const auto* told = std::get_if<testimony>(&message)) {
      witnesses.receive(*told);
      exits.note_witness(*told);
    } else if (const auto* exit = std::get_if<unanswered_exit>(&message)) {
      exits.receive(*exit);
    } else {
      return false;
    }
    return true;
  }
};

} // namespace cafnode::pool
