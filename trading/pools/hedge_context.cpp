#include "trading/pools/hedge_context.hpp"

#include "actors/orders/instrument_book.hpp"
#include "actors/risk/order_check.hpp"
#include "actors/risk/risk_board.hpp"
#include "runtime/cluster/master/master_board.hpp"

namespace cafnode::pool {

namespace {

std::shared_ptr<const orders::instrument_table> instruments_of_pool(const keeper_context& at, const std::string& pool) {
  const auto* known = row_of(at.tables().pools, pool);
  const auto* book = known != nullptr ? row_of(at.picture.instruments, known->spec.exchange) : nullptr;
  return book != nullptr ? (*book)->table() : nullptr;
}

} // namespace

bool has_hedge_turn(const keeper_context& at, const std::string& pool) {
  if (!at.has_lease())
    return false;
  const auto log = at.inputs.master->latest();
  const auto* chosen = open_connection(at.tables(), pool);
  for (const auto& each : log.seats)
    if (each.role == consensus::node_role::hedge && each.is_heard)
      if (const auto* own = open_connection(at.tables(), pool, each.sits.node))
        chosen = own;
  return chosen != nullptr ? chosen->second.node == at.inputs.node : log.role == consensus::node_role::master;
}

market_reading read_market(const keeper_context& at, const std::string& from_pool, const std::string& to_pool,
                           const std::string& instrument, const std::string& from_instrument) {
  market_reading read{instruments_of_pool(at, from_pool), instruments_of_pool(at, to_pool)};
  auto& market = read.market;
  market.from = read.from.get();
  market.to = read.to.get();
  market.held = at.picture.state.exposure_of(to_pool, {}, instrument);
  const auto* listed = read.to ? read.to->find(instrument) : nullptr;
  if (listed == nullptr)
    return read;
  const auto& target = at.tables().pools.at(to_pool);
  const auto* limits = row_of(at.tables().rules.limits(), risk::pool_scope(to_pool));
  const bool has_collar = limits != nullptr && limits->of(instrument).collar;
  const auto* source = read.from ? read.from->find(from_instrument) : nullptr;
  const bool lacks_usd_price = source != nullptr && !has_usd_value(*source);
  if (const auto& board = at.inputs.depot.risk; board && (!listed->is_inverse || has_collar || lacks_usd_price))
    market.mark = risk::valid_mark(board->marks().ask({target.spec.exchange, instrument}, at.now()).mark, listed);
  // Without any price the exchange judges the least value. An inverse contract has the same value at every price.
  const auto* last = row_of(target.last_prices, instrument);
  if (listed->is_inverse)
    market.price = base::numeric::whole(1);
  else
    market.price = market.mark || last == nullptr ? market.mark : *last;
  return read;
}

session::place_order hedge_request(std::string id, const orders::order_terms& terms) {
  return {.id = std::move(id),
          .instrument = terms.instrument,
          .side = terms.side,
          .kind = terms.kind,
          .amount = terms.amount,
          .price = terms.price,
          .tif = terms.tif,
          .reduce_only = terms.reduce_only,
          .after_loss = terms.after_loss,
          .purpose = orders::purpose::hedge};
}

} // namespace cafnode::pool
