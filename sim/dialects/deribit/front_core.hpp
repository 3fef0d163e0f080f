#pragma once

#include "sim/dialects/deribit/credit_ledger.hpp"
#include "sim/dialects/deribit/inspection.hpp"
#include "sim/dialects/deribit/session.hpp"
#include "sim/host/delivery.hpp"
#include "sim/host/subscription_table.hpp"

#include <string>
#include <unordered_map>

namespace cafnode::sim {

/// What the parts of Deribit's dialect share. One thread.
struct front_core {
  front_core(host_services& services, exchange& behind)
      : host{services},
        options{dynamic_cast<const settings&>(services.options)},
        market{behind},
        inside{dynamic_cast<inspection*>(&behind)},
        accounts{options, host.keys, host.seed + 1},
        credits{options},
        subscriptions{static_cast<std::size_t>(options.channels_per_connection_max)} {}

  host_services& host;
  const settings& options;
  exchange& market;
  inspection* inside; // behind the clients' backs; null when the exchange has none
  account_registry accounts;
  credit_ledger credits;
  subscription_table subscriptions;
  std::unordered_map<std::string, bool> account_cod; // accounts whose new connections start with it
};

} // namespace cafnode::sim
