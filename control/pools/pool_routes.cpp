#include "actors/pool/offer_board.hpp"
#include "actors/pool/plan/cancel_bound.hpp"
#include "actors/pool/plan/coordinator.hpp"
#include "control/api_call.hpp"
#include "control/generated/connections.hpp"
#include "control/generated/pools.hpp"
#include "control/generated/queries.hpp"
#include "control/pools/forecast_summary.hpp"
#include "control/pools/hedge_summary.hpp"
#include "control/pools/order_wait.hpp"
#include "control/pools/pool_summary.hpp"
#include "control/request_reader.hpp"
#include "runtime/base/level.hpp"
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

api::list<api::pool_connection_detail> describe_connections(const pool_picture& picture, const pool::pool_spec& pool) {
  api::list<api::pool_connection_detail> all;
  for (std::uint32_t number = 1; const auto* row = pool::row_of(picture.tables().connections, pool.connection(number));
       ++number) {
    const auto name = pool.connection(number);
    const auto ledger = picture.state.ledger(name);
    const auto* node = pool::row_of(picture.tables().nodes, row->node);
    const auto* sight = pool::row_of(picture.seen.connections, name);
    const auto age = sight != nullptr ? picture.seen.now - sight->since : base::duration{};
    if (number > pool.count && ledger->live_count() == 0)
      continue;
    const auto [open, in_doubt, to_place_again] = ledger->read([](const orders::ledger& book) {
      const auto is_lost = [](const auto& each) { return orders::wants_again(each.second); };
      return std::tuple{book.open_count(), book.doubt_count(), std::ranges::count_if(book.live(), is_lost)};
    });
    all.add(api::pool_connection_detail{
        .name = name,
        .state = state_word(*row, age, sight != nullptr && picture.seen.now < sight->proof.last() + patience),
        .node = row->node,
        .region = node != nullptr ? node->is.region : "",
        .for_ms = age / std::chrono::milliseconds{1},
        .epoch = row->epoch,
        .from = row->before,
        .to = row->heir,
        .why = row->why,
        .trouble = row->node.empty() ? row->hindrance : row->said.trouble,
        .order_latency_us = row->said.is_live ? row->said.latency_us : 0,
        .queue_wait_us = node != nullptr ? node->said.wait_of(name) : 0,
        .ends_with_session = pool::orders_bound_to(picture.state, name),
        .adopted = picture.state.adopted_orders(name),
        .open = open,
        .in_doubt = in_doubt,
        .to_place_again = to_place_again});
  }
  return all;
}

