#include "control/api_call.hpp"
#include "control/cluster/member_event.hpp"
#include "control/cluster/placement_price.hpp"
#include "control/cluster/role_event.hpp"
#include "control/json_writer.hpp"
#include "runtime/cluster/master/master_board.hpp"

namespace cafnode::control {

namespace {

using consensus::log_status;

std::int64_t whole_us(base::duration span) {
  return span / std::chrono::microseconds{1};
}

std::optional<std::string> unless_empty(const std::string& text) {
  return text.empty() ? std::nullopt : std::optional{text};
}

std::optional<std::string_view> vote_of(consensus::member_id voter, const log_status& log) {
  constexpr std::array<std::string_view, 5> objections{"old_term", "has_leader", "has_voted", "newer_log", "refused"};
  if (!log.won || log.etcd)
    return std::nullopt;
  for (const auto& [who, why] : log.won->refused)
    if (who == voter)
      return objections[std::min(static_cast<std::size_t>(why), objections.size() - 1)];
  return std::ranges::count(log.won->granted, voter) != 0 ? "granted" : "none";
}

void write_seat(json_writer& out, const consensus::seat_status& one, const log_status& log) {
  const auto& fit = one.fit;
  out.open_object()
      .field("node", one.sits.node)
      .field("region", one.sits.region)
      .field("id", incarnation_text(one.sits.id));
  out.field("suffrage", word_of(one.sits.has)).field("role", word_of(one.role)).field("heard", one.is_heard);
  out.field("rank", one.rank).field("vote", vote_of(one.sits.id, log));
  out.field("last_term", one.last.term).field("last_index", one.last.index).field("durable", one.match);
  out.field("lag", log.commit - std::min(log.commit, one.match.value_or(one.last.index)));
  out.field("lagging", one.is_lagging).field("installing", one.is_installing).key("fitness").open_object();
  out.field("preferred", fit.is_preferred).field("draining", fit.is_draining).field("cut_off", fit.is_cut_off);
  out.field("quorum_trip_us", fit.quorum_trip_us).field("lateness_us", fit.lateness_us);
  out.field("cpu_permille", fit.cpu_permille).field("failed", fit.failed).field("cost_us", fit.cost_us());
  out.close_object().close_object();
}

void write_placement(json_writer& out, bool is_metro, const log_status& log, const cluster::cluster_view& view) {
  const auto members = roster_for(is_metro, log);
  out.open_object().field("name", is_metro ? "metro" : "spread").field("in_use", is_metro != log.wanted.metro.empty());
  if (const auto price = members ? price_of(*members, log, view) : std::nullopt) {
    out.field("commit_us", whole_us(price->commit)).field("survives_region", price->survives_region);
    out.field("takeover_us", price->takeover ? std::optional{whole_us(*price->takeover)} : std::nullopt);
    out.key("voters").open_array();
    for (const auto& each : price->voters)
      out.value(each);
    out.close_array();
  } else {
    out.field("why_not", members    ? "not all round trips between its voters are known"
                         : is_metro ? "no region has three nodes"
                                    : "there are less than three nodes");
  }
  out.close_object();
}

/// A takeover on etcd is the lease and two commits, once the master is missed.
void write_backend(json_writer& out, const log_status& log) {
  out.field("backend", log.etcd ? "etcd" : "embedded");
  if (!log.etcd)
    return;
  const auto commit = log.master.empty() ? base::duration{} : log.write_took; // else it is the age of an outage
  const auto takeover = log.lease + log.lease / consensus::drift_part + 2 * commit;
  out.key("etcd").open_object().field("endpoint", log.etcd->endpoint).field("prefix", log.etcd->prefix);
  out.field("revision", log.etcd->revision);
  out.field("takeover_us", whole_us(std::chrono::ceil<std::chrono::duration<std::int64_t, std::centi>>(takeover)))
      .close_object();
}

void write_log(json_writer& out, const log_status& log, const std::string& folder) {
  out.key("log").open_object().field("id", log.owner.log.id == 0 ? std::nullopt
                                                                 : std::optional{incarnation_text(log.owner.log.id)});
  out.field("recoveries", log.owner.log.recoveries).field("folder", unless_empty(folder));
  out.field("snapshot_index", log.base.index).field("commit", log.commit).field("durable", log.durable);
  out.field("last_term", log.last.term).field("last_index", log.last.index).field("write_us", whole_us(log.write_took));
  out.field("keys", log.keys).field("bytes", log.bytes).close_object();
}

} // namespace

void get_master(api_call& call) {
  if (!call.views.master)
    return call.fail(in_no_cluster());
  const auto& board = *call.views.master;
  const auto log = board.latest();
  json_writer out;
  out.open_object().field("node", log.owner.node).field("role", word_of(log.role)).field("epoch", log.term);
  out.field("master", unless_empty(log.master)).field("why_not", unless_empty(log.why_not));
  out.field("trouble", unless_empty(log.trouble)).field("lease_us", whole_us(log.lease));
  out.field("lease_left_us", whole_us(board.lease.left().span)).field("lease_lapses", board.lapses.load());
  out.field("wanted", log.etcd ? "on etcd" : log.wanted.text()).field("by_hand", log.is_by_hand);
  if (log.won && log.role == consensus::node_role::master) {
    out.key("takeover").open_object().field("cause", cause_of(*log.won));
    out.field("age_us", whole_us(board.lease.now() - log.won->steps.acting)).key("steps").open_array();
    for (const auto& [name, us] : steps_of(log.won->steps))
      out.open_object().field("name", name).field("at_us", us).close_object();
    out.close_array().close_object();
  }
  write_backend(out, log);
  write_log(out, log, board.folder);
  out.key("seats").open_array();
  for (const auto& each : log.seats)
    write_seat(out, each, log);
  out.close_array().key("placements").open_array();
  for (const bool is_metro : {false, true})
    if (!log.etcd)
      write_placement(out, is_metro, log, *call.views.cluster->latest());
  out.close_array().close_object();
  call.answer(std::move(out).take());
}

/// For a load balancer: 200 where orders belong. A node that is in no cluster is its own master.
void get_role(api_call& call) {
  log_status log;
  log.role = consensus::node_role::master;
  if (call.views.master)
    log = call.views.master->latest();
  json_writer out;
  out.open_object().field("role", word_of(log.role)).field("epoch", log.term).close_object();
  call.answer(std::move(out).take(), log.role == consensus::node_role::master ? 200 : 503);
}

} // namespace cafnode::control
