#include "control/pools/pool_orders.hpp"

#include "actors/pool/plan/coordinator.hpp"
#include "actors/pool/pool_board.hpp"
#include "actors/pool/pool_inputs.hpp"
#include "control/orders/order_json.hpp"
#include "control/pools/pool_summary.hpp"

#include <fmt/format.h>

namespace cafnode::control {

namespace {

/// Its record says as much as the log does; and that it is not live, where this node cannot know.
order_holder holder_at(const pool::pool_picture& picture, const std::string& name, base::moment now) {
  const auto& row = picture.tables().connections.at(name);
  const auto* sight = pool::row_of(picture.seen.connections, name);
  const auto record = std::make_shared<session::connection_record>(name, picture.tables().spec_of(row).exchange, "");
  const bool is_known = now.steady < picture.lease_until;
  record->set_phase(is_known && row.said.is_live  ? session::phase::live
                    : is_known && row.is_starting ? session::phase::dialing
                                                  : session::phase::closed,
                    {sight != nullptr ? sight->since : now.steady, now.wall}, row.why);
  return {name, name, picture.state.ledger(name), record, row.pool, !is_known};
}

/// The attempts of one part stand for the whole: of one in doubt, else of one that lives, else of one that was not
/// filled.
void add_part(orders::intent& whole, const orders::intent& part) {
  const auto weight = [](const orders::intent& of) {
    return std::tuple{orders::is_in_doubt(of), !orders::is_settled(of), of.filled < of.amount};
  };
  if (weight(part) > weight(whole)) {
    whole.attempts = part.attempts;
    whole.is_wanted = part.is_wanted;
    whole.price = part.price;
  }
  whole.amount = whole.amount + part.amount;
  whole.filled = whole.filled + part.filled;
  whole.fills.insert(whole.fills.end(), part.fills.begin(), part.fills.end());
  for (const auto& fill : part.fills)
    whole.totals.add(fill.price, fill.amount, fill.at_ms);
}

/// None: that pool has no such order, or remembers none of its parts.
std::optional<held_order> whole_of(const pool::pool_picture& picture, const std::string& pool, const std::string& id,
                                   base::moment now) {
  std::optional<held_order> found;
  base::numeric old_amount, old_filled;
  std::vector<std::string> told;
  const auto* claim = picture.tables().claim_of(pool, id);
  for (std::size_t at = 0; claim != nullptr && at < claim->parts.size(); ++at) {
    const auto name = pool::part_id(id, at);
    if (const auto part = picture.state.order(pool, name)) {
      if (found)
        add_part(found->order, *part);
      else
        found = held_order{holder_at(picture, claim->parts[at].connection, now), *part};
      told.push_back(fmt::format("{} {}, {} of {} filled", name, control::word_of(state_of(*part)),
                                 part->filled.to_string(), part->amount.to_string()));
    } else if (const auto filled = picture.state.forgotten_part(pool, name)) {
      old_amount = old_amount + std::max(claim->parts[at].amount, *filled);
      old_filled = old_filled + *filled;
      told.push_back(fmt::format("{} over long ago, {} filled", name, filled->to_string()));
    } else {
      told.push_back(fmt::format("{} not placed, {} missing", name, claim->parts[at].amount.to_string()));
    }
  }
  if (!found)
    return found;
  auto& whole = found->order;
  found->holder.connection = pool;
  whole.id = id;
  whole.asked = *claim->terms;
  whole.amount = whole.amount + old_amount;
  whole.filled = whole.filled + old_filled;
  whole.note += fmt::format("{}distributed, and one part is told here: {}", whole.note.empty() ? "" : "; ",
                            fmt::join(told, "; "));
  return found;
}

} // namespace

bool has_pools(const node_views& views) {
  return views.pools && views.pools->read([](const pool::pool_picture& picture) {
    return !picture.offered.empty() || !picture.tables().pools.empty();
  });
}

bool is_pooled(const node_views& views, std::string_view name) {
  return views.pools && views.pools->read([name](const pool::pool_picture& picture) { return picture.knows(name); });
}

bool is_namesake(const node_views& views, const std::string& name) {
  const auto here = is_pooled(views, name) ? views.board->find(name) : nullptr;
  return here && !here->view().path.starts_with(pool::sessions_path);
}

std::optional<api_fault> why_not_drained(const node_views& views, const std::string& node) {
  std::size_t bound = 0;
  if (views.pools)
    views.pools->read([&](const pool::pool_picture& picture) {
      for (const auto& [name, row] : picture.tables().connections)
        bound += row.node == node ? pool::orders_bound_to(picture.state, name) : 0;
    });
  if (bound == 0)
    return std::nullopt;
  return api_fault{
      409, "conflict",
      fmt::format("that would cancel the orders that are to end with their sessions (after_loss: cancel), {} now",
                  bound),
      "--force does it"};
}

std::vector<order_holder> pool_holders(const node_views& views) {
  std::vector<order_holder> all;
  if (views.pools)
    views.pools->read([&](const pool::pool_picture& picture) {
      for (const auto& [name, row] : picture.tables().connections)
        if (picture.knows(name) || !views.board->find(name))
          all.push_back(holder_at(picture, name, views.clock->now()));
    });
  return all;
}

std::shared_ptr<const orders::order_records> pool_records(const node_views& views) {
  return has_pools(views) ? views.pools->read([](const pool::pool_picture& picture) { return picture.state.records(); })
                          : nullptr;
}

std::vector<std::shared_ptr<const orders::account_positions>> pool_accounts(const node_views& views) {
  std::vector<std::shared_ptr<const orders::account_positions>> all;
  if (views.pools)
    views.pools->read([&all](const pool::pool_picture& picture) {
      for (const auto& [name, row] : picture.tables().pools)
        if (auto one = picture.state.positions(row.spec.account); std::count(all.begin(), all.end(), one) == 0)
          all.push_back(std::move(one));
    });
  return all;
}

std::vector<held_order> find_distributed(const node_views& views, const std::string& pool, const std::string& id) {
  std::vector<held_order> found;
  if (views.pools)
    views.pools->read([&](const pool::pool_picture& picture) {
      for (const auto& [name, row] : picture.tables().pools)
        if (auto one = pool.empty() || pool == name ? whole_of(picture, name, id, views.clock->now()) : std::nullopt)
          found.push_back(std::move(*one));
    });
  return found;
}

std::optional<api_fault> not_read_yet(const node_views& views, const std::string& connection) {
  const auto why = views.pools && (connection.empty() || is_pooled(views, connection)) ? why_behind(*views.pools) : "";
  return why.empty() ? std::nullopt
                     : std::optional{api_fault{503, "behind", why,
                                               "ask another node, or name a connection that is this one's own"}};
}

api_fault not_here(const node_views& views, std::string_view connection) {
  auto fault = no_such_connection(connection);
  if (views.pools)
    views.pools->read([&](const pool::pool_picture& picture) {
      if (const auto* row = pool::row_of(picture.tables().connections, connection);
          row != nullptr && !row->node.empty())
        fault = {404, "elsewhere", fmt::format("{} runs on {}", connection, row->node),
                 fmt::format("cafctl --node {} conn show {}", row->node, connection)};
    });
  return fault;
}

} // namespace cafnode::control
