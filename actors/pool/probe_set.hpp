#pragma once

#include "actors/pool/session_host.hpp"
#include "actors/pool/trip_meter.hpp"

#include <vector>

namespace cafnode::pool {

/// Sessions, each with its exchange.
using session_records = std::vector<std::pair<std::string, const session::connection_record*>>;

/// One session without a login to each exchange that this node offers a pool on: so the way there and its instruments
/// are known before they are needed.
class probe_set {
public:
  probe_set(keeper_context& context, session_host& sessions) : at_{context}, sessions_{sessions} {}

  /// Starts, changes and stops probes to match the offers.
  void follow_offers();
  /// Of the exchanges that answer.
  [[nodiscard]] std::vector<reach> reaches();

  [[nodiscard]] session_records records() const;

private:
  struct probe {
    std::string pool; // that it is named after
    session::wanted_connection wanted;
    std::shared_ptr<session::connection_record> record;
    reach way;
    trip_meter trips{};
    bool is_stopping = false;
  };

  void follow_offer(probe& one);

  keeper_context& at_;
  session_host& sessions_;
  by_name<probe> probes_; // by exchange
};

} // namespace cafnode::pool
