#include "control/api_call.hpp"
#include "control/cluster/exchange_latencies.hpp"
#include "control/cluster/member_event.hpp"
#include "control/cluster/relay.hpp"
#include "control/json_writer.hpp"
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

void write_health(json_writer& out, const cluster::health& how) {
  out.key("health").open_object().field("cpu_permille", how.cpu_permille);
  out.field("memory_permille", how.memory_permille).field("disk_permille", how.disk_permille);
  out.field("connections", how.connections).field("live", how.live).field("failed", how.failed);
  out.field("answer_mean_us", how.answer_mean_us).field("answer_p99_us", how.answer_p99_us);
  out.field("lateness_us", how.lateness_us).field("clock_error_us", how.clock_error_us).key("exchanges").open_array();
  for (const auto& each : how.exchanges)
    out.open_object().field("name", each.exchange).field("round_trip_us", each.round_trip_us).close_object();
  out.close_array().close_object();
}

void write_link(json_writer& out, const cluster::link_row& link) {
  out.key("link").open_object().field("second_stream", link.has_stream);
  out.field("heartbeats_by", link.beats_by_stream ? "tcp" : "udp").field("detection_us", link.detection_us);
  out.field("clock_ahead_us", link.clock_ahead_us).close_object();
}

void write_beats(json_writer& out, const cluster::beat_figures& beats) {
  out.key("heartbeats").open_object().field("real_time", beats.is_real_time).field("locked_memory", beats.is_locked);
  out.field("detection_us", beats.least_us).field("lateness_us", beats.lateness_us);
  out.field("sent", beats.sent).field("heard", beats.heard).field("refused", beats.refused);
  out.key("false_alarms").open_object().field("count", beats.alarms.count).field("last_hour", beats.alarms.last_hour);
  out.field("total_us", beats.alarms.total_us)
      .field("longest_us", beats.alarms.longest_us)
      .close_object()
      .close_object();
}

void write_row(json_writer& out, const member_row& row, const cluster::cluster_view& view,
               const consensus::log_status& log, base::time_point now) {
  const auto& who = row.about;
  out.open_object().field("name", who.node).field("region", who.region).field("address", who.address);
  out.field("version", who.version).field("state", cluster::word_of(row.state));
  const auto since = std::chrono::duration_cast<std::chrono::milliseconds>(now - row.since).count();
  out.field("state_ms", row.is_self ? std::nullopt : std::optional{std::max<std::int64_t>(0, since)});
  out.field("self", row.is_self).field("life", who.life.number).field("incarnation", incarnation_text(who.life.id));
  out.field("round_trip_us", row.round_trip_us == 0 ? std::nullopt : std::optional{row.round_trip_us});
  if (const auto* seat = log.find(who.node))
    out.field("role", word_of(seat->role)).field("epoch", seat->term).field("suffrage", word_of(seat->sits.has));
  write_health(out, who.health);
  for (const auto& each : view.links)
    if (each.node == who.node)
      write_link(out, each);
  out.key("sees").open_array();
  for (const auto& each : who.sees)
    out.open_object()
        .field("node", each.node)
        .field("how", word_of(each.how))
        .field("round_trip_us", each.round_trip_us == 0 ? std::nullopt : std::optional{each.round_trip_us})
        .close_object();
  out.close_array().key("seen_by").open_array();
  for (const auto& each : row.seen_by)
    out.open_object().field("node", each.node).field("how", word_of(each.how)).close_object();
  out.close_array().close_object();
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
          return reply->send({200, "application/json", "{\"ok\":true}"});
        reply->send(to_response(api_fault{409, "conflict", outcome.fault().text, outcome.fault().hint}));
      });
}

} // namespace

void get_nodes(api_call& call) {
  const auto now = call.views.clock->now().steady;
  json_writer out;
  const auto view = view_of(call.views);
  const auto log = call.views.master ? call.views.master->latest() : consensus::log_status{};
  out.open_object().field("clustered", call.views.cluster != nullptr);
  if (call.views.master)
    out.field("backend", log.etcd ? "etcd" : "embedded");
  out.field("insecure", call.views.cluster && call.views.cluster->is_insecure()).key("nodes").open_array();
  for (const auto& each : view->rows)
    write_row(out, each, *view, log, now);
  out.close_array();
  out.field("trouble", view->trouble.empty() ? std::nullopt : std::optional{view->trouble});
  out.key("unreached").open_array();
  for (const auto& [address, why] : view->unreached)
    out.open_object().field("address", address).field("why", why).close_object();
  out.close_array();
  write_beats(out, view->beats);
  out.field("unknown_parcels", view->unknown_parcels).field("messages_too_long", view->too_long).close_object();
  call.answer(std::move(out).take());
}

void post_node_drain(api_call& call) {
  if (const auto fault = has_flag(call.request, "force") ? std::nullopt : why_not_drained(call.views, call.name))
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
                      "start it with --allow-chaos, and never one whose orders matter"});
  call.answer("{\"ok\":true}", 202);
  call.actions.kill_node();
}

void post_node_forget(api_call& call) {
  change_member(call, cluster::member_act::forget);
}

} // namespace cafnode::control
