#include "control/api_call.hpp"
#include "control/cluster/exchange_latencies.hpp"
#include "control/cluster/member_event.hpp"
#include "control/cluster/relay.hpp"
#include "control/generated/cluster.hpp"
#include "control/generated/queries.hpp"
#include "control/pools/pool_orders.hpp"
#include "control/request_reader.hpp"
#include "runtime/base/spelling.hpp"
#include "runtime/cluster/cluster_board.hpp"
#include "runtime/cluster/master/master_board.hpp"

#include <algorithm>
#include <array>

namespace cafnode::control {

namespace {

using cluster::member_row;

constexpr std::array<std::string_view, 3> sights{"alive", "silent", "cut_off"};

std::string_view word_of(cluster::sight how) {
  return sights[static_cast<std::size_t>(how)];
}

api::member_health describe_health(const cluster::health& how) {
  const auto latency = [](const auto& each) {
    return api::exchange_latency{.name = each.exchange, .round_trip_us = each.round_trip_us};
  };
  return {.cpu_permille = how.cpu_permille,
          .memory_permille = how.memory_permille,
          .disk_permille = how.disk_permille,
          .connections = how.connections,
          .live = how.live,
          .failed = how.failed,
          .answer_mean_us = how.answer_mean_us,
          .answer_p99_us = how.answer_p99_us,
          .lateness_us = how.lateness_us,
          .clock_error_us = how.clock_error_us,
          .exchanges = api::list_of(how.exchanges, latency)};
}

std::optional<api::member_link> describe_link(const cluster::cluster_view& view, const std::string& node) {
  const auto link = std::ranges::find(view.links, node, &cluster::link_row::node);
  if (link == view.links.end())
    return std::nullopt;
  return api::member_link{.second_stream = link->has_stream,
                          .heartbeats_by = link->beats_by_stream ? "tcp" : "udp",
                          .detection_us = link->detection_us,
                          .clock_ahead_us = link->clock_ahead_us};
}

api::cluster_heartbeats describe_beats(const cluster::beat_figures& beats) {
  return {.real_time = beats.is_real_time,
          .locked_memory = beats.is_locked,
          .detection_us = beats.least_us,
          .lateness_us = beats.lateness_us,
          .sent = beats.sent,
          .heard = beats.heard,
          .refused = beats.refused,
          .false_alarms = api::false_alarms{.count = beats.alarms.count,
                                            .last_hour = beats.alarms.last_hour,
                                            .total_us = beats.alarms.total_us,
                                            .longest_us = beats.alarms.longest_us}};
}

api::cluster_member describe_member(const member_row& row, const cluster::cluster_view& view,
                                    const consensus::log_status& log, base::time_point now) {
  const auto& who = row.about;
  const auto since = std::chrono::duration_cast<std::chrono::milliseconds>(now - row.since).count();
  const auto* seat = log.find(who.node);
  const auto peer = [](const auto& each) {
    return api::node_link{
        .node = each.node, .how = word_of(each.how), .round_trip_us = api::unless_zero(each.round_trip_us)};
  };
  const auto witness = [](const auto& each) {
    return api::member_witness{.node = each.node, .how = word_of(each.how)};
  };
  return {.name = who.node,
          .region = who.region,
          .address = who.address,
          .version = who.version,
          .state = cluster::word_of(row.state),
          .state_ms = api::only_if(!row.is_self, std::max<std::int64_t>(0, since)),
          .self = row.is_self,
          .life = who.life.number,
          .incarnation = incarnation_text(who.life.id),
          .round_trip_us = api::unless_zero(row.round_trip_us),
          .role = seat != nullptr ? std::optional{word_of(seat->role)} : std::nullopt,
          .epoch = seat != nullptr ? std::optional{seat->term} : std::nullopt,
          .suffrage = seat != nullptr ? std::optional{word_of(seat->sits.has)} : std::nullopt,
          .health = describe_health(who.health),
          .link = describe_link(view, who.node),
          .sees = api::list_of(who.sees, peer),
          .seen_by = api::list_of(row.seen_by, witness)};
}

/// A node that is in no cluster is one all by itself.
std::shared_ptr<const cluster::cluster_view> view_of(const node_views& views) {
  if (views.cluster)
    return views.cluster->latest();
  auto view = std::make_shared<cluster::cluster_view>();
  auto& alone = view->rows.emplace_back();
  alone.about.node = views.facts.name;
  alone.about.region = views.facts.region;
  alone.about.version = views.facts.version;
  alone.about.health.exchanges = exchange_latencies(*views.board);
  alone.is_self = true;
  return view;
}

void change_member(api_call& call, cluster::member_act what) {
  if (!call.actions.change_member)
    return call.fail(in_no_cluster());
  if (view_of(call.views)->find(call.name) == nullptr)
    return call.fail({404, "not_found", "there is no node of this name", "`cafctl node ls` shows all"});
  call.actions.change_member(
      {what, call.name}, std::chrono::seconds{5},
      [reply = call.reply](const base::result<done, action_failure>& outcome) {
        if (outcome)
          return reply->send({200, "application/json", api::to_json(api::node_command_result{.ok = true})});
        reply->send(to_response(api_fault{409, "conflict", outcome.fault().text, outcome.fault().hint}));
      });
}

} // namespace

void get_nodes(api_call& call) {
  const auto now = call.views.clock->now().steady;
  const auto view = view_of(call.views);
  const auto log = call.views.master ? call.views.master->latest() : consensus::log_status{};
  api::list<api::unreached_address> unreached;
  for (const auto& [address, why] : view->unreached)
    unreached.add(api::unreached_address{.address = address, .why = why});
  call.answer(
      api::to_json(api::node_list{.clustered = call.views.cluster != nullptr,
                                  .backend = api::only_if(call.views.master != nullptr, log.etcd ? "etcd" : "embedded"),
                                  .insecure = call.views.cluster && call.views.cluster->is_insecure(),
                                  .nodes = api::list_of(view->rows, describe_member, *view, log, now),
                                  .trouble = api::unless_empty(view->trouble),
                                  .unreached = unreached,
                                  .heartbeats = describe_beats(view->beats),
                                  .unknown_parcels = view->unknown_parcels,
                                  .messages_too_long = view->too_long}));
}

void post_node_drain(api_call& call) {
  if (const auto fault =
          has_flag(call.request, api::post_node_drain::force) ? std::nullopt : why_not_drained(call.views, call.name))
    return call.fail(*fault);
  change_member(call, cluster::member_act::drain);
}

void post_node_undrain(api_call& call) {
  change_member(call, cluster::member_act::undrain);
}

void post_node_kill(api_call& call) {
  if (call.name != base::to_lower(call.views.facts.name))
    return forward_to_node(call, call.name);
  if (!call.views.chaos || !call.actions.kill_node)
    return call.fail({403, "chaos_not_allowed", call.name + " allows no faults",
                      "start it with --allow-chaos, but never do that on a node with real orders"});
  call.answer(api::to_json(api::node_command_result{.ok = true}), 202);
  call.actions.kill_node();
}

void post_node_forget(api_call& call) {
  change_member(call, cluster::member_act::forget);
}

} // namespace cafnode::control
