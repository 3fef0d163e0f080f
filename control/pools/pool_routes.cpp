#include "actors/pool/offer_board.hpp"
#include "actors/pool/plan/cancel_bound.hpp"
#include "actors/pool/plan/coordinator.hpp"
#include "control/api_call.hpp"
#include "control/json_writer.hpp"
#include "control/pools/forecast_summary.hpp"
#include "control/pools/hedge_summary.hpp"
#include "control/pools/order_wait.hpp"
#include "control/pools/pool_summary.hpp"
#include "control/request_reader.hpp"
#include "runtime/cluster/master/master_board.hpp"

namespace cafnode::control {

namespace {

using pool::pool_picture;

constexpr std::chrono::seconds patience{5}; // with a connection that starts

std::int64_t permille_of(double part) {
  return std::lround(1000 * part);
}

std::string_view state_word(const pool::connection_row& row, base::duration age, bool makes_progress) {
  const bool has_hope =
      makes_progress || row.said.trouble.empty() || (row.cause != pool::move_cause::failed && age < patience);
  return row.node.empty()              ? "unplaced"
         : !row.heir.empty()           ? "moving"
         : row.is_starting && has_hope ? "starting"
         : !row.said.is_live           ? "failed"
         : !row.is_healthy()           ? "blocked"
         : row.said.is_swept           ? "live"
                                       : "sweeping";
}

void write_members(json_writer& out, const pool_picture& picture, const pool::pool_spec& pool) {
  out.key("connections").open_array();
  for (std::uint32_t number = 1; const auto* row = pool::row_of(picture.tables().connections, pool.connection(number));
       ++number) {
    const auto name = pool.connection(number);
    const auto ledger = picture.state.ledger(name);
    const auto* node = pool::row_of(picture.tables().nodes, row->node);
    const auto* sight = pool::row_of(picture.seen.connections, name);
    const auto age = sight != nullptr ? picture.seen.now - sight->since : base::duration{};
    if (number > pool.count && ledger->live_count() == 0)
      continue;
    out.open_object()
        .field("name", name)
        .field("state", state_word(*row, age, sight != nullptr && picture.seen.now < sight->proof.last() + patience))
        .field("node", row->node)
        .field("region", node != nullptr ? node->is.region : "");
    out.field("for_ms", age / std::chrono::milliseconds{1});
    out.field("epoch", row->epoch).field("from", row->before).field("to", row->heir).field("why", row->why);
    out.field("trouble", row->node.empty() ? row->hindrance : row->said.trouble)
        .field("order_latency_us", row->said.latency_us);
    out.field("queue_wait_us", node != nullptr ? node->said.wait_of(name) : 0);
    out.field("ends_with_session", pool::orders_bound_to(picture.state, name));
    out.field("adopted", picture.state.adopted_orders(name));
    ledger->read([&out](const orders::ledger& book) {
      out.field("open", book.open_count()).field("in_doubt", book.doubt_count());
      out.field("to_place_again",
                std::ranges::count_if(book.live(), [](const auto& each) { return orders::wants_again(each.second); }));
    });
    out.close_object();
  }
  out.close_array();
}

void write_losses(json_writer& out, const std::vector<foreseen_loss>& losses) {
  const auto ms = [](std::chrono::microseconds span) {
    return std::chrono::ceil<std::chrono::milliseconds>(span).count();
  };
  out.key("losses").open_array();
  for (const auto& each : losses) {
    out.open_object().field("of", each.of).field("name", each.name).field("why_not", each.why_not);
    if (const auto& bounds = each.bounds) {
      out.field("proven_ms", ms(bounds->at_rest.proven)).field("live_again_ms", ms(bounds->at_rest.live_again));
      out.field("proven_at_worst_ms", ms(bounds->at_worst.proven))
          .field("live_again_at_worst_ms", ms(bounds->at_worst.live_again));
    }
    out.close_object();
  }
  out.close_array();
}

/// What is known not to work on that node; empty: nothing.
std::string setback_of(const pool::pool_tables& tables, const pool::node_selector::candidate& one,
                       const pool::pool_spec& pool) {
  const auto* offer = one.row.offer(pool.name);
  if (offer != nullptr && !offer->rules.regions.empty() &&
      std::ranges::none_of(tables.nodes, [offer](const auto& each) {
        return std::ranges::count(offer->rules.regions, each.second.is.region) != 0;
      }))
    return "no node is in the regions that its file gives " + pool.name;
  return one.setback != nullptr ? one.setback->why : "";
}

void write_wait(json_writer& out, const order_wait& wait) {
  out.key("order_wait").open_object().field("connection", wait.connection).field("total_us", wait.total_us());
  out.field("forward_us", wait.forward_us).field("log_us", wait.log_us).field("exchange_us", wait.exchange_us);
  out.field("commit_us", wait.commit_us).field("text", wait.text).close_object();
}

void write_candidates(json_writer& out, const pool_picture& picture, const pool::pool_spec& pool,
                      const consensus::log_status& log, const cluster::cluster_view& view) {
  const pool::node_selector nodes{picture.tables(), picture.seen, pool};
  out.field("next_node", nodes.best() != nullptr ? nodes.best()->node : "").key("nodes").open_array();
  for (const auto& each : nodes.all()) {
    const auto* known = pool::row_of(picture.seen.nodes.at(each.node).noises, pool.name);
    const auto wanders = known != nullptr ? *known : pool::noise{};
    out.open_object()
        .field("name", each.node)
        .field("region", each.row.is.region)
        .field("why_not", nodes.why_not(each))
        .field("setback", setback_of(picture.tables(), each, pool));
    write_forecasts(out, picture.seen, each, pool);
    out.field("connections", each.connections).field("share_permille", each.row.share_of(pool.account));
    out.field("order_share_permille", picture.tables().order_share_of(each.row, pool.account));
    if (const auto wait = order_wait_at(each.node, picture.tables(), pool, log, view); wait && !each.row.has_lapsed)
      write_wait(out, *wait);
    out.field("fitness_permille", permille_of(std::exp(each.fit.log)))
        .field("noise_permille", permille_of(wanders.sigma()));
    out.field("margin_permille", permille_of(std::expm1(pool::hysteresis::margin(wanders, wanders))))
        .key("factors")
        .open_array();
    for (const auto& one : each.fit.factors) {
      out.open_object().field("name", one.name).field("measured", one.measured).field("unit", one.unit);
      out.field("utility_permille", permille_of(one.utility))
          .field("weight_permille", permille_of(one.weight))
          .close_object();
    }
    out.close_array().close_object();
  }
  out.close_array();
}

/// The log has neither: each node's own settings count.
void write_own_settings(json_writer& out, const node_views& views, const pool::pool_spec& pool) {
  const auto wanted = views.pools->offers().wanted();
  const auto* offer = pool::find_offer(wanted->offers, pool.name);
  const auto& rules = offer != nullptr ? offer->spec.rules : pool.rules;
  out.field("predict", conf::word_of(rules.predict)).field("spares_max", rules.spares);
  out.field("spares_live", std::ranges::count_if(views.board->all(), [&pool](const auto& each) {
              return each->name().starts_with(pool.name + "-spare-") && each->view().phase == session::phase::live;
            }));
}

/// An older node that starts after the switch cannot report its level any more: it is heard, but has no lease.
void write_format(json_writer& out, const pool::pool_tables& tables, const consensus::log_status& log) {
  out.key("format").open_object().field("level", tables.level()).field("newest", orders::newest_level);
  out.key("held_back_by").open_array();
  for (const auto& [name, node] : tables.nodes)
    if (node.said.level < orders::newest_level)
      out.value(name);
  for (const auto& each : log.seats)
    if (tables.level() < orders::newest_level && !tables.nodes.contains(each.sits.node))
      out.value(each.sits.node);
  out.close_array().key("not_reading").open_array();
  for (const auto& each : log.seats)
    if (const auto* node = pool::row_of(tables.nodes, each.sits.node);
        each.is_heard && (node != nullptr ? node->has_lapsed && !node->is.offers.empty() : tables.agreed_level != 0))
      out.value(each.sits.node);
  out.close_array().close_object();
}

void write_pool(json_writer& out, const node_views& views, const pool_picture& picture, const pool::pool_row& row) {
  const auto& pool = row.spec;
  const auto& rules = pool.rules;
  const auto how = health_of(picture, row, views.clock->now().steady);
  const auto log = views.master->latest();
  out.open_object()
      .field("name", pool.name)
      .field("state", how.state)
      .field("account", pool.account)
      .field("coordinator", log.master);
  out.field("strategy", conf::word_of(rules.strategy))
      .field("durability", conf::word_of(rules.durability))
      .field("balance", conf::word_of(rules.balance));
  out.field("after_loss", conf::word_of(rules.after_loss)).field("cover", conf::word_of(rules.cover));
  out.field("home", picture.tables().home_node_of(pool.name));
  write_own_settings(out, views, pool);
  out.field("total_connections", how.total)
      .field("healthy_connections", how.healthy)
      .field("failed_connections", how.total - how.healthy);
  out.field("avg_response_time_us", how.mean_us)
      .field("p99_response_time_us", how.p99_us)
      .field("open", how.open)
      .field("in_doubt", how.in_doubt);
  out.field("cover_owed", std::ranges::count_if(picture.tables().covers,
                                                [&pool](const auto& each) { return each.second.pool == pool.name; }));
  out.key("troubles").open_array();
  for (const auto& each : troubles_of(picture, pool))
    out.value(each);
  const auto losses = losses_of(picture, pool, log);
  for (const auto& each : warnings_of(picture, pool, losses))
    out.value(each);
  out.close_array();
  write_format(out, picture.tables(), log);
  write_members(out, picture, pool);
  out.field("orders_outlive_node", picture.terms_of(pool.name).adopts);
  out.field("cancel_after_ms", picture.terms_of(pool.name).cancel_after.count());
  const auto* timed = pool::row_of(picture.cancels_timed, pool.name);
  out.field("cancel_bound_ms", pool::cancel_bound(picture.state, pool, picture.terms_of(pool.name)).count())
      .field("cancels_overdue", timed != nullptr ? timed->overdue() : 0);
  write_hedges(out, picture, pool);
  write_losses(out, losses);
  write_candidates(out, picture, pool, log, *views.cluster->latest());
  out.close_object();
}

completion<std::string> reply_with_text(const api_call& call) {
  return [reply = call.reply](const base::result<std::string, action_failure>& end) {
    if (!end)
      return reply->send(to_response(to_fault(end.fault())));
    json_writer out;
    out.open_object().field("text", end.value()).close_object();
    reply->send({200, "application/json", std::move(out).take()});
  };
}

} // namespace

void get_pools(api_call& call) {
  if (!call.views.pools)
    return call.fail(in_no_cluster());
  json_writer out;
  out.open_object().field("behind", why_behind(*call.views.pools)).key("pools").open_array();
  call.views.pools->read([&](const pool_picture& picture) {
    for (const auto& [name, pool] : picture.tables().pools)
      if (pool.spec.count != 0 || picture.state.live_orders(name) != 0)
        write_pool(out, call.views, picture, pool);
  });
  out.close_array().close_object();
  call.answer(std::move(out).take());
}

void get_pool(api_call& call) {
  if (!call.views.pools)
    return call.fail(in_no_cluster());
  json_writer out;
  call.views.pools->read([&](const pool_picture& picture) {
    if (const auto* pool = picture.tables().spec_named(call.name))
      write_pool(out, call.views, picture, picture.tables().pools.at(pool->name));
  });
  if (out.size() != 0)
    return call.answer(std::move(out).take());
  const auto behind = why_behind(*call.views.pools);
  call.fail(behind.empty() ? api_fault{404, "not_found", "there is no pool '" + shown(call.name) + "'",
                                       "`cafctl pool ls` shows all"}
                           : api_fault{503, "unavailable", behind, "see `cafctl master show`"});
}

void post_connection_move(api_call& call) {
  const auto to = read_text(call.request, "to", text_kind::connection);
  const auto deadline = read_deadline(call.request);
  if (!to || !deadline)
    return call.fail(to ? deadline.fault() : to.fault());
  if (!call.actions.move_connection)
    return call.fail(in_no_cluster());
  call.actions.move_connection(shown(call.name), to.value(), has_flag(call.request, "force"), deadline.value(),
                               reply_with_text(call));
}

void post_pool_rotate(api_call& call) {
  const auto deadline = read_deadline(call.request);
  if (!deadline || !call.actions.rotate_pool_key)
    return call.fail(deadline ? in_no_cluster() : deadline.fault());
  call.actions.rotate_pool_key(shown(call.name), has_flag(call.request, "force"), deadline.value(),
                               reply_with_text(call));
}

} // namespace cafnode::control
