#include "trading/pools/exit_rules.hpp"

#include "actors/orders/instrument_table.hpp"
#include "actors/risk/holdings.hpp"
#include "actors/risk/risk_board.hpp"
#include "actors/session/asked_again.hpp"
#include "runtime/base/points.hpp"

namespace cafnode::pool {

namespace {

bool lacks_fill(const orders::ledger& book, const venues::fill_report& fill) {
  const auto order = book.peek(book.number_of(fill.label));
  return order ? std::ranges::count(order->fills, fill.trade_id, &orders::fill::trade_id) == 0 : true;
}

} // namespace

base::numeric unanswered_takers(const orders::ledger& book, const orders::order_terms& exit,
                                std::uint64_t last_number) {
  base::numeric sum;
  for (const auto& [number, order] : book.live())
    if (const auto& terms = order.asked; number <= last_number && terms.instrument == exit.instrument &&
                                         terms.side != exit.side && is_immediate(terms) && !terms.trigger)
      sum += terms.amount;
  return sum;
}

base::numeric closable_in_account(const pool_state& state, const pool_spec& pool, const orders::order_terms& terms) {
  base::numeric size;
  std::vector<std::string> pools;
  for (const auto& [name, row] : state.tables().pools)
    if (row.spec.account == pool.account)
      size += state.records()->positions().find(pools.emplace_back(name), {}, terms.instrument).size();
  size += state.tables().rules.positions().outside_size({pool.account, terms.instrument}, std::move(pools));
  return risk::closable(size, terms.side);
}

bool closes_account(const pool_state& state, const pool_spec& pool, const orders::order_terms& terms,
                    const orders::instrument_table* table, base::numeric more) {
  const auto* listed = terms.reduce_only && table != nullptr ? table->find(terms.instrument) : nullptr;
  if (listed == nullptr || !listed->enforces_reduce_only())
    return false;
  return terms.amount >= closable_in_account(state, pool, terms) + more || CAFNODE_MUTANT(partial_exit_repeated);
}

bool has_entry_near_market(const keeper_context& at, const pool_spec& pool, const orders::order_terms& exit) {
  constexpr auto band_parts = base::numeric::whole(10); // no exchange's price band lets it move a tenth in seconds
  const auto& board = at.inputs.depot.risk;
  const auto mark = board ? board->marks().ask({pool.exchange, exit.instrument}, at.now()).mark : std::nullopt;
  const auto is_near = [&](const venues::order_report& order) {
    const auto distance =
        mark ? (*mark - (order.trigger ? order.trigger->price : order.price)).magnitude() : base::numeric{};
    return order.instrument == exit.instrument && order.side != exit.side && !order.reduce_only &&
           !orders::is_over(order.state) && (!mark || distance <= quotient(*mark, band_parts, base::rounding::nearest));
  };
  bool has_entry = false;
  for (const auto& [name, row] : at.tables().connections)
    if (at.tables().spec_of(row).account == pool.account)
      for (const auto& [number, order] : at.picture.state.ledger(name)->book().live())
        has_entry =
            has_entry || ((order.asked.trigger || !is_immediate(order.asked)) && is_near(order.latest().report));
  if (const auto* witness = at.witness_of(pool.name)) // a lost home's orders may be in no ledger yet
    witness->for_each(
        [&](const auto&, const auto& heard) { has_entry = has_entry || (heard.report && is_near(*heard.report)); });
  return has_entry;
}

bool is_position_witnessed(const keeper_context& at, const std::string& pool, const std::string& instrument,
                           std::int64_t since_ms) {
  const auto* witness = at.witness_of(pool);
  bool is_known = witness != nullptr && witness->has_heard_all_since(since_ms);
  for (const auto& [name, row] : at.tables().connections_like(pool)) {
    const auto& book = at.picture.state.ledger(name)->book();
    if (is_known && row.pool == pool)
      witness->for_each([&](const std::string& label, const session::witness_book::heard_order& heard) {
        for (const auto& fill : heard.fills)
          is_known = is_known && !(fill.at_ms >= since_ms && fill.instrument == instrument &&
                                   book.labels().read(label) && lacks_fill(book, fill));
      });
  }
  return is_known;
}

bool needs_no_sweep(const keeper_context& at, const pool_spec& pool, const session::place_order& order,
                    const orders::instrument_table* table) {
  const auto* home = at.tables().home_of(pool.name);
  if (home == nullptr || !home->unswept.names(order.origin.key) || CAFNODE_MUTANT(exit_waits_for_sweep))
    return false;
  const auto& book = at.picture.state.ledger(pool.connection(home_number))->book();
  const auto& labels = book.labels();
  const auto terms = session::terms_of(order);
  bool was_heard = false;
  const auto mark = orders::with_key_code(orders::direct_mark_of(order.id), home->unswept.code_of(order.origin.key));
  if (const auto* witness = at.witness_of(pool.name))
    witness->for_each([&](const std::string& label, const auto&) {
      const auto parts = was_heard ? std::nullopt : labels.read(label);
      was_heard = was_heard || (parts && parts->direct_mark == mark);
    });
  // A stop never goes ahead of the log. An exit that can rest could rest beside the lost home's copy.
  return !was_heard && (order.is_conditional() ||
                        (is_immediate(terms) &&
                         closes_account(at.picture.state, pool, terms, table,
                                        unanswered_takers(book, terms, home->unswept.last_logged)) &&
                         (!has_entry_near_market(at, pool, terms) || CAFNODE_MUTANT(exit_repeated_beside_entry)) &&
                         is_position_witnessed(at, pool.name, order.instrument, home->unswept.from_ms)));
}

} // namespace cafnode::pool
