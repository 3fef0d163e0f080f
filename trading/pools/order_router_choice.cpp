// Where a request goes.
#include "actors/orders/instrument_table.hpp"
#include "actors/orders/number_rules.hpp"
#include "actors/orders/order_names.hpp"
#include "actors/pool/plan/distribution.hpp"
#include "actors/risk/risk_board.hpp"
#include "actors/session/asked_again.hpp"
#include "actors/session/cancel_while_down.hpp"
#include "actors/session/exits_only.hpp"
#include "runtime/base/points.hpp"
#include "trading/pools/exit_rules.hpp"
#include "trading/pools/order_router.hpp"
#include "trading/pools/part_answers.hpp"

#include <fmt/format.h>

namespace cafnode::pool {

namespace {

constexpr const char* no_master = "this node does not reach a master (see `cafctl master show`)";

/// Whether a risk rule refuses the order as a whole, although each of its parts might pass.
bool is_over_limit(const keeper_context& at, const pool_spec& pool, const session::place_order& order,
                   const venues::instrument_rules& listed) {
  const auto& rules = at.tables().rules;
  auto request = risk::placing(pool.name, {order.id, session::terms_of(order)});
  auto& evidence = request.evidence.emplace(risk::evidence_of(&listed));
  if (const auto& board = at.inputs.depot.risk; board && risk::needs_mark(rules, request))
    evidence.mark = risk::valid_mark(board->marks().ask({pool.exchange, order.instrument}, at.now()).mark, &listed);
  const auto refused = risk::check_rules(rules, request);
  return (refused || risk::check_prices(rules, request)) && !CAFNODE_MUTANT(split_unchecked);
}

/// As many parts as leave each the instrument's minimum value. Without a price to judge that by, the order stays whole.
std::vector<order_part> valid_parts(const keeper_context& at, const pool_spec& pool, const session::place_order& order,
                                    const venues::instrument_rules& listed, std::vector<responder> ranked) {
  auto parts = parts_of(order.amount, listed, pool.rules.part_lots, ranked);
  if (parts.empty() || listed.value_min.is_zero())
    return parts;
  std::optional price{order.price};
  if (const auto& board = at.inputs.depot.risk; order.kind != venues::order_kind::limit)
    price = board ? board->marks().ask({pool.exchange, order.instrument}, at.now()).mark : std::nullopt;
  if (!risk::valid_mark(price, &listed))
    return {};
  while (!parts.empty() && orders::wrong_value(listed, parts.back().amount, *price)) { // the last is the smallest
    ranked.resize(parts.size() - 1);
    parts = parts_of(order.amount, listed, pool.rules.part_lots, ranked);
  }
  return parts;
}

/// A connection that is logged in, for an exit while no connection of its pool is live. Each try takes the next.
std::vector<responder> exit_responder(const keeper_context& at, const pool_spec& pool, std::uint64_t tries) {
  std::vector<responder> all;
  for (const auto& [name, row] : at.tables().connections_like(pool.name))
    if (const auto* node = row_of(at.picture.seen.nodes, row.node);
        row.pool == pool.name && row.number <= pool.count && row.heir.empty() && row.said.is_swept &&
        session::sends_only_exits(row.said.trouble) && node != nullptr && node->link.is_heard)
      all.push_back({name});
  return all.empty() ? all : std::vector{all[tries % all.size()]};
}

/// Whether orders of one pool share this name: some exchanges count their ids per instrument.
bool is_shared_id(const pool_state& state, const std::vector<std::pair<std::string, std::string>>& holders,
                  const std::string& name) {
  if (holders.empty() || state.tables().claim_of(holders.front().first, name) != nullptr)
    return false;
  const auto& [pool, connection] = holders.front();
  return holders.size() > 1 ? pool == holders.back().first
                            : orders::is_ambiguous(state.ledger(connection)->book(), name);
}

} // namespace

void order_router::place(job& one, session::place_order& order) {
  const auto& pool = at_.tables().pools.at(one.pool).spec;
  if (!order.after_loss && session::terms_of(order).after_loss == orders::after_loss::restore)
    order.after_loss = static_cast<orders::after_loss>(pool.rules.after_loss);
  if (const auto* claim = at_.tables().claim_of(pool.name, order.id))
    return place_known(one, *claim, order);
  if (const auto other = at_.tables().other_pool_of(pool.name, order.id); !other.empty())
    return finish(one, answer_of(request_end::answered, session::refusal_reason::id_taken,
                                 "this id is taken in the pool " + other + ": nothing was sent"));
  if (const auto* other = order.partner.empty() ? nullptr : at_.tables().claim_of(pool.name, order.partner);
      other != nullptr && !other->connection.empty())
    one.wanted.target = other->connection; // one ledger decides for both
  const auto* named = row_of(at_.tables().connections, one.wanted.target);
  if (pool.count == 0 || (named != nullptr && named->number > pool.count))
    return finish(one, answer_of(request_end::not_found,
                                 one.wanted.target + " was taken out of the configuration: nothing was sent"));
  if (!at_.has_lease())
    return wait(one, no_master, session::refusal_reason::not_master);
  if (one.is_doubtful && order.id_use == session::id_use::first && one.connection == pool.connection(home_number))
    order.id_use = session::id_use::repeat; // it may have gone ahead
  if (one.is_doubtful && !is_for_home(at_.tables(), pool.name, one.wanted.wish) && !has_doubt_ended(one))
    return send(one, one.connection); // only that one can know
  if (!order.id.empty() && goes_to_stray(one, order.id))
    return;
  if (is_for_home(at_.tables(), pool.name, one.wanted.wish) && (order.reduce_only || order.is_conditional()) &&
      needs_no_sweep(at_, pool, order, sessions_.instruments(pool.exchange).get()))
    order.id_use = session::id_use::first;
  if (!goes_home(one, pool, order))
    place_anew(one, pool, order);
}

/// The log takes no record of an earlier epoch, and the order is not there.
bool order_router::has_doubt_ended(const job& one) const {
  return one.doubted && at_.tables().connections.at(one.doubted->first).epoch != one.doubted->second;
}

/// A strategy's order goes to the home of a direct pool. False: it need not, and the home cannot take it now.
bool order_router::goes_home(job& one, const pool_spec& pool, session::place_order& order) {
  const auto* home = order.origin.key.empty() ? nullptr : at_.tables().home_of(pool.name);
  if (home == nullptr)
    return false;
  const auto* node = row_of(at_.picture.seen.nodes, home->node);
  const bool takes_it = is_direct(pool) && one.wanted.target == pool.name && home->is_healthy() &&
                        !home->said.is_silent && home->heir.empty() &&
                        (home->said.is_swept || !home->unswept.keys.empty()) && node != nullptr && node->link.is_heard;
  if (!takes_it && !is_for_home(at_.tables(), pool.name, one.wanted.wish))
    return false;
  one.why_there = "the pool's home";
  send(one, pool.connection(home_number));
  return true;
}

/// For an edit or a cancel of an id that this node's copy of the log lacks. False: the home need not be asked.
bool order_router::asks_home(job& one, const std::string& name) {
  const auto* pool = row_of(at_.tables().pools, one.pool);
  if (pool == nullptr || one.is_unknown_at_home || !orders::is_keyed_id(name) ||
      !(at_.tables().has_ids_at_home(one.pool, orders::key_of_id(name)) ||
        (is_direct(pool->spec) && pool->spec.count != 0)))
    return false;
  if (!goes_to_stray(one, name))
    send(one, pool->spec.connection(home_number));
  return true;
}

/// For an id that the log does not know. False: no order that left ahead of its record can have it, but at its home.
bool order_router::goes_to_stray(job& one, const std::string& id) {
  std::string unnamed;
  for (const auto& [name, row] : at_.tables().connections_like(one.pool)) {
    if (row.pool != one.pool)
      continue;
    const auto& book = at_.picture.state.ledger(name)->book();
    if (unnamed.empty() || !orders::is_keyed_id(id))
      unnamed = book.unnamed_id_of(id);
    const auto stray = book.peek(book.number_of_id(unnamed));
    if (!orders::is_keyed_id(id) && (row.said.block.lacks_keys() || row.unswept.lacks_keys()))
      wait(one, name + " looks for orders that its last node has left no record of");
    else if (stray && row.cause == move_cause::retired)
      finish(one, answer_of(request_end::unknown,
                            fmt::format("{} was placed before the pool was changed: it is {}", id, stray->id)));
    else if (stray)
      send(one, name);
    else
      continue;
    return true;
  }
  return false;
}

void order_router::place_anew(job& one, const pool_spec& pool, session::place_order& order) {
  const bool is_named = one.wanted.target != pool.name;
  auto ranked = responders(at_.tables(), at_.picture.seen, pool, in_flight_, incumbents_[pool.name]);
  if (ranked.empty() && order.reduce_only)
    ranked = exit_responder(at_, pool, one.tries);
  if (ranked.empty() && !is_named)
    return wait(one, fmt::format("no connection of {0} is live (see `cafctl pool show {0}`)", pool.name));
  const bool is_preferred = one.tries == 0 && std::ranges::count(ranked, one.connection, &responder::connection) != 0;
  const auto chosen = is_named       ? one.wanted.target
                      : is_preferred ? one.connection
                                     : incumbents_[pool.name] = ranked.front().connection;
  one.why_there = is_named || is_preferred ? "" : why_first(ranked);
  if (order.id.empty())
    order.id = fmt::format("o-{:016x}", ids_.next());
  if (is_named || pool.rules.strategy != conf::pool_strategy::distribute ||
      order.id.find(own_id_sign) != std::string::npos || order.tif == venues::time_in_force::fill_or_kill ||
      !order.origin.key.empty() || order.is_conditional() || order.purpose == orders::purpose::flatten)
    return send(one, chosen);
  // What cannot be right stays whole, and is refused by a gate.
  const auto table = sessions_.instruments(pool.exchange);
  const auto* rules = table ? table->find(order.instrument) : nullptr;
  const bool fits = rules != nullptr &&
                    (order.kind != venues::order_kind::limit || !orders::wrong_price(*rules, order.price)) &&
                    !is_over_limit(at_, pool, order, *rules);
  auto parts = fits ? valid_parts(at_, pool, order, *rules, ranked) : std::vector<order_part>{};
  if (parts.empty()) {
    one.why_there += rules == nullptr ? "; whole, as this node does not know its lots" : "";
    return send(one, chosen);
  }
  one.hindrance = no_master;
  one.command = at_.out.push(command::split{pool.name, order.id, session::terms_of(order), std::move(parts)});
}

void order_router::place_known(job& one, const claim_row& claim, const session::place_order& order) {
  const auto refuse = [&](std::string_view why) {
    finish(one, answer_of(request_end::answered, session::refusal_reason::id_taken,
                          fmt::format("the id {} {}: nothing was sent; take a new id for a new order", order.id, why)));
  };
  if (claim.terms)
    return *claim.terms == session::terms_of(order) ? fan_out(one, order.id, claim)
                                                    : refuse("stands for another order");
  const auto known = at_.picture.state.order(one.pool, order.id);
  if (!known)
    return refuse(claim.connection.empty() ? "was cancelled" : "stands for an order that was over long ago");
  one.why_there = claim.connection == one.connection ? one.why_there : "";
  if (orders::is_same_request(known->asked, session::terms_of(order)) && !orders::is_settled(*known) &&
      at_.tables().connections.at(claim.connection).takes_orders())
    return send(one, claim.connection);
  auto answer = session::answer_again(*known, order);
  // Other nodes may have shown the order's end long ago.
  if (answer.outcome == session::outcome::in_doubt && !at_.has_lease())
    return wait(one, std::string{no_master}, session::refusal_reason::not_master);
  answer.executor = claim.connection;
  if (answer.text.empty())
    return refuse("stands for an order that never came to be");
  finish(one, std::move(answer));
}

/// For an edit or a cancel. A name that was barred as an id may have become an order's label, or its id at the
/// exchange.
const claim_row* order_router::claim_on(const std::string& pool, const std::string& name) const {
  const auto* claim = at_.tables().claim_of(pool, name);
  if (claim != nullptr && claim->connection.empty() && claim->parts.empty())
    for (const auto& [connection, row] : at_.tables().connections_like(pool))
      if (const auto known = row.pool == pool ? at_.picture.state.ledger(connection)->find(name) : std::nullopt;
          known && known->id != name)
        return nullptr;
  return claim;
}

/// Pools and connections that have an order of this name; without a connection where it has several, or none.
std::vector<std::pair<std::string, std::string>> order_router::holders_of(const job& one,
                                                                          const std::string& name) const {
  std::vector<std::pair<std::string, std::string>> found;
  const auto is_meant = [&one](const std::string& pool) { return one.wanted.target.empty() || pool == one.pool; };
  for (const auto& [pool, row] : at_.tables().pools)
    if (const auto* claim = is_meant(pool) ? claim_on(pool, name) : nullptr)
      found.emplace_back(pool, claim->connection);
  if (found.empty())
    for (const auto& [connection, row] : one.wanted.target.empty() ? connection_range{at_.tables().connections}
                                                                   : at_.tables().connections_like(one.pool))
      if (is_meant(row.pool) && at_.picture.state.ledger(connection)->find(name))
        found.emplace_back(row.pool, connection);
  return found;
}

void order_router::change(job& one, const std::string& name) {
  const bool is_cancel = std::holds_alternative<session::cancel_order>(one.wanted.wish);
  const auto holders = holders_of(one, name);
  one.intent = 0;
  if (is_shared_id(at_.picture.state, holders, name))
    return finish(one, answer_of(request_end::answered, session::refusal_reason::bad_request,
                                 fmt::format("the exchange has given the id {} to orders in several instruments: "
                                             "nothing was sent; use your own id or the label",
                                             name)));
  if (holders.size() > 1)
    return finish(
        one, answer_of(request_end::answered, session::refusal_reason::bad_request,
                       fmt::format("{} and {} both have an order that is called {}: say which is meant (--connection)",
                                   holders[0].first, holders[1].first, name)));
  if (holders.empty() && asks_home(one, name))
    return;
  const auto places_it = [&name](const auto& each) {
    const auto* order = std::get_if<session::place_order>(&each.second.wanted.wish);
    return order != nullptr && order->id == name;
  };
  if (holders.empty() && !is_cancel && std::any_of(jobs_.begin(), jobs_.find(one.number), places_it)) {
    one.hindrance = "the order itself is still on its way";
    return;
  }
  if (holders.empty() && one.command == 0) { // another node may have placed it a moment ago
    one.hindrance = no_master;
    one.command = at_.out.push(command::sign{});
    return;
  }
  const auto is_there = [](const auto& each) { return each.second.spec.count != 0; };
  if (one.pool.empty() && std::ranges::count_if(at_.tables().pools, is_there) == 1)
    one.pool = std::ranges::find_if(at_.tables().pools, is_there)->first;
  if (holders.empty() && (!is_cancel || one.pool.empty() || at_.tables().pools.at(one.pool).spec.count == 0))
    return finish(
        one,
        answer_of(request_end::not_found,
                  fmt::format("no order has the id, the label or the exchange's id '{}'{}", name,
                              is_cancel ? "; name its pool (--connection) to block a late order with that id" : "")));
  if (holders.empty() && goes_to_stray(one, name))
    return;
  if (holders.empty())
    return send(one, home_of(at_.tables().pools.at(one.pool).spec));
  const auto& [pool, connection] = holders.front();
  one.pool = pool;
  if (is_cancel && !connection.empty())
    one.connection = connection;
  if (is_cancel && !connection.empty() && cancel_stop_in_log(one, name))
    return;
  if (!connection.empty())
    return is_cancel && at_.tables().connections.at(connection).node.empty() ? cancel_unowned(one, connection, name)
                                                                             : send(one, connection);
  if (const auto& claim = *at_.tables().claim_of(pool, name); claim.terms)
    return fan_out(one, name, claim);
  finish(one,
         answer_of(request_end::not_found,
                   fmt::format("no live order of {} has the id '{}', and none can take it now{}. After a restore, "
                               "`cafctl order ls` shows newer orders under other ids",
                               pool, name,
                               one.wanted.target.empty() ? " (other nodes' own connections were not asked)" : "")));
}

/// A successor relies on the protective stops that it finds. Only the log knows who holds the key, so no node that may
/// be behind cancels one by itself. The same goes for an order that was found at the exchange, whose holder is unknown.
bool order_router::cancel_stop_in_log(job& one, const std::string& name) {
  const auto holder = std::get<session::cancel_order>(one.wanted.wish).holder;
  const auto& ledger = at_.picture.state.ledger(one.connection)->book();
  const auto* order = holder != 0 ? row_of(ledger.live(), ledger.number_of(name)) : nullptr;
  if (order == nullptr || (!order->asked.is_protective && !orders::may_be_successors(*order, holder)) ||
      !order->is_wanted || CAFNODE_MUTANT(stop_cancelled_beside_log)) {
    one.intent = ledger.number_of(name);
    return false;
  }
  one.hindrance = no_master;
  one.is_doubtful = true;
  one.command = at_.out.push(command::unwanted{one.connection, order->number, {}, holder});
  return true;
}

void order_router::cancel_unowned(job& one, const std::string& connection, const std::string& name) {
  const auto known = at_.picture.state.ledger(connection)->find(name);
  one.connection = connection;
  if (!known)
    return conclude(one, answer_of(request_end::answered, session::refusal_reason::not_found, "this order is over"));
  if (!known->is_wanted || orders::is_settled(*known)) {
    auto answer = session::cancel_taken(*known, connection + " is on no node");
    answer.executor = connection;
    return finish(one, std::move(answer));
  }
  one.hindrance = no_master;
  one.is_doubtful = true; // whatever is found from now on may be the work of this
  const auto& cancel = std::get<session::cancel_order>(one.wanted.wish);
  one.command = at_.out.push(command::unwanted{connection, known->number, cancel.note, cancel.holder});
  withdraw(one);
}

/// The same wish for each part.
void order_router::fan_out(job& one, const std::string& id, const claim_row& claim) {
  if (const auto* edit = std::get_if<session::edit_order>(&one.wanted.wish); edit != nullptr && edit->amount)
    return finish(one, answer_of(request_end::answered, session::refusal_reason::bad_request,
                                 fmt::format("{} has {} parts: change the amount of one, such as {}", id,
                                             claim.parts.size(), part_id(id, 0))));
  const auto answers =
      std::make_shared<part_answers>(id, one.wanted.wish, claim.parts.size(), std::exchange(one.done, nullptr));
  for (std::size_t part = 0; part < claim.parts.size(); ++part) {
    if (const auto filled = at_.picture.state.forgotten_part(one.pool, part_id(id, part))) {
      answers->take_ended(part, claim.parts[part], *filled);
      continue;
    }
    auto wish = one.wanted.wish;
    std::visit(
        [&](auto& own) {
          if constexpr (requires { own.id; }) {
            own.id = part_id(id, part);
            own.amount = claim.parts[part].amount;
          } else if constexpr (requires { own.name; }) {
            own.name = part_id(id, part);
          }
        },
        wish);
    ask_own({one.pool, std::move(wish), one.wanted.until}, claim.parts[part].connection,
            [answers, part](order_outcome said) { answers->take(part, std::move(said)); });
    if (std::holds_alternative<session::place_order>(one.wanted.wish)) // its deadline counts from then
      jobs_.at(last_).asked = one.asked;
  }
}

} // namespace cafnode::pool
