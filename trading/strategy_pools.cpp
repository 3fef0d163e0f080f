#include "trading/strategy_pools.hpp"

#include "actors/pool/offer_board.hpp"
#include "actors/pool/pool_board.hpp"
#include "actors/session/depot.hpp"

namespace cafnode::trading {

std::vector<std::string> strategy_pools(const pool::pool_board* pools, const session::depot* sessions) {
  std::vector<std::string> names;
  if (pools == nullptr) {
    const auto wanted = sessions != nullptr ? sessions->wanted() : session::wanted_tree{};
    for (const auto& exchange : wanted.exchanges)
      for (const auto& connection : exchange.connections)
        if (connection.entry->auth.method != conf::auth_method::none)
          names.push_back(connection.name);
    return names;
  }
  for (const auto wanted = pools->offers().wanted(); const auto& offer : wanted->offers)
    names.push_back(offer.spec.name);
  pools->read([&names](const pool::pool_picture& picture) {
    for (const auto& [name, row] : picture.tables().pools)
      if (row.spec.count != 0 && !std::ranges::contains(names, name))
        names.push_back(name);
  });
  return names;
}

} // namespace cafnode::trading