api::pool_loss describe_loss(const foreseen_loss& loss) {
  const auto ms = [](std::chrono::microseconds span) {
    return std::optional{std::chrono::ceil<std::chrono::milliseconds>(span).count()};
  };
  const auto& bounds = loss.bounds;
  return {.of = loss.of,
          .name = loss.name,
          .why_not = loss.why_not,
          .proven_ms = bounds ? ms(bounds->at_rest.proven) : std::nullopt,
          .live_again_ms = bounds ? ms(bounds->at_rest.live_again) : std::nullopt,
          .proven_at_worst_ms = bounds ? ms(bounds->at_worst.proven) : std::nullopt,
          .live_again_at_worst_ms = bounds ? ms(bounds->at_worst.live_again) : std::nullopt};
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

api::order_wait describe_wait(const order_wait& wait) {
  return {.connection = wait.connection,
          .total_us = wait.total_us(),
          .forward_us = wait.forward_us,
          .log_us = wait.log_us,
          .exchange_us = wait.exchange_us,
          .commit_us = wait.commit_us,
          .text = wait.text};
}

api::list<api::pool_candidate> describe_candidates(const pool::node_selector& nodes, const pool_picture& picture,
                                                   const pool::pool_spec& pool, const consensus::log_status& log,
                                                   const cluster::cluster_view& view) {
  const auto factor = [](const auto& one) {
    return api::factor{.name = one.name,
                       .measured = one.measured,
                       .unit = one.unit,
                       .utility_permille = permille_of(one.utility),
                       .weight_permille = permille_of(one.weight)};
  };
  api::list<api::pool_candidate> all;
  for (const auto& each : nodes.all()) {
    const auto* known = pool::row_of(picture.seen.nodes.at(each.node).noises, pool.name);
    const auto wanders = known != nullptr ? *known : pool::noise{};
    const auto wait = each.row.has_lapsed ? std::nullopt : order_wait_at(each.node, picture.tables(), pool, log, view);
    all.add(api::pool_candidate{.name = each.node,
                                .region = each.row.is.region,
                                .why_not = nodes.why_not(each),
                                .setback = setback_of(picture.tables(), each, pool),
                                .evacuated = each.is_evacuated,
                                .forecasts = describe_forecasts(picture.seen, each, pool),
                                .connections = each.connections,
                                .share_permille = each.row.share_of(pool.account),
                                .order_share_permille = picture.tables().order_share_of(each.row, pool.account),
                                .order_wait = api::if_any(wait, describe_wait),
                                .fitness_permille = permille_of(std::exp(each.fit.log)),
                                .noise_permille = permille_of(wanders.sigma()),
                                .margin_permille = permille_of(std::expm1(pool::hysteresis::margin(wanders, wanders))),
                                .factors = api::list_of(each.fit.factors, factor)});
  }
  return all;
}

api::pool describe_pool(const node_views& views, const pool_picture& picture, const pool::pool_row& row) {
  const auto& pool = row.spec;
  const auto& rules = pool.rules;
  const auto how = health_of(picture, row, views.clock->now().steady);
  const auto log = views.master->latest();
  const auto wanted = views.pools->offers().wanted();
  const auto* offer = pool::find_offer(wanted->offers, pool.name);
  const auto& own_rules = offer != nullptr ? offer->spec.rules : rules; // the log has neither predict nor spares
  const auto is_live_spare = [&pool](const auto& each) {
    return each->name().starts_with(pool.name + "-spare-") && each->view().phase == session::phase::live;
  };
  const auto is_of_pool = [&pool](const auto& each) { return each.second.pool == pool.name; };
  const auto losses = losses_of(picture, pool, log);
  auto troubles = troubles_of(picture, pool);
  std::ranges::move(warnings_of(picture, pool, losses), std::back_inserter(troubles));
  const auto& terms = picture.terms_of(pool.name);
  const auto* timed = pool::row_of(picture.cancels_timed, pool.name);
  const pool::node_selector nodes{picture.tables(), picture.seen, pool};
  const api::list<api::text> no_nodes;
  return {.name = pool.name,
          .state = how.state,
          .account = pool.account,
          .coordinator = log.master,
          .strategy = conf::word_of(rules.strategy),
          .durability = conf::word_of(rules.durability),
          .home = picture.tables().home_node_of(pool.name),
          .balance = conf::word_of(rules.balance),
          .after_loss = conf::word_of(rules.after_loss),
          .cover = conf::word_of(rules.cover),
          .predict = conf::word_of(own_rules.predict),
          .spares_max = own_rules.spares,
          .spares_live = std::ranges::count_if(views.board->all(), is_live_spare),
          .total_connections = how.total,
          .healthy_connections = how.healthy,
          .failed_connections = how.total - how.healthy,
          .avg_response_time_us = how.mean_us,
          .p99_response_time_us = how.p99_us,
          .open = how.open,
          .in_doubt = how.in_doubt,
          .cover_owed = std::ranges::count_if(picture.tables().covers, is_of_pool),
          .troubles = troubles,
          .format =
              api::pool_format{
                  .level = base::level, .newest = base::level, .held_back_by = no_nodes, .not_reading = no_nodes},
          .connections = describe_connections(picture, pool),
          .orders_outlive_node = terms.adopts,
          .cancel_after_ms = terms.cancel_after.count(),
          .cancel_bound_ms = pool::cancel_bound(picture.state, pool, terms).count(),
          .cancels_overdue = timed != nullptr ? timed->overdue() : 0,
          .hedges = describe_hedges(picture, pool),
          .losses = api::list_of(losses, describe_loss),
          .next_node = nodes.best() != nullptr ? nodes.best()->node : "",
          .nodes = describe_candidates(nodes, picture, pool, log, *views.cluster->latest())};
}

template<class Response>
completion<std::string> reply_with_text(const api_call& call) {
  return [reply = call.reply](const base::result<std::string, action_failure>& end) {
    if (!end)
      return reply->send(to_response(to_fault(end.fault())));
    reply->send({200, "application/json", api::to_json(Response{.text = end.value()})});
  };
}

} // namespace

void get_pools(api_call& call) {
  if (!call.views.pools)
    return call.fail(in_no_cluster());
  const auto behind = why_behind(*call.views.pools);
  api::list<api::pool> pools;
  call.views.pools->read([&](const pool_picture& picture) {
    for (const auto& [name, pool] : picture.tables().pools)
      if (pool.spec.count != 0 || picture.state.live_orders(name) != 0)
        pools.add(describe_pool(call.views, picture, pool));
  });
  call.answer(api::to_json(api::pool_list{.behind = behind, .pools = std::move(pools)}));
}

void get_pool(api_call& call) {
  if (!call.views.pools)
    return call.fail(in_no_cluster());
  std::optional<api::pool> found;
  call.views.pools->read([&](const pool_picture& picture) {
    if (const auto* pool = picture.tables().spec_named(call.name))
      found = describe_pool(call.views, picture, picture.tables().pools.at(pool->name));
  });
  if (found)
    return call.answer(api::to_json(*found));
  const auto behind = why_behind(*call.views.pools);
  call.fail(behind.empty() ? api_fault{404, "not_found", "there is no pool '" + shown(call.name) + "'",
                                       "`cafctl pool ls` shows all"}
                           : api_fault{503, "unavailable", behind, "see `cafctl master show`"});
}

void post_connection_move(api_call& call) {
  const auto to = read_text(call.request, api::post_connection_move::to, text_kind::connection);
  const auto deadline = read_deadline(call.request);
  if (!to || !deadline)
    return call.fail(to ? deadline.fault() : to.fault());
  if (!call.actions.move_connection)
    return call.fail(in_no_cluster());
  call.actions.move_connection(shown(call.name), to.value(), has_flag(call.request, api::post_connection_move::force),
                               deadline.value(), reply_with_text<api::connection_move_result>(call));
}

void post_pool_rotate(api_call& call) {
  const auto deadline = read_deadline(call.request);
  if (!deadline || !call.actions.rotate_pool_key)
    return call.fail(deadline ? in_no_cluster() : deadline.fault());
  call.actions.rotate_pool_key(shown(call.name), has_flag(call.request, api::post_pool_rotate::force), deadline.value(),
                               reply_with_text<api::key_rotation>(call));
}

} // namespace cafnode::control
