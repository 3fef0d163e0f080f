#include "actors/pool/move_desk.hpp"

#include "actors/pool/plan/coordinator.hpp"

#include <fmt/format.h>

namespace cafnode::pool {

namespace {

std::string unfinished_move_text(const move_request& wanted, const connection_row& row, bool has_left) {
  if (has_left && !row.node.empty() && row.node != wanted.node)
    return fmt::format("{} has gone to {} instead, and is not live yet: {}", wanted.connection, row.node, row.why);
  return fmt::format("{} is not live on {} yet; the move goes on{}{}", wanted.connection, wanted.node,
                     row.said.trouble.empty() ? "" : ": ", row.said.trouble);
}

/// A home that is sent to a nearer node without naming one is the master's to place again.
bool returns_home(const pool_tables& tables, const connection_row& row, const std::string& to) {
  const auto& exchange = tables.spec_of(row).exchange;
  const auto* here = tables.nodes.at(row.node).reach_of(exchange);
  const auto* there = tables.nodes.at(to).reach_of(exchange);
  return is_home(tables.spec_of(row), row) && here != nullptr && there != nullptr &&
         there->round_trip_us < here->round_trip_us;
}

/// The master restores the balance later, so the answer to a move can only announce that.
std::string balance_text(const pool_picture& picture, const connection_row& moved) {
  const auto& pool = picture.tables().spec_of(moved);
  node_selector nodes{picture.tables(), picture.seen, pool};
  nodes.add(moved.node, -1);
  const auto *own = nodes.find(moved.node), *best = nodes.best(moved.node);
  if (!pool.rules.rebalance || own == nullptr || best == nullptr || nodes.crowding(*best) >= nodes.crowding(*own))
    return {};
  std::vector<std::string_view> others;
  for (const auto& [name, row] : picture.tables().connections)
    if (row.pool == pool.name && row.node == moved.node && row.cause != move_cause::asked && !is_home(pool, row))
      others.push_back(name);
  if (others.empty())
    return {};
  return fmt::format("; for its balance, the pool will move {} away from there",
                     others.size() == 1 ? others.front() : "another connection");
}

} // namespace

/// Chooses the node, where none is named.
std::optional<order_outcome> move_desk::why_not(move_request& wanted) const {
  const auto& name = wanted.connection;
  const auto* row = row_of(at_.tables().connections, name);
  if (!at_.has_lease())
    return answer_of(request_end::unavailable, "this node does not reach a master");
  if (row == nullptr || row->cause == move_cause::retired)
    return answer_of(request_end::not_found, "no connection of a pool has the name " + name);
  if (row->node.empty() || !row->heir.empty() || open_.contains(name))
    return answer_of(request_end::unavailable, name + " is between two nodes");
  if (row->node == wanted.node)
    return as_done(name + " is there already");
  const auto& pool = at_.tables().spec_of(*row);
  node_selector nodes{at_.tables(), at_.picture.seen, pool};
  nodes.add(row->node, -1);
  const auto* heir = !wanted.node.empty()  ? nodes.find(wanted.node)
                     : is_home(pool, *row) ? nodes.nearest(row->node)
                                           : nodes.best(row->node);
  if (heir == nullptr)
    return wanted.node.empty() ? answer_of(request_end::answered, nodes.why_nobody())
                               : answer_of(request_end::not_found, "no node has the name " + wanted.node);
  if (!nodes.why_not(*heir).empty())
    return answer_of(request_end::answered, fmt::format("{} {}", heir->node, nodes.why_not(*heir)));
  if (const auto bound = orders_bound_to(at_.picture.state, name); bound != 0 && !wanted.by_force)
    return answer_of(request_end::answered, fmt::format("a move would cancel the orders of {} that are to end with "
                                                        "their session (after_loss: cancel), {} now: --force does it",
                                                        name, bound));
  wanted.node = heir->node;
  return std::nullopt;
}

void move_desk::ask(move_request wanted, on_answer done) {
  const bool names_node = !wanted.node.empty();
  if (auto answer = why_not(wanted))
    return done(std::move(*answer));
  const auto name = wanted.connection;
  const auto& row = at_.tables().connections.at(name);
  const auto epoch = row.epoch;
  const auto cause =
      !names_node && returns_home(at_.tables(), row, wanted.node) ? move_cause::fitness : move_cause::asked;
  if (const auto bound = orders_bound_to(at_.picture.state, name); bound != 0)
    done = [bound, done = std::move(done)](order_outcome answer) {
      if (answer.is_done())
        answer.text += fmt::format("; cancelled with their session: {}", bound);
      done(std::move(answer));
    };
  keeper_.write(command::assign{name, epoch, wanted.node, cause, "a person asked for it", true});
  open_.emplace(name, open_move{std::move(wanted), std::move(done), epoch, at_.now()});
}

void move_desk::settle() {
  std::erase_if(open_, [this](const auto& each) {
    const auto& [name, one] = each;
    const auto& row = at_.tables().connections.at(name);
    const bool has_arrived = row.epoch != one.epoch && row.said.is_live;
    if (!has_arrived && at_.now() < one.wanted.until)
      return false;
    if (!has_arrived)
      one.done(answer_of(request_end::unknown, unfinished_move_text(one.wanted, row, row.epoch != one.epoch)));
    else if (row.node != one.wanted.node)
      one.done(answer_of(request_end::answered, fmt::format("{} has gone to {} instead: {}", name, row.node, row.why)));
    else
      one.done(as_done(fmt::format("{} is live on {} after {} ms; orders: {}{}", name, row.node,
                                   (at_.now() - one.asked) / std::chrono::milliseconds{1},
                                   at_.picture.state.ledger(name)->live_count(), balance_text(at_.picture, row))));
    return true;
  });
}

} // namespace cafnode::pool
